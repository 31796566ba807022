using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>All steps from the present state of the cluster to the one that placement has chosen.</summary>
/// <remarks>
/// This folder derives the ordered steps from a placement. <c>StepPlanner</c> creates the <c>ClusterAction</c> steps of
/// each primitive, and <c>OrderLinker</c> links those of different resources. <c>ActionGraph</c> decides which are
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
        foreach (var instance in state.Primitives) Steps.Add(planner.CreateSteps(instance));
        Steps.SortById();
        new ProbeSteps(state, Graph, Steps).AddProbes();
    }

    public ActionGraph Graph { get; }

    public StepTable Steps { get; }

    public FencingSteps Fencing { get; }

    public OrderLinker Orders => field ??= new OrderLinker(_state, Graph, Steps);

    /// <summary>Links the steps of different resources, and determines which steps the plan contains.</summary>
    /// <param name="restarts">
    /// Adds the stops of dependent resources that Pacemaker's rules miss. Null for a Pacemaker configuration (a CIB),
    /// which is planned by those rules alone.
    /// </param>
    public void ResolveSteps(DependentRestarts? restarts = null)
    {
        Orders.LinkAll();
        Graph.PropagateImpossibility();
        // With the quirk ChangesInPhases, a clone does all its demotions before any promotion, as in Pacemaker, and so
        // cannot exceed promoted-max. Without the quirk, that limit must be checked here.
        if (!_state.HasQuirk(Quirk.ChangesInPhases))
        {
            var isAnyCloneAtLimit = false;
            foreach (var resource in _state.Resources) isAnyCloneAtLimit |= ForbidExcessPromotions(resource);
            if (isAnyCloneAtLimit) Graph.PropagateImpossibility();
        }
        var colocations = new ColocationEnforcer(_state, Graph, Steps);
        colocations.Apply();
        // Repeat until neither the colocations nor the restarts change another step.
        bool hasChanged;
        do
        {
            Graph.PropagateFlags();
            hasChanged = colocations.ForbidDependentsOfImpossibleSteps() || restarts?.RequireDependentStops() == true;
        }
        while (hasChanged);
        new MigrationSteps(Graph).Add(Steps.All);
    }

    /// <summary>
    /// Forbids further promotions while primaries that cannot be demoted fill <c>promoted-max</c>. Otherwise the
    /// cluster would wait for such a promotion for ever
    /// (scenario no-promotion-is-awaited-while-the-primary-cannot-be-demoted).
    /// </summary>
    /// <returns>True if the resource is a clone whose limit is filled in that way.</returns>
    private bool ForbidExcessPromotions(Instance resource)
    {
        if (resource.CloneSettings is not { IsPromotable: true } clone) return false;
        // One impossible demotion for each instance that has any.
        var impossibleDemotions = resource.Children
            .Select(each => Steps.GetSteps(each.Primitives[0]))
            .SelectMany(each => each.Demotes.Where(demote => !demote.IsPossible).Take(1))
            .ToList();
        if (impossibleDemotions.Count == 0 || impossibleDemotions.Count < clone.PromotedMax) return false;
        foreach (var each in resource.Primitives)
            if (each.Role != Role.Promoted && Steps.GetSteps(each).Promote is { } promote)
                Graph.Forbid(promote, "the primary cannot be demoted", impossibleDemotions[0].Cause);
        return true;
    }

    /// <summary>Where the primitive is active once all planned steps have succeeded.</summary>
    public Node[] GetFinalActiveNodes(Instance instance)
    {
        var steps = Steps.GetSteps(instance);
        var remainingNodes = Array.FindAll(
            instance.RunningOn, node => !Fencing.WillFence(node) && steps.FindStopOn(node) is not { IsPlanned: true });
        if (steps.Start is not { IsPlanned: true, Node: { } startNode }) return remainingNodes;
        // A resource that is started must run nowhere else, or two copies could corrupt its data.
        Invariant.That(remainingNodes is [] || (remainingNodes is [var only] && only == startNode));
        return [startNode];
    }

    /// <summary>Where the primitive is promoted once all planned steps have succeeded.</summary>
    public IEnumerable<Node> GetFinalPromotedNodes(Instance instance)
    {
        var steps = Steps.GetSteps(instance);
        if (steps.Promote is { IsPlanned: true, Node: { } promoted }) return [promoted];
        return instance.PromotedOn is []
            ? []
            : instance.PromotedOn.Where(node => !steps.Demotes.Any(each => each.IsPlanned && each.Node == node));
    }
}
