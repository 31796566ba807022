using System.Globalization;
using System.Text;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Applies one command to the events and cursors of a topic in the replicated state. When the topic or the state is
/// full, publishing evicts the oldest event of the lowest priority.
/// </summary>
/// <remarks>
/// A topic is a named stream of numbered events. Its head is the entry under its own key, which holds its counters. A
/// cursor is a reader's position, stored under a name. Priority zero is the highest, so a greater number is lower.
/// <para>
/// Unlinking a topic gives its name to a new generation, while clients that are bound to the old generation go on using
/// the old one. Some of the cluster's own topics have a reserve: bytes of the state that other entries cannot use.
/// </para>
/// </remarks>
internal sealed class TopicLog
{
    /// <summary>The most bytes that the entries of one call use besides the text of an event.</summary>
    private const int CallOverheadBytes = 1024;

    private readonly StateEditor _state;
    private readonly string _topicKey;

    // For each priority: how many events the topic holds.
    private readonly int[] _countByPriority;

    // For each priority: the event number at which the search for its oldest event resumes. Null until a search is
    // recorded.
    private ulong[]? _searchStartByPriority;
    private ulong _lastNumber;

    // Whether the topic was removed. The cluster then publishes nothing to it until a client opens it again.
    private bool _isRemoved;

    // The current generation, which is how often the topic was unlinked.
    private ulong _generation;

    public TopicLog(StateEditor state, string key)
    {
        var head = state.Find(key)?.Data.Unpack<TopicHead>()
            ?? new TopicHead(Last: 0, new int[Topics.LowestPriority + 1]);
        _state = state;
        _topicKey = key;
        _lastNumber = GetLastNumber(state, key, head.Last);
        _isRemoved = head.IsRemoved;
        _generation = head.Generation;
        _countByPriority = [.. head.Kept];
        if (!head.Oldest.Bytes.IsEmpty) _searchStartByPriority = [.. head.Oldest.Unpack<OldestEvents>().Numbers];
        Invariant.That(
            _countByPriority.Length == Topics.LowestPriority + 1 && (ulong)_countByPriority.Sum() <= _lastNumber);
    }

    private IEnumerable<StateEntry> Events => _state.FindByPrefix(StateTopic.PrefixOf(_topicKey));

    /// <summary>The number of the last event. The audit topic shares its numbers with the audit records.</summary>
    public static ulong GetLastNumber(StateEditor state, string key) =>
        GetLastNumber(state, key, state.Find(key)?.Data.Unpack<TopicHead>().Last ?? 0);

    /// <summary>Appends an event, evicting older ones if necessary. On success the result has its number.</summary>
    /// <param name="isChangeRecord">
    /// The event records a change that has already been made. It is therefore never refused, and does not evict an
    /// event of higher priority to gain space.
    /// </param>
    public StateResult Publish(string text, EventHeader header, bool isChangeRecord = false)
    {
        Invariant.That(header.Priority is >= 0 and <= Topics.LowestPriority);
        // A null generation means the current one, and passes this check.
        if (header.Generation > _generation) return new StateResult(StateOutcome.Invalid, Revision: 0);
        if (header.NeedsTopic && _state.Find(_topicKey) is null)
            return new StateResult(StateOutcome.Conflict, Revision: 0);
        // A lasting event is one that must not be lost. Its Publisher field holds the event's unique id, so a repeated
        // publication finds the stored event and returns that event's number.
        if (header.IsLasting && FindByPublisher(header.Publisher) is { } duplicate)
            return new StateResult(StateOutcome.Done, StateTopic.NumberOf(duplicate.Key));
        var requiredBytes = CallOverheadBytes + Encoding.UTF8.GetByteCount(text);
        var hasReserve = _state.GetFreeReserveBytes(_topicKey) is not null;
        var mayBeRefused = !isChangeRecord && !header.IsLasting && !hasReserve;
        if (requiredBytes > _state.FreeBytes && mayBeRefused) return new StateResult(StateOutcome.Full, Revision: 0);
        // Evict until half of the state would stay free after the new text is stored. If less than half is free
        // already, evict only as many bytes as the text needs. The topic then stops growing, but keeps most events.
        var freeBytesToPreserve = Math.Min(StateLimits.Total / 2, _state.FreeBytes);
        var textBytes = requiredBytes - CallOverheadBytes;
        var requiredFreeBytes = freeBytesToPreserve + textBytes;
        Evict(header, requiredBytes, requiredFreeBytes, isChangeRecord);

        _countByPriority[header.Priority]++;
        // The caller's incarnation (Life) is zero if the command does not come from a node.
        NodeId? node = _state.Caller.Life > 0 ? _state.Caller.Node : null;
        header = header with { Node = node, Generation = header.Generation ?? _generation, NeedsTopic = false };
        _lastNumber++;
        _state.Put(StateTopic.KeyOf(_topicKey, _lastNumber), text, header.Pack(_state.Writer));
        Invariant.That(_countByPriority.Sum() <= Topics.MaxEvents);
        return SaveHead(_lastNumber);
    }

