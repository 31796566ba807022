using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Downloads a snapshot from the leader, for a member that is too far behind to catch up from the log. It fetches one
/// chunk (<c>Piece</c>) at a time, so neither the leader nor the link has to buffer all of it. The member keeps its old
/// state until the last chunk has arrived.
/// </summary>
internal sealed class SnapshotReceiver
{
    private readonly List<StatePiece> _chunks = [];
    private SnapshotHead? _head;

    /// <summary>Discards a partial download, such as when its view ends.</summary>
    public void Reset()
    {
        _head = null;
        _chunks.Clear();
    }

    /// <summary>Starts to download the offered snapshot, and discards any earlier download.</summary>
    /// <returns>The snapshot if it has no chunks, and so is complete already; otherwise null.</returns>
    public StateSnapshot? OnOffered(NodeId from, SnapshotOffered offered, Effects effects)
    {
        Invariant.That(offered.Head.At.Position > 0, offered.Head.At.Position);
        Reset();
        _head = offered.Head;
        return RequestNextOrFinish(from, offered.View, offered.Head, effects);
    }

    /// <summary>Stores the chunk if it is the next one of the current download, and ignores it otherwise.</summary>
    /// <returns>The snapshot if this was its last chunk; otherwise null.</returns>
    public StateSnapshot? OnChunk(NodeId from, PieceGiven chunk, Effects effects)
    {
        if (_head is not { } head || chunk.At != head.At || chunk.Index != _chunks.Count) return null;
        Invariant.That(_chunks.Count < head.Pieces, _chunks.Count, head.Pieces);
        _chunks.Add(chunk.Piece);
        return RequestNextOrFinish(from, chunk.View, head, effects);
    }

    private StateSnapshot? RequestNextOrFinish(NodeId from, ViewId view, SnapshotHead head, Effects effects)
    {
        Invariant.That(_chunks.Count <= head.Pieces, _chunks.Count, head.Pieces);
        if (_chunks.Count < head.Pieces)
        {
            effects.Send(from, new PieceWanted(view, head.At, _chunks.Count));
            return null;
        }

        var snapshot = new StateSnapshot(head, [.. _chunks]);
        Reset();
        return snapshot;
    }
}
