using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Runs on the coordinator of the view, and grants the members their turns to send. It pauses when a member falls
/// behind, so that no queue grows without bound. Items accumulate meanwhile, and are then sent in fewer messages.
/// </summary>
internal sealed class Sequencer(View view)
{
    /// <summary>The most batches that some member has yet to confirm. Far below what a link keeps for a peer.</summary>
    private const int MaxUnstable = 256;

    /// <summary>The most turns whose end the sequencer has not seen. Their batches are not counted yet.</summary>
    private const int MaxOpen = 4;

    /// <summary>The most batches that the order can be ahead of a member.</summary>
    public const int MaxAhead = MaxUnstable + MaxOpen * Turns.MaxBatches;

    // The members that have asked for a turn, in the order of their requests.
    private readonly Queue<NodeId> _waiting = new();

    // The last position of each batch that some member has yet to confirm.
    private readonly Queue<ulong> _unstable = new();

    // By node index: the last position that the member has confirmed.
    private readonly ulong[] _received = new ulong[NodeSet.Capacity];

    // The number of turns that were granted, and of those whose last batch has arrived.
    private ulong _given;
    private ulong _ended;

    // The last position of the latest batch that has a safe item.
    private ulong _lastSafe;

    // The position up to which every member has received all items.
    private ulong _stable;
    private ulong _announcedStable;

    /// <summary>Whether the stable position should be announced, because safe items are waiting for it.</summary>
    public bool HasUpdates => _announcedStable < _lastSafe && _stable > _announcedStable;

    /// <summary>Whether a turn can be granted: a member is waiting, and not too much is in flight.</summary>
    public bool HasTurn => _waiting.Count > 0 && _unstable.Count < MaxUnstable && _given - _ended < MaxOpen;

    public bool HasOpenTurn => _ended < _given;

    public bool IsWaiting(NodeId member) => _waiting.Contains(member);

    public void OnConfirmed(NodeId from, OrderConfirmed confirmed)
    {
        Invariant.That(view.Contains(from) && !(confirmed.WantsTurn && _waiting.Contains(from)));
        if (confirmed.WantsTurn) _waiting.Enqueue(from);
        Confirm(from, confirmed.Received);
    }

    /// <summary>Records the next batch of the order, which has reached the sequencer's node.</summary>
    public void Follow(ItemsOrdered batch)
    {
        Invariant.That(_ended < _given);
        Invariant.That(batch.First == _received[view.Coordinator.Index] + 1);
        if (batch.EndsTurn) _ended++;
        if (batch.HasSafeItem()) _lastSafe = batch.Last;
        _unstable.Enqueue(batch.Last);
        Invariant.That(_unstable.Count <= MaxAhead);
        Confirm(view.Coordinator, batch.Last);
    }

    public (NodeId To, TurnGiven Turn) NextTurn()
    {
        Invariant.That(HasTurn);
        var member = _waiting.Dequeue();
        _given++;
        return (member, new TurnGiven(view.Id, _given, _stable));
    }

    public OrderStable CreateStableNotice()
    {
        Invariant.That(HasUpdates);
        _announcedStable = _stable;
        return new OrderStable(view.Id, _stable);
    }

    /// <summary>Records how far a member has received the order, and recomputes the stable position.</summary>
    private void Confirm(NodeId member, ulong received)
    {
        _received[member.Index] = Math.Max(_received[member.Index], received);
        _stable = ulong.MaxValue;
        foreach (var each in view.Nodes) _stable = Math.Min(_stable, _received[each.Index]);
        Invariant.That(_stable >= _announcedStable); // The announced stable position never goes back.
        while (_unstable.TryPeek(out var place) && place <= _stable) _unstable.Dequeue();
    }
}
