using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// How far a server could replay the WAL on its disk. This is determined from the files, without help from the server.
/// </summary>
/// <param name="TornBytes">See <see cref="CopyDetails.TornBytes"/>.</param>
/// <param name="Target">The oldest target timeline with which recovery gets that far.</param>
internal sealed record WalEnd(WalPosition Position, ulong TornBytes, int Target)
{
    /// <param name="replayed">A position that the server has passed, which spares reading the WAL before it.</param>
    /// <returns>Null if WAL is missing without which the data is not consistent.</returns>
    public static WalEnd? Find(ServerPaths paths, WalPosition replayed = default)
    {
        for (var control = ControlFile.Read(paths); ;)
        {
            var checkpoint = control.Checkpoint;
            var end = Read(paths, control, checkpoint.Lsn < replayed.Lsn ? replayed : checkpoint);
            var isEnough = end.Position.Lsn > checkpoint.Lsn && end.Position.Lsn >= control.ConsistentFrom;
            // A restartpoint may have recycled the segments under the reader.
            control = ControlFile.Read(paths);
            if (control.Checkpoint == checkpoint) return isEnough ? end : null;
        }
    }

    /// <summary>
    /// Reads the WAL along each possible history, and returns the furthest end. The newest timeline does not always
    /// lead furthest: a standby receives the first segment of a new timeline from its first byte, and if that was
    /// interrupted, the parent timeline's segment has more.
    /// </summary>
    private static WalEnd Read(ServerPaths paths, ControlFile control, WalPosition start)
    {
        var wal = new WalFolder(paths.Wal);
        var best = new WalEnd(start, TornBytes: 0, start.Timeline);
        foreach (var history in wal.HistoriesThrough(start))
        {
            if (history.End.Timeline < best.Position.Timeline) break;
            using var reader = new WalReader(paths.Wal, control, history);
            if (reader.ReadFrom(start) is var end && !end.Position.IsBehind(best.Position)) best = end;
        }

        return best;
    }
}
