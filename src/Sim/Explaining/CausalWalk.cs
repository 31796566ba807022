using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Collects the clues that explain a failure, by walking back from an event through the messages and timers that caused
/// it. Two kinds of cause are not in that chain and are searched for separately: silence (why did a node stop receiving
/// from a peer?) and a node's beliefs when it acted (the decision to start a resource depends on which nodes count as
/// off).
/// </summary>
internal sealed class CausalWalk(RecordedRun run)
{
    private static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(500);

    private readonly Queue<long> _open = new();
    private readonly SortedSet<long> _passed = [];
    private readonly List<Clue> _facts = [];
    private readonly SortedSet<long> _actions = [.. run.Recording.Deeds.Select(action => action.Number)];

    public IEnumerable<Clue> Facts => _facts.DistinctBy(fact => (fact.Number, fact.Node, fact.Text));

    public bool Passed(long number) => _passed.Contains(number);

    /// <summary>Collects the causes of an event that should not have happened.</summary>
    public void From(long number)
    {
        _open.Enqueue(number);
        foreach (var step in run.StepsIn(number))
            if (step.Happened is QuorumDecided decided)
                NoteRivals(number, step.Node, decided);
        Walk();
    }

    /// <summary>
    /// Explains a lack of progress: how far each node got, and which message keeps repeating without effect.
    /// </summary>
    public void FromStandstill(long number)
    {
        var latest = 0L;
        foreach (var node in run.Scenario.Cluster.AllNodes)
        {
            if (run.LastKeyEvent(number, change => change.Node == node) is not { } last) continue;
            _facts.Add(Clue.Of(last, Weights.Stuck - 1));
            latest = Math.Max(latest, last.Number);
        }

        if (RepeatedMessages.Find(run, latest, number) is { } stuck) Follow(stuck);

        if (latest > 0) _open.Enqueue(latest);
        Walk();
    }

    private void Walk()
    {
        while (_open.TryDequeue(out var start))
        {
            var effect = default(RecordedEvent);
            foreach (var recorded in run.Recording.CausesOf(start))
            {
                if (!_passed.Add(recorded.Number)) break;
                var stopsHere = !IsPlainBeat(recorded, effect) && Note(recorded);
                if (stopsHere) break;
                // An action of the scenario is a root cause, whatever it waited for.
                if (_actions.Contains(recorded.Number)) break;
                effect = recorded;
            }
        }
    }

    /// <summary>
    /// Whether the event is a heartbeat that only caused another heartbeat event. Such an event explains nothing,
    /// unless it changed the node's connectivity.
    /// </summary>
    private bool IsPlainBeat(RecordedEvent recorded, RecordedEvent effect) =>
        EventWords.IsBeat(recorded.Content) && EventWords.IsBeat(effect.Content)
        && !run.StepsIn(recorded.Number).Any(step => step.Happened is ConnectivityChanged);

    /// <summary>
    /// Adds the clues of one event. Returns true if the walk should stop here, because the event is a timer that
    /// detected a silent peer, and the events before it did not cause that silence.
    /// </summary>
    private bool Note(RecordedEvent recorded)
    {
        foreach (var change in run.KeyEventsIn(recorded.Number)) NoteKeyEvent(change);
        var isSilence = false;
        foreach (var step in run.StepsIn(recorded.Number))
        {
            switch (step.Happened)
            {
                case RunAction action:
                    NoteOrder(recorded, step, action);
                    break;
                case FencingChanged changed:
                    NoteBelief(recorded, step, changed);
                    break;
                case FenceWanted { Targets.IsEmpty: false } wanted:
                    var text = $"wants {run.NamesOf(wanted.Targets)} fenced: {wanted.Reason}";
                    _facts.Add(new Clue(step.Number, recorded.Time, step.Node, text, Weights.Order));
                    break;
                case ConnectivityChanged changed:
                    isSilence |= NoteSilence(recorded, step, changed);
                    break;
            }
        }

        NoteInput(recorded);
        return isSilence;
    }

    private void NoteKeyEvent(KeyEvent change)
    {
        var fact = Clue.Of(change, WeightOf(change.What));
        switch (change.What)
        {
            case PromiseBroken:
                return;
            case FenceAsked or FenceAnswered:
                if (FaultBefore<FailDevice>(change.Number) is { } device) _open.Enqueue(device.Number);
                if (change.What is FenceAnswered { Outcome: PowerOutcome.Off } answer
                    && run.HasPower(answer.Target, change.Number))
                {
                    var lie = $"{change.Text}, which is not true";
                    fact = fact with { Text = lie, DeduplicationKey = lie, Weight = Weights.WrongBelief };
                }

                break;
            case AgentFailed when FaultBefore<FailResource>(change.Number) is { } agent:
                _open.Enqueue(agent.Number);
                break;
        }

        _facts.Add(fact);
    }

    /// <summary>
    /// Returns the last injected fault of this type, on a power switch or an agent; null if there is none or it has
    /// ended.
    /// </summary>
    private RecordedDeed? FaultBefore<T>(long number)
        where T : Verb
    {
        var last = run.LastAction(number, verb => verb is T);
        return last is null || (last.Until > last.From && last.Until <= run.EventAt(number).Time) ? null : last;
    }

