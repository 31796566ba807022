using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>All steps from the present state of the cluster to the one that placement has chosen.</summary>
/// <remarks>
/// This folder derives the ordered steps from a placement. <c>StepPlanner</c> creates the <c>ClusterAction</c> steps of
/// each primitive, and <c>OrderReader</c> links those of different resources. <c>ActionGraph</c> decides which are
/// required and possible, and <c>ExecutionOrder</c> sorts them. <c>ProbeSteps</c>, <c>FencingSteps</c> and
/// <c>MigrationSteps</c> add the special steps.
/// </remarks>
internal sealed class Transition
{
    private readonly ClusterState _state;

    /// <summary>Creates the steps of each resource, without the order constraints between resources.</summary>
    public Transition(ClusterState state)
    {
        _state = state;
        Steps = new StepTable(state.InstanceCount);
        Graph = new ActionGraph(2 * state.InstanceCount);
        Fencing = new FencingSteps(state, Graph);
        var planner = new StepPlanner(state, Graph, Fencing);
        foreach (var instance in state.Primitives) Steps.Add(planner.Plan(instance));
        Steps.Sort();
        new ProbeSteps(state, Graph, Steps).Add();
    }

    public ActionGraph Graph { get; }

    public StepTable Steps { get; }

    public FencingSteps Fencing { get; }

    public OrderReader Orders => field ??= new OrderReader(_state, Graph, Steps);

    /// <summary>Links the steps of different resources, and determines which steps the plan contains.</summary>
    /// <param name="restarts">Null for a CIB, which is planned by Pacemaker's rules.</param>
    public void Settle(UserRestarts? restarts = null)
    {
        Orders.Read();
        Graph.RuleOut();
        // Count, unlike Any, calls the method for every resource, which is needed for its effects.
        if (!_state.Has(Quirk.ChangesInPhases))
        {
            var limitedClones = _state.Resources.Count(ForbidSuccessors);
            if (limitedClones > 0) Graph.RuleOut();
        }
        var colocations = new ColocationLimits(_state, Graph, Steps);
        colocations.Apply();
        // Repeat until neither the colocations nor the restarts change another step.
        do Graph.Settle();
        while (colocations.LimitDependents() || restarts?.Require() == true);
        new MigrationSteps(Graph).Add(Steps.All);
    }

    /// <summary>
    /// Forbids further promotions while primaries that cannot be demoted fill <c>promoted-max</c>. Otherwise the
    /// cluster would wait for such a promotion for ever
    /// (scenario no-promotion-is-awaited-while-the-primary-cannot-be-demoted).
    /// </summary>
    private bool ForbidSuccessors(Instance resource)
    {
        if (resource.Clone is not { IsPromotable: true } clone) return false;
        // One impossible demotion for each instance that has any.
        var stuck = resource.Children
            .Select(each => Steps.Of(each.Primitives[0]))
            .SelectMany(each => each.Demotes.Where(demote => !demote.IsPossible).Take(1))
            .ToList();
        if (stuck.Count == 0 || stuck.Count < clone.PromotedMax) return false;
        foreach (var each in resource.Primitives)
            if (each.Role != Role.Promoted && Steps.Of(each).Promote is { } promote)
                Graph.Forbid(promote, "the primary cannot be demoted", stuck[0].Cause);
        return true;
    }

    /// <summary>Where the primitive is active once all planned steps have succeeded.</summary>
    public Node[] NodesAfter(Instance instance)
    {
        var steps = Steps.Of(instance);
        var nodes = Array.FindAll(
            instance.RunningOn, node => !Fencing.WillFence(node) && steps.StopOn(node) is not { IsPlanned: true });
        if (steps.Start is not { IsPlanned: true, Node: { } entered }) return nodes;
        // A resource that is started must run nowhere else, or two copies could corrupt its data.
        Invariant.That(nodes is [] || (nodes is [var only] && only == entered));
        return [entered];
    }

    /// <summary>Where the primitive is promoted once all planned steps have succeeded.</summary>
    public IEnumerable<Node> PromotedAfter(Instance instance)
    {
        var steps = Steps.Of(instance);
        if (steps.Promote is { IsPlanned: true, Node: { } promoted }) return [promoted];
        return instance.PromotedOn is []
            ? []
            : instance.PromotedOn.Where(node => !steps.Demotes.Any(each => each.IsPlanned && each.Node == node));
    }
}
