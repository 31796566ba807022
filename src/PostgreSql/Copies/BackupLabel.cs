using System.Text.RegularExpressions;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Reads <c>backup_label</c>, the file in which a base backup or a rewind records where WAL replay must start.
/// </summary>
internal static partial class BackupLabel
{
    /// <summary>Returns the position at which WAL replay must start for the backup in that data directory.</summary>
    public static WalPosition ReadStart(string dataDirectory)
    {
        var match = StartLinePattern().Match(ServerFiles.Read(Path.Combine(dataDirectory, "backup_label")));
        if (!match.Success) throw new IOException("the data has no backup_label, so it is no base backup");
        var timeline = (int)WalText.ParseHex(match.Groups[2].Value);
        return new WalPosition(timeline, WalText.ParseLsn(match.Groups[1].Value));
    }

    /// <summary>Whether the WAL of the history can be replayed on the backup in the data directory.</summary>
    public static bool IsInHistory(TimelineHistory? history, string dataDirectory) =>
        HistoryContains(history, ReadStart(dataDirectory));

    /// <summary>
    /// Whether the backup was taken from a standby. Such a backup has no end-of-backup record; its control file gives
    /// the amount of WAL that it needs.
    /// </summary>
    public static bool IsFromStandby(string dataDirectory) =>
        ServerFiles.Read(Path.Combine(dataDirectory, "backup_label")).Contains("BACKUP FROM: standby");

    /// <summary>Whether the position lies within the history. An unknown (null) history contains any.</summary>
    public static bool HistoryContains(TimelineHistory? history, WalPosition position) =>
        history is null || history.Ends.Any(end => end.Timeline == position.Timeline && end.Lsn >= position.Lsn);

    /// <summary>Captures the start LSN, and the timeline with which the name of its segment file begins.</summary>
    [GeneratedRegex(@"^START WAL LOCATION: (\S+) \(file ([0-9A-F]{8})")]
    private static partial Regex StartLinePattern();
}
