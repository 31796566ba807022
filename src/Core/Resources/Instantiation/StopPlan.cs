namespace Ocf.Resources;

/// <summary>The facts about one resource that a <see cref="StopPlan"/> needs.</summary>
/// <param name="MayBePromoted">It is or may be promoted, so a demotion precedes its stop.</param>
/// <param name="IsStuck">Its stop has failed, or it cannot be probed.</param>
internal readonly record struct StopSubject(
    ResourceState State, bool MayBePromoted, bool IsManaged, bool IsStuck = false);

/// <summary>
/// Orders the stops and demotions that one node performs without a coordinator (paper 4.4.1), whatever the reason: a
/// lost quorum, lease or storage, or a deletion. The caller adds the required steps, and then asks which are ready to
/// begin. Both the node and the forecast use it.
/// </summary>
/// <param name="getIncomingEdges">The edges that lead to a step.</param>
internal sealed class StopPlan(
    int resourceCount, Func<int, StopSubject> getSubject, Func<StopStep, IEnumerable<StopEdge>> getIncomingEdges)
{
    // By step index, with two steps for each resource: how urgently the step is required, and what it waits for
    // (cached).
    private readonly Urgency[] _urgencies = new Urgency[2 * resourceCount];
    private readonly WaitReason?[] _waits = new WaitReason?[2 * resourceCount];

    private enum Urgency : byte
    {
        None,
        Normal,
        Urgent,
    }

    /// <summary>What a step waits for: nothing, only steps that are stuck, or a step that can still finish.</summary>
    private enum WaitReason : byte
    {
        None,
        ForFailed,
        ForProgress,
    }

    public bool IsUrgent(int resource) =>
        _urgencies[2 * resource] == Urgency.Urgent || _urgencies[2 * resource + 1] == Urgency.Urgent;

    /// <summary>Adds a step, and the steps of the resources that must go down before it.</summary>
    /// <param name="isUrgent">
    /// Another site is about to start the resource. So neither a failed stop nor maintenance holds it back.
    /// </param>
    public void Add(StopStep step, bool isUrgent = false)
    {
        var current = getSubject(step.Resource);
        var urgency = isUrgent ? Urgency.Urgent : Urgency.Normal;
        if (_urgencies[step.Index] >= urgency || !(current.IsManaged || isUrgent)) return;
        _urgencies[step.Index] = urgency;
        // Add the resource's other step too: a stop requires a demotion first, and only a stop proves that a failed
        // instance has given up its role.
        var hasFailed = current.State is ResourceState.Failed or ResourceState.StopFailed;
        if (!step.IsDemotion || hasFailed) Add(step with { IsDemotion = !step.IsDemotion }, isUrgent);
        if (!(IsOutstanding(step) || hasFailed) || current.State == ResourceState.Unknown) return;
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
            if (_urgencies[2 * i + 1] == Urgency.None) continue;
            var step = new StopStep(i, getSubject(i).MayBePromoted);
            // An urgent step does not wait for steps that are stuck.
            var toleratedWait = IsUrgent(i) ? WaitReason.ForFailed : WaitReason.None;
            if (IsOutstanding(step) && GetWaitReason(step) <= toleratedWait) ready.Add(step);
        }

        return ready;
    }

    /// <summary>Whether the step is required and has not been completed yet.</summary>
    private bool IsOutstanding(StopStep step) => _urgencies[step.Index] != Urgency.None
        && getSubject(step.Resource) is { State: not (ResourceState.Stopped or ResourceState.Expected) } current
        && (current.MayBePromoted || !step.IsDemotion);

    /// <summary>
    /// Returns what the step has to wait for, following the order also through resources that do not run here. The
    /// orders of different revisions can form a cycle; the edge that closes it is ignored.
    /// </summary>
    private WaitReason GetWaitReason(StopStep step, SortedSet<int>? path = null)
    {
        if (_waits[step.Index] is { } cached) return cached;
        path ??= [];
        path.Add(step.Index);
        var wait = WaitReason.None;
        var edges = step.IsDemotion
            ? getIncomingEdges(step)
            : getIncomingEdges(step).Append(new(new(step.Resource, IsDemotion: true), step, IsMandatory: true));
        foreach (var (first, _, isMandatory) in edges.Where(edge => !path.Contains(edge.First.Index)))
        {
            // The predecessor passes on its own wait. If it can begin, this step waits for the predecessor itself.
            var edgeWait = GetWaitReason(first, path);
            var mayFirstBegin =
                edgeWait == WaitReason.None || (edgeWait == WaitReason.ForFailed && IsUrgent(first.Resource));
            if (IsOutstanding(first) && mayFirstBegin)
                edgeWait = getSubject(first.Resource).IsStuck ? WaitReason.ForFailed : WaitReason.ForProgress;
            // An optional edge does not wait for a stuck step.
            if (edgeWait > wait && (isMandatory || edgeWait == WaitReason.ForProgress)) wait = edgeWait;
        }

        path.Remove(step.Index);
        _waits[step.Index] = wait;
        return wait;
    }
}
