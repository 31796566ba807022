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
/// <remarks>
/// A clue is one line of the explanation, with a weight that says how important it is. Events are identified by their
/// number in the run, counted from 1. An event consists of steps, each of which is one component handling one input. A
/// key event is an entry of the run's timeline, such as a new view or a power cut.
/// </remarks>
internal sealed class CausalWalk(RecordedRun run)
{
    /// <summary>A timer is worth a clue only if it ran for at least this long.</summary>
    private static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(500);

    private readonly Queue<long> _eventsToExplain = new();
    private readonly SortedSet<long> _visited = [];
    private readonly List<Clue> _clues = [];
    private readonly SortedSet<long> _scenarioActionEvents = [.. run.Recording.Deeds.Select(action => action.Number)];

    public IEnumerable<Clue> Clues => _clues.DistinctBy(clue => (clue.Number, clue.Node, clue.Text));

    public bool HasVisited(long eventNumber) => _visited.Contains(eventNumber);

    /// <summary>Collects the causes of an event that should not have happened.</summary>
    public void ExplainEvent(long eventNumber)
    {
        _eventsToExplain.Enqueue(eventNumber);
        foreach (var step in run.StepsIn(eventNumber))
            if (step.Happened is QuorumDecided decided)
                AddQuorumConflictClues(eventNumber, step.Node, decided);
        Walk();
    }

    /// <summary>
    /// Explains a lack of progress: how far each node got, and which message keeps repeating without effect.
    /// </summary>
    public void ExplainStandstill(long eventNumber)
    {
        var lastProgressEvent = 0L;
        foreach (var node in run.Scenario.Cluster.AllNodes)
        {
            if (run.FindLastKeyEvent(eventNumber, keyEvent => keyEvent.Node == node) is not { } last) continue;
            // A node's last progress ranks just below the message that keeps repeating.
            _clues.Add(Clue.FromKeyEvent(last, ClueWeights.Stuck - 1));
            lastProgressEvent = Math.Max(lastProgressEvent, last.Number);
        }

        if (RepeatedMessageFinder.Find(run, lastProgressEvent, eventNumber) is { } repeatedMessageClue)
            AddClueAndEnqueueCause(repeatedMessageClue);

        if (lastProgressEvent > 0) _eventsToExplain.Enqueue(lastProgressEvent);
        Walk();
    }

    /// <summary>
    /// Follows the chain of causes back from each queued event, until it reaches a root cause or an event that was
    /// already visited. Collecting the clues of an event may queue further events.
    /// </summary>
    private void Walk()
    {
        while (_eventsToExplain.TryDequeue(out var start))
        {
            // The event visited just before, which the current event caused. It is empty at the start of a chain.
            var effect = default(RecordedEvent);
            foreach (var recorded in run.Recording.CausesOf(start))
            {
                if (!_visited.Add(recorded.Number)) break;
                if (!IsRoutineHeartbeat(recorded, effect))
                {
                    var isSilenceTimer = CollectClues(recorded);
                    if (isSilenceTimer) break;
                }

                // An action of the scenario is a root cause, whatever it waited for.
                if (_scenarioActionEvents.Contains(recorded.Number)) break;
                effect = recorded;
            }
        }
    }

    /// <summary>
    /// Whether the event is a heartbeat that only caused another heartbeat event. Such an event explains nothing,
    /// unless it changed the node's connectivity.
    /// </summary>
    private bool IsRoutineHeartbeat(RecordedEvent recorded, RecordedEvent effect) =>
        EventWords.IsBeat(recorded.Content) && EventWords.IsBeat(effect.Content)
        && !run.StepsIn(recorded.Number).Any(step => step.Happened is ConnectivityChanged);

    /// <summary>
    /// Adds the clues of one event. Returns true if the walk should stop here, because the event is a timer that
    /// detected a silent peer, and the events before it did not cause that silence.
    /// </summary>
    private bool CollectClues(RecordedEvent recorded)
    {
        foreach (var keyEvent in run.KeyEventsIn(recorded.Number)) AddKeyEventClue(keyEvent);
        var isSilence = false;
        foreach (var step in run.StepsIn(recorded.Number))
        {
            // Happened is the input that the step's component handled.
            switch (step.Happened)
            {
                case RunAction action:
                    AddAgentActionClues(recorded, step, action);
                    break;
                case FencingChanged changed:
                    AddKnownOffClue(recorded, step, changed);
                    break;
                case FenceWanted { Targets.IsEmpty: false } wanted:
                    var text = $"wants {run.NamesOf(wanted.Targets)} fenced: {wanted.Reason}";
                    _clues.Add(new Clue(step.Number, recorded.Time, step.Node, text, ClueWeights.Decision));
                    break;
                case ConnectivityChanged changed:
                    isSilence |= AddLostContactClue(recorded, step, changed);
                    break;
            }
        }

        AddInputClue(recorded);
        return isSilence;
    }

