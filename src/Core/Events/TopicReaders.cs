using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>This node's copies of all topics, and the clients that wait for their next events.</summary>
/// <remarks>
/// <para>
/// A topic is a named stream of events, which are stored as entries of the replicated state. An event has a number,
/// which counts within its topic, and an id, which orders it among the events of all topics. An event may also have a
/// retention, after which it expires.
/// </para>
/// <para>
/// One request may read several topics. It has a place (a read position) in each: <c>After</c> is the number of the
/// last event that the client knows. The request is answered once, with events of a single topic, and the client then
/// sends its next request. In an answer, <c>Place</c> is the index of that topic in the request, <c>Last</c> is the
/// client's new read position, and <c>Lost</c> counts the events that were dropped before the client could read them.
/// </para>
/// </remarks>
internal sealed class TopicReaders(ComponentContext context)
{
    private readonly SortedDictionary<string, TopicCopy> _topics = new(StringComparer.Ordinal);
    private readonly List<Reader> _waiting = [];

    // The topic of each event that has a retention, ordered by the event's expiry and revision.
    private readonly SortedDictionary<(long Until, ulong Revision), string> _topicsByExpiry = [];

    // A cache, because most entries belong to the same topic as the previous one.
    private string _lastTopicKey = "";

    public int WaitingCount => _waiting.Count;

    /// <summary>When the next retention is over, in seconds since 1970; null if no event has one.</summary>
    public long? NextExpiry => _topicsByExpiry.Count == 0 ? null : _topicsByExpiry.Keys.First().Until;

    /// <summary>The keys of the topics with events whose retention is over.</summary>
    public IEnumerable<string> GetTopicsWithExpiredEvents(long now) =>
        _topicsByExpiry.TakeWhile(each => each.Key.Until <= now).Select(each => each.Value).Distinct();

    /// <summary>Whether the topic exists and has not been removed.</summary>
    public bool IsOpen(string topic) => _topics.GetValueOrDefault(Topics.KeyOf(topic)) is { Head.IsRemoved: false };

    public IReadOnlyList<EventTold> EventsOf(string topic, int maxCount = int.MaxValue) =>
        [.. _topics.GetValueOrDefault(Topics.KeyOf(topic))?.GetNewest(maxCount) ?? []];

    public string? LastTextOf(string topic) => _topics.GetValueOrDefault(Topics.KeyOf(topic))?.LastText;

    /// <summary>Answers a client's request now if there is something to report, and otherwise lets it wait.</summary>
    public void Read(ReadEvents read, Effects effects) =>
        Read(new Reader(read, [.. read.Places.Select(position => (Topics.KeyOf(position.Topic), position))]), effects);

    public void CancelRead(ClientCall call) => _waiting.RemoveAll(each => each.Request.Call == call);

    /// <summary>Answers all waiting clients, because this node is leaving the cluster.</summary>
    public void AnswerAllOnLeave(Effects effects)
    {
        foreach (var (read, _) in _waiting)
            effects.Answer(read.Call, new EventsTold(Lost: 0, Events: [], read.After, IsLeaving: true));
        _waiting.Clear();
    }

    /// <summary>Applies changed entries to the copies, and answers the clients that were waiting for them.</summary>
    public void OnEntriesChanged(MirroredEntriesChanged changed, Effects effects)
    {
        Invariant.That(!changed.IsWhole || changed.Removed.Count == 0);
        // If IsWhole is set, the update lists all entries and replaces the copies.
        if (changed.IsWhole)
        {
            _topics.Clear();
            _topicsByExpiry.Clear();
        }

        // Copy writes before removals, because a command with several events may have evicted its own first one.
        for (var i = 0; i < changed.Written.Count; i++) UpdateCopy(changed.Written[i], isWritten: true);
        for (var i = 0; i < changed.Removed.Count; i++) UpdateCopy(changed.Removed[i], isWritten: false);
        if (changed.Audited.Count > 0) UpdateCopy(changed.Audited);
        if (_waiting.Count == 0) return;
        var readersWithUpdates = _waiting.FindAll(HasUpdates);
        _waiting.RemoveAll(HasUpdates);
        foreach (var reader in readersWithUpdates) Read(reader, effects);
        Invariant.That(!_waiting.Exists(HasUpdates));
    }

    /// <summary>How an event sorts among those of all topics. Only the events of one command share an id.</summary>
    private static int CompareEvents(EventTold left, string leftKey, EventTold right, string rightKey) =>
        left.Id != right.Id ? left.Id.CompareTo(right.Id) : string.CompareOrdinal(leftKey, rightKey);

