using System.Text.RegularExpressions;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>The file in which a base backup or a rewind says from where its data needs WAL.</summary>
internal static partial class BackupLabel
{
    public static WalPosition StartIn(string data) =>
        Start().Match(ServerFiles.Read(Path.Combine(data, "backup_label"))) is { Success: true, Groups: var parts }
            ? new((int)WalText.Hex(parts[2].Value), WalText.LsnOf(parts[1].Value))
            : throw new IOException("the data has no backup_label, so it is no base backup");

    /// <summary>Whether the WAL of that history can be replayed on the backup in that folder.</summary>
    public static bool IsIn(TimelineHistory? history, string data) => Has(history, StartIn(data));

    /// <summary>No record ends a backup from a standby. Its control file says how much WAL it needs.</summary>
    public static bool IsFromStandby(string data) =>
        ServerFiles.Read(Path.Combine(data, "backup_label")).Contains("BACKUP FROM: standby");

    public static bool Has(TimelineHistory? history, WalPosition position) =>
        history?.Ends.Any(end => end.Timeline == position.Timeline && end.Lsn >= position.Lsn) != false;

    [GeneratedRegex(@"^START WAL LOCATION: (\S+) \(file ([0-9A-F]{8})")]
    private static partial Regex Start();
}
