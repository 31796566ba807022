using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// How far a server could replay the WAL on its disk. This is determined from the files, without help from the server.
/// </summary>
/// <param name="TornBytes">See <see cref="CopyDetails.TornBytes"/>.</param>
/// <param name="TargetTimeline">The oldest target timeline with which recovery gets that far.</param>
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
            var end = FindFurthestEnd(paths, control, checkpoint.Lsn < replayed.Lsn ? replayed : checkpoint);
            var reachesConsistency = end.Position.Lsn > checkpoint.Lsn && end.Position.Lsn >= control.ConsistentFrom;
            // A restartpoint may have recycled segments during the reading. If the checkpoint has moved, read again.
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
            if (history.End.Timeline < furthest.Position.Timeline) break;
            using var reader = new WalReader(paths.Wal, control, history);
            var end = reader.FindEnd(start);
            if (!end.Position.IsBehind(furthest.Position)) furthest = end;
        }

        return furthest;
    }
}
