using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>The operator's commands that read the archive, or those of pgBackRest.</summary>
internal sealed partial class ArchiveTool(ServerPaths paths, ServerOptions options)
{
    /// <summary>
    /// The beginning of a command for the server. The path spares its configuration a change in an upgrade.
    /// </summary>
    public string PgBackRest =>
        $"pgbackrest --stanza={options.Stanza} --pg1-path={Quote(paths.Data).Replace("%", "%%")}";

    /// <summary>As PostgreSQL's <c>restore_command</c>; empty without an archive.</summary>
    public string RestoreCommand => options.Stanza == "" ? options.RestoreCommand : $"{PgBackRest} archive-get %f %p";

    /// <summary>As one word of a shell.</summary>
    public static string Quote(string word) => Plain().IsMatch(word) ? word : $"'{word.Replace("'", @"'\''")}'";

    /// <param name="file">Where it goes; null for a temporary file in the WAL folder.</param>
    /// <returns>That path; null if the archive does not give that name.</returns>
    public string? Fetch(string name, CancellationToken cancellation, string? file = null)
    {
        file ??= Path.Combine(paths.Wal, "xlogtemp.0");
        File.Delete(file);
        return ArchiveCommand.TryRun(paths, RestoreCommand, name, file, cancellation) && File.Exists(file)
            ? file
            : null;
    }

    /// <returns>Null if the archive has no history of that timeline.</returns>
    public string? FetchHistory(int timeline, CancellationToken cancellation)
    {
        if (Fetch(WalFolder.HistoryName(timeline), cancellation) is not { } file) return null;
        var text = File.ReadAllText(file);
        File.Delete(file);
        return text;
    }

    [GeneratedRegex(@"^[\w/.:+-]+\z")]
    private static partial Regex Plain();
}