    /// <summary>
    /// Applies a <see cref="TopicAct"/>, such as moving a cursor or dropping events. A successful result carries an
    /// event number, except that <c>Bind</c> returns the topic's current generation.
    /// </summary>
    public StateResult Apply(TopicCall call)
    {
        var cursorKey = _topicKey + Topics.CursorSeparator + call.Cursor;
        var number = call.Number ?? _lastNumber;
        if (number > _lastNumber) return new StateResult(StateOutcome.Conflict, _lastNumber);
        if (call.Generation > _generation) return new StateResult(StateOutcome.Invalid, Revision: 0);
        if (call.Act == TopicAct.Bind) return new StateResult(StateOutcome.Done, _generation);
        // A call without a generation means the current one. A call with an older one is for an unlinked topic, whose
        // name and cursors now belong to a later generation, so it may only clear events.
        var isForUnlinkedTopic = call.Generation < _generation;
        if (isForUnlinkedTopic && call.Act != TopicAct.Clear) return SaveHead(number);
        // The position of the cursor; null if the cursor does not exist.
        ulong? cursorPosition = _state.Find(cursorKey) is { } cursorEntry
            ? ulong.Parse(cursorEntry.Value, CultureInfo.InvariantCulture)
            : null;
        Invariant.That(cursorPosition is null || cursorPosition <= _lastNumber);
        switch (call.Act)
        {
            // Opening returns the number after which to read. It creates the cursor if one is named and is missing.
            case TopicAct.Open when call.Cursor != "" && cursorPosition is null && _state.FreeBytes < CallOverheadBytes:
                return new StateResult(StateOutcome.Full, Revision: 0);
            case TopicAct.Open:
                _isRemoved = false;
                number = cursorPosition ?? number;
                if (call.Cursor != "" && cursorPosition is null) PutNumber(cursorKey, number, data: default);
                break;
            // A cursor only moves forward. The comparison is also false if the cursor does not exist.
            case TopicAct.Acknowledge when number > cursorPosition:
                PutNumber(cursorKey, number, data: default);
                break;
            case TopicAct.Forget:
                _state.Remove(cursorKey);
                break;
            // If the call carries the current date (Now), it drops all events whose retention has ended. Otherwise the
            // next case drops the one event that has the number.
            case TopicAct.Clear when call.Now > 0:
                foreach (var entry in Events.ToArray())
                {
                    var expiryDate = HeaderOf(entry).Until;
                    if (expiryDate > 0 && expiryDate <= call.Now) Drop(entry);
                }
                break;
            case TopicAct.Clear when _state.Find(StateTopic.KeyOf(_topicKey, number)) is { } entry:
                Drop(entry);
                break;
            case TopicAct.Remove:
                foreach (var entry in Events.ToArray()) Drop(entry);
                RemoveCursors();
                Invariant.That(_countByPriority.Sum() == 0);
                _isRemoved = true;
                break;
            case TopicAct.Unlink or TopicAct.Create when _state.FreeBytes < CallOverheadBytes:
                return new StateResult(StateOutcome.Full, Revision: 0);
            case TopicAct.Create:
                return SaveHead(number, isCreated: true);
            case TopicAct.Unlink:
                RemoveCursors();
                _generation++;
                break;
        }

        return SaveHead(number);
    }

    private static ulong GetLastNumber(StateEditor state, string key, ulong lastInHead) =>
        key == Topics.Audit ? Math.Max(lastInHead, state.LastAuditNumber) : lastInHead;

    private static EventHeader HeaderOf(StateEntry entry) => entry.Data.Unpack<EventHeader>();

