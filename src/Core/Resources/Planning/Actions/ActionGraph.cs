using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// The dependency graph of all candidate steps of a plan. Each step has two flags, required and possible, which
/// propagate along the links. <see cref="Settle"/> runs that propagation to a fixed point, after which the plan
/// consists of the steps that are both.
/// </summary>
internal sealed class ActionGraph(int capacity)
{
    // The work list: steps whose flags have changed, and whose links have yet to be followed.
    private readonly Queue<ClusterAction> _changed = new();

    public List<ClusterAction> Actions { get; } = new(capacity);

    /// <summary>
    /// Adds a step. If <paramref name="least"/> is positive, the step is a pseudo-action that is possible only while at
    /// least that many of its predecessors are.
    /// </summary>
    public ClusterAction Add(
        string task,
        Instance? instance,
        Node? node,
        bool isRequired,
        string reason = "",
        long interval = 0,
        int least = 0)
    {
        Invariant.That(interval >= 0 && least >= 0);
        var action = new ClusterAction(Actions.Count, task, instance, node)
        {
            IntervalMs = interval,
            IsRequired = isRequired,
            Reason = reason,
            LeastBefore = least,
            IsPseudo = least > 0,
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
    /// Propagates only impossibility. This must run before <see cref="Settle"/>, because a requirement is never
    /// withdrawn: a start that proves impossible later would already have restarted its followers, and would do so in
    /// each plan (scenario an-instance-that-cannot-start-restarts-nothing).
    /// </summary>
    public void RuleOut()
    {
        _changed.Clear();
        foreach (var action in Actions)
            if (!action.IsPossible || action.LeastBefore > 0)
                _changed.Enqueue(action);
        while (_changed.TryDequeue(out var action))
        {
            if (action.LeastBefore > 0) Count(action);
            foreach (var (then, link) in action.After) SpreadImpossible(action, then, link);
        }
    }

    /// <summary>
    /// Propagates the required and impossible flags along the links. Both sets only grow, so this terminates.
    /// </summary>
    public void Settle()
    {
        _changed.Clear();
        foreach (var action in Actions)
            if (action.IsRequired || !action.IsPossible || action.LeastBefore > 0)
                _changed.Enqueue(action);
        while (_changed.TryDequeue(out var action))
        {
            if (action is { IsPossible: false, Undo: { } undo }) Require(undo, "impossible", action);
            if (action.LeastBefore > 0) Count(action);
            foreach (var (then, link) in action.After) Spread(action, then, link);
            foreach (var (first, link) in action.Before) Spread(first, action, link);
        }

        // Every impossible step that has a fallback must now require it.
        Invariant.That(Actions.TrueForAll(action => action is not { IsPossible: false, Undo.IsRequired: false }));
    }

    private void Spread(ClusterAction first, ClusterAction then, Link link)
    {
        Invariant.That(first != then);
        if ((link & Link.RequiresThen) != 0 && first is { IsPlanned: true, IsMigration: false })
        {
            // If the first resource restarts, its follower cannot migrate live. If it only starts, the follower has
            // been running without it.
            if (then.IsMigration && first is not { Action: AgentAction.Start, Instance.IsActive: false })
            {
                then.IsMigration = false;
                _changed.Enqueue(then);
            }

            Require(then, "required", first);
        }

        if ((link & Link.RequiresFirst) != 0 && then.IsRequired) Require(first, "required", then);
        SpreadImpossible(first, then, link);
    }

    private void SpreadImpossible(ClusterAction first, ClusterAction then, Link link)
    {
        if (first.IsPossible) return;
        if ((link & Link.NeedsFirst) != 0 || ((link & Link.NeedsFirstToAct) != 0 && then.IsRequired))
            Forbid(then, "impossible", first);
        if (then.LeastBefore > 0) Count(then);
    }

    private void Count(ClusterAction action)
    {
        Invariant.That(action.LeastBefore > 0);
        var possible = 0;
        var missing = default(Instance);
        foreach (var (first, _) in action.Before)
            if (first.IsPossible) possible++;
            else missing ??= first.Instance;
        if (possible < action.LeastBefore) Forbid(action, "too few instances", missing);
    }

    /// <summary>Marks a step as required, unless it is fixed. An earlier reason is kept.</summary>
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
    private void Require(ClusterAction action, string reason, ClusterAction because)
    {
        if (!action.IsRequired && !action.IsFixed) Require(action, $"{reason} {Name(because)}", Owner(because, action));
    }

    private void Forbid(ClusterAction action, string reason, ClusterAction because)
    {
        if (action.IsPossible) Forbid(action, $"{reason} {Name(because)}", Owner(because, action));
    }

    private static string Name(ClusterAction action) => $"{action.Instance?.Id ?? action.Node?.Name} {action.Task}";

    /// <summary>
    /// Returns the other resource to blame: that of the triggering step, or else that step's own cause.
    /// </summary>
    private static Instance? Owner(ClusterAction because, ClusterAction action) =>
        because.Instance is { } other && other != action.Instance ? other : because.Cause;
}
