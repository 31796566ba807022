using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Records a run in memory. That costs a few hundred bytes per event, whereas an unrecorded run needs almost none.
/// </summary>
internal sealed class Recorder(World world) : IRecorder
{
    /// <summary>
    /// The limit at which recording stops. It covers some minutes of a busy cluster in less than a gibibyte.
    /// </summary>
    private const int MaxEvents = 2_000_000;

    private readonly Simulation _simulation = world.Simulation;
    private readonly List<RecordedEvent> _events = [];
    private readonly List<RecordedStep> _steps = [];
    private readonly List<LostPacket> _lostPackets = [];
    private readonly List<RecordedDeed> _actions = [];

    /// <summary>The log of state changes; null if they are not recorded.</summary>
    public ChangeLog? Changes { get; set; }

    /// <summary>The latest event; null before the first, and once recording has stopped.</summary>
    public RecordedEvent? LastEvent =>
        _events.Count == _simulation.EventCount && _events.Count > 0 ? _events[^1] : null;

    private bool IsFull => _events.Count >= MaxEvents;

    public void Record(in ScheduledEvent occurrence, long cause)
    {
        if (IsFull) return;
        // For an input of a node, Code is the kind of input, and the meaning of Number depends on it: the sender of a
        // message, or the component that receives a timer or a reply. Below, -1 stands for "none".
        var inputKind = occurrence.Part is SimNode ? occurrence.Code : -1;
        NodeId? sender = inputKind == NodeInput.Message ? new NodeId((byte)occurrence.Number) : null;
        var receivingComponent = inputKind is NodeInput.Timer or NodeInput.Reply ? (int)occurrence.Number : -1;
        _events.Add(new RecordedEvent(
            _simulation.EventCount,
            _simulation.Now,
            cause,
            KindOf(occurrence),
            (occurrence.Part as SimNode)?.Id,
            sender,
            receivingComponent,
            occurrence.Content as Event));
    }

    public void RecordStep(NodeId node, int component, Event @event)
    {
        if (!IsFull) _steps.Add(new RecordedStep(_simulation.EventCount, node, component, @event));
    }

    public void RecordLostPacket(NodeId from, NodeId to, Message message, bool wasCut)
    {
        if (!IsFull)
            _lostPackets.Add(new LostPacket(_simulation.EventCount, _simulation.Now, from, to, message, wasCut));
    }

    /// <summary>
    /// Records the start of a scenario's action. Returns a callback for its end, which records the time and then calls
    /// <c>done</c>.
    /// </summary>
    public Action RecordAction(Verb verb, Step step, Action done)
    {
        var index = _actions.Count;
        // The end time stays -1 if the run ends before the action does.
        _actions.Add(new RecordedDeed(verb, step, _simulation.EventCount, _simulation.Now, Until: -1));
        return () =>
        {
            _actions[index] = _actions[index] with { Until = _simulation.Now };
            done();
        };
    }

    /// <summary>Returns what was recorded, with the intervals in which each resource was really active.</summary>
    public Recording BuildRecording(GroundTruth truth) =>
        new(_events, _steps, _lostPackets, _simulation.EventCount > _events.Count)
        {
            Roles = world.Roles,
            Deeds = _actions,
            Changes = Changes?.Changes ?? [],
            Active = [.. Enumerable.Range(0, truth.ResourceCount).Select(i => truth.Resource(i).Intervals)],
        };

    private static RecordedKind KindOf(in ScheduledEvent occurrence) => occurrence.Part switch
    {
        SimNode => occurrence.Code switch
        {
            NodeInput.Message => RecordedKind.Message,
            NodeInput.Timer => RecordedKind.Alarm,
            NodeInput.Durable => RecordedKind.Durable,
            NodeInput.Reply => RecordedKind.Reply,
            NodeInput.Command => RecordedKind.Command,
            _ => RecordedKind.Boot,
        },
        ActionScheduler => RecordedKind.Scenario,
        _ => RecordedKind.Outside,
    };
}
