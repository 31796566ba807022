using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S9 (event-order): each event has exactly one number and each number one event, a reader is notified of every
/// event that it misses, and a cursor never moves backwards. Events of different topics arrive in the order of their
/// ids. The checker relies on clients giving each event a unique text, and having one open request at a time.
/// </summary>
/// <remarks>
/// An event's number is its position in its topic, and its id orders it among the events of all topics. A cursor is a
/// named position in a topic, which a client advances by acknowledging events. Cluster topics have the events that the
/// cluster itself publishes. Each check returns a description of a violation, or null.
/// </remarks>
internal sealed class EventOrderChecker(IProgramTruth truth) : ClientChecker<EventOrderChecker.User>(truth)
{
    // The first three tables are keyed by the event's text.
    private readonly Dictionary<string, PublishEvent> _publishRequests = [];
    private readonly Dictionary<string, ulong> _numbers = [];
    private readonly Dictionary<string, ulong> _ids = [];

    // The text of each event, by topic and number.
    private readonly Dictionary<(string Topic, ulong Number), string> _texts = [];

    // The highest acknowledged position of each cursor.
    private readonly Dictionary<(string Topic, string Cursor), ulong> _cursors = [];

    private readonly ClusterTopicChecker _clusterTopics = new(truth);

    protected override User? CreateClientState(Message firstMessage) =>
        firstMessage is PublishEvent or UseTopic or ReadEvents ? new User() : null;

    protected override bool WaitsForQuorum => true;

    /// <summary>Names an existing event that an unfiltered read still waits for; null if there is none.</summary>
    protected override string? DescribeAwaitedAnswer(User client)
    {
        if (client.PendingRequest is not ReadEvents { Subjects: [] } read) return null;
        // Places has each topic of the read, with the number of the last event that the client has seen there (After).
        // The client must get an answer if the next event is known to exist. A reader of the cluster's topic of
        // incarnations must also get one if the last event that it has read is out of date.
        var awaitedEvents =
            from position in read.Places
            where _texts.ContainsKey((position.Topic, position.After + 1))
                || _clusterTopics.HasEvent(position.Topic, position.After + 1)
                || _clusterTopics.IsIncarnationEventDue(read)
            select $"event {position.After + 1} of '{position.Topic}'";
        return awaitedEvents.FirstOrDefault();
    }

    protected override string? CheckMessage(User client, Message exchanged)
    {
        // The message is either a new request, which becomes the pending one, or the answer to the pending request.
        // A client has one open request at a time, so the switch below pairs each request with its answer.
        var answeredRequest = client.PendingRequest;
        client.PendingRequest = exchanged as ClientRequest;
        // A successful change returns a number: that of the published event, or the position of the cursor.
        var resultNumber = exchanged is StateChanged { Result: (StateOutcome.Done, var returnedNumber, _) }
            ? returnedNumber
            : default(ulong?);

        // Remember what a new request will be checked against.
        if (exchanged is PublishEvent newPublishRequest) _publishRequests[newPublishRequest.Text] = newPublishRequest;
        if (exchanged is UseTopic newTopicRequest)
            client.AcknowledgedPosition = _cursors.GetValueOrDefault((newTopicRequest.Topic, newTopicRequest.Cursor));

        // Check an answer against its request.
        switch (answeredRequest)
        {
            case PublishEvent publish when resultNumber is { } number:
                return RecordEventNumber(publish.Topic, number, publish.Text);
            // Opening a cursor returns its position, which must not lie before the acknowledged one. If the request has
            // failed, resultNumber is null and the comparison is false.
            case UseTopic { Act: TopicAct.Open } topicRequest when resultNumber < client.AcknowledgedPosition:
                return $"finds the cursor '{topicRequest.Cursor}' at {resultNumber} after event "
                    + $"{client.AcknowledgedPosition} was acknowledged";
            case UseTopic { Act: TopicAct.Acknowledge, Number: { } number } topicRequest when resultNumber is not null:
                _cursors[(topicRequest.Topic, topicRequest.Cursor)] = Math.Max(number, client.AcknowledgedPosition);
                return null;
            case ReadEvents read
                when exchanged is EventsTold response && ClusterTopicChecker.IsClusterTopic(read.Topic):
                return _clusterTopics.FindViolation(read, response);
            case ReadEvents read when exchanged is EventsTold response:
                // A read may cover several topics (Others). Place says which of them this answer is about.
                var (topic, after, _) = read.Places.ElementAt(response.Place);
                return CheckReadAnswer(read with { Topic = topic, After = after }, response)
                    ?? (read.Others is null ? null : CheckOrderAcrossTopics(client, response));
            default:
                return null;
        }
    }

