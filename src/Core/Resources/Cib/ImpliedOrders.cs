namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds the ordering edges that Pacemaker's plan for a CIB (its configuration document) has, and that the graph of
/// Ocf's planner lacks. An edge makes one action wait for another. No action is changed, and an edge that would create
/// a cycle is left out.
/// </summary>
/// <remarks>
/// There are three kinds of edges. Some concern steps that only a CIB's plan has, such as probes and monitors. Some
/// stand for checks that a running Ocf cluster makes before each step. The rest imitate a quirk, which is a peculiarity
/// of Pacemaker, and are added only if the state has that quirk.
/// <para>
/// An action's "task" is its kind, such as "start". <c>AddOrderEdges(a, b)</c> makes every action in b wait for every
/// action in a. A primitive is a single resource, as opposed to a group, a clone or a bundle of containers.
/// </para>
/// </remarks>
internal sealed class ImpliedOrders(ClusterState state, ClusterAction[] plan)
{
    // The plan's actions by instance and task. A one-time monitor is filed under the task "probe". Actions that concern
    // a whole node, such as fencing, have a null instance.
    private readonly ILookup<(Instance?, string), ClusterAction> _actionsByTask = plan.ToLookup(
        each => (each.Instance, each is { Task: "monitor", IntervalMs: 0 } ? "probe" : each.Task));

    /// <summary>Adds the edges within each resource, for each order constraint, and on each node.</summary>
    public void AddEdges(OrderLinker constraints)
    {
        foreach (var resource in state.Resources) AddResourceEdges(resource);

        // Each order constraint says that firstTask of the resource "first" precedes thenTask of the resource "then".
        foreach (var (first, firstTask, then, thenTask) in constraints.AppliedOrders)
        {
            // Whether a resource must be stopped is known only after its probes.
            if (firstTask == "stop") AddOrderEdges(FindActions(first, "probe"), FindActions(then, thenTask));

            // Apply the constraint to all instances of "first". For a clone, only Pacemaker does that.
            if (first.CloneSettings is null || state.HasQuirk(Quirk.OrdersSpanClones))
                AddOrderEdges(FindActions(first, firstTask), FindActions(then, thenTask));
        }

        var byNode = plan.ToLookup(each => each.Node);
        foreach (var node in state.Nodes) AddNodeEdges(node, byNode[node].ToLookup(each => each.Task));
        OrderCoordinatorLast(state.Options.FencingAction, isSerial: !state.Options.ConcurrentFencing);
        OrderCoordinatorLast("do_shutdown", isSerial: false);
    }

    private void AddResourceEdges(Instance resource)
    {
        foreach (var child in resource.Children) AddResourceEdges(child);
        AddOrderEdges(FindActions(resource, "demote", "stop"), FindActions(resource, "promote"));
        if (resource.Kind is ResourceKind.Group or ResourceKind.Clone)
            AddOrderEdges(FindActions(resource, "probe"), FindActions(resource, "stop"));
        if (resource.IsPrimitive)
        {
            AddPrimitiveEdges(resource);
        }
        else if (resource is { CloneSettings: not null, Definition.IsImplied: true })
        {
            // An implied clone is part of a bundle. On each node, its instances are probed before any of them starts.
            AddOrderEdgesPerNode([.. resource.Children.SelectMany(each => FindActions(each.LeadPrimitive, "probe"))],
                FindActions(resource, "start"));
        }
        else if (resource.Kind != ResourceKind.Bundle && state.HasQuirk(Quirk.ChangesInPhases))
        {
            OrderPhases(resource);
        }

        // A clone's instances are ordered if its settings say so, and by default if it is inside another resource.
        var isConfiguredClone = resource is { CloneSettings: not null, Definition.IsImplied: false };
        var isOrdered = resource.Settings.IsOrdered ?? (resource.Parent is not null);
        if (isConfiguredClone && state.HasQuirk(Quirk.InstancesTakeTurns) && isOrdered)
            OrderInstancesInSequence(resource);

        // A mandatory anti-colocation needs edges in both directions, because either resource may be the one to leave.
        foreach (var each in resource.PrimaryColocations.Where(each => each.Score <= Score.MinusInfinity))
        {
            OrderAntiColocated(resource, each.DependentRole, each.Primary, each.PrimaryRole);
            OrderAntiColocated(each.Primary, each.PrimaryRole, resource, each.DependentRole);
        }
    }

