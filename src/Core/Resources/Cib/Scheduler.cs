namespace Ocf.Resources.Scheduling;

/// <summary>
/// Computes a plan for a CIB, Pacemaker's document of configuration and status (paper 4.4), as a pure function. It
/// derives the state from the history of operations, and has the planner place and order the resources. It then adds
/// steps such as monitors, which Pacemaker plans but a running Ocf cluster performs without a plan.
/// </summary>
/// <remarks>
/// A "primitive" is a single resource, as opposed to a group, clone or bundle. A "transition" is the graph of the
/// actions that lead from the current state to the chosen placement.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Scheduler
{
    /// <summary>Computes the plan. Pacemaker's quirks are imitated if the input comes from Pacemaker.</summary>
    public static Schedule Plan(SchedulerInput input) => Plan(input, _ => input.IsOfPacemaker);

    /// <summary>
    /// Computes the plan. <paramref name="hasQuirk"/> says which quirks to imitate: the peculiarities in which
    /// Pacemaker's plans differ from Ocf's.
    /// </summary>
    internal static Schedule Plan(SchedulerInput input, Predicate<Quirk> hasQuirk)
    {
        // Derive the current state from the configuration and the status.
        var state = new ClusterState(input) { HasQuirk = hasQuirk, PromotionScoreOf = ReadPromotionScore };
        var (nodes, resources) = ImpliedResourceExpander.ExpandAll(input);
        new NodeReader(state).Read(nodes);
        var instanceBuilder = new InstanceBuilder(state);
        instanceBuilder.Build(resources);
        RemoteNodes.LinkConnections(state);
        new HistoryReader(state, instanceBuilder).Read();

        // Score the nodes, and choose one for each resource.
        new Preferences(state).Apply();
        new FailureLimits(state).Apply();
        new TicketRules(state).Apply();
        if (state.Options.ShutdownLock) ShutdownLocks.Apply(state);
        new Placement(state).PlaceAll();

        // For each resource that stays on its node, find what changed parameters require, such as a reload.
        var changes = new ParameterChangeDetector(state);
        foreach (var each in state.Primitives)
            if (each.Target is { } node && each.RunningOn.Contains(node))
                each.ParameterChange = changes.GetRequiredChange(each, node);

        // Plan and order the actions.
        var transition = BuildTransition(state);

        // Convert the graph and the final state into the result.
        var ordered = ExecutionOrder.Sort(transition.Graph);
        var outcome = new Outcome(state, transition);
        var actions = Array.ConvertAll(ordered, action => new PlannedAction(
            action.Task, action.RecordId ?? action.Instance?.GetActionId(action.Node), action.Node?.Name,
            action.IntervalMs, action.IsPseudo, action.Reason, action.GetPredecessorExecutionIndexes()));
        return new Schedule(outcome.ListPlacedResources(), actions, new ScoreTable(state))
        {
            Changes = outcome.ListChanges(ordered, actions),
        };
    }

    /// <summary>Reads an instance's promotion score from the node's attributes; null if it has none.</summary>
    private static int? ReadPromotionScore(Instance instance, Node node)
    {
        // The agent inside a bundle's container may store its attributes on the node that hosts the container.
        if (node.IsBundleContainer && instance.Meta["container-attribute-target"] == "host")
            node = node.Connection?.Container?.RunningOn.FirstOrDefault() ?? node;
        // Pacemaker stores a promotion score in the node attribute "master-" followed by the instance's id.
        var value = node.Attributes["master-" + instance.GetActionId(node)];
        // The instances of an anonymous clone may also use an attribute without an instance number.
        if (instance.EnclosingClone is { CloneSettings.IsUnique: false })
            value ??= node.Attributes["master-" + instance.Definition.Id];
        return value is null ? null : Written.Score(value);
    }

    /// <summary>Builds the graph of all actions that lead from the current state to the chosen placement.</summary>
    private static Transition BuildTransition(ClusterState state)
    {
        var transition = new Transition(state);
        var graph = transition.Graph;
        var table = transition.Steps;
        new UnfencingSteps(state, graph).AddActions();
        AddShutdowns(state, graph, table);
        transition.ResolveSteps();

        // Reload only if no start is planned, because a restart applies the new parameters too.
        foreach (var steps in table.All)
            if (steps.NeedsReload && steps.Start is { IsPlanned: false, IsPossible: true })
                graph.Add(
                    "reload-agent",
                    steps.Instance,
                    steps.Instance.Target,
                    isRequired: true,
                    "resource definition change");

        // Add the cleanups, monitors and notifications.
        new CleanupPlanner(state, graph, table).AddActions();
        var monitors = new MonitorSteps(state, graph, table);
        foreach (var steps in table.All) monitors.AddMonitors(steps);
        var notifications = new NotificationSteps(graph, transition.Fencing, table);
        // The clones of a bundle are its children. Any other resource may itself be a clone.
        foreach (var resource in state.Resources)
            foreach (var clone in resource.Kind == ResourceKind.Bundle ? resource.Children : resource.AsArray)
                notifications.AddNotifications(clone);

        // Add the orders that only a plan for a CIB has. An order needs at least two actions.
        var plan = ExecutionOrder.Sort(graph);
        if (plan.Length >= 2) new ImpliedOrders(state, plan).AddEdges(transition.Orders);
        return transition;
    }

    /// <summary>Adds a shutdown for each leaving node, ordered after all stops on that node.</summary>
    private static void AddShutdowns(ClusterState state, ActionGraph graph, StepTable table)
    {
        foreach (var node in state.Nodes)
        {
            var isLeaving = node.IsShuttingDown && node.IsOnline && !node.IsRemote;
            if (!isLeaving) continue;

            // An unclean node is fenced instead, unless the cluster is in maintenance mode.
            if (node.IsUnclean && !state.Options.Maintenance) continue;
            var shutdown = graph.Add("do_shutdown", instance: null, node, isRequired: true, "the node leaves");
            foreach (var steps in table.All)
                foreach (var stop in steps.Stops)
                    if (stop.Node == node)
                        ClusterAction.Connect(stop, shutdown, Link.NeedsFirst);
        }
    }
}
