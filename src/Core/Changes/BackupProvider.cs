using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves one backup at a time, as a point-in-time copy of this node's log. The copy includes entries that are not
/// known to be committed, because a node without quorum cannot tell whether they are, and no client has been told that
/// they failed.
/// </summary>
internal sealed class BackupProvider(ChangeContext context)
{
    private const int TargetPartBytes = 128 << 10;

    // The parts of the backup in progress that have not been fetched yet.
    private Queue<BackupPart>? _remainingParts;

    // The value that the request for the next part must carry, or zero after the last part. A request with zero begins
    // a new backup.
    private ulong _continuationToken;

    /// <summary>Returns the next part of the backup, or a refusal.</summary>
    public BackupTold GetNextPart(GetBackup request)
    {
        // A BackupTold that is created from only a text is a refusal.
        if (context.IsRemote) return new("a remote node has no copy of the state: ask on a member");
        if (context.View is not { Level: >= FeatureLevel.ReplicatedState } view)
            return new("this node has no replicated state yet: it has just started, or is at protocol level 1");
        var beginsNewBackup = request.Next == 0;
        if (beginsNewBackup)
        {
            // Capture the snapshot and the log entries after it now, so that later changes do not affect the backup.
            var (snapshot, entries) = request.Host.Stack.Of<ReplicatedState>().Log;
            var date = request.Host.Date;
            var head =
                new BackupHead(date, context.EstimateEpochAt(date), context.Revision, view.LastSeen, snapshot.Head);
            var snapshotParts =
                SplitIntoBatches(snapshot.Chunks, SizeOf).Select(batch => new BackupPart(head, batch, Entries: []));
            var logParts = SplitIntoBatches(entries, SizeOf).Select(batch => new BackupPart(head, Pieces: [], batch));
            _remainingParts = new(snapshotParts.Concat(logParts));
        }

        if (_remainingParts is null || (!beginsNewBackup && request.Next != _continuationToken))
            return new("another backup or a restart of the node has interrupted this backup; try again");
        _continuationToken = _remainingParts.Count > 1 ? (ulong)context.NextId() : 0;
        return new BackupTold(Refusal: "", _remainingParts.Dequeue(), _continuationToken);
    }

    private static int SizeOf(StatePiece chunk) => StatePiece.Length + chunk.Entries.Sum(each => each.CountBytes())
        + chunk.Audit.Bytes.Length;

    private static int SizeOf(LogEntry entry) => StateLimits.Overhead + entry.Command.CountBytes();

    /// <summary>
    /// Splits the items into batches of about <see cref="TargetPartBytes"/>. The last batch may be empty.
    /// </summary>
    private static IEnumerable<List<T>> SplitIntoBatches<T>(IReadOnlyList<T> items, Func<T, int> sizeOf)
    {
        var batch = new List<T>();
        var bytes = 0;
        foreach (var item in items)
        {
            batch.Add(item);
            Invariant.That(batch.Count <= BackupPart.MaxItems);
            bytes += sizeOf(item);
            if (bytes < TargetPartBytes) continue;
            yield return batch;
            batch = [];
            bytes = 0;
        }

        yield return batch;
    }
}
