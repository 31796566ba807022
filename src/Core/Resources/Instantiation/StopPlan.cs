namespace Ocf.Resources;

/// <summary>The facts about one resource that a <see cref="StopPlan"/> needs.</summary>
/// <param name="HasRole">It is or may be promoted, so a demotion precedes its stop.</param>
/// <param name="IsStuck">Its stop has failed, or it cannot be probed.</param>
internal readonly record struct StopSubject(ResourceState State, bool HasRole, bool IsManaged, bool IsStuck = false);

/// <summary>
/// Orders the stops and demotions that one node performs without a coordinator (paper 4.4.1), whatever the reason: a
/// lost quorum, lease or storage, or a deletion. The caller adds the required steps, and then asks which are ready to
/// begin. Both the node and the forecast use it.
/// </summary>
/// <param name="before">The edges that lead to a step.</param>
internal sealed class StopPlan(int count, Func<int, StopSubject> subject, Func<StopStep, IEnumerable<StopEdge>> before)
{
    // By step index, with two steps for each resource: how urgently the step is required, and what it waits for
    // (cached).
    private readonly Urgency[] _due = new Urgency[2 * count];
    private readonly Wait?[] _waits = new Wait?[2 * count];

    private enum Urgency : byte
    {
        None,
        Normal,
        Urgent,
    }

    /// <summary>What a step waits for: nothing, only steps that are stuck, or a step that can still finish.</summary>
    private enum Wait : byte
    {
        None,
        ForFailed,
        ForProgress,
    }

    public bool IsUrgent(int resource) =>
        _due[2 * resource] == Urgency.Urgent || _due[2 * resource + 1] == Urgency.Urgent;

    /// <summary>Adds a step, and the steps of the resources that must go down before it.</summary>
    /// <param name="isUrgent">
    /// Another site is about to start the resource. So neither a failed stop nor maintenance holds it back.
    /// </param>
    public void Add(StopStep step, bool isUrgent = false)
    {
        var now = subject(step.Resource);
        var urgency = isUrgent ? Urgency.Urgent : Urgency.Normal;
        if (_due[step.Index] >= urgency || !(now.IsManaged || isUrgent)) return;
        _due[step.Index] = urgency;
        // Add the resource's other step too: a stop requires a demotion first, and only a stop proves that a failed
        // instance has given up its role.
        var hasFailed = now.State is ResourceState.Failed or ResourceState.StopFailed;
        if (!step.IsDemotion || hasFailed) Add(step with { IsDemotion = !step.IsDemotion }, isUrgent);
        if (!(IsOpen(step) || hasFailed) || now.State == ResourceState.Unknown) return;
        foreach (var edge in before(step))
            if (edge.IsMandatory)
                Add(edge.First, isUrgent);
    }

    /// <summary>The steps that wait for no other, at most one for each resource.</summary>
    public List<StopStep> Ready()
    {
        var ready = new List<StopStep>();
        for (var i = 0; i < count; i++)
        {
            // Every planned stop implies a planned demotion, so checking the demotion covers both.
            if (_due[2 * i + 1] == Urgency.None) continue;
            var step = new StopStep(i, subject(i).HasRole);
            // An urgent step does not wait for steps that are stuck.
            var toleratedWait = IsUrgent(i) ? Wait.ForFailed : Wait.None;
            if (IsOpen(step) && WaitOf(step) <= toleratedWait) ready.Add(step);
        }

        return ready;
    }

    /// <summary>Whether the step is required and has not been completed yet.</summary>
    private bool IsOpen(StopStep step) => _due[step.Index] != Urgency.None
        && subject(step.Resource) is { State: not (ResourceState.Stopped or ResourceState.Expected) } now
        && (now.HasRole || !step.IsDemotion);

    /// <summary>
    /// Returns what the step has to wait for, following the order also through resources that do not run here. The
    /// orders of different revisions can form a cycle; the edge that closes it is ignored.
    /// </summary>
    private Wait WaitOf(StopStep step, SortedSet<int>? path = null)
    {
        if (_waits[step.Index] is { } known) return known;
        path ??= [];
        path.Add(step.Index);
        var wait = Wait.None;
        var edges = step.IsDemotion
            ? before(step)
            : before(step).Append(new(new(step.Resource, IsDemotion: true), step, IsMandatory: true));
        foreach (var (first, _, isMandatory) in edges.Where(edge => !path.Contains(edge.First.Index)))
        {
            // The predecessor passes on its own wait. If it can begin, this step waits for the predecessor itself.
            var caused = WaitOf(first, path);
            var mayFirstBegin = caused == Wait.None || (caused == Wait.ForFailed && IsUrgent(first.Resource));
            if (IsOpen(first) && mayFirstBegin)
                caused = subject(first.Resource).IsStuck ? Wait.ForFailed : Wait.ForProgress;
            // An optional edge does not wait for a stuck step.
            if (caused > wait && (isMandatory || caused == Wait.ForProgress)) wait = caused;
        }

        path.Remove(step.Index);
        _waits[step.Index] = wait;
        return wait;
    }
}
