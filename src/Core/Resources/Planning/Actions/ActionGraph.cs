using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// The dependency graph of all candidate steps of a plan. Each step has two flags, required and possible, which
/// propagate along the links. <see cref="PropagateFlags"/> runs that propagation to a fixed point, after which the plan
/// consists of the steps that are both.
/// </summary>
/// <remarks>
/// A <see cref="Link"/> leads from a step <c>first</c> to a later step <c>then</c>, its follower. Its flags say:
/// <list type="bullet">
/// <item><c>RequiresThen</c>: if <c>first</c> is planned, <c>then</c> is required.</item>
/// <item><c>RequiresFirst</c>: if <c>then</c> is required, so is <c>first</c>.</item>
/// <item><c>NeedsFirst</c>: if <c>first</c> is impossible, so is <c>then</c>.</item>
/// <item><c>NeedsFirstToAct</c>: like <c>NeedsFirst</c>, but only if <c>then</c> is required.</item>
/// </list>
/// </remarks>
internal sealed class ActionGraph(int capacity)
{
    // The work list: steps whose flags have changed, and whose links have yet to be followed.
    private readonly Queue<ClusterAction> _changed = new();

    public List<ClusterAction> Actions { get; } = new(capacity);

    /// <summary>
    /// Adds a step. If <paramref name="minPredecessors"/> is positive, the step is a pseudo-action that is possible
    /// only while at least that many of its predecessors are.
    /// </summary>
    public ClusterAction Add(
        string task,
        Instance? instance,
        Node? node,
        bool isRequired,
        string reason = "",
        long intervalMs = 0,
        int minPredecessors = 0)
    {
        Invariant.That(intervalMs >= 0 && minPredecessors >= 0);
        var action = new ClusterAction(Actions.Count, task, instance, node)
        {
            IntervalMs = intervalMs,
            IsRequired = isRequired,
            Reason = reason,
            MinPossiblePredecessors = minPredecessors,
            IsPseudo = minPredecessors > 0,
        };
        Actions.Add(action);
        return action;
    }

    public ClusterAction Add(AgentAction action, Instance instance, Node? node, bool isRequired, string reason = "")
    {
        var step = Add(action.Word(), instance, node, isRequired, reason);
        step.Action = action;
        return step;
    }

    /// <summary>
    /// Propagates only impossibility. This must run before <see cref="PropagateFlags"/>, because a step that has become
    /// required stays required. Otherwise a start could first require the restart of its followers, and only then prove
    /// impossible. The followers would restart for nothing, and again in each later plan
    /// (scenario <c>an-instance-that-cannot-start-restarts-nothing</c>).
    /// </summary>
    public void PropagateImpossibility()
    {
        _changed.Clear();
        foreach (var action in Actions)
            if (!action.IsPossible || action.MinPossiblePredecessors > 0)
                _changed.Enqueue(action);
        while (_changed.TryDequeue(out var action))
        {
            if (action.MinPossiblePredecessors > 0) ForbidIfTooFewPredecessors(action);
            foreach (var (then, link) in action.Successors) PropagateImpossibilityAlongLink(action, then, link);
        }
    }

    /// <summary>
    /// Propagates the required and impossible flags along the links. Both sets only grow, so this terminates.
    /// </summary>
    public void PropagateFlags()
    {
        _changed.Clear();
        foreach (var action in Actions)
            if (action.IsRequired || !action.IsPossible || action.MinPossiblePredecessors > 0)
                _changed.Enqueue(action);
        while (_changed.TryDequeue(out var action))
        {
            if (action is { IsPossible: false, Fallback: { } fallback }) Require(fallback, "impossible", action);
            if (action.MinPossiblePredecessors > 0) ForbidIfTooFewPredecessors(action);
            foreach (var (then, link) in action.Successors) PropagateAlongLink(action, then, link);
            foreach (var (first, link) in action.Predecessors) PropagateAlongLink(first, action, link);
        }

        // Every impossible step that has a fallback must now require it.
        Invariant.That(Actions.TrueForAll(action => action is not { IsPossible: false, Fallback.IsRequired: false }));
    }

    private void PropagateAlongLink(ClusterAction first, ClusterAction then, Link link)
    {
        Invariant.That(first != then);
        // A live migration of the first resource goes unnoticed by its follower, so it requires nothing.
        if ((link & Link.RequiresThen) != 0 && first is { IsPlanned: true, IsMigration: false })
        {
            // If the first resource restarts, its follower must restart too, and so cannot migrate live. If the first
            // resource is inactive and only starts, the follower has been running without it, and may still migrate.
            var isFreshStart = first is { Action: AgentAction.Start, Instance.IsActive: false };
            if (then.IsMigration && !isFreshStart)
            {
                then.IsMigration = false;
                _changed.Enqueue(then);
            }

            Require(then, "required", first);
        }

        if ((link & Link.RequiresFirst) != 0 && then.IsRequired) Require(first, "required", then);
        PropagateImpossibilityAlongLink(first, then, link);
    }

    private void PropagateImpossibilityAlongLink(ClusterAction first, ClusterAction then, Link link)
    {
        if (first.IsPossible) return;
        if ((link & Link.NeedsFirst) != 0 || ((link & Link.NeedsFirstToAct) != 0 && then.IsRequired))
            Forbid(then, "impossible", first);
        if (then.MinPossiblePredecessors > 0) ForbidIfTooFewPredecessors(then);
    }

    private void ForbidIfTooFewPredecessors(ClusterAction action)
    {
        Invariant.That(action.MinPossiblePredecessors > 0);
        var possibleCount = 0;
        var firstImpossibleInstance = default(Instance);
        foreach (var (first, _) in action.Predecessors)
            if (first.IsPossible) possibleCount++;
            else firstImpossibleInstance ??= first.Instance;
        if (possibleCount < action.MinPossiblePredecessors)
            Forbid(action, "too few instances", firstImpossibleInstance);
    }

    /// <summary>
    /// Marks a step as required, and records why unless it has a reason already. A step that the cluster must not
    /// execute (<c>IsFixed</c>) is left as it is.
    /// </summary>
    public void Require(ClusterAction action, string reason, Instance? cause = null)
    {
        if (action.IsRequired || action.IsFixed) return;
        action.IsRequired = true;
        if (action.Reason == "")
        {
            action.Reason = reason;
            action.Cause = cause;
        }
        _changed.Enqueue(action);
    }

    /// <summary>Marks a step as impossible, and records why.</summary>
    public void Forbid(ClusterAction action, string reason, Instance? cause = null)
    {
        if (!action.IsPossible) return;
        action.IsPossible = false;
        action.Reason = reason;
        action.Cause = cause;
        _changed.Enqueue(action);
    }

    /// <summary>Requires an action because of another. The reason text is built only if the action changes.</summary>
    private void Require(ClusterAction action, string reason, ClusterAction trigger)
    {
        if (!action.IsRequired && !action.IsFixed)
            Require(action, $"{reason} {Describe(trigger)}", FindCause(trigger, action));
    }

    private void Forbid(ClusterAction action, string reason, ClusterAction trigger)
    {
        if (action.IsPossible) Forbid(action, $"{reason} {Describe(trigger)}", FindCause(trigger, action));
    }

    private static string Describe(ClusterAction action) => $"{action.Instance?.Id ?? action.Node?.Name} {action.Task}";

    /// <summary>
    /// Returns the other resource to blame: that of the triggering step, or else that step's own cause.
    /// </summary>
    private static Instance? FindCause(ClusterAction trigger, ClusterAction action) =>
        trigger.Instance is { } other && other != action.Instance ? other : trigger.Cause;
}
