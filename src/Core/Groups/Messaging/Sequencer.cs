using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Runs on the coordinator of the view, and grants the members their turns to send. It pauses when a member falls
/// behind, so that no queue grows without bound. Items accumulate meanwhile, and are then sent in fewer messages.
/// </summary>
/// <remarks>
/// In its turn a member sends batches of items (messages and changes of process groups), and each item gets the next
/// position in the total order. Members confirm how far they have received. A position is stable once all have
/// confirmed it, and an item that is marked as safe is delivered only when it is stable.
/// </remarks>
internal sealed class Sequencer(View view)
{
    /// <summary>
    /// The most batches that some member has yet to confirm. A link can buffer far more messages for its peer.
    /// </summary>
    private const int MaxUnstableBatches = 256;

    /// <summary>
    /// The most turns whose last batch has not arrived. Their batches come on top of <see cref="MaxUnstableBatches"/>.
    /// </summary>
    private const int MaxOpenTurns = 4;

    /// <summary>The most batches that the order can be ahead of a member.</summary>
    public const int MaxBatchesAhead = MaxUnstableBatches + MaxOpenTurns * TurnProtocol.MaxBatchesPerTurn;

    // The members that have asked for a turn, in the order of their requests.
    private readonly Queue<NodeId> _waitingMembers = new();

    // The last position of each batch that some member has yet to confirm.
    private readonly Queue<ulong> _unstableBatchEnds = new();

    // By node index: the last position that the member has confirmed.
    private readonly ulong[] _confirmedByNode = new ulong[NodeSet.Capacity];

    // The number of turns that were granted, and of those whose last batch has arrived.
    private ulong _grantedTurns;
    private ulong _endedTurns;

    // The last position of the latest batch that has a safe item.
    private ulong _lastSafePosition;

    // The position up to which every member has received all items.
    private ulong _stablePosition;
    private ulong _announcedStablePosition;

    /// <summary>Whether the stable position should be announced, because safe items are waiting for it.</summary>
    public bool ShouldAnnounceStable =>
        _announcedStablePosition < _lastSafePosition && _stablePosition > _announcedStablePosition;

    /// <summary>Whether a turn can be granted: a member is waiting, and not too much is in flight.</summary>
    public bool CanGrantTurn => _waitingMembers.Count > 0 && _unstableBatchEnds.Count < MaxUnstableBatches
        && _grantedTurns - _endedTurns < MaxOpenTurns;

    public bool HasOpenTurn => _endedTurns < _grantedTurns;

    public bool IsWaiting(NodeId member) => _waitingMembers.Contains(member);

    public void OnConfirmed(NodeId from, OrderConfirmed confirmed)
    {
        Invariant.That(view.Contains(from) && !(confirmed.WantsTurn && _waitingMembers.Contains(from)));
        if (confirmed.WantsTurn) _waitingMembers.Enqueue(from);
        RecordConfirmation(from, confirmed.Received);
    }

    /// <summary>Records the next batch of the order, which has reached the sequencer's node.</summary>
    public void RecordBatch(ItemsOrdered batch)
    {
        Invariant.That(_endedTurns < _grantedTurns);
        Invariant.That(batch.First == _confirmedByNode[view.Coordinator.Index] + 1);
        if (batch.EndsTurn) _endedTurns++;
        if (batch.HasSafeItem()) _lastSafePosition = batch.LastPosition;
        _unstableBatchEnds.Enqueue(batch.LastPosition);
        Invariant.That(_unstableBatchEnds.Count <= MaxBatchesAhead);
        RecordConfirmation(view.Coordinator, batch.LastPosition);
    }

    public (NodeId To, TurnGiven Turn) GrantNextTurn()
    {
        Invariant.That(CanGrantTurn);
        var member = _waitingMembers.Dequeue();
        _grantedTurns++;
        return (member, new TurnGiven(view.Id, _grantedTurns, _stablePosition));
    }

    public OrderStable CreateStableNotice()
    {
        Invariant.That(ShouldAnnounceStable);
        _announcedStablePosition = _stablePosition;
        return new OrderStable(view.Id, _stablePosition);
    }

    /// <summary>Records how far a member has received the order, and recomputes the stable position.</summary>
    private void RecordConfirmation(NodeId member, ulong received)
    {
        _confirmedByNode[member.Index] = Math.Max(_confirmedByNode[member.Index], received);
        _stablePosition = ulong.MaxValue;
        foreach (var node in view.Nodes) _stablePosition = Math.Min(_stablePosition, _confirmedByNode[node.Index]);
        Invariant.That(_stablePosition >= _announcedStablePosition); // The announced stable position never goes back.
        while (_unstableBatchEnds.TryPeek(out var position) && position <= _stablePosition)
            _unstableBatchEnds.Dequeue();
    }
}