    /// <summary>Makes all members of a group or clone finish one phase, such as stopping, before the next.</summary>
    private void OrderPhases(Instance resource)
    {
        var stops = FindActions(resource, "stop");
        // The stop on a lost node is a pseudo-action, which no node executes. The fencing of that node does its work.
        var fencings = stops.Where(stop => stop.IsPseudo).SelectMany(FindFencingActions);
        AddOrderEdges(FindActions(resource, "demote").Concat(fencings), stops);
        AddOrderEdges(FindActions(resource, "demote", "stop"), FindActions(resource, "start"));
        AddOrderEdges(FindActions(resource, "start"), FindActions(resource, "promote"));
        if (resource.CloneSettings is not null)
            AddOrderEdges(FindActions(resource, "probe"), FindActions(resource, "start"));
        if (resource.CloneSettings is { Notifies: true })
            AddOrderEdges(FindActions(resource, "start", "promote"), FindActions(resource, "monitor"));
    }

    /// <summary>Starts and promotes a clone's instances one by one, and stops and demotes them in reverse.</summary>
    private void OrderInstancesInSequence(Instance resource)
    {
        foreach (var task in (string[])["start", "promote", "stop", "demote"])
        {
            var instances = task is "start" or "promote" ? resource.Children : Enumerable.Reverse(resource.Children);
            OrderInSequence(instances.Select(each => FindActions(each, task)));
        }
    }

    private void AddPrimitiveEdges(Instance primitive)
    {
        AddOrderEdges(FindActions(primitive, "cancel"), FindActions(primitive, "demote", "start", "promote"));
        AddOrderEdges(FindActions(primitive, "stop"), FindActions(primitive, "start", "cancel", "delete"));
        AddOrderEdges(FindActions(primitive, "probe"), FindActions(primitive, "reload-agent", "migrate_to"));
        AddOrderEdges(
            FindActions(primitive, "probe", "stop", "demote", "reload-agent"), FindActions(primitive, "monitor"));
        if (primitive.IsOrphan)
            AddOrderEdges(FindActions(primitive, "clear_failcount"), FindActions(primitive, "stop"));

        // If the resource's next node is a remote node that is not connected yet, the stop waits for the connection.
        if (primitive.Target?.Connection is { IsActive: false } connection)
            AddOrderEdges(FindActions(connection, "start"), FindActions(primitive, "stop"));

        // A resource that does not require fencing still waits for the fencing of nodes on which it was never probed.
        var fences = primitive.NeedsFencing ? [] : _actionsByTask[(null, state.Options.FencingAction)];
        AddOrderEdges(fences.Where(fence => fence.Node is { } lost && !primitive.IsKnownOn[lost.Index]),
            FindActions(primitive, "start"));
    }

    /// <summary>
    /// For two resources that must not share a node: on each node, orders the end of one's role before the start of the
    /// other's.
    /// </summary>
    private void OrderAntiColocated(Instance leaving, Role leavingRole, Instance arriving, Role arrivingRole)
    {
        // The role Unknown means that the constraint names no role.
        var namesRole = leavingRole != Role.Unknown || arrivingRole != Role.Unknown;
        if (namesRole && !state.HasQuirk(Quirk.RivalRolesWait)) return;
        var ends =
            leavingRole == Role.Promoted ? FindActions(leaving, "demote") : FindActions(leaving, "stop", "probe");
        AddOrderEdgesPerNode(ends, FindActions(arriving, arrivingRole == Role.Promoted ? "promote" : "start"));
    }

