using System.IO.Pipes;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>A program has ended with an exit code other than zero.</summary>
internal sealed class ProgramFailure(int exitCode, string message) : IOException(message)
{
    public int ExitCode => exitCode;
}

/// <summary>Runs PostgreSQL's programs, with messages in English and without the variables of the agent.</summary>
/// <param name="cancellation">Kills the program that runs.</param>
internal sealed class ServerPrograms(ServerPaths paths, CancellationToken cancellation = default)
{
    private const int MaxLines = 1000;

    public static readonly string[] Needed =
        ["postgres", "initdb", "psql", "pg_basebackup", "pg_controldata", "pg_rewind"];

    /// <param name="command">One of <see cref="Needed"/>, or a program of the system.</param>
    public Launch LaunchOf(params string[] command) => new(
        Needed.Contains(command[0]) ? Path.Combine(paths.Programs, command[0]) : Launch.Find(command[0]), command[1..],
        [$"PATH={paths.Programs}:/usr/local/bin:/usr/bin:/bin", "LANG=C.UTF-8", .. VariablesFor(command[0])]);

    /// <returns>The last lines that it has printed.</returns>
    /// <exception cref="IOException">It has failed.</exception>
    public List<string> Run(params string[] command) => Run(_ => false, command);

    /// <param name="takes">Receives each output line, and returns true if it has consumed the line.</param>
    public List<string> Run(Func<string, bool> takes, params string[] command)
    {
        cancellation.ThrowIfCancellationRequested();
        var (read, written) = ChildProcess.OpenPipe();
        using var output = new StreamReader(new AnonymousPipeClientStream(PipeDirection.In, read));
        var pipe = ChildProcess.NumberOf(written);
        var lines = new List<string>();
        int child;
        // The pipe becomes the child's standard output and standard error.
        using (written) child = ChildProcess.Start(LaunchOf(command), (pipe, 1), (pipe, 2));
        var kill = cancellation.Register(
            () => ProcessEntry.Signal([child, .. ProcessEntry.Below(child)], ProcessEntry.Kill));
        while (output.ReadLine() is { } line)
        {
            if (lines.Count == MaxLines) lines.RemoveAt(0);
            if (!takes(line)) lines.Add(line);
        }

        kill.Dispose();
        var code = ChildProcess.ExitCodeOf(ChildProcess.Collect(child).Status);
        if (code != 0)
            throw new ProgramFailure(
                code,
                lines.Find(each => each.Contains("error: "))
                ?? $"{command[0]}: {string.Join("; ", lines.TakeLast(2).Select(MessageOf))} (exit code {code})");
        return lines;
    }

    /// <summary>A line of the server's log without its time and level, which would fill a status line.</summary>
    public static string MessageOf(string line) => line.Split(":  ", 2)[^1];

    /// <summary>Returns the value that the server would use for a setting with that configuration file.</summary>
    public string ReadSetting(string name, string config) =>
        Run("postgres", "-C", name, "-D", paths.ConfigFolder, "-c", $"config_file={config}")[^1];

    /// <summary>
    /// Debian starts a server with the variables of the file <c>environment</c>. The commands of an archive inherit
    /// them, and may find their credentials there.
    /// </summary>
    private IEnumerable<string> VariablesFor(string program) =>
        program is "postgres" or "sh" && paths.ConfigFolder != paths.Data
            ? ConfigurationText.Read(Path.Combine(paths.ConfigFolder, "environment"))
                .Where(each => each.Name is not ("PATH" or "LANG")).Select(each => $"{each.Name}={each.Value}")
            : [];
}
