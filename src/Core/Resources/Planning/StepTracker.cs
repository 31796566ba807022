using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Tracks which steps of a schedule are still open, and which of them are ready because their predecessors are done
/// (paper 4.4.5). As long as every step ends as planned, the next ones come from here; anything else needs a new
/// schedule.
/// </summary>
/// <remarks>
/// A step is one action on one resource and node. It is <i>open</i> until a report shows that its action has succeeded.
/// A <i>pseudo-action</i> is a step without a resource. It only links other steps, and is done as soon as it is ready.
/// <para>
/// Ready steps wait in numbered queues, which the caller assigns. If a thousand starts are ready but a concurrency
/// limit lets only a few run, the caller asks for just the first few steps of each queue. That number is the
/// <i>window</i>.
/// </para>
/// </remarks>
internal sealed class StepTracker(SchedulerModel model)
{
    /// <summary>The queue number of a probe or a pseudo-action, which is never sent and so is in no queue.</summary>
    private const int NoQueue = -1;

    /// <summary>The number of the queue that has no window: all of its steps are always returned.</summary>
    private const int UnlimitedQueue = 0;

    // By action and resource: the nodes on which that step is still open.
    private readonly NodeSet[,] _nodesWithOpenStep =
        new NodeSet[(int)AgentAction.Expect + 1, model.ComponentByResource.Length];

    // By resource: the index of its last step, or -1. Each step links to the previous one of that resource.
    private readonly int[] _lastStepOfResource = new int[model.ComponentByResource.Length];

    // By queue number: the indexes of the ready steps, in ascending order.
    private readonly List<List<int>> _queues = [];

    // A buffer for the indexes of the steps that are returned next.
    private readonly List<int> _readyBuffer = [];

    // The finished steps whose successors have yet to be released.
    private readonly Stack<int> _finishedSteps = new();
    private Step[] _steps = [];
    private int _openCount;
    private int _openStopCount;

    /// <summary>Whether a stop or demotion is still open.</summary>
    public bool HasOpenStops => _openStopCount > 0;

    /// <summary>Loads the steps of a new schedule. Call <see cref="MarkAllOpen"/> to begin with them.</summary>
    public void Load(ScheduledStep[] steps)
    {
        _steps = Array.ConvertAll(steps, each => new Step(each.Resource, each.Node, each.Action, each.After));
        Array.Fill(_lastStepOfResource, -1);
        for (var i = 0; i < steps.Length; i++)
        {
            foreach (var predecessor in steps[i].After)
            {
                var successors = _steps[predecessor].Successors ??= [];
                successors.Add(i);
            }

            var resource = steps[i].Resource;
            var isPseudoAction = resource < 0;
            if (isPseudoAction) continue;
            _steps[i].PreviousOfResource = _lastStepOfResource[resource];
            _lastStepOfResource[resource] = i;
        }
    }

    /// <summary>Marks every step as still to be done.</summary>
    /// <param name="getQueue">
    /// Returns a step's queue number. Steps share a queue if the same concurrency limit, and nothing else, can hold
    /// them back. Other steps get <see cref="UnlimitedQueue"/>.
    /// </param>
    public void MarkAllOpen(Func<PlannedAction, int> getQueue)
    {
        Array.Clear(_nodesWithOpenStep);
        _queues.ForEach(queue => queue.Clear());
        _openCount = 0;
        _openStopCount = 0;
        foreach (ref var step in _steps.AsSpan())
        {
            step.PendingPredecessors = step.After.Length;
            var isPseudoAction = step.Resource < 0;
            var isProbe = step.Action == AgentAction.Monitor;
            var isNeverSent = isPseudoAction || isProbe;
            step.Queue = isNeverSent ? NoQueue : getQueue(step.Planned);
            while (_queues.Count <= step.Queue) _queues.Add([]);
            // The same action for the same resource and node is counted once.
            if (isPseudoAction || IsOpen(step)) continue;
            _nodesWithOpenStep[(int)step.Action, step.Resource] += step.Node;
            UpdateCounts(step.Action, delta: 1);
        }

        for (var i = 0; i < _steps.Length; i++)
            if (_steps[i].After.Length == 0)
                OnStepReady(i);
        ReleaseSuccessors();
    }

