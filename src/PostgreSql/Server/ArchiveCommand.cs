using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>Runs the operator's <c>archive_command</c> or <c>restore_command</c> as the server does.</summary>
internal static partial class ArchiveCommand
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>Archives a file of the <see cref="ArchiveQueue"/>, and returns whether that succeeded.</summary>
    public static bool TryRun(ServerPaths paths, string command, string file, CancellationToken cancellation)
    {
        var name = Path.GetFileName(file);
        // Tools that archive in parallel find their work by the status files next to the WAL file.
        var status = Path.Combine(Directory.CreateDirectory($"{file}/../archive_status").FullName, $"{name}.ready");
        File.WriteAllText(status, "");
        try
        {
            return TryRun(paths, command, name, file, cancellation);
        }
        finally
        {
            File.Delete(status);
        }
    }

    /// <summary>
    /// Returns the arguments that run an operator's command in a shell. A daemon that the command leaves behind must
    /// inherit neither our pipe nor the keeper's lock, for which a stop waits. pgBackRest's asynchronous mode is turned
    /// off, because its daemon serves the server and would make us wait for a minute.
    /// </summary>
    /// <param name="data">The data directory in which it runs.</param>
    /// <param name="log">The file to which it prints.</param>
    public static string[] WrapInShell(string data, string command, string log) =>
    [
        "sh", "-c", """cd "$1" && PGBACKREST_ARCHIVE_ASYNC=n exec sh -c "$2" >>"$3" 2>&1 3>&-""", "sh", data, command,
        log,
    ];

    /// <summary>Runs the command with that name for <c>%f</c> and that file for <c>%p</c>.</summary>
    public static bool TryRun(
        ServerPaths paths, string command, string name, string file, CancellationToken cancellation)
    {
        var expanded = Expand(command, name, file, paths.Data);
        return Run(paths, WrapInShell(paths.Data, expanded, paths.Log), cancellation) == 0;
    }

    /// <summary>
    /// Expands <c>%p</c>, <c>%f</c> and <c>%%</c> in a command. The path is relative to the data directory, so it
    /// consists only of names that the agent chose and needs no quotes.
    /// </summary>
    public static string Expand(string command, string name, string file, string data) => PlaceholderPattern().Replace(
        command, each => each.Value switch { "%p" => Path.GetRelativePath(data, file), "%f" => name, _ => "%" });

    /// <returns>The exit code, which is above 125 if the command was killed for taking too long.</returns>
    public static int Run(ServerPaths paths, string[] command, CancellationToken cancellation)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        deadline.CancelAfter(Timeout);
        try
        {
            new ServerPrograms(paths, deadline.Token).Run(command);
            return 0;
        }
        catch (IOException fault)
        {
            cancellation.ThrowIfCancellationRequested();
            return fault is ProgramFailure { ExitCode: > 0 and var code } ? code : byte.MaxValue;
        }
    }

    [GeneratedRegex("%[pf%]")]
    private static partial Regex PlaceholderPattern();
}
