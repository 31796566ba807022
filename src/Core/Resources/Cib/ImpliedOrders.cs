namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds the ordering edges that a CIB's plan has and the planner's graph lacks. Those that do not depend on a quirk
/// either concern steps that only a CIB has, or match checks that a running cluster makes before each step. They change
/// no action, and an edge that would create a cycle is left out.
/// </summary>
internal sealed class ImpliedOrders(ClusterState state, ClusterAction[] plan)
{
    // The plan's actions by instance and task. A one-time monitor is filed under the task "probe".
    private readonly ILookup<(Instance?, string), ClusterAction> _steps = plan.ToLookup(
        each => (each.Instance, each is { Task: "monitor", IntervalMs: 0 } ? "probe" : each.Task));

    /// <summary>Adds the edges within each resource, for each order constraint, and on each node.</summary>
    public void Add(OrderReader constraints)
    {
        foreach (var resource in state.Resources) AddWithin(resource);
        foreach (var (first, firstTask, then, thenTask) in constraints.Applied)
        {
            if (firstTask == "stop") Order(Of(first, "probe"), Of(then, thenTask));
            if (first.Clone is null || state.Has(Quirk.OrdersSpanClones))
                Order(Of(first, firstTask), Of(then, thenTask));
        }

        var byNode = plan.ToLookup(each => each.Node);
        foreach (var node in state.Nodes) AddOn(node, byNode[node].ToLookup(each => each.Task));
        EndCoordinatorLast(state.Options.FencingAction, isSerial: !state.Options.ConcurrentFencing);
        EndCoordinatorLast("do_shutdown", isSerial: false);
    }

    private void AddWithin(Instance resource)
    {
        foreach (var child in resource.Children) AddWithin(child);
        Order(Of(resource, "demote", "stop"), Of(resource, "promote"));
        if (resource.Kind is ResourceKind.Group or ResourceKind.Clone)
            Order(Of(resource, "probe"), Of(resource, "stop"));
        if (resource.IsPrimitive) AddOfPrimitive(resource);
        else if (resource is { Clone: not null, Definition.IsImplied: true })
            OrderOnNodes([.. resource.Children.SelectMany(each => Of(each.Lead, "probe"))], Of(resource, "start"));
        else if (resource.Kind != ResourceKind.Bundle && state.Has(Quirk.ChangesInPhases)) OrderPhases(resource);

        var isSequential = resource is { Clone: not null, Definition.IsImplied: false }
            && state.Has(Quirk.InstancesTakeTurns) && (resource.Settings.IsOrdered ?? resource.Parent is not null);
        if (isSequential) OrderInstancesInSequence(resource);

        // Mandatory anti-colocations.
        foreach (var each in resource.Primaries.Where(each => each.Score <= Score.MinusInfinity))
        {
            KeepApart(resource, each.DependentRole, each.Primary, each.PrimaryRole);
            KeepApart(each.Primary, each.PrimaryRole, resource, each.DependentRole);
        }
    }

    /// <summary>Makes all members of a group or clone finish one phase, such as stopping, before the next.</summary>
    private void OrderPhases(Instance resource)
    {
        var stops = Of(resource, "stop");
        Order(Of(resource, "demote").Concat(stops.Where(stop => stop.IsPseudo).SelectMany(FencesFor)), stops);
        Order(Of(resource, "demote", "stop"), Of(resource, "start"));
        Order(Of(resource, "start"), Of(resource, "promote"));
        if (resource.Clone is not null) Order(Of(resource, "probe"), Of(resource, "start"));
        if (resource.Clone is { Notifies: true }) Order(Of(resource, "start", "promote"), Of(resource, "monitor"));
    }

    /// <summary>Starts and promotes a clone's instances one by one, and stops and demotes them in reverse.</summary>
    private void OrderInstancesInSequence(Instance resource)
    {
        foreach (var task in (string[])["start", "promote", "stop", "demote"])
        {
            var instances = task is "start" or "promote" ? resource.Children : Enumerable.Reverse(resource.Children);
            Chain(instances.Select(each => Of(each, task)));
        }
    }

    private void AddOfPrimitive(Instance one)
    {
        Order(Of(one, "cancel"), Of(one, "demote", "start", "promote"));
        Order(Of(one, "stop"), Of(one, "start", "cancel", "delete"));
        Order(Of(one, "probe"), Of(one, "reload-agent", "migrate_to"));
        Order(Of(one, "probe", "stop", "demote", "reload-agent"), Of(one, "monitor"));
        if (one.IsOrphan) Order(Of(one, "clear_failcount"), Of(one, "stop"));
        if (one.Target?.Connection is { IsActive: false } way) Order(Of(way, "start"), Of(one, "stop"));
        var fences = one.NeedsFencing ? [] : _steps[(null, state.Options.FencingAction)];
        Order(fences.Where(fence => fence.Node is { } lost && !one.IsKnownOn[lost.Index]), Of(one, "start"));
    }