    private void NoteOrder(RecordedEvent recorded, RecordedStep step, RunAction action)
    {
        var by = recorded.Kind == RecordedKind.Message ? recorded.From ?? step.Node : step.Node;
        var what = $"{action.Action.ToString().ToLowerInvariant()} {action.Resource}";
        var text = by == step.Node ? $"decides to {what}" : $"is told by {run.NameOf(by)} to {what}";
        _facts.Add(new Clue(step.Number, recorded.Time, step.Node, text, Weights.Order));
        if (action.Action != AgentAction.Start) return;
        var resource = run.Scenario.Cluster.FindResource(Aliases.Original(action.Resource, run.Scenario.Cluster));
        _facts.AddRange(Rivals.OfStart(run, recorded.Number, step.Node, resource));
        ExplainBelief(recorded.Number, by);
    }

    private void NoteRivals(long number, NodeId node, QuorumDecided decided)
    {
        if (run.LastKeyEvent(number - 1, change => change.Node == node && change.What is ViewChanged) is { } before)
            _facts.Add(Clue.Of(before, Weights.Action));
        if (!decided.Quorate) return;
        foreach (var rival in Rivals.OfQuorum(run, number, node, decided)) Follow(rival);
    }

    private void Follow(Clue fact)
    {
        _facts.Add(fact);
        _open.Enqueue(fact.Number);
    }

    /// <summary>
    /// Queues the event since which the node has known other nodes to be off. A coordinator that starts a resource
    /// assumes that all nodes outside its view are off, so that belief needs explaining.
    /// </summary>
    private void ExplainBelief(long number, NodeId node)
    {
        var since = 0L;
        foreach (var step in run.StepsUpTo(number, node))
        {
            if (step.Happened is not FencingChanged changed) continue;
            if (changed.KnownOff.IsEmpty) break;
            since = step.Number;
        }

        if (since > 0) _open.Enqueue(since);
    }

    private void NoteBelief(RecordedEvent recorded, RecordedStep step, FencingChanged changed)
    {
        var before = run.StepsUpTo(step.Number - 1, step.Node)
            .Where(earlier => earlier.Component == step.Component)
            .Select(earlier => earlier.Happened).OfType<FencingChanged>().FirstOrDefault();
        var off = changed.KnownOff - (before?.KnownOff ?? NodeSet.Empty);
        if (off.IsEmpty) return;
        var alive = NodeSet.Empty;
        foreach (var node in off)
            if (run.HasPower(node, step.Number))
                alive += node;
        var text = $"takes {run.NamesOf(off)} for off"
            + (alive.IsEmpty ? "" : $", although {run.NamesOf(alive)} {(alive.Count == 1 ? "has" : "have")} power");
        var weight = alive.IsEmpty ? Weights.Fencing : Weights.WrongBelief;
        _facts.Add(new Clue(step.Number, recorded.Time, step.Node, text, weight));
    }

    /// <summary>
    /// Adds a clue if the node has lost contact with peers, and queues the causes. Returns true if a liveness timer
    /// detected that loss.
    /// </summary>
    private bool NoteSilence(RecordedEvent recorded, RecordedStep step, ConnectivityChanged changed)
    {
        var before = run.StepsUpTo(step.Number - 1, step.Node)
            .Where(earlier => earlier.Component == step.Component)
            .Select(earlier => earlier.Happened).OfType<ConnectivityChanged>().FirstOrDefault();
        if (before is null) return false;
        var lost = before.Connectivity.Reachable - changed.Connectivity.Reachable;
        if (lost.IsEmpty) return false;
        var text = $"is no longer in contact with {run.NamesOf(lost)}";
        _facts.Add(new Clue(step.Number, recorded.Time, step.Node, text, Weights.Silence));
        foreach (var node in lost)
            if (Silence.CauseOf(run, step.Number, step.Node, node) is { } cause)
                _open.Enqueue(cause);
        return recorded.Content is BeatDue or SilenceDue;
    }

    /// <summary>Adds a clue for the message or timer that triggered the event, unless it is routine traffic.</summary>
    private void NoteInput(RecordedEvent recorded)
    {
        var content = EventWords.Inner(recorded.Content);
        var text = content switch
        {
            Heartbeat or Acknowledge or RunAction or BeatDue or SilenceDue or KeepAlive or KeepAliveDue => "",
            Message message => $"gets {message.GetType().Name} from {run.NameOf(recorded.From ?? default)}",
            Alarm timer => Waited(recorded, timer),
            _ => "",
        };
        if (text == "") return;
        var weight = content is Alarm ? Weights.Waiting : Weights.Message;
        _facts.Add(new Clue(recorded.Number, recorded.Time, recorded.Node, text, weight));
    }

    private string Waited(RecordedEvent recorded, Alarm timer)
    {
        if (recorded.Cause == 0) return "";
        var waited = recorded.Time - run.EventAt(recorded.Cause).Time;
        return waited < LongWait.Ticks
            ? ""
            : $"is woken by {timer.GetType().Name}, set {waited / TimeSpan.TicksPerMillisecond / 1000m:F3} s before";
    }

    private static int WeightOf(Happening what) => what switch
    {
        FenceAsked or FenceAnswered => Weights.Fencing,
        ViewChanged => Weights.View,
        PowerChanged { IsOn: true } or DaemonChanged { IsRunning: true } or DaemonFrozen { IsFrozen: false } =>
            Weights.Waiting,
        ResourceChanged or AgentFailed or PowerChanged or DaemonChanged or DaemonFrozen => Weights.Action,
        _ => Weights.Fault,
    };
}
