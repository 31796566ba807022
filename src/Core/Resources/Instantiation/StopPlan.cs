namespace Ocf.Resources;

/// <summary>The facts about one resource that a <see cref="StopPlan"/> needs.</summary>
/// <param name="MayBePromoted">It is or may be promoted, so a demotion precedes its stop.</param>
/// <param name="IsStuck">Its stop has failed, or it cannot be probed.</param>
internal readonly record struct StopSubject(
    ResourceState State, bool MayBePromoted, bool IsManaged, bool IsStuck = false);

/// <summary>
/// Orders the stops and demotions that one node performs without a coordinator (paper 4.4.1), whatever the reason: a
/// lost quorum, lease or storage, or a deletion. The caller adds the required steps, and then asks which are ready to
/// begin. The node uses it, and so does the code that forecasts what a node would stop.
/// </summary>
/// <param name="getIncomingEdges">The edges that lead to a step.</param>
internal sealed class StopPlan(
    int resourceCount, Func<int, StopSubject> getSubject, Func<StopStep, IEnumerable<StopEdge>> getIncomingEdges)
{
    // Both arrays are indexed by StopStep.Index, and have two entries for each resource: its stop and its demotion.
    // They hold how urgently the step is required, and the cached result of GetWaitReason (null until computed).
    private readonly Urgency[] _urgencies = new Urgency[2 * resourceCount];
    private readonly WaitReason?[] _waitReasons = new WaitReason?[2 * resourceCount];

    /// <summary>How urgently a step is required, in ascending order. None means that it is not in the plan.</summary>
    private enum Urgency : byte
    {
        None,
        Normal,
        Urgent,
    }

    /// <summary>What a step waits for, in ascending order. Of several predecessors, the highest value counts.</summary>
    private enum WaitReason : byte
    {
        /// <summary>Nothing, so the step may begin.</summary>
        None,

        /// <summary>Only steps that are stuck (<see cref="StopSubject.IsStuck"/>). An urgent step may begin.</summary>
        ForFailed,

        /// <summary>A step that can still finish.</summary>
        ForProgress,
    }

    public bool IsUrgent(int resource) =>
        _urgencies[new StopStep(resource).Index] == Urgency.Urgent
        || _urgencies[new StopStep(resource, IsDemotion: true).Index] == Urgency.Urgent;

    /// <summary>Adds a step, and the steps of the resources that must go down before it.</summary>
    /// <param name="isUrgent">
    /// True if another site is about to start the resource, so that neither a failed stop nor maintenance may hold the
    /// step back.
    /// </param>
    public void Add(StopStep step, bool isUrgent = false)
    {
        var subject = getSubject(step.Resource);
        var urgency = isUrgent ? Urgency.Urgent : Urgency.Normal;
        var isAlreadyPlanned = _urgencies[step.Index] >= urgency;
        var mayBeStopped = subject.IsManaged || isUrgent;
        if (isAlreadyPlanned || !mayBeStopped) return;
        _urgencies[step.Index] = urgency;
        // Add the resource's other step too. A stop always needs the demotion first. A demotion needs the stop only if
        // the instance has failed, because then only a stop proves that it has given up its role.
        var hasFailed = subject.State is ResourceState.Failed or ResourceState.StopFailed;
        if (!step.IsDemotion || hasFailed) Add(step with { IsDemotion = !step.IsDemotion }, isUrgent);
        // Add the predecessors only if the step has work to do, and the resource's state is known.
        var hasWork = IsOutstanding(step) || hasFailed;
        if (!hasWork || subject.State == ResourceState.Unknown) return;
        foreach (var edge in getIncomingEdges(step))
            if (edge.IsMandatory)
                Add(edge.First, isUrgent);
    }

    /// <summary>The steps that wait for no other, at most one for each resource.</summary>
    public List<StopStep> GetReadySteps()
    {
        var ready = new List<StopStep>();
        for (var i = 0; i < resourceCount; i++)
        {
            // Every planned stop implies a planned demotion, so checking the demotion covers both.
            if (_urgencies[new StopStep(i, IsDemotion: true).Index] == Urgency.None) continue;
            // The resource's next step is its demotion while it may be promoted, and then its stop.
            var step = new StopStep(i, IsDemotion: getSubject(i).MayBePromoted);
            // An urgent step does not wait for steps that are stuck.
            var toleratedWait = IsUrgent(i) ? WaitReason.ForFailed : WaitReason.None;
            if (IsOutstanding(step) && GetWaitReason(step) <= toleratedWait) ready.Add(step);
        }

        return ready;
    }

    /// <summary>
    /// Whether the step is required and has not been completed yet. A resource that is only expected to arrive by live
    /// migration has nothing to stop, and one that cannot be promoted has nothing to demote.
    /// </summary>
    private bool IsOutstanding(StopStep step) => _urgencies[step.Index] != Urgency.None
        && getSubject(step.Resource) is { State: not (ResourceState.Stopped or ResourceState.Expected) } subject
        && (subject.MayBePromoted || !step.IsDemotion);

    /// <summary>
    /// Returns what the step has to wait for, following the order also through resources that do not run here. The
    /// edges may come from different revisions of the configuration, and so form a cycle. To ignore the edge that
    /// closes a cycle, <paramref name="path"/> holds the indexes of the steps that the recursion is visiting.
    /// </summary>
    private WaitReason GetWaitReason(StopStep step, SortedSet<int>? path = null)
    {
        if (_waitReasons[step.Index] is { } cached) return cached;
        path ??= [];
        path.Add(step.Index);
        var wait = WaitReason.None;
        // Besides its configured predecessors, a stop waits for the demotion of the same resource.
        var ownDemotion = new StopStep(step.Resource, IsDemotion: true);
        var edges = step.IsDemotion
            ? getIncomingEdges(step)
            : getIncomingEdges(step).Append(new StopEdge(ownDemotion, step, IsMandatory: true));
        foreach (var (predecessor, _, isMandatory) in edges.Where(edge => !path.Contains(edge.First.Index)))
        {
            // If the predecessor has to wait, or has nothing to do, this step waits for whatever the predecessor waits
            // for. If the predecessor is outstanding and may begin, this step waits for the predecessor itself.
            var edgeWait = GetWaitReason(predecessor, path);
            var mayPredecessorBegin =
                edgeWait == WaitReason.None || (edgeWait == WaitReason.ForFailed && IsUrgent(predecessor.Resource));
            if (IsOutstanding(predecessor) && mayPredecessorBegin)
                edgeWait = getSubject(predecessor.Resource).IsStuck ? WaitReason.ForFailed : WaitReason.ForProgress;
            // An optional edge does not wait for a stuck step.
            var doesEdgeCount = isMandatory || edgeWait == WaitReason.ForProgress;
            if (edgeWait > wait && doesEdgeCount) wait = edgeWait;
        }

        path.Remove(step.Index);
        _waitReasons[step.Index] = wait;
        return wait;
    }
}