    /// <summary>
    /// For two resources that must not share a node: on each node, orders the end of one's role before the start of the
    /// other's.
    /// </summary>
    private void KeepApart(Instance leaving, Role left, Instance coming, Role taken)
    {
        if ((left, taken) != (Role.Unknown, Role.Unknown) && !state.Has(Quirk.RivalRolesWait)) return;
        var ends = left == Role.Promoted ? Of(leaving, "demote") : Of(leaving, "stop", "probe");
        OrderOnNodes(ends, Of(coming, taken == Role.Promoted ? "promote" : "start"));
    }

    private void AddOn(Node node, ILookup<string, ClusterAction> here)
    {
        // The task "on" unfences the node.
        Order(here["stop"], [.. here["on"]]);
        if (state.Options.CountsCapacity && state.Has(Quirk.CapacityIsFreedFirst))
            Order(here["stop"], [.. here["start"].SelectMany(start => Of(start.Instance, "start", "migrate_to"))]);

        // The remaining edges concern a remote or guest node and its connection.
        if (node.Connection is not { } connection) return;
        Order(Of(connection, "start"), [.. here["monitor"]]);
        Order(Of(connection, "stop"), Of(connection.Container, "start"));
        Order(Of(connection, "probe"), Of(connection.Container, "migrate_to"));
        var inside = state.Primitives.Where(each => each.RunningOn.Contains(node)).Append(connection.Container);
        Order(inside.SelectMany(each => Of(each, "probe")), Of(connection, "stop"));
        foreach (var each in state.Primitives.Where(each => each.IsProbedOn(node) && !each.IsKnownOn[node.Index]))
            Order(Of(connection.Container, "probe"), Of(each, "start"));
        // A guest is fenced by the stop of its container.
        Order(Of(connection.Container, "stop"), [.. here[state.Options.FencingAction]]);
        Order(here[state.Options.FencingAction], Of(connection, "stop", "clear_failcount"));
    }

    /// <summary>
    /// Orders the fencing or shutdown of the coordinator after that of the other nodes. If serial, the others are also
    /// ordered among themselves, by name.
    /// </summary>
    private void EndCoordinatorLast(string task, bool isSerial)
    {
        var actions = _steps[(null, task)].Where(each => !each.IsPseudo)
            .OrderBy(each => each.Node?.Name, StringComparer.Ordinal);

        // The actions of one batch may run in parallel. If serial, each action is a batch of its own.
        var batches = actions.GroupBy(
            each => (IsLast: each.Node?.Id == state.Input.Coordinator, isSerial ? each : null));
        Chain(batches.OrderBy(turn => turn.Key.IsLast).Select(turn => turn.ToArray()));
    }

    private IEnumerable<ClusterAction> FencesFor(ClusterAction stop) =>
        _steps[(null, state.Options.FencingAction)].Where(fence => fence.Node == stop.Node);

    /// <summary>Returns the planned actions with any of these tasks, for all primitives in a resource.</summary>
    private ClusterAction[] Of(Instance? resource, params string[] tasks) =>
        [.. (resource?.Primitives ?? []).SelectMany(each => tasks.SelectMany(task => _steps[(each, task)]))];

    /// <summary>Orders each non-empty set of actions before the next one.</summary>
    private static void Chain(IEnumerable<ClusterAction[]> turns)
    {
        var taken = turns.Where(turn => turn.Length > 0).ToList();
        foreach (var (firsts, thens) in taken.Zip(taken.Skip(1))) Order(firsts, thens);
    }

    /// <summary>Orders each earlier action before the later ones that run on the same node.</summary>
    private static void OrderOnNodes(ClusterAction[] firsts, ClusterAction[] thens) =>
        Array.ForEach(thens, then => Order(firsts.Where(first => first.Node == then.Node), [then]));

    /// <summary>Orders each earlier action before each later one, except where that would create a cycle.</summary>
    private static void Order(IEnumerable<ClusterAction> earlier, ClusterAction[] thens)
    {
        if (thens is [] || earlier.ToArray() is not [_, ..] firsts) return;
        foreach (var then in thens)
        {
            var later = then.Followers();
            foreach (var first in firsts.Where(each => each != then && !later.Contains(each.Index)))
                ClusterAction.Connect(first, then, Link.Order);
        }
    }
}
