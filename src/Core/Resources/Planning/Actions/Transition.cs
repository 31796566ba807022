using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>All steps from the present state of the cluster to the one that placement has chosen.</summary>
internal sealed class Transition
{
    private readonly ClusterState _state;
    private readonly ActionGraph _graph;
    private readonly StepTable _steps;
    private ClusterAction[] _ordered = [];

    public Transition(ClusterState state)
    {
        Invariant.That(state.Resources.TrueForAll(resource => resource.Phase == PlacingPhase.Placed));
        _state = state;
        _steps = new StepTable(state.InstanceCount);
        _graph = new ActionGraph(2 * state.InstanceCount);
        Fencing = new FencingSteps(state, _graph);
    }

    public FencingSteps Fencing { get; }

    public ResourceSteps StepsOf(Instance primitive) => _steps.Of(primitive);

    public void Build()
    {
        Invariant.That(_steps.All.Count == 0);
        var planner = new StepPlanner(_state, _graph, Fencing);
        foreach (var instance in _state.Primitives) _steps.Add(planner.Plan(instance));
        _steps.Sort();
        new ProbeSteps(_state, _graph, _steps).Add();
        new UnfencingSteps(_state, _graph).Add();
        new OrderReader(_state, _graph, _steps).Read();
        AddShutdowns();
        _graph.Settle();
        new ColocationLimits(_state, _graph, _steps).Apply();
        AddReloads();
        new Cleanup(_state, _graph, _steps).Add();
        new MigrationSteps(_graph).Add(_steps.All);
        var monitors = new MonitorSteps(_state, _graph, _steps);
        foreach (var steps in _steps.All) monitors.Add(steps);
        var notifications = new NotificationSteps(_graph, Fencing, _steps);
        foreach (var resource in _state.Resources)
        {
            if (resource.Kind != ResourceKind.Bundle) notifications.Add(resource);
            else foreach (var clone in resource.Children) notifications.Add(clone);
        }

        _ordered = ExecutionOrder.Of(_graph);
    }

    public IReadOnlyList<PlannedAction> Planned()
    {
        if (_ordered.Length == 0) return [];
        // Zero for a step that is not part of the plan.
        var places = new int[_graph.Actions.Count];
        var planned = new PlannedAction[_ordered.Length];
        for (var place = 0; place < planned.Length; place++)
        {
            var action = _ordered[place];
            Invariant.That(places[action.Index] == 0);
            places[action.Index] = place + 1;
            planned[place] = new PlannedAction(
                action.Task, action.RecordId ?? action.Instance?.ActionId(action.Node), action.Node?.Name,
                action.IntervalMs, action.IsPseudo, action.Reason, PlacesBefore(action, places));
        }

        return planned;
    }

    private static int[] PlacesBefore(ClusterAction action, int[] places)
    {
        var count = 0;
        foreach (var (first, _) in action.Before)
            if (places[first.Index] > 0)
                count++;
        if (count == 0) return [];
        var before = new int[count];
        foreach (var (first, _) in action.Before)
            if (places[first.Index] > 0)
                before[--count] = places[first.Index] - 1;
        Invariant.That(count == 0);
        Array.Sort(before);
        for (var i = 1; i < before.Length; i++)
            if (before[i] == before[i - 1])
                return [.. before.Distinct()];
        return before;
    }

    /// <summary>A restart would bring the new parameters too.</summary>
    private void AddReloads()
    {
        foreach (var steps in _steps.All)
            if (steps.Reloads && steps.Start is { IsPlanned: false, IsPossible: true })
                _graph.Add("reload-agent", steps.Instance, steps.Instance.Target, true, "resource definition change");
        Invariant.That(_graph.Actions.Count >= _steps.All.Count);
    }

    /// <summary>A node that leaves goes once nothing runs there any more.</summary>
    private void AddShutdowns()
    {
        foreach (var node in _state.Nodes)
        {
            if (!node.IsShuttingDown || !node.IsOnline || node.IsRemote
                || (node.IsUnclean && !_state.Options.Maintenance)) continue;
            var shutdown = _graph.Add("do_shutdown", null, node, true, "the node leaves");
            foreach (var steps in _steps.All)
                foreach (var stop in steps.Stops)
                    if (stop.Node == node)
                        ClusterAction.Connect(stop, shutdown, Link.NeedsFirst);
            Invariant.That(shutdown.IsRequired);
        }
    }
}
