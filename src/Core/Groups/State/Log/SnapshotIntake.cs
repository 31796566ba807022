using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Downloads a snapshot from the leader, for a member that is too far behind to catch up from the log. It fetches one
/// piece at a time, so neither the leader nor the link has to buffer all of it. The member keeps its old state until
/// the last piece has arrived.
/// </summary>
internal sealed class SnapshotIntake
{
    private readonly List<StatePiece> _pieces = [];
    private SnapshotHead? _head;

    /// <summary>Discards a partial download, such as when its view ends.</summary>
    public void Forget()
    {
        _head = null;
        _pieces.Clear();
    }

    /// <returns>The snapshot, if it is complete already.</returns>
    public StateSnapshot? OnOffered(NodeId from, SnapshotOffered offered, Effects effects)
    {
        Invariant.That(offered.Head.At.Position > 0, offered.Head.At.Position);
        Forget();
        _head = offered.Head;
        return RequestNextOrFinish(from, offered.View, offered.Head, effects);
    }

    /// <returns>The snapshot, if this was its last piece.</returns>
    public StateSnapshot? OnPiece(NodeId from, PieceGiven given, Effects effects)
    {
        if (_head is not { } head || given.At != head.At || given.Index != _pieces.Count) return null;
        Invariant.That(_pieces.Count < head.Pieces, _pieces.Count, head.Pieces);
        _pieces.Add(given.Piece);
        return RequestNextOrFinish(from, given.View, head, effects);
    }

    private StateSnapshot? RequestNextOrFinish(NodeId from, ViewId view, SnapshotHead head, Effects effects)
    {
        Invariant.That(_pieces.Count <= head.Pieces, _pieces.Count, head.Pieces);
        if (_pieces.Count < head.Pieces)
        {
            effects.Send(from, new PieceWanted(view, head.At, _pieces.Count));
            return null;
        }

        var snapshot = new StateSnapshot(head, [.. _pieces]);
        Forget();
        return snapshot;
    }
}
