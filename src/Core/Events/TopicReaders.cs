using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copies of all topics, and the clients that wait for their next events.</summary>
internal sealed class TopicReaders(ComponentContext context)
{
    private readonly SortedDictionary<string, TopicCopy> _topics = new(StringComparer.Ordinal);
    private readonly List<Reader> _waiting = [];

    // The topic of each event that has a retention, ordered by the event's expiry and revision.
    private readonly SortedDictionary<(long Until, ulong Revision), string> _retained = [];

    // A cache, because most entries belong to the same topic as the previous one.
    private string _lastKey = "";

    public int Count => _waiting.Count;

    /// <summary>When the next retention is over, in seconds since 1970; null if no event has one.</summary>
    public long? NextEnd => _retained.Count == 0 ? null : _retained.Keys.First().Until;

    /// <summary>The keys of the topics with events whose retention is over.</summary>
    public IEnumerable<string> Overdue(long now) =>
        _retained.TakeWhile(each => each.Key.Until <= now).Select(each => each.Value).Distinct();

    public bool IsOpen(string topic) => _topics.GetValueOrDefault(Topics.KeyOf(topic)) is { Head.IsRemoved: false };

    public IReadOnlyList<EventTold> EventsOf(string topic, int most = int.MaxValue) =>
        [.. _topics.GetValueOrDefault(Topics.KeyOf(topic))?.Newest(most) ?? []];

    public string? LastTextOf(string topic) => _topics.GetValueOrDefault(Topics.KeyOf(topic))?.LastText;

    /// <summary>Answers a client's request now if there is something to report, and otherwise lets it wait.</summary>
    public void Read(ReadEvents read, Effects effects) =>
        Read(new Reader(read, [.. read.Places.Select(place => (Topics.KeyOf(place.Topic), place))]), effects);

    public void End(ClientCall call) => _waiting.RemoveAll(each => each.Read.Call == call);

    /// <summary>Answers all waiting clients, because this node is leaving the cluster.</summary>
    public void Dismiss(Effects effects)
    {
        foreach (var (read, _) in _waiting)
            effects.Answer(read.Call, new EventsTold(Lost: 0, Events: [], read.After, IsLeaving: true));
        _waiting.Clear();
    }

    /// <summary>Applies changed entries to the copies, and answers the clients that were waiting for them.</summary>
    public void OnChanged(MirroredEntriesChanged changed, Effects effects)
    {
        Invariant.That(!changed.IsWhole || changed.Removed.Count == 0);
        if (changed.IsWhole)
        {
            _topics.Clear();
            _retained.Clear();
        }

        // Copy writes before removals, because a command with several events may have evicted its own first one.
        for (var i = 0; i < changed.Written.Count; i++) Copy(changed.Written[i], isThere: true);
        for (var i = 0; i < changed.Removed.Count; i++) Copy(changed.Removed[i], isThere: false);
        if (changed.Audited.Count > 0) Copy(changed.Audited);
        if (_waiting.Count == 0) return;
        var woken = _waiting.FindAll(HasUpdates);
        _waiting.RemoveAll(HasUpdates);
        foreach (var reader in woken) Read(reader, effects);
        Invariant.That(!_waiting.Exists(HasUpdates));
    }

    /// <summary>How an event sorts among those of all topics. Only the events of one command share an id.</summary>
    private static int Compare(EventTold one, string key, EventTold other, string otherKey) =>
        one.Id != other.Id ? one.Id.CompareTo(other.Id) : string.CompareOrdinal(key, otherKey);

    /// <summary>
    /// Answers a reader with those events of one topic that precede the next event of any other, or makes it wait. All
    /// copies are at the same revision, so no earlier event can arrive later.
    /// </summary>
    private void Read(Reader reader, Effects effects)
    {
        var passed = reader.Passed;
        // At most one possible answer per topic. A topic with nothing for this reader only advances its position.
        var update = new List<(string Key, EventsTold Told)>();
        for (var i = 0; i < reader.Places.Length; i++)
        {
            var (key, place) = reader.Places[i];
            if (_topics.GetValueOrDefault(key)?.Next(reader.Read, place) is not { } next) continue;
            Invariant.That(next.Last >= place.After);
            if (next is { Lost: > 0 } or { Events.Count: > 0 }) update.Add((key, next with { Place = i }));
            else reader.Places[i].Place = place with { After = next.Last };
        }

        if (update.Count == 0)
        {
            _waiting.Add(reader);
            return;
        }

        // An answer that only skips events or reports a loss goes before any answer with events.
        var answer = passed ?? update.Find(each => each.Told.Events is []).Told ?? Earliest(update);
        effects.Answer(reader.Read.Call, answer);
    }

