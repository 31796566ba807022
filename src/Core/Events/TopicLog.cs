using System.Globalization;
using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Applies one command to the events and cursors of a topic in the replicated state. When the topic or the state is
/// full, publishing evicts the oldest event of the lowest priority.
/// </summary>
internal sealed class TopicLog
{
    /// <summary>The most bytes that the entries of one call use besides the text of an event.</summary>
    private const int Overhead = 1024;

    private readonly StateEditor _state;
    private readonly string _key;

    // For each priority: how many events the topic holds.
    private readonly int[] _kept;

    // For each priority: the event number at which the search for its oldest event resumes. Null until a search is
    // recorded.
    private ulong[]? _oldest;
    private ulong _last;
    private bool _isRemoved;
    private ulong _generation;

    public TopicLog(StateEditor state, string key)
    {
        var head = state.Find(key)?.Data.Unpack<TopicHead>()
            ?? new TopicHead(Last: 0, new int[Topics.LowestPriority + 1]);
        _state = state;
        _key = key;
        _last = LastOf(state, key, head.Last);
        _isRemoved = head.IsRemoved;
        _generation = head.Generation;
        _kept = [.. head.Kept];
        if (!head.Oldest.Bytes.IsEmpty) _oldest = [.. head.Oldest.Unpack<OldestEvents>().Numbers];
        Invariant.That(_kept.Length == Topics.LowestPriority + 1 && (ulong)_kept.Sum() <= _last);
    }

    private IEnumerable<StateEntry> Events => _state.Below(StateTopic.PrefixOf(_key));

    /// <summary>The number of the last event. The audit topic shares its numbers with the audit records.</summary>
    public static ulong LastOf(StateEditor state, string key) =>
        LastOf(state, key, state.Find(key)?.Data.Unpack<TopicHead>().Last ?? 0);

    /// <summary>Appends an event, evicting older ones if necessary. On success the result has its number.</summary>
    /// <param name="isChronicle">
    /// The event records a change that has already been made. It is therefore never refused, and does not evict an
    /// event of higher priority to gain space.
    /// </param>
    public StateResult Publish(string text, EventHeader header, bool isChronicle = false)
    {
        Invariant.That(header.Priority is >= 0 and <= Topics.LowestPriority);
        if (header.Generation > _generation) return new StateResult(StateOutcome.Invalid, Revision: 0);
        if (header.NeedsTopic && _state.Find(_key) is null) return new StateResult(StateOutcome.Conflict, Revision: 0);
        // A lasting event has its id as the publisher, and is stored only once.
        if (header.IsLasting && FindBy(header.Publisher) is { } same)
            return new StateResult(StateOutcome.Done, StateTopic.NumberOf(same.Key));
        var bytes = Overhead + Encoding.UTF8.GetByteCount(text);
        var mayBeRefused = !isChronicle && !header.IsLasting && _state.ReserveLeftFor(_key) is null;
        if (bytes > _state.Room && mayBeRefused) return new StateResult(StateOutcome.Full, Revision: 0);
        // Other topics may have filled the state. This topic then stops growing, but does not lose all its events.
        var room = Math.Min(StateLimits.Total / 2, _state.Room) + bytes - Overhead;
        Evict(header, bytes, room, isChronicle);

        _kept[header.Priority]++;
        // The caller's incarnation (Life) is zero if the command does not come from a node.
        NodeId? node = _state.Caller.Life > 0 ? _state.Caller.Node : null;
        header = header with { Node = node, Generation = header.Generation ?? _generation, NeedsTopic = false };
        _last++;
        _state.Put(StateTopic.KeyOf(_key, _last), text, header.Pack(_state.Writer));
        Invariant.That(_kept.Sum() <= Topics.MaxEvents);
        return Save(_last);
    }

    /// <summary>Applies a <see cref="TopicAct"/>, such as moving a cursor or dropping events.</summary>
    public StateResult Apply(TopicCall call)
    {
        var cursor = _key + Topics.Cursor + call.Cursor;
        var number = call.Number ?? _last;
        if (number > _last) return new StateResult(StateOutcome.Conflict, _last);
        if (call.Generation > _generation) return new StateResult(StateOutcome.Invalid, Revision: 0);
        if (call.Act == TopicAct.Bind) return new StateResult(StateOutcome.Done, _generation);
        // The request is for an unlinked topic, whose name and cursors now belong to a later one.
        if (call.Generation < _generation && call.Act != TopicAct.Clear) return Save(number);
        // The position of the cursor; null if the cursor does not exist.
        ulong? read = _state.Find(cursor) is { } known ? ulong.Parse(known.Value, CultureInfo.InvariantCulture) : null;
        Invariant.That(read is null || read <= _last);
        switch (call.Act)
        {
            case TopicAct.Open when call.Cursor != "" && read is null && _state.Room < Overhead:
                return new StateResult(StateOutcome.Full, Revision: 0);
            case TopicAct.Open:
                _isRemoved = false;
                number = read ?? number;
                if (call.Cursor != "" && read is null) PutNumber(cursor, number, data: default);
                break;
            case TopicAct.Acknowledge when number > read:
                PutNumber(cursor, number, data: default);
                break;
            case TopicAct.Forget:
                _state.Remove(cursor);
                break;
            // With a date, the call drops all events whose retention has ended.
            case TopicAct.Clear when call.Now > 0:
                foreach (var entry in Events.ToArray())
                {
                    var until = HeaderOf(entry).Until;
                    if (until > 0 && until <= call.Now) Drop(entry);
                }
                break;
            case TopicAct.Clear when _state.Find(StateTopic.KeyOf(_key, number)) is { } entry:
                Drop(entry);
                break;
            case TopicAct.Remove:
                foreach (var entry in Events.ToArray()) Drop(entry);
                RemoveCursors();
                Invariant.That(_kept.Sum() == 0);
                _isRemoved = true;
                break;
            case TopicAct.Unlink or TopicAct.Create when _state.Room < Overhead:
                return new StateResult(StateOutcome.Full, Revision: 0);
            case TopicAct.Create:
                return Save(number, isCreated: true);
            case TopicAct.Unlink:
                RemoveCursors();
                _generation++;
                break;
        }

        return Save(number);
    }

