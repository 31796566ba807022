using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Serves one backup at a time, as a point-in-time copy of this node's log. The copy includes entries that are not
/// known to be committed, because a node without quorum cannot tell whether they are, and no client has been told that
/// they failed.
/// </summary>
internal sealed class BackupSource(ChangeContext context)
{
    private const int PartBytes = 128 << 10;

    // The parts of the backup in progress that have not been fetched yet.
    private Queue<BackupPart>? _parts;

    // The value that the request for the next part must carry, or zero after the last part. A request with zero begins
    // a new backup.
    private ulong _next;

    /// <summary>Returns the next part of the backup, or a refusal.</summary>
    public BackupTold Answer(GetBackup request)
    {
        if (context.IsRemote) return new("a remote node has no copy of the state: ask on a member");
        if (context.View is not { Level: >= FeatureLevel.ReplicatedState } view)
            return new("this node has no replicated state yet: it has just started, or is at protocol level 1");
        if (request.Next == 0)
        {
            var (snapshot, entries) = request.Host.Stack.Of<ReplicatedState>().Log;
            var date = request.Host.Date;
            var head = new BackupHead(date, context.EpochAt(date), context.Revision, view.LastSeen, snapshot.Head);
            var snapshotParts = Split(snapshot.Chunks, SizeOf).Select(some => new BackupPart(head, some, Entries: []));
            var logParts = Split(entries, SizeOf).Select(some => new BackupPart(head, Pieces: [], some));
            _parts = new(snapshotParts.Concat(logParts));
        }

        if (_parts is null || (request.Next != 0 && request.Next != _next))
            return new("another backup or a restart of the node has interrupted this backup; try again");
        _next = _parts.Count > 1 ? (ulong)context.NextId() : 0;
        return new BackupTold(Refusal: "", _parts.Dequeue(), _next);
    }

    private static int SizeOf(StatePiece chunk) => StatePiece.Length + chunk.Entries.Sum(each => each.CountBytes())
        + chunk.Audit.Bytes.Length;

    private static int SizeOf(LogEntry entry) => StateLimits.Overhead + entry.Command.CountBytes();

    /// <summary>
    /// Splits the items into batches of about <see cref="PartBytes"/>. The last batch may be empty.
    /// </summary>
    private static IEnumerable<List<T>> Split<T>(IReadOnlyList<T> items, Func<T, int> sizeOf)
    {
        var some = new List<T>();
        var bytes = 0;
        foreach (var item in items)
        {
            some.Add(item);
            Invariant.That(some.Count <= BackupPart.MaxItems);
            bytes += sizeOf(item);
            if (bytes < PartBytes) continue;
            yield return some;
            some = [];
            bytes = 0;
        }

        yield return some;
    }
}
