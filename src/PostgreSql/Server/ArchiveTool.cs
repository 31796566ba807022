using System.Text.RegularExpressions;

namespace Ocf.PostgreSql;

/// <summary>
/// Builds and runs the commands that read the WAL archive: the operator's own, or those of pgBackRest.
/// </summary>
internal sealed partial class ArchiveTool(ServerPaths paths, ServerOptions options)
{
    /// <summary>
    /// The prefix of a pgBackRest command for the server. It includes the data path, so that pgBackRest's configuration
    /// need not change in an upgrade.
    /// </summary>
    /// <remarks>PostgreSQL expands placeholders such as <c>%f</c>, so a literal percent sign is doubled.</remarks>
    public string PgBackRestPrefix =>
        $"pgbackrest --stanza={options.Stanza} --pg1-path={Quote(paths.Data).Replace("%", "%%")}";

    /// <summary>The command in the form of PostgreSQL's <c>restore_command</c>; empty if there is no archive.</summary>
    public string RestoreCommand =>
        // A stanza is pgBackRest's name for one server's archive. Without one, the operator's own command is used.
        options.Stanza == "" ? options.RestoreCommand : $"{PgBackRestPrefix} archive-get %f %p";

    /// <summary>Quotes the text as one shell word.</summary>
    public static string Quote(string word) =>
        ShellSafePattern().IsMatch(word) ? word : $"'{word.Replace("'", @"'\''")}'";

    /// <summary>Fetches the WAL segment or history file of that name from the archive.</summary>
    /// <param name="file">The destination; null for a temporary file in the WAL folder.</param>
    /// <returns>The path of the fetched file; null if the archive does not deliver it.</returns>
    public string? Fetch(string name, CancellationToken cancellation, string? file = null)
    {
        file ??= Path.Combine(paths.Wal, "xlogtemp.0");
        File.Delete(file);
        return ArchiveCommand.TryRun(paths, RestoreCommand, name, file, cancellation) && File.Exists(file)
            ? file
            : null;
    }

    /// <summary>Returns the text of a timeline's history file from the archive.</summary>
    /// <returns>Null if the archive has no history of that timeline.</returns>
    public string? FetchHistory(int timeline, CancellationToken cancellation)
    {
        if (Fetch(WalFolder.HistoryName(timeline), cancellation) is not { } file) return null;
        var text = File.ReadAllText(file);
        File.Delete(file);
        return text;
    }

    [GeneratedRegex(@"^[\w/.:+-]+\z")]
    private static partial Regex ShellSafePattern();
}
