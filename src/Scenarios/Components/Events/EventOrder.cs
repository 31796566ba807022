using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S9: each event has exactly one number and each number one event, a reader is notified of every event that it
/// misses, and a cursor never moves backwards. Events of different topics arrive in the order of their ids. The checker
/// relies on clients giving each event a unique text, and having one open request at a time.
/// </summary>
internal sealed class EventOrder(IProgramTruth truth) : ClientChecker<EventOrder.User>(truth)
{
    // The first three tables are keyed by the event's text.
    private readonly Dictionary<string, PublishEvent> _published = [];
    private readonly Dictionary<string, ulong> _numbers = [];
    private readonly Dictionary<string, ulong> _ids = [];
    private readonly Dictionary<(string Topic, ulong Number), string> _texts = [];
    private readonly Dictionary<(string Topic, string Cursor), ulong> _cursors = [];
    private readonly ClusterLines _cluster = new(truth);

    protected override User? Begin(Message first) =>
        first is PublishEvent or UseTopic or ReadEvents ? new User() : null;

    protected override bool WaitsForQuorum => true;

    /// <summary>Names an existing event that an unfiltered read still waits for; null if there is none.</summary>
    protected override string? Awaited(User client)
    {
        if (client.Asked is not ReadEvents { Subjects: [] } read) return null;
        var dueEvents =
            from place in read.Places
            where _texts.ContainsKey((place.Topic, place.After + 1)) || _cluster.Has(place.Topic, place.After + 1)
                || _cluster.LacksIncarnations(read)
            select $"event {place.After + 1} of '{place.Topic}'";
        return dueEvents.FirstOrDefault();
    }

    protected override string? Judge(User client, Message what)
    {
        var asked = client.Asked;
        client.Asked = what as ClientRequest;
        // A successful change returns a number: that of the published event, or the position of the cursor.
        var done = what is StateChanged { Result: (StateOutcome.Done, var made, _) } ? made : default(ulong?);
        if (what is PublishEvent update) _published[update.Text] = update;
        if (what is UseTopic open) client.Least = _cursors.GetValueOrDefault((open.Topic, open.Cursor));
        switch (asked)
        {
            case PublishEvent publish when done is { } number:
                return Place(publish.Topic, number, publish.Text);
            case UseTopic { Act: TopicAct.Open } use when done < client.Least:
                return $"finds the cursor '{use.Cursor}' at {done} after event {client.Least} was acknowledged";
            case UseTopic { Act: TopicAct.Acknowledge, Number: { } number } use when done is not null:
                _cursors[(use.Topic, use.Cursor)] = Math.Max(number, client.Least);
                return null;
            case ReadEvents read when what is EventsTold response && ClusterLines.IsClusterTopic(read.Topic):
                return _cluster.Judge(read, response);
            case ReadEvents read when what is EventsTold response:
                var (topic, after, _) = read.Places.ElementAt(response.Place);
                return Judge(read with { Topic = topic, After = after }, response)
                    ?? (read.Others is null ? null : JudgeOrder(client, response));
            default:
                return null;
        }
    }

    /// <summary>Records an event's number, and returns a violation if that contradicts an earlier report.</summary>
    private string? Place(string topic, ulong number, string text)
    {
        if (!_published.ContainsKey(text)) return $"is told '{text}', which no client has published";
        // Agrees records the first value for a key, and returns whether a later value equals it.
        if (!Agrees(_numbers, text, number))
            return $"is told that '{text}' is event {number}, and it is {_numbers[text]} too";
        if (!Agrees(_texts, (topic, number), text))
            return $"is told another event {number} of '{topic}' than others are";
        return null;
    }

    /// <summary>Checks that a reader of several topics receives events in the order of their ids.</summary>
    private string? JudgeOrder(User client, EventsTold response)
    {
        foreach (var next in response.Events)
        {
            if (!Agrees(_ids, next.Text, next.Id)) return $"is told another id of '{next.Text}' than others are";
            if (next.Id <= client.LastId) return $"is told '{next.Text}' after a later event of another topic";
            client.LastId = next.Id;
        }

        return null;
    }

    /// <summary>Checks that an answer has the events that pass its filter, in order, or reports them as lost.</summary>
    private string? Judge(ReadEvents read, EventsTold response)
    {
        var next = 0;
        var skipped = 0UL;
        for (var number = read.After + 1; number <= response.Last; number++)
        {
            var isReported = next < response.Events.Count && response.Events[next].Number == number;
            if (isReported)
            {
                if (Place(read.Topic, number, response.Events[next].Text) is { } wrong) return wrong;
                next++;
            }
            var known = _texts.TryGetValue((read.Topic, number), out var text) ? _published[text] : null;
            var isWanted = read.Subjects is [] || (known is not null && read.Subjects.Contains(known.Subject));
            if (isReported && !isWanted) return $"is told event {number} of '{read.Topic}' against its filter";
            if (isReported || !isWanted) continue;
            // An event may be lost only if it has a retention time or its topic may be full, and the answer counts it.
            var isKept = known is { Retention: null } && _published.Count <= Topics.MaxEvents;
            skipped++;
            if (isKept || skipped > response.Lost) return $"misses event {number} of '{read.Topic}'";
        }

        return next < response.Events.Count
            ? $"is told event {response.Events[next].Number} again or out of order"
            : null;
    }

    /// <summary>What the checker knows about one client.</summary>
    internal sealed class User
    {
        /// <summary>The request that has no answer yet.</summary>
        public ClientRequest? Asked { get; set; }

        /// <summary>The last acknowledged position of the cursor when the client sent its request.</summary>
        public ulong Least { get; set; }

        /// <summary>The id of the last event that the client received.</summary>
        public ulong LastId { get; set; }
    }
}
