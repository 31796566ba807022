using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// How far a server could replay the WAL on its disk. This is determined from the files, without help from the server.
/// </summary>
/// <param name="TornBytes">The length of an unfinished record that follows the position.</param>
/// <param name="TargetTimeline">The oldest recovery target timeline with which the server reaches the position.</param>
internal sealed record WalEnd(WalPosition Position, ulong TornBytes, int TargetTimeline)
{
    /// <summary>Finds the end of the valid WAL, reading from the last checkpoint.</summary>
    /// <param name="replayed">A position that the server has replayed. The WAL before it is not read.</param>
    /// <returns>Null if WAL is missing that the data needs to become consistent.</returns>
    public static WalEnd? Find(ServerPaths paths, WalPosition replayed = default)
    {
        var control = ControlFile.Read(paths);
        while (true)
        {
            var checkpoint = control.Checkpoint;
            var start = checkpoint.Lsn < replayed.Lsn ? replayed : checkpoint;
            var end = FindFurthestEnd(paths, control, start);
            var reachesConsistency = end.Position.Lsn > checkpoint.Lsn && end.Position.Lsn >= control.ConsistentFrom;
            // A running standby may have made a new checkpoint (a restartpoint) meanwhile, and recycled segments that
            // were being read. If the checkpoint has moved, read the WAL again.
            control = ControlFile.Read(paths);
            if (control.Checkpoint == checkpoint) return reachesConsistency ? end : null;
        }
    }

    /// <summary>
    /// Reads the WAL along each possible history, and returns the furthest end. The newest timeline does not always
    /// lead furthest: a standby receives the first segment of a new timeline from its first byte, and if that was
    /// interrupted, the parent timeline's segment has more.
    /// </summary>
    private static WalEnd FindFurthestEnd(ServerPaths paths, ControlFile control, WalPosition start)
    {
        var wal = new WalFolder(paths.Wal);
        var furthest = new WalEnd(start, TornBytes: 0, start.Timeline);
        foreach (var history in wal.ReadHistoriesThrough(start))
        {
            // The histories come newest first. Once they are older than the best end so far, none can lead further.
            if (history.End.Timeline < furthest.Position.Timeline) break;
            using var reader = new WalReader(paths.Wal, control, history);
            var end = reader.FindEnd(start);
            // On a tie the later history wins, which is the one with the older target timeline.
            if (!end.Position.IsBehind(furthest.Position)) furthest = end;
        }

        return furthest;
    }
}