    /// <summary>Records an event's number, and returns a violation if that contradicts an earlier report.</summary>
    private string? RecordEventNumber(string topic, ulong number, string text)
    {
        if (!_publishRequests.ContainsKey(text)) return $"is told '{text}', which no client has published";
        // MatchesFirstSeen records the first value for a key, and returns whether a later value equals it.
        if (!MatchesFirstSeen(_numbers, text, number))
            return $"is told that '{text}' is event {number}, and it is {_numbers[text]} too";
        if (!MatchesFirstSeen(_texts, (topic, number), text))
            return $"is told another event {number} of '{topic}' than others are";
        return null;
    }

    /// <summary>Checks that a reader of several topics receives events in the order of their ids.</summary>
    private string? CheckOrderAcrossTopics(User client, EventsTold response)
    {
        foreach (var next in response.Events)
        {
            if (!MatchesFirstSeen(_ids, next.Text, next.Id))
                return $"is told another id of '{next.Text}' than others are";
            if (next.Id <= client.LastId) return $"is told '{next.Text}' after a later event of another topic";
            client.LastId = next.Id;
        }

        return null;
    }

    /// <summary>Checks that an answer has the events that pass its filter, in order, or reports them as lost.</summary>
    private string? CheckReadAnswer(ReadEvents read, EventsTold response)
    {
        var nextIndex = 0;
        var missedCount = 0UL;
        for (var number = read.After + 1; number <= response.Last; number++)
        {
            var isDelivered = nextIndex < response.Events.Count && response.Events[nextIndex].Number == number;
            if (isDelivered)
            {
                if (RecordEventNumber(read.Topic, number, response.Events[nextIndex].Text) is { } violation)
                    return violation;
                nextIndex++;
            }

            // An event whose text no client has seen yet has no known publish request, and so no known subject.
            var publishRequest = _texts.TryGetValue((read.Topic, number), out var text) ? _publishRequests[text] : null;
            var matchesFilter =
                read.Subjects is [] || (publishRequest is not null && read.Subjects.Contains(publishRequest.Subject));
            if (isDelivered && !matchesFilter) return $"is told event {number} of '{read.Topic}' against its filter";
            if (isDelivered || !matchesFilter) continue;
            // The reader has missed this event. That is allowed only if the event can have been deleted (it has a
            // retention time, or its topic may be full), and if the answer includes it in its count of lost events.
            var mustBeRetained = publishRequest is { Retention: null } && _publishRequests.Count <= Topics.MaxEvents;
            missedCount++;
            if (mustBeRetained || missedCount > response.Lost) return $"misses event {number} of '{read.Topic}'";
        }

        return nextIndex < response.Events.Count
            ? $"is told event {response.Events[nextIndex].Number} again or out of order"
            : null;
    }

    /// <summary>What the checker knows about one client.</summary>
    internal sealed class User
    {
        /// <summary>The request that has no answer yet.</summary>
        public ClientRequest? PendingRequest { get; set; }

        /// <summary>The last acknowledged position of the cursor when the client sent its request.</summary>
        public ulong AcknowledgedPosition { get; set; }

        /// <summary>The id of the last event that the client received.</summary>
        public ulong LastId { get; set; }
    }
}
