using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>Runs the operator's <c>archive_command</c> as the server does, for a file of the queue.</summary>
internal static partial class ArchiveCommand
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    public static bool TryRun(ServerPaths paths, string command, string file, CancellationToken cancellation)
    {
        var name = Path.GetFileName(file);
        // The relative path has only the agent's names, so it needs no quotes.
        command = Placeholder().Replace(command, each =>
            each.Value switch { "%p" => Path.GetRelativePath(paths.Data, file), "%f" => name, _ => "%" });
        // Tools that archive in parallel look for their work in the statuses beside the file.
        var status = Path.Combine(Directory.CreateDirectory($"{file}/../archive_status").FullName, $"{name}.ready");
        File.WriteAllText(status, "");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Timeout);
        try
        {
            // A daemon that it leaves must hold neither our pipe nor the keeper's lock, for which a stop waits.
            new ServerPrograms(paths, limit.Token).Run(
                "sh", "-c", """cd "$1" && exec sh -c "$2" >>"$3" 2>&1 3>&-""", "sh", paths.Data, command, paths.Log);
            return true;
        }
        catch (IOException)
        {
            cancellation.ThrowIfCancellationRequested();
            return false;
        }
        finally
        {
            File.Delete(status);
        }
    }

    [GeneratedRegex("%[pf%]")]
    private static partial Regex Placeholder();
}
