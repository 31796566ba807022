using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The steps from what is to what the scheduler wants, each with those that come first (paper 4.4.5). While every step
/// ends as planned, the next ones follow from here; whatever else happens needs a new schedule.
/// </summary>
internal sealed class StepsAhead(SchedulerModel model)
{
    // By action and resource: where such a step is still to be done.
    private readonly NodeSet[,] _open = new NodeSet[(int)AgentAction.Expect + 1, model.Related.Length];
    private Step[] _steps = [];
    private int _count;

    /// <summary>Takes the steps of another schedule. <see cref="Reopen"/> begins with them.</summary>
    public void Take(ScheduledStep[] steps) =>
        _steps = Array.ConvertAll(steps, each => new Step(each.Resource, each.Node, each.Action, each.After));

    /// <summary>Every step is still to be done.</summary>
    public void Reopen()
    {
        Array.Clear(_open);
        _count = 0;
        foreach (ref var step in _steps.AsSpan())
        {
            step.Waits = step.After.Length > 0;
            if (step.Resource < 0 || IsOpen(step)) continue;
            _open[(int)step.Action, step.Resource] += step.Node;
            _count++;
        }

        Invariant.That(_count <= _steps.Length);
    }

    /// <summary>Everything is as the scheduler wanted it.</summary>
    public bool AreDone => _count == 0;

    public bool Contain(AgentAction action, int resource, NodeId node) => _open[(int)action, resource].Contains(node);

    public NodeSet NodesAwaiting(AgentAction action, int resource) => _open[(int)action, resource];

    /// <summary>Where something is still to be done with the resource, or to be learnt of it.</summary>
    public NodeSet NodesOf(int resource)
    {
        var nodes = NodeSet.Empty;
        Invariant.That(resource >= 0 && resource < _open.GetLength(1));
        for (var action = 0; action < _open.GetLength(0); action++) nodes |= _open[action, resource];
        return nodes;
    }

    /// <summary>Where the resource is to arrive alive; empty if it is not to move so.</summary>
    public NodeSet ArrivalsOf(int resource) => _open[(int)AgentAction.MigrateFrom, resource];

    /// <summary>The nodes that the resource is to leave alive.</summary>
    public NodeSet DeparturesOf(int resource) => _open[(int)AgentAction.MigrateTo, resource];

    /// <summary>True if the change is a part of these steps.</summary>
    public bool TryFollow(int resource, NodeId node, in ResourceStatus before, in ResourceStatus now)
    {
        if ((before.FailCount, before.Ban) != (now.FailCount, now.Ban) || now.IsOutdated) return false;
        if (Lead(before.State, now.State) is not { } action || !Contain(action, resource, node)) return false;
        Invariant.That(_count > 0);
        if (now.State.IsChanging()) return true;
        _open[(int)action, resource] -= node;
        _count--;
        Invariant.That(_count >= 0);
        return true;
    }

    /// <summary>Adds the steps that wait for no other. What is to be learnt of a resource its node finds out.</summary>
    public void AddNext(List<PlannedAction> next)
    {
        Invariant.That(next.Count == 0); // What was ordered before is pending, and not planned again.
        foreach (ref var step in _steps.AsSpan())
        {
            // No step that is done opens again, so a step that was free stays free.
            if (step.Waits) step.Waits = IsAnyAhead(step.After);
            if (!step.Waits && step.Action != AgentAction.Monitor && IsOpen(step))
                next.Add(new PlannedAction(step.Resource, step.Node, step.Action));
        }
    }

    /// <summary>
    /// Marks the resources related to a start or promotion that is under way, though the schedule has other steps
    /// first. That action is one of an earlier schedule (a-resource-fails-while-its-dependent-starts).
    /// </summary>
    public void MarkEarly(in Situation situation, bool[] byRelated)
    {
        Invariant.That(byRelated.Length == model.Related.Length);
        foreach (ref var step in _steps.AsSpan())
        {
            // A probe on a node that has just joined is no reason to hold the recovery of other instances.
            step.FollowsChange = false;
            foreach (var index in step.After)
                step.FollowsChange |= _steps[index] is var first
                    && (first.FollowsChange || (first.Action != AgentAction.Monitor && IsOpen(first)));
            if (step is { FollowsChange: true, Action: AgentAction.Start or AgentAction.Promote } && IsOpen(step)
                && situation.UnderWay(step.Resource, step.Node) == step.Action)
                byRelated[model.Related[step.Resource]] = true;
        }
    }

    private bool IsAnyAhead(int[] steps)
    {
        Invariant.That(steps.Length > 0);
        foreach (var index in steps)
            if (_steps[index].Waits || IsOpen(_steps[index]))
                return true;
        return false;
    }

    private bool IsOpen(in Step step) => step.Resource >= 0 && Contain(step.Action, step.Resource, step.Node);

    /// <summary>The action that leads from one state to the other, or has begun to; null if there is none.</summary>
    private static AgentAction? Lead(ResourceState before, ResourceState now) => (before, now) switch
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

    /// <param name="Resource">-1 where nothing is to be done.</param>
    private record struct Step(int Resource, NodeId Node, AgentAction Action, int[] After)
    {
        /// <summary>Whether it waits for another step, as of the last look.</summary>
        public bool Waits { get; set; }

        /// <summary>Whether it waited for a step other than a probe when the plan was made.</summary>
        public bool FollowsChange { get; set; }
    }
}