    /// <summary>
    /// Drops events, lowest priority and oldest first, to make room for a new event with the given header and size. It
    /// stops once the topic is below its maximum length and the state has <paramref name="requiredFreeBytes"/> free
    /// bytes.
    /// </summary>
    private void Evict(EventHeader header, int newEventBytes, int requiredFreeBytes, bool isChangeRecord)
    {
        for (var count = _countByPriority.Sum(); count > 0; count = _countByPriority.Sum())
        {
            var isTopicFull = count >= Topics.MaxEvents;
            if (!isTopicFull && _state.FreeBytes >= requiredFreeBytes) break;
            // A reserve that can hold the new event makes the state's free room irrelevant.
            if (!isTopicFull && _state.GetFreeReserveBytes(_topicKey) >= newEventBytes) break;
            // Do not evict below the minimum number of lasting events (LastingEvent.Kept), however full the state is.
            if (header.IsLasting && count < LastingEvent.Kept) break;
            var lowestPriority = Array.FindLastIndex(_countByPriority, stored => stored > 0);
            var areAllEventsMoreImportant = lowestPriority < header.Priority;
            if (isChangeRecord && areAllEventsMoreImportant && !isTopicFull) break;
            // Usually all events have the same priority, and then no header has to be decoded.
            var haveAllSamePriority = _countByPriority[lowestPriority] == count;
            var evicted = haveAllSamePriority ? Events.First() : FindOldest(lowestPriority);
            Drop(evicted, lowestPriority);
        }
    }

    /// <summary>
    /// Finds the oldest event of a priority, which the caller drops. The search resumes where the last one ended;
    /// otherwise each new event would decode the headers of all the higher-priority events that have accumulated.
    /// </summary>
    private StateEntry FindOldest(int priority)
    {
        var from = StateTopic.KeyOf(_topicKey, _searchStartByPriority?[priority] ?? 0);
        var oldest = _state.FindByPrefix(StateTopic.PrefixOf(_topicKey), from)
            .First(entry => HeaderOf(entry).Priority == priority);
        if (_state.Level >= FeatureLevel.EvictionHints)
        {
            _searchStartByPriority ??= new ulong[_countByPriority.Length];
            _searchStartByPriority[priority] = StateTopic.NumberOf(oldest.Key) + 1;
        }
        return oldest;
    }

    /// <summary>Finds an event by its publisher. Only headers whose bytes contain the name are decoded.</summary>
    private StateEntry? FindByPublisher(string publisher)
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
        foreach (var entry in _state.FindByPrefix(_topicKey + Topics.CursorSeparator).ToArray())
            _state.Remove(entry.Key);
    }

    /// <summary>Removes an event. A caller that knows its priority passes it, to save decoding the header.</summary>
    private void Drop(StateEntry entry, int? priority = null)
    {
        var remaining = --_countByPriority[priority ?? HeaderOf(entry).Priority];
        Invariant.That(remaining >= 0);
        _state.Remove(entry.Key);
    }

    /// <summary>
    /// Writes the topic's head if it has changed, and returns a successful result that carries the number.
    /// </summary>
    private StateResult SaveHead(ulong number, bool isCreated = false)
    {
        Invariant.That(number <= _lastNumber);
        // An unused topic gets a head only if it was explicitly created or is internal to the cluster. Otherwise a
        // user who may only read could fill the state with empty topics by opening them.
        var hasBeenUsed = _lastNumber > 0 || _generation > 0;
        var isInternal = ClusterEntry.IsMeant(_topicKey)
            || _topicKey.StartsWith(Topics.KeyPrefix + ClusterEntry.Prefix, StringComparison.Ordinal);
        var isHeadNeeded = isCreated || hasBeenUsed || isInternal;
        var searchStarts =
            _searchStartByPriority is null ? default : new OldestEvents(_searchStartByPriority).Pack(_state.Writer);
        var head =
            new TopicHead(_lastNumber, _countByPriority, _isRemoved, _generation, searchStarts).Pack(_state.Writer);
        if (isHeadNeeded && head != _state.Find(_topicKey)?.Data) PutNumber(_topicKey, _lastNumber, head);
        return new StateResult(StateOutcome.Done, number);
    }

    private void PutNumber(string key, ulong number, Payload data) =>
        _state.Put(key, number.ToString(CultureInfo.InvariantCulture), data);
}