    /// <summary>Whether every step of the schedule has been completed.</summary>
    public bool IsDone => _openCount == 0;

    public bool HasOpenStep(AgentAction action, int resource, NodeId node) =>
        _nodesWithOpenStep[(int)action, resource].Contains(node);

    public NodeSet GetNodesAwaiting(AgentAction action, int resource) => _nodesWithOpenStep[(int)action, resource];

    /// <summary>Returns the nodes on which a step for the resource, including a probe, is still open.</summary>
    public NodeSet GetNodesWithOpenSteps(int resource)
    {
        var nodes = NodeSet.Empty;
        for (var action = 0; action < _nodesWithOpenStep.GetLength(0); action++)
            nodes |= _nodesWithOpenStep[action, resource];
        return nodes;
    }

    /// <summary>
    /// Applies a reported change of a resource's state to the step that caused it. Returns false if the schedule did
    /// not foresee the change, so that a new schedule is needed.
    /// </summary>
    public bool TryApplyReport(int resource, NodeId node, in ResourceStatus before, in ResourceStatus after)
    {
        // A failure, a new ban, changed parameters or an overdue promotion score was not foreseen by the schedule.
        if ((before.FailCount, before.Ban) != (after.FailCount, after.Ban) || after.IsOutdated) return false;
        if (before.HasOverdueScore != after.HasOverdueScore) return false;
        if (GetActionForTransition(before.State, after.State) is not { } action || !HasOpenStep(action, resource, node))
            return false;
        // The action has only begun, so its step stays open.
        if (after.State.IsChanging()) return true;

        // The action has succeeded. Close its step, and release the steps that waited for it.
        _nodesWithOpenStep[(int)action, resource] -= node;
        UpdateCounts(action, delta: -1);
        for (var i = _lastStepOfResource[resource]; i >= 0; i = _steps[i].PreviousOfResource)
        {
            var isMatchingReadyStep =
                _steps[i].Action == action && _steps[i].Node == node && _steps[i].PendingPredecessors == 0;
            if (!isMatchingReadyStep) continue;
            if (_steps[i].Queue > NoQueue) _queues[_steps[i].Queue].Remove(i);
            _finishedSteps.Push(i);
        }

        ReleaseSuccessors();
        return true;
    }

    /// <summary>
    /// Adds the ready steps to <paramref name="actions"/> in schedule order: all of queue 0, and at most
    /// <paramref name="window"/> of every other queue. Probes are never added, because nodes run them on their own.
    /// </summary>
    /// <returns>Whether any ready steps were left out.</returns>
    public bool AddReadySteps(List<PlannedAction> actions, long window)
    {
        var hasOmittedSteps = false;
        _readyBuffer.Clear();
        for (var queue = 0; queue < _queues.Count; queue++)
        {
            for (var i = 0; i < _queues[queue].Count && (queue == UnlimitedQueue || i < window); i++)
                _readyBuffer.Add(_queues[queue][i]);
            hasOmittedSteps |= queue != UnlimitedQueue && _queues[queue].Count > window;
        }

        _readyBuffer.Sort();
        foreach (var index in _readyBuffer) actions.Add(_steps[index].Planned);
        return hasOmittedSteps;
    }

    /// <summary>Returns the resource's ready steps that wait in a queue with a window.</summary>
    public IEnumerable<PlannedAction> GetQueuedSteps(int resource)
    {
        for (var i = _lastStepOfResource[resource]; i >= 0; i = _steps[i].PreviousOfResource)
            if (_steps[i] is { PendingPredecessors: 0, Queue: > UnlimitedQueue } step && IsOpen(step))
                yield return step.Planned;
    }