    private void AddNodeEdges(Node node, ILookup<string, ClusterAction> actionsByTask)
    {
        // The task "on" unfences the node.
        AddOrderEdges(actionsByTask["stop"], [.. actionsByTask["on"]]);

        // Stops free the node's capacity before resources start on it, or migrate to it.
        if (state.Options.CountsCapacity && state.HasQuirk(Quirk.CapacityIsFreedFirst))
            AddOrderEdges(actionsByTask["stop"],
                [.. actionsByTask["start"].SelectMany(start => FindActions(start.Instance, "start", "migrate_to"))]);

        // The remaining edges concern a remote node. Its connection to the cluster is a resource. If the node is a
        // guest, then the connection's container is the resource that runs it, such as a virtual machine.
        if (node.Connection is not { } connection) return;
        AddOrderEdges(FindActions(connection, "start"), [.. actionsByTask["monitor"]]);
        AddOrderEdges(FindActions(connection, "stop"), FindActions(connection.Container, "start"));
        AddOrderEdges(FindActions(connection, "probe"), FindActions(connection.Container, "migrate_to"));

        // The probes of the resources on the node, and of its container, finish before the connection stops.
        var dependentResources =
            state.Primitives.Where(each => each.RunningOn.Contains(node)).Append(connection.Container);
        AddOrderEdges(
            dependentResources.SelectMany(each => FindActions(each, "probe")), FindActions(connection, "stop"));

        // A resource that has yet to be probed on the node starts only after the container has been probed.
        foreach (var each in state.Primitives.Where(each => each.IsProbedOn(node) && !each.IsKnownOn[node.Index]))
            AddOrderEdges(FindActions(connection.Container, "probe"), FindActions(each, "start"));
        // A guest is fenced by the stop of its container.
        AddOrderEdges(FindActions(connection.Container, "stop"), [.. actionsByTask[state.Options.FencingAction]]);
        AddOrderEdges(actionsByTask[state.Options.FencingAction], FindActions(connection, "stop", "clear_failcount"));
    }

    /// <summary>
    /// Orders the fencing or shutdown of the coordinator after that of the other nodes. If serial, the others are also
    /// ordered among themselves, by name.
    /// </summary>
    private void OrderCoordinatorLast(string task, bool isSerial)
    {
        var actions = _actionsByTask[(null, task)].Where(each => !each.IsPseudo)
            .OrderBy(each => each.Node?.Name, StringComparer.Ordinal);

        // The actions of one batch may run in parallel. The coordinator's batch is separate, and comes last. If serial,
        // the action itself is part of the key, so that each action is a batch of its own.
        var batches = actions.GroupBy(
            each => (IsCoordinator: each.Node?.Id == state.Input.Coordinator, Action: isSerial ? each : null));
        OrderInSequence(batches.OrderBy(batch => batch.Key.IsCoordinator).Select(batch => batch.ToArray()));
    }

    private IEnumerable<ClusterAction> FindFencingActions(ClusterAction stop) =>
        _actionsByTask[(null, state.Options.FencingAction)].Where(fence => fence.Node == stop.Node);

    /// <summary>Returns the planned actions with any of these tasks, for all primitives in a resource.</summary>
    private ClusterAction[] FindActions(Instance? resource, params string[] tasks) =>
        [.. (resource?.Primitives ?? []).SelectMany(each => tasks.SelectMany(task => _actionsByTask[(each, task)]))];

    /// <summary>Orders each non-empty set of actions before the next one.</summary>
    private static void OrderInSequence(IEnumerable<ClusterAction[]> batches)
    {
        var nonEmptyBatches = batches.Where(batch => batch.Length > 0).ToList();
        foreach (var (earlierActions, laterActions) in nonEmptyBatches.Zip(nonEmptyBatches.Skip(1)))
            AddOrderEdges(earlierActions, laterActions);
    }

    /// <summary>Orders each earlier action before the later ones that run on the same node.</summary>
    private static void AddOrderEdgesPerNode(ClusterAction[] earlierActions, ClusterAction[] laterActions) =>
        Array.ForEach(
            laterActions, then => AddOrderEdges(earlierActions.Where(first => first.Node == then.Node), [then]));

    /// <summary>Orders each earlier action before each later one, except where that would create a cycle.</summary>
    private static void AddOrderEdges(IEnumerable<ClusterAction> earlier, ClusterAction[] laterActions)
    {
        if (laterActions.Length == 0) return;
        var earlierActions = earlier.ToArray();
        if (earlierActions.Length == 0) return;
        foreach (var then in laterActions)
        {
            var followers = then.FindTransitiveSuccessors();
            foreach (var first in earlierActions.Where(each => each != then && !followers.Contains(each.Index)))
                ClusterAction.Connect(first, then, Link.Order);
        }
    }
}
