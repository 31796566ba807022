using System.IO.Pipes;
using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>Thrown when a program exits with a code other than zero.</summary>
internal sealed class ProgramFailure(int exitCode, string message) : IOException(message)
{
    public int ExitCode => exitCode;
}

/// <summary>
/// Runs PostgreSQL's programs, with messages in English and without the agent's environment variables.
/// </summary>
/// <param name="cancellation">Kills the running program and its children.</param>
internal sealed class ServerPrograms(ServerPaths paths, CancellationToken cancellation = default)
{
    private const int MaxLines = 1000;

    public static readonly string[] RequiredPrograms =
        ["postgres", "initdb", "psql", "pg_basebackup", "pg_controldata", "pg_rewind"];

    /// <summary>Builds the path, arguments and environment with which a command is started.</summary>
    /// <param name="command">One of <see cref="RequiredPrograms"/>, or a program of the system.</param>
    public Launch CreateLaunch(params string[] command)
    {
        var program = command[0];
        var executable =
            RequiredPrograms.Contains(program) ? Path.Combine(paths.Programs, program) : Launch.FindExecutable(program);
        return new(
            executable, command[1..],
            [$"PATH={paths.Programs}:/usr/local/bin:/usr/bin:/bin", "LANG=C.UTF-8", .. ReadExtraVariables(program)]);
    }

    /// <summary>Runs a command and waits for it to exit.</summary>
    /// <returns>The last lines of its output.</returns>
    /// <exception cref="IOException">The program has failed.</exception>
    public List<string> Run(params string[] command) => Run(_ => false, command);

    /// <summary>Runs a command, and returns the last lines of its output that the callback did not consume.</summary>
    /// <param name="tryConsumeLine">Receives each output line, and returns true if it has consumed the line.</param>
    public List<string> Run(Func<string, bool> tryConsumeLine, params string[] command)
    {
        cancellation.ThrowIfCancellationRequested();
        var (readEnd, writeEnd) = ChildProcess.OpenPipe();
        using var output = new StreamReader(new AnonymousPipeClientStream(PipeDirection.In, readEnd));
        var pipe = ChildProcess.GetDescriptorNumber(writeEnd);
        var lines = new List<string>();
        int child;
        // The pipe becomes the child's standard output and standard error.
        using (writeEnd) child = ChildProcess.Start(CreateLaunch(command), (pipe, 1), (pipe, 2));
        var killOnCancellation = cancellation.Register(
            () => ProcessEntry.Signal([child, .. ProcessEntry.GetDescendants(child)], ProcessEntry.Kill));
        while (output.ReadLine() is { } line)
        {
            if (lines.Count == MaxLines) lines.RemoveAt(0);
            if (!tryConsumeLine(line)) lines.Add(line);
        }

        killOnCancellation.Dispose();
        var code = ChildProcess.ToExitCode(ChildProcess.Reap(child).Status);
        if (code == 0) return lines;
        var message = lines.Find(each => each.Contains("error: "))
            ?? $"{command[0]}: {string.Join("; ", lines.TakeLast(2).Select(StripLogPrefix))} (exit code {code})";
        throw new ProgramFailure(code, message);
    }

    /// <summary>Removes the time and level from a line of the server's log, so that it fits in a status line.</summary>
    public static string StripLogPrefix(string line) => line.Split(":  ", 2)[^1];

    /// <summary>Returns the value that the server would use for a setting with that configuration file.</summary>
    public string ReadSetting(string name, string config) =>
        Run("postgres", "-C", name, "-D", paths.ConfigFolder, "-c", $"config_file={config}")[^1];

    /// <summary>
    /// Returns the extra environment variables of a program. Debian starts a server with the variables of the file
    /// <c>environment</c>. Archive and restore commands inherit them, and may find their credentials there.
    /// </summary>
    private IEnumerable<string> ReadExtraVariables(string program)
    {
        var usesEnvironmentFile = program is "postgres" or "sh" && paths.ConfigFolder != paths.Data;
        if (!usesEnvironmentFile) return [];
        return ConfigurationText.Read(Path.Combine(paths.ConfigFolder, "environment"))
            .Where(each => each.Name is not ("PATH" or "LANG"))
            .Select(each => $"{each.Name}={each.Value}");
    }
}
