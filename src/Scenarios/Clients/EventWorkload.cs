using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// A workload of clients that publish events, and of clients that read them with filters and cursors, or from two
/// topics at once. Sometimes another client repeats a publish request, like a client that retries after losing its
/// node.
/// </summary>
internal sealed class EventWorkload(IClientStage stage, Workload workload) : ClientWorkload(stage, workload)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private PublishEvent? _last;
    private long _published;

    protected override void BeginOn(NodeId node, RandomSource random)
    {
        if (random.Below(3) == 0)
        {
            new AskingClient(this, node, random, NextEvent).Begin(NextEvent(random));
            return;
        }

        if (Keys > 1 && random.Below(4) == 0)
        {
            var read = new ReadEvents(
                $"{Id}/0", After: 0, Subjects: [], Others: new OtherTopics([new TopicPlace($"{Id}/1", After: 0)]));
            new TwoTopicReader(this, node, random, read).Begin(read);
            return;
        }

        var open = new UseTopic(
            DrawTopic(random),
            TopicAct.Open,
            random.OneOf("", "c"),
            random.Below(2) == 0 ? 0 : null,
            Once: "",
            Timeout);
        new Reader(this, node, random, open).Begin(open);
    }

    private string DrawTopic(RandomSource random) => $"{Id}/{random.Below(Keys)}";

    /// <summary>Creates a request to publish a new event or, one time in five, repeats the previous request.</summary>
    private PublishEvent NextEvent(RandomSource random)
    {
        if (_last is not null && random.Below(5) == 0) return _last;
        _published++;
        var text = $"{Id}/{_published}";
        TimeSpan? retention = random.Below(5) == 0 ? TimeSpan.FromSeconds(random.Below(5)) : null;
        _last = new PublishEvent(
            DrawTopic(random),
            text,
            random.OneOf("a", "b"),
            Publisher: "",
            (int)random.Below(4),
            retention,
            text,
            Timeout);
        return _last;
    }

    /// <summary>Reads two topics with one request, and keeps its position in each.</summary>
    private sealed class TwoTopicReader(EventWorkload workload, NodeId node, RandomSource random, ReadEvents first)
        : JudgedClient(workload, node, random)
    {
        private readonly TopicPlace[] _places = [.. first.Places];
        private bool _isAnswered;

        protected override void OnTurn()
        {
            if (!_isAnswered) return;
            Ask(first with { After = _places[0].After, Others = new OtherTopics(_places[1..]) });
            _isAnswered = false;
            IsWaiting = true;
        }

        protected override void Receive(ClientAnswer answer)
        {
            _isAnswered = true;
            IsWaiting = false;
            // Place is the index of the topic that the events come from.
            if (answer is EventsTold response)
                _places[response.Place] = _places[response.Place] with { After = response.Last };
        }
    }

    /// <summary>Opens a topic and reads it. With a named cursor, it acknowledges each batch before the next.</summary>
    private sealed class Reader(EventWorkload workload, NodeId node, RandomSource random, UseTopic open)
        : ChainingClient(workload, node, random)
    {
        private readonly string[] _subjects = random.Below(3) == 0 ? ["a"] : [];

        protected override ClientRequest After(ClientAnswer answer) => answer switch
        {
            EventsTold response when open.Cursor != "" =>
                open with { Act = TopicAct.Acknowledge, Number = response.Last },
            EventsTold response => new ReadEvents(open.Topic, response.Last, _subjects),
            StateChanged { Result: (StateOutcome.Done, var after, _) } => new ReadEvents(open.Topic, after, _subjects),
            _ => open,
        };
    }
}
