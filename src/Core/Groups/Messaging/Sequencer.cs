using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The member that puts the items of all others in order: the coordinator of the view. It waits when a member falls
/// behind, so that no queue grows without end; meanwhile items gather, and travel in fewer messages.
/// </summary>
internal sealed class Sequencer(View view)
{
    /// <summary>The most messages that some member has yet to confirm. Below what a link keeps for one peer.</summary>
    private const int MaxUnstable = 256;

    private readonly Queue<GroupItem> _waiting = new();
    private readonly Queue<ulong> _unstable = new();
    private readonly ulong[] _turns = new ulong[NodeSet.Capacity];
    private readonly ulong[] _received = new ulong[NodeSet.Capacity];
    private ulong _last;
    private ulong _lastSafe;
    private ulong _stable;
    private ulong _told;

    /// <summary>There is something to say, and not too much under way.</summary>
    public bool CanGoOn => HasNews || CanOrder;

    // Safe items wait for the news that all members have them.
    private bool HasNews => _told < _lastSafe && _stable > _told;

    private bool CanOrder => _waiting.Count > 0 && _unstable.Count < MaxUnstable;

    public void Take(NodeId from, ItemsGiven given)
    {
        Invariant.That(view.Contains(from) && given.Received <= _last);
        // Contact was lost for a moment, and messages with it: there will be a new view, in which they come again.
        if (given.Turn != _turns[from.Index] + 1) return;
        _turns[from.Index]++;
        foreach (var item in given.Items)
        {
            Invariant.That(item.From.Node == from);
            _waiting.Enqueue(item);
        }

        _received[from.Index] = Math.Max(_received[from.Index], given.Received);
        _stable = ulong.MaxValue;
        foreach (var member in view.Nodes) _stable = Math.Min(_stable, _received[member.Index]);
        Invariant.That(_stable >= _told); // What was told to be safe stays so.
        while (_unstable.TryPeek(out var place) && place <= _stable) _unstable.Dequeue();
    }

    /// <summary>The next message to all members.</summary>
    public ItemsOrdered Next()
    {
        Invariant.That(CanGoOn);
        var canOrder = CanOrder;
        var items = new List<GroupItem>();
        var first = _last + 1;
        for (var bytes = 0; canOrder && _waiting.TryPeek(out var item) && ItemsOrdered.TryAdd(items, ref bytes, item);)
        {
            _waiting.Dequeue();
            _last++;
            if (item.IsSafe) _lastSafe = _last;
        }

        if (items.Count > 0) _unstable.Enqueue(_last);
        _told = _stable;
        Invariant.That(_told <= _last && _unstable.Count <= MaxUnstable);
        return new ItemsOrdered(view.Id, first, _stable, items);
    }
}
