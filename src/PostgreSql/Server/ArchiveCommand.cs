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
        // Tools that archive in parallel find their work by the status files in archive_status, a folder beside the WAL
        // file. So mark the file as ready there while the command runs.
        var readyFile = Path.Combine(Directory.CreateDirectory($"{file}/../archive_status").FullName, $"{name}.ready");
        File.WriteAllText(readyFile, "");
        try
        {
            return TryRun(paths, command, name, file, cancellation);
        }
        finally
        {
            File.Delete(readyFile);
        }
    }

    /// <summary>
    /// Returns the arguments that run an operator's command in a shell, in the data directory.
    /// </summary>
    /// <remarks>
    /// The command may leave a daemon behind. That daemon must not inherit this process's output pipe, so the output
    /// goes to the log. It must not inherit the keeper's lock either, because a stop waits for that lock, so the shell
    /// closes descriptor 3, which holds the lock. pgBackRest's asynchronous mode is turned off, because its daemon
    /// serves the server and would delay this command for a minute.
    /// </remarks>
    /// <param name="dataDirectory">The data directory in which it runs.</param>
    /// <param name="log">The file to which it prints.</param>
    public static string[] WrapInShell(string dataDirectory, string command, string log) =>
    [
        "sh", "-c", """cd "$1" && PGBACKREST_ARCHIVE_ASYNC=n exec sh -c "$2" >>"$3" 2>&1 3>&-""", "sh", dataDirectory,
        command,
        log,
    ];

    /// <summary>
    /// Runs the command with <paramref name="name"/> for <c>%f</c> and the path of <paramref name="file"/> for
    /// <c>%p</c>. Returns whether it succeeded.
    /// </summary>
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
    public static string Expand(string command, string name, string file, string dataDirectory) =>
        PlaceholderPattern().Replace(
            command,
            each => each.Value switch { "%p" => Path.GetRelativePath(dataDirectory, file), "%f" => name, _ => "%" });

    /// <summary>Runs a program with its arguments, for at most <see cref="Timeout"/>.</summary>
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
            // A failure without an exit code of its own is reported as 255.
            return fault is ProgramFailure { ExitCode: > 0 and var code } ? code : byte.MaxValue;
        }
    }

    [GeneratedRegex("%[pf%]")]
    private static partial Regex PlaceholderPattern();
}