    /// <summary>
    /// Adds the clue for a key event. If an injected fault of a fence device or an agent may have caused the event,
    /// also queues that fault. A broken invariant gets no clue, because it is the failure that is being explained.
    /// </summary>
    private void AddKeyEventClue(KeyEvent keyEvent)
    {
        var clue = Clue.FromKeyEvent(keyEvent, GetWeight(keyEvent.What));
        switch (keyEvent.What)
        {
            case PromiseBroken:
                return;
            case FenceAsked or FenceAnswered:
                if (FindActiveFault<FailDevice>(keyEvent.Number) is { } device) _eventsToExplain.Enqueue(device.Number);
                // The fence device may have answered "off" although the node still has power.
                if (keyEvent.What is FenceAnswered { Outcome: PowerOutcome.Off } answer
                    && run.HasPower(answer.Target, keyEvent.Number))
                {
                    var correctedText = $"{keyEvent.Text}, which is not true";
                    clue = clue with { Text = correctedText, DeduplicationKey = correctedText,
                        Weight = ClueWeights.WrongBelief };
                }

                break;
            case AgentFailed when FindActiveFault<FailResource>(keyEvent.Number) is { } agent:
                _eventsToExplain.Enqueue(agent.Number);
                break;
        }

        _clues.Add(clue);
    }

    /// <summary>
    /// Returns the last injected fault of this type, which is a fault of a fence device or an agent. Returns null if
    /// there is no such fault, or if it has ended.
    /// </summary>
    private RecordedDeed? FindActiveFault<T>(long eventNumber)
        where T : Verb
    {
        var last = run.FindLastAction(eventNumber, verb => verb is T);
        if (last is null) return null;
        // Until equals From for an instantaneous fault, and is -1 for one that was never undone. Both count as active.
        var hasEnded = last.Until > last.From && last.Until <= run.EventAt(eventNumber).Time;
        return hasEnded ? null : last;
    }

    /// <summary>
    /// Adds a clue that says who decided on an agent's action. For a start it also adds where else the resource was
    /// active, and queues the reason why the deciding node believed other nodes to be off.
    /// </summary>
    private void AddAgentActionClues(RecordedEvent recorded, RecordedStep step, RunAction action)
    {
        // If a message triggered the action, its sender decided. Otherwise the node decided by itself.
        var decider = recorded.Kind == RecordedKind.Message ? recorded.From ?? step.Node : step.Node;
        var actionText = $"{action.Action.ToString().ToLowerInvariant()} {action.Resource}";
        var text =
            decider == step.Node ? $"decides to {actionText}" : $"is told by {run.NameOf(decider)} to {actionText}";
        _clues.Add(new Clue(step.Number, recorded.Time, step.Node, text, ClueWeights.Decision));
        if (action.Action != AgentAction.Start) return;
        var resource =
            run.Scenario.Cluster.FindResource(ResourceAliases.GetOriginalId(action.Resource, run.Scenario.Cluster));
        _clues.AddRange(ConflictFinder.FindOtherActiveNodes(run, recorded.Number, step.Node, resource));
        EnqueueKnownOffCause(recorded.Number, decider);
    }

    /// <summary>
    /// Adds the node's previous view and, if the node now has quorum, the nodes whose quorum conflicts with that.
    /// </summary>
    private void AddQuorumConflictClues(long eventNumber, NodeId node, QuorumDecided decided)
    {
        var previousView =
            run.FindLastKeyEvent(eventNumber - 1, keyEvent => keyEvent.Node == node && keyEvent.What is ViewChanged);
        if (previousView is not null) _clues.Add(Clue.FromKeyEvent(previousView, ClueWeights.Action));
        if (!decided.Quorate) return;
        foreach (var rival in ConflictFinder.FindOtherQuorateNodes(run, eventNumber, node, decided))
            AddClueAndEnqueueCause(rival);
    }

    private void AddClueAndEnqueueCause(Clue clue)
    {
        _clues.Add(clue);
        _eventsToExplain.Enqueue(clue.Number);
    }

