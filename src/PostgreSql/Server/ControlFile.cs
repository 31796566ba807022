using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>The fields of <c>pg_control</c>, by the labels of <c>pg_controldata</c>.</summary>
internal sealed class ControlFile(Dictionary<string, string> fields)
{
    public ulong System => NumberOf("Database system identifier");

    public ulong SegmentSize => NumberOf("Bytes per WAL segment");

    public int PageSize => (int)NumberOf("WAL block size");

    public string State => TextOf("Database cluster state");

    /// <summary>Where the record of the last checkpoint begins. The server removes no WAL from there on.</summary>
    public WalPosition Checkpoint =>
        new((int)NumberOf("Latest checkpoint's TimeLineID"), WalText.ParseLsn(TextOf("Latest checkpoint location")));

    /// <summary>Where a recovery from the last checkpoint begins.</summary>
    public WalPosition Redo => Checkpoint with { Lsn = WalText.ParseLsn(TextOf("Latest checkpoint's REDO location")) };

    /// <summary>
    /// The LSN from which a standby's data is consistent. Its data files may have changes up to here, so it needs its
    /// WAL that far.
    /// </summary>
    public ulong ConsistentFrom => WalText.ParseLsn(TextOf("Minimum recovery ending location"));

    /// <summary>Whether the server has begun to replay a backup, and has not reached its end.</summary>
    public bool IsInBackup => WalText.ParseLsn(TextOf("Backup start location")) != 0;

    /// <summary>
    /// Reads the control file with <c>pg_controldata</c>. A read that overlaps a write by the server can be torn, which
    /// only a CRC warning reveals, so it is retried.
    /// </summary>
    public static ControlFile Read(ServerPaths paths)
    {
        const int maxAttempts = 5;
        for (var attempt = 0; attempt < maxAttempts; attempt++)
        {
            var lines = new ServerPrograms(paths).Run("pg_controldata", paths.Data);
            if (lines.Exists(line => line.Contains("CRC checksum"))) continue;
            var pairs = lines.Select(line => line.Split(':', 2)).Where(parts => parts.Length == 2);
            return new ControlFile(
                pairs.DistinctBy(parts => parts[0]).ToDictionary(parts => parts[0], parts => parts[1].Trim()));
        }

        throw new IOException($"{paths.InData("global/pg_control")} is damaged: move {paths.Data} away for a new copy");
    }

    public ulong NumberOf(string label) =>
        ulong.TryParse(TextOf(label), out var number) ? number : throw MissingFieldError(label);

    private string TextOf(string label) => fields.GetValueOrDefault(label) ?? throw MissingFieldError(label);

    private static IOException MissingFieldError(string label) => new($"pg_controldata shows no '{label}'");
}