    /// <summary>
    /// Finds each start or promotion that is already under way, although this schedule has other open steps before it.
    /// Such an action stems from an earlier schedule (scenario a-resource-fails-while-its-dependent-starts). The
    /// resource's component is then marked in <paramref name="isMarkedByComponent"/>. A component is a set of resources
    /// that groups and constraints connect, and is identified by its lowest resource index.
    /// </summary>
    public void MarkPrematureActions(in Situation situation, bool[] isMarkedByComponent)
    {
        foreach (ref var step in _steps.AsSpan())
        {
            // Predecessors come first in the array, so their flags are up to date. Probes do not count, because a probe
            // on a node that has just joined is no reason to hold up the recovery of other instances.
            step.HasOpenPredecessor = false;
            foreach (var index in step.After)
            {
                var predecessor = _steps[index];
                var isOpenAndNoProbe = predecessor.Action != AgentAction.Monitor && IsOpen(predecessor);
                step.HasOpenPredecessor |= predecessor.HasOpenPredecessor || isOpenAndNoProbe;
            }

            var isPremature = step is { HasOpenPredecessor: true, Action: AgentAction.Start or AgentAction.Promote }
                && IsOpen(step)
                && situation.UnderWay(step.Resource, step.Node) == step.Action;
            if (isPremature) isMarkedByComponent[model.ComponentByResource[step.Resource]] = true;
        }
    }

    /// <summary>
    /// Queues a step whose predecessors are done. A pseudo-action, or a step that is done already, finishes at once.
    /// </summary>
    private void OnStepReady(int index)
    {
        if (!IsOpen(_steps[index]))
        {
            _finishedSteps.Push(index);
        }
        else if (_steps[index].Queue > NoQueue)
        {
            var queue = _queues[_steps[index].Queue];
            // For a missing element, BinarySearch returns the complement of the position that keeps the list sorted.
            queue.Insert(~queue.BinarySearch(index), index);
        }
    }

    private void ReleaseSuccessors()
    {
        while (_finishedSteps.TryPop(out var index))
            foreach (var successor in _steps[index].Successors ?? [])
            {
                _steps[successor].PendingPredecessors--;
                if (_steps[successor].PendingPredecessors == 0) OnStepReady(successor);
            }
    }

    private void UpdateCounts(AgentAction action, int delta)
    {
        _openCount += delta;
        if (action is AgentAction.Stop or AgentAction.Demote) _openStopCount += delta;
        Invariant.That(_openStopCount >= 0 && _openStopCount <= _openCount, _openStopCount, _openCount);
    }

    private bool IsOpen(in Step step) => step.Resource >= 0 && HasOpenStep(step.Action, step.Resource, step.Node);

    /// <summary>The action that leads from one state to the other, or has begun to; null if there is none.</summary>
    private static AgentAction? GetActionForTransition(ResourceState before, ResourceState after) =>
        (before, after) switch
        {
            (ResourceState.Unknown, ResourceState.Stopped) => AgentAction.Monitor,
            (ResourceState.Stopped, ResourceState.Starting) => AgentAction.Start,
            (ResourceState.Starting, ResourceState.Started) => AgentAction.Start,
            (ResourceState.Started or ResourceState.Failed, ResourceState.Stopping) => AgentAction.Stop,
            (ResourceState.Stopping, ResourceState.Stopped) => AgentAction.Stop,
            (ResourceState.Started, ResourceState.Promoting) => AgentAction.Promote,
            (ResourceState.Promoting, ResourceState.Promoted) => AgentAction.Promote,
            (ResourceState.Promoted, ResourceState.Demoting) => AgentAction.Demote,
            (ResourceState.Demoting, ResourceState.Started) => AgentAction.Demote,
            _ => null,
        };

    /// <summary>
    /// A <see cref="ScheduledStep"/> and its progress. <c>After</c> holds the indexes of its predecessors. A
    /// pseudo-action has the resource index -1.
    /// </summary>
    private record struct Step(int Resource, NodeId Node, AgentAction Action, int[] After)
    {
        public readonly PlannedAction Planned => new(Resource, Node, Action);

        /// <summary>How many of its predecessors have yet to finish.</summary>
        public int PendingPredecessors { get; set; }

        public List<int>? Successors { get; set; }

        /// <summary>The index of the previous step of the same resource, or -1.</summary>
        public int PreviousOfResource { get; set; }

        /// <summary>The number of its queue; -1 for a probe or a pseudo-action, which is never sent.</summary>
        public int Queue { get; set; }

        /// <summary>
        /// Whether the step waits, directly or not, for an open step other than a probe. Only
        /// <see cref="MarkPrematureActions"/> updates this.
        /// </summary>
        public bool HasOpenPredecessor { get; set; }
    }
}