    private static ulong LastOf(StateEditor state, string key, ulong inHead) =>
        key == Topics.Audit ? Math.Max(inHead, state.LastAudited) : inHead;

    private static EventHeader HeaderOf(StateEntry entry) => entry.Data.Unpack<EventHeader>();

    /// <summary>
    /// Drops events until the topic is below its limit and the state has the given room. A lack of room alone evicts
    /// nothing while the topic's reserve suffices for the new event's bytes.
    /// </summary>
    private void Evict(EventHeader header, int bytes, int room, bool isChronicle)
    {
        for (var count = _kept.Sum(); count > 0; count = _kept.Sum())
        {
            var isTopicFull = count >= Topics.MaxEvents;
            if (!isTopicFull && _state.Room >= room) break;
            if (!isTopicFull && _state.ReserveLeftFor(_key) >= bytes) break;
            if (header.IsLasting && count < LastingEvent.Kept) break;
            var lowest = Array.FindLastIndex(_kept, kept => kept > 0);
            if (isChronicle && lowest < header.Priority && !isTopicFull) break;
            // Usually all events have the same priority, and then no header has to be decoded.
            Drop(_kept[lowest] == count ? Events.First() : FindOldest(lowest), lowest);
        }
    }

    /// <summary>
    /// Finds the oldest event of a priority, which the caller drops. The search resumes where the last one ended;
    /// otherwise each new event would decode the headers of all the higher-priority events that have accumulated.
    /// </summary>
    private StateEntry FindOldest(int priority)
    {
        var from = StateTopic.KeyOf(_key, _oldest?[priority] ?? 0);
        var oldest = _state.Below(StateTopic.PrefixOf(_key), from).First(each => HeaderOf(each).Priority == priority);
        if (_state.Level >= FeatureLevel.EvictionHints)
        {
            _oldest ??= new ulong[_kept.Length];
            _oldest[priority] = StateTopic.NumberOf(oldest.Key) + 1;
        }
        return oldest;
    }

    /// <summary>Finds an event by its publisher. Only headers whose bytes contain the name are decoded.</summary>
    private StateEntry? FindBy(string publisher)
    {
        var name = Encoding.UTF8.GetBytes(publisher);
        Invariant.That(name.Length > 0); // Otherwise all events without a publisher would count as the same one.
        foreach (var entry in Events)
            if (entry.Data.Bytes.Span.IndexOf(name) >= 0 && HeaderOf(entry).Publisher == publisher)
                return entry;
        return null;
    }

    private void RemoveCursors()
    {
        foreach (var entry in _state.Below(_key + Topics.Cursor).ToArray()) _state.Remove(entry.Key);
    }

    private void Drop(StateEntry entry, int? priority = null)
    {
        var left = --_kept[priority ?? HeaderOf(entry).Priority];
        Invariant.That(left >= 0);
        _state.Remove(entry.Key);
    }

    /// <summary>
    /// Writes the topic's head if it has changed, and returns a successful result that carries the number.
    /// </summary>
    private StateResult Save(ulong number, bool isCreated = false)
    {
        Invariant.That(number <= _last);
        // A user who may only read must not be able to fill the state with empty topics.
        var isNeeded = isCreated || _last > 0 || _generation > 0 || ClusterEntry.IsMeant(_key)
            || _key.StartsWith(Topics.Prefix + ClusterEntry.Prefix, StringComparison.Ordinal);
        var oldest = _oldest is null ? default : new OldestEvents(_oldest).Pack(_state.Writer);
        var head = new TopicHead(_last, _kept, _isRemoved, _generation, oldest).Pack(_state.Writer);
        if (isNeeded && head != _state.Find(_key)?.Data) PutNumber(_key, _last, head);
        return new StateResult(StateOutcome.Done, number);
    }

    private void PutNumber(string key, ulong number, Payload data) =>
        _state.Put(key, number.ToString(CultureInfo.InvariantCulture), data);
}