    /// <summary>
    /// Queues the event since which the node has known other nodes to be off. A coordinator that starts a resource
    /// assumes that all nodes outside its view are off, so that belief needs explaining.
    /// </summary>
    private void EnqueueKnownOffCause(long eventNumber, NodeId node)
    {
        var firstKnownOffEvent = 0L;
        // Go back through the node's steps, newest first, until its set of known-off nodes was empty. The last change
        // seen before that point is the one at which the node began to count other nodes as off.
        foreach (var step in run.StepsUpTo(eventNumber, node))
        {
            if (step.Happened is not FencingChanged changed) continue;
            if (changed.KnownOff.IsEmpty) break;
            firstKnownOffEvent = step.Number;
        }

        if (firstKnownOffEvent > 0) _eventsToExplain.Enqueue(firstKnownOffEvent);
    }

    /// <summary>
    /// Adds a clue if the node has newly come to believe that other nodes are off. The clue counts as a wrong belief
    /// if one of them in fact has power.
    /// </summary>
    private void AddKnownOffClue(RecordedEvent recorded, RecordedStep step, FencingChanged changed)
    {
        var before = FindPreviousEvent<FencingChanged>(step);
        var newlyOff = changed.KnownOff - (before?.KnownOff ?? NodeSet.Empty);
        if (newlyOff.IsEmpty) return;
        var alive = NodeSet.Empty;
        foreach (var node in newlyOff)
            if (run.HasPower(node, step.Number))
                alive += node;
        var text = $"takes {run.NamesOf(newlyOff)} for off"
            + (alive.IsEmpty ? "" : $", although {run.NamesOf(alive)} {(alive.Count == 1 ? "has" : "have")} power");
        var weight = alive.IsEmpty ? ClueWeights.Fencing : ClueWeights.WrongBelief;
        _clues.Add(new Clue(step.Number, recorded.Time, step.Node, text, weight));
    }

    /// <summary>
    /// Adds a clue if the node has lost contact with peers, and queues the causes. Returns true if a liveness timer
    /// detected that loss.
    /// </summary>
    private bool AddLostContactClue(RecordedEvent recorded, RecordedStep step, ConnectivityChanged changed)
    {
        var before = FindPreviousEvent<ConnectivityChanged>(step);
        if (before is null) return false;
        var lost = before.Connectivity.Reachable - changed.Connectivity.Reachable;
        if (lost.IsEmpty) return false;
        var text = $"is no longer in contact with {run.NamesOf(lost)}";
        _clues.Add(new Clue(step.Number, recorded.Time, step.Node, text, ClueWeights.Silence));
        foreach (var node in lost)
            if (Silence.FindCause(run, step.Number, step.Node, node) is { } cause)
                _eventsToExplain.Enqueue(cause);
        return recorded.Content is BeatDue or SilenceDue;
    }

    /// <summary>Returns the last earlier event of this type that the step's component handled, or null.</summary>
    private T? FindPreviousEvent<T>(RecordedStep step)
        where T : class =>
        run.StepsUpTo(step.Number - 1, step.Node)
            .Where(earlier => earlier.Component == step.Component)
            .Select(earlier => earlier.Happened).OfType<T>().FirstOrDefault();

    /// <summary>Adds a clue for the message or timer that triggered the event, unless it is routine traffic.</summary>
    private void AddInputClue(RecordedEvent recorded)
    {
        var content = EventWords.Inner(recorded.Content);
        var text = content switch
        {
            Heartbeat or Acknowledge or RunAction or BeatDue or SilenceDue or KeepAlive or KeepAliveDue => "",
            Message message => $"gets {message.GetType().Name} from {run.NameOf(recorded.From ?? default)}",
            Alarm timer => DescribeLongWait(recorded, timer),
            _ => "",
        };
        if (text == "") return;
        var weight = content is Alarm ? ClueWeights.Waiting : ClueWeights.Message;
        _clues.Add(new Clue(recorded.Number, recorded.Time, recorded.Node, text, weight));
    }

    /// <summary>
    /// Says how long ago the timer was set. Returns an empty string if that was recently, or if no event set it.
    /// </summary>
    private string DescribeLongWait(RecordedEvent recorded, Alarm timer)
    {
        if (recorded.Cause == 0) return "";
        var waited = recorded.Time - run.EventAt(recorded.Cause).Time;
        return waited < LongWait.Ticks
            ? ""
            : $"is woken by {timer.GetType().Name}, set {waited / TimeSpan.TicksPerMillisecond / 1000m:F3} s before";
    }

    private static int GetWeight(Happening what) => what switch
    {
        FenceAsked or FenceAnswered => ClueWeights.Fencing,
        ViewChanged => ClueWeights.View,
        PowerChanged { IsOn: true } or DaemonChanged { IsRunning: true } or DaemonFrozen { IsFrozen: false } =>
            ClueWeights.Waiting,
        ResourceChanged or AgentFailed or PowerChanged or DaemonChanged or DaemonFrozen => ClueWeights.Action,
        _ => ClueWeights.Fault,
    };
}
