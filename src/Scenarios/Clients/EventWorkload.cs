using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that publish events, and of clients that read them with filters and cursors, or from two
/// topics at once. Sometimes another client repeats a publish request, like a client that retries after losing its
/// node.
/// </summary>
internal sealed class EventWorkload(IClientEnvironment stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private PublishEvent? _lastPublishRequest;
    private long _publishedCount;

    protected override void StartClient(NodeId node, RandomSource random)
    {
        // One client in three publishes. A quarter of the others read two topics, and the rest read one.
        if (random.Below(3) == 0)
        {
            new RepeatingClient(this, node, random, NextPublishRequest).Start(NextPublishRequest(random));
            return;
        }

        if (KeyCount > 1 && random.Below(4) == 0)
        {
            var read = new ReadEvents(
                $"{Id}/0", After: 0, Subjects: [], Others: new OtherTopics([new TopicPlace($"{Id}/1", After: 0)]));
            new TwoTopicReader(this, node, random, read).Start(read);
            return;
        }

        var topic = PickTopic(random);
        // An empty name means that the client reads without a cursor.
        var cursor = random.OneOf("", "c");
        // Reading begins after this event: zero is the start of the topic, and null its latest event.
        ulong? startAfter = random.Below(2) == 0 ? 0 : null;
        var openRequest = new UseTopic(topic, TopicAct.Open, cursor, startAfter, Once: "", Timeout);
        new Reader(this, node, random, openRequest).Start(openRequest);
    }

    private string PickTopic(RandomSource random) => $"{Id}/{random.Below(KeyCount)}";

    /// <summary>Creates a request to publish a new event or, one time in five, repeats the previous request.</summary>
    private PublishEvent NextPublishRequest(RandomSource random)
    {
        if (_lastPublishRequest is not null && random.Below(5) == 0) return _lastPublishRequest;
        _publishedCount++;
        var text = $"{Id}/{_publishedCount}";
        TimeSpan? retention = random.Below(5) == 0 ? TimeSpan.FromSeconds(random.Below(5)) : null;
        var topic = PickTopic(random);
        var subject = random.OneOf("a", "b");
        var priority = (int)random.Below(4);
        // The unique text is also the id (Once) that keeps a repeated request from taking effect twice.
        _lastPublishRequest =
            new PublishEvent(topic, text, subject, Publisher: "", priority, retention, Once: text, Timeout);
        return _lastPublishRequest;
    }

    /// <summary>Reads two topics with one request, and keeps its position in each.</summary>
    private sealed class TwoTopicReader(
        EventWorkload workload, NodeId node, RandomSource random, ReadEvents firstRequest)
        : CheckedClient(workload, node, random)
    {
        private readonly TopicPlace[] _positions = [.. firstRequest.Places];
        private bool _isAnswered;

        protected override void OnTurn()
        {
            if (!_isAnswered) return;
            Send(firstRequest with { After = _positions[0].After, Others = new OtherTopics(_positions[1..]) });
            _isAnswered = false;
            IsWaiting = true;
        }

        protected override void Receive(ClientAnswer answer)
        {
            _isAnswered = true;
            IsWaiting = false;
            // Place is the index in _positions of the topic that the events come from.
            if (answer is EventsTold response)
                _positions[response.Place] = _positions[response.Place] with { After = response.Last };
        }
    }

    /// <summary>Opens a topic and reads it. With a named cursor, it acknowledges each batch before the next.</summary>
    private sealed class Reader(EventWorkload workload, NodeId node, RandomSource random, UseTopic openRequest)
        : ChainingClient(workload, node, random)
    {
        private readonly string[] _subjects = random.Below(3) == 0 ? ["a"] : [];

        protected override ClientRequest NextRequest(ClientAnswer answer) => answer switch
        {
            // A batch of events has arrived. With a cursor, acknowledge the batch; without one, read on.
            EventsTold response when openRequest.Cursor != "" =>
                openRequest with { Act = TopicAct.Acknowledge, Number = response.Last },
            EventsTold response => new ReadEvents(openRequest.Topic, response.Last, _subjects),
            // The topic was opened, or a batch was acknowledged. The result has the event number to read on from.
            StateChanged { Result: (StateOutcome.Done, var after, _) } =>
                new ReadEvents(openRequest.Topic, after, _subjects),
            // After any other answer, start over by opening the topic.
            _ => openRequest,
        };
    }
}
