using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Sim;

/// <summary>
/// Holds the node inputs that are due at the end of the current slot, and releases them in the order that an
/// <c>IDeliveryOrder</c> chooses.
/// </summary>
internal sealed class SlotOrder(long slotTicks, IDeliveryOrder order)
{
    // The waiting inputs, as parallel lists: the events, their descriptions, and their causes.
    private readonly List<Occurrence> _ready = [];
    private readonly List<DueInput> _inputs = [];
    private readonly List<long> _causes = [];

    // The waiting inputs that may be next.
    private readonly List<DueInput> _due = [];
    private long _lastId;

    // Whether an event for a part that no single node owns has been scheduled since the last choice.
    private bool _shared;

    public int Count => _ready.Count;

    /// <summary>
    /// Returns the time at which an event is delivered: the end of its slot if it is for a node, and else its due time.
    /// </summary>
    public long TimeOf(long time, in Occurrence occurrence)
    {
        _shared |= occurrence.Part.Owner is null;
        if (!occurrence.Part.IsNode) return time;
        var late = time % slotTicks;
        return late == 0 ? time : time + slotTicks - late;
    }

    public void Add(in Occurrence occurrence, long cause)
    {
        _ready.Add(occurrence);
        _causes.Add(cause);
        _inputs.Add(InputOf(occurrence, _lastId++));
    }

    public Occurrence Take(long now, out long cause)
    {
        FindEnabled();
        var chosen = order.Next(_due, now, _shared);
        Invariant.That(chosen >= 0 && chosen < _due.Count);
        var place = 0;
        while (_inputs[place].Id != _due[chosen].Id) place++;
        _shared = false;
        var occurrence = _ready[place];
        cause = _causes[place];
        Forget(place);
        return occurrence;
    }

    public List<Occurrence> Remove(Predicate<Occurrence> chosen)
    {
        var removed = new List<Occurrence>();
        for (var i = 0; i < _ready.Count; i++)
        {
            if (!chosen(_ready[i])) continue;
            removed.Add(_ready[i]);
            Forget(i--);
        }

        return removed;
    }

    private void Forget(int place)
    {
        _ready.RemoveAt(place);
        _inputs.RemoveAt(place);
        _causes.RemoveAt(place);
    }

    // Lists the inputs that may be next. Packets may overtake each other, but of a node's timers, writes and replies
    // only the first of each kind is enabled. The list is sorted by lane so that it does not depend on the order of
    // sending; otherwise orders that differ only in independent inputs would continue differently.
    private void FindEnabled()
    {
        _due.Clear();
        for (var i = 0; i < _ready.Count; i++)
        {
            var input = _inputs[i];
            var place = _due.Count;
            while (place > 0 && input.Lane < _due[place - 1].Lane) place--;
            var isBehind = place > 0 && _due[place - 1].Lane == input.Lane;
            if (_ready[i].Code == NodeInput.Message || !isBehind) _due.Insert(place, input);
        }
    }

    private static DueInput InputOf(in Occurrence occurrence, long id)
    {
        // A lane packs the node, the kind of input, and the sender, which is 0xff for a local input.
        var node = occurrence.Part.Owner is { } owner ? owner.Index : -1;
        var from = occurrence.Code == NodeInput.Message ? (int)occurrence.Number : 0xff;
        return new DueInput(id, node, node << 16 | occurrence.Code << 8 | from)
        {
            IsRoutine = occurrence.Code == NodeInput.Timer
                || occurrence.Content is Heartbeat or NetworkBeat or KeepAlive or SizeProbe,
        };
    }
}