    /// <summary>
    /// Returns the answer with the earliest event, cut off before the first event of any other answer.
    /// </summary>
    private static EventsTold Earliest(List<(string Key, EventsTold Told)> update)
    {
        update.Sort((one, other) => Compare(one.Told.Events[0], one.Key, other.Told.Events[0], other.Key));
        var (key, response) = update[0];
        if (update is not [_, var (nextKey, next), ..]) return response;
        EventTold[] before = [.. response.Events.TakeWhile(each => Compare(each, key, next.Events[0], nextKey) < 0)];
        Invariant.That(before.Length > 0);
        return response with { Events = before, Last = before[^1].Number };
    }

    private bool HasUpdates(Reader reader)
    {
        foreach (var (key, place) in reader.Places)
            if (_topics.GetValueOrDefault(key)?.Last > place.After)
                return true;
        return false;
    }

    private TopicCopy CopyOf(string key)
    {
        if (_topics.TryGetValue(key, out var topic)) return topic;
        topic = new TopicCopy(context);
        _topics.Add(key, topic);
        return topic;
    }

    /// <summary>
    /// Adds audit records to the copy. It drops old records by the same rule as the state, so removals need not be
    /// reported.
    /// </summary>
    private void Copy(IReadOnlyList<AuditRecord> records)
    {
        var topic = CopyOf(Topics.KeyOf(Topics.Audit));
        topic.Trail ??= new AuditTrail();
        for (var i = 0; i < records.Count; i++) topic.Trail.Add(records[i]);
    }

    /// <summary>Applies the write or the removal of an entry to its topic's copy. Cursors are not copied.</summary>
    private void Copy(StateEntry entry, bool isThere)
    {
        if (entry.Key.Contains(Topics.Cursor)) return;
        if (!Topics.TopicOf(entry.Key).SequenceEqual(_lastKey)) _lastKey = Topics.TopicOf(entry.Key).ToString();
        var key = _lastKey;
        var topic = CopyOf(_lastKey);
        // The entry under the topic's own key is its head. All others are events.
        if (key == entry.Key)
        {
            Invariant.That(isThere);
            var head = entry.Data.Unpack<TopicHead>();
            Invariant.That(head.Last >= topic.Head.Last); // The number of an event is never used again.
            topic.Head = head;
            return;
        }

        var number = StateTopic.NumberOf(entry.Key);
        if (isThere)
        {
            topic.Events[number] = entry;
            var until = entry.Data.Unpack<EventHeader>().Until;
            if (until > 0) _retained.Add((until, entry.Created), key);
        }
        else
        {
            topic.Events.Remove(number);
            if (_retained.Count > 0) _retained.Remove((entry.Data.Unpack<EventHeader>().Until, entry.Created));
        }
    }

    /// <summary>A client's pending request for events.</summary>
    /// <param name="Places">
    /// For each topic, its key and the position up to which it has nothing for this reader.
    /// </param>
    private sealed record Reader(ReadEvents Read, (string Key, TopicPlace Place)[] Places)
    {
        /// <summary>
        /// An answer that advances a reader of several topics past the events that its filters skipped while it waited;
        /// null if there were none. Otherwise the reader would ask for those events again, and count them as lost once
        /// they are dropped.
        /// </summary>
        public EventsTold? Passed
        {
            get
            {
                if (Places.Length == 1) return null;
                foreach (var (index, asked) in Read.Places.Index())
                {
                    var current = Places[index].Place;
                    if (asked != current) return new EventsTold(Lost: 0, Events: [], current.After, Place: index);
                }

                return null;
            }
        }
    }
}
