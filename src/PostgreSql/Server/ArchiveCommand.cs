using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>Runs the operator's <c>archive_command</c> or <c>restore_command</c> as the server does.</summary>
internal static partial class ArchiveCommand
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    /// <summary>Archives a file of the queue.</summary>
    public static bool TryRun(ServerPaths paths, string command, string file, CancellationToken cancellation)
    {
        var name = Path.GetFileName(file);
        // Tools that archive in parallel look for their work in the statuses beside the file.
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
    /// A command of the operator as arguments. It runs in the data directory, and prints to the log. A daemon that it
    /// leaves must hold neither our pipe nor the keeper's lock, for which a stop waits.
    /// </summary>
    public static string[] InShell(ServerPaths paths, string command) =>
        ["sh", "-c", """cd "$1" && exec sh -c "$2" >>"$3" 2>&1 3>&-""", "sh", paths.Data, command, paths.Log];

    public static bool TryRun(
        ServerPaths paths, string command, string name, string file, CancellationToken cancellation)
    {
        // The relative path has only the agent's names, so it needs no quotes.
        command = Placeholder().Replace(command, each =>
            each.Value switch { "%p" => Path.GetRelativePath(paths.Data, file), "%f" => name, _ => "%" });
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Timeout);
        try
        {
            new ServerPrograms(paths, limit.Token).Run(InShell(paths, command));
            return true;
        }
        catch (IOException)
        {
            cancellation.ThrowIfCancellationRequested();
            return false;
        }
    }

    [GeneratedRegex("%[pf%]")]
    private static partial Regex Placeholder();
}