    /// <summary>
    /// Answers a reader, or makes it wait. The answer holds events of one topic, and ends before the next event of any
    /// other topic. So the reader gets all events in order. An earlier event cannot arrive later, because the copies of
    /// all topics are at the same revision.
    /// </summary>
    private void Read(Reader reader, Effects effects)
    {
        // SkipAnswer compares the reader's places with those of the request. Read it before the loop advances them.
        var skipAnswer = reader.SkipAnswer;
        // At most one possible answer per topic. A topic with nothing for this reader only advances its position.
        var candidates = new List<(string Key, EventsTold Told)>();
        for (var i = 0; i < reader.Places.Length; i++)
        {
            var (key, position) = reader.Places[i];
            if (_topics.GetValueOrDefault(key)?.ReadNext(reader.Request, position) is not { } next) continue;
            Invariant.That(next.Last >= position.After);
            var hasSomethingToReport = next.Lost > 0 || next.Events.Count > 0;
            if (hasSomethingToReport) candidates.Add((key, next with { Place = i }));
            else reader.Places[i].Place = position with { After = next.Last };
        }

        if (candidates.Count == 0)
        {
            _waiting.Add(reader);
            return;
        }

        // A candidate without events only reports lost events. The result is null if there is no such candidate.
        var lossReport = candidates.Find(each => each.Told.Events is []).Told;
        // Answers without events go first, so that the client's places are up to date before it gets more events.
        var answer = skipAnswer ?? lossReport ?? SelectEarliestAnswer(candidates);
        effects.Answer(reader.Request.Call, answer);
    }

    /// <summary>
    /// Returns the answer with the earliest event, cut off before the first event of any other answer.
    /// </summary>
    private static EventsTold SelectEarliestAnswer(List<(string Key, EventsTold Told)> candidates)
    {
        candidates.Sort((left, right) => CompareEvents(left.Told.Events[0], left.Key, right.Told.Events[0], right.Key));
        var (key, response) = candidates[0];
        if (candidates.Count == 1) return response;
        var (nextKey, next) = candidates[1];
        EventTold[] earlierEvents =
            [.. response.Events.TakeWhile(each => CompareEvents(each, key, next.Events[0], nextKey) < 0)];
        Invariant.That(earlierEvents.Length > 0);
        return response with { Events = earlierEvents, Last = earlierEvents[^1].Number };
    }

    /// <summary>Whether any topic of the reader has an event number beyond the reader's place in it.</summary>
    private bool HasUpdates(Reader reader)
    {
        foreach (var (key, position) in reader.Places)
            if (_topics.GetValueOrDefault(key)?.LastNumber > position.After)
                return true;
        return false;
    }

    private TopicCopy GetOrAddTopic(string key)
    {
        if (_topics.TryGetValue(key, out var topic)) return topic;
        topic = new TopicCopy(context);
        _topics.Add(key, topic);
        return topic;
    }

    /// <summary>
    /// Adds audit records to the copy of the audit topic. The copy drops old records by the same rule as the replicated
    /// state, so it need not be told of removals.
    /// </summary>
    private void UpdateCopy(IReadOnlyList<AuditRecord> records)
    {
        var topic = GetOrAddTopic(Topics.KeyOf(Topics.Audit));
        topic.AuditTrail ??= new AuditTrail();
        for (var i = 0; i < records.Count; i++) topic.AuditTrail.Add(records[i]);
    }

    /// <summary>Applies the write or the removal of an entry to its topic's copy.</summary>
    private void UpdateCopy(StateEntry entry, bool isWritten)
    {
        // A cursor, which is a reader's stored position, is not part of the copy.
        if (entry.Key.Contains(Topics.CursorSeparator)) return;
        if (!Topics.TopicKeyOf(entry.Key).SequenceEqual(_lastTopicKey))
            _lastTopicKey = Topics.TopicKeyOf(entry.Key).ToString();
        var key = _lastTopicKey;
        var topic = GetOrAddTopic(_lastTopicKey);
        // The entry under the topic's own key is its head, which has the last event number. All others are events.
        if (key == entry.Key)
        {
            Invariant.That(isWritten);
            var head = entry.Data.Unpack<TopicHead>();
            Invariant.That(head.Last >= topic.Head.Last); // The number of an event is never used again.
            topic.Head = head;
            return;
        }

        var number = StateTopic.NumberOf(entry.Key);
        if (isWritten)
        {
            topic.Events[number] = entry;
            // Until is the end of the event's retention; zero if it has none.
            var expiresAt = entry.Data.Unpack<EventHeader>().Until;
            if (expiresAt > 0) _topicsByExpiry.Add((expiresAt, entry.Created), key);
        }
        else
        {
            topic.Events.Remove(number);
            if (_topicsByExpiry.Count > 0)
                _topicsByExpiry.Remove((entry.Data.Unpack<EventHeader>().Until, entry.Created));
        }
    }

    /// <summary>A client's pending request for events.</summary>
    /// <param name="Places">
    /// For each topic, its key and the position up to which it has nothing for this reader.
    /// </param>
    private sealed record Reader(ReadEvents Request, (string Key, TopicPlace Place)[] Places)
    {
        /// <summary>
        /// An answer without events, which moves the client's place in a topic past events that failed its filters.
        /// Null if no place has moved, or if only one topic is read.
        /// <para>
        /// Suppose a client reads topics A and B, and no event of B passes its filters. Answers with events of A do not
        /// move its place in B. Without this answer, it would count the events of B as lost once they are dropped.
        /// </para>
        /// </summary>
        public EventsTold? SkipAnswer
        {
            get
            {
                if (Places.Length == 1) return null;
                foreach (var (index, requested) in Request.Places.Index())
                {
                    var current = Places[index].Place;
                    if (requested != current) return new EventsTold(Lost: 0, Events: [], current.After, Place: index);
                }

                return null;
            }
        }
    }
}
