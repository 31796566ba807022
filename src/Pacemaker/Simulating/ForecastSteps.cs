using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;
using ListedStep = Ocf.Resources.Scheduling.PlannedAction;
using PlannedAction = Ocf.Resources.PlannedAction;

namespace Ocf.Pacemaker;

/// <summary>
/// Records the steps of a <see cref="Forecast"/>, a prediction of what the cluster will do, as a
/// <see cref="Schedule"/>. It adds the notifications that <see cref="CloneNotificationRounds"/> would send to clones,
/// and the monitors that the nodes would begin.
/// </summary>
/// <remarks>
/// A step is identified by its index in the list, and names the steps that it waits for. Resources are "related" if
/// groups or constraints connect them. Their steps form one chain, in which each batch waits for the one before.
/// </remarks>
/// <param name="initial">The state of the cluster before the first step.</param>
internal sealed class ForecastSteps(Situation initial) : IForecastLog
{
    private readonly ClusterConfiguration _configuration = initial.Configuration;

    // By resource index: the lowest index among the resources that it is related to, which identifies that set.
    private readonly int[] _relatedSetOf = SchedulerModel.GetOrCreate(initial.Configuration).ComponentByResource;
    private readonly List<ListedStep> _steps = [];

    // For each set of related resources, under its lowest resource index: the steps that its next steps must wait for.
    private readonly int[][] _lastStepsByRelatedSet =
        [.. initial.Configuration.Resources.Select(_ => Array.Empty<int>())];

    // The scores of the first placement. Null until the forecast has placed the resources.
    private IReadOnlyList<PlacementScore>? _scores;

    // The nodes that were off from the start, or of whose loss the clones have been notified.
    private NodeSet _knownGone = initial.KnownOff;

    public void OnPlacing(in Situation situation) =>
        _scores ??= new ScoreTable(ScheduleExplainer.Explain(situation).Schedule.State);

    public void OnFenced(NodeSet nodes, Func<NodeId, string> reason)
    {
        var fenceStepIndexes = nodes.Select(node => Add("off", resource: null, node, reason(node), after: []));
        // All further steps wait for the fencing.
        for (var i = 0; i < _lastStepsByRelatedSet.Length; i++)
            _lastStepsByRelatedSet[i] = [.. _lastStepsByRelatedSet[i], .. fenceStepIndexes];
    }

    public void OnOrphanStopped(Orphan orphan)
    {
        // A simulation starts from a file, which describes no orphans.
    }

    public void OnShutDown(NodeSet nodes)
    {
        foreach (var node in nodes)
        {
            var nodeSteps = Enumerable.Range(0, _steps.Count).Where(i => _steps[i].Node == _configuration.NameOf(node));
            Add("do_shutdown", resource: null, node, "the node leaves", [.. nodeSteps]);
        }
    }

    public void OnNodesLost(in Situation situation, NodeSet notKnownOff)
    {
        var gone = _configuration.AllNodes - situation.Members - notKnownOff;
        var hasNewLoss = !_knownGone.Contains(gone);
        if (!hasNewLoss) return;
        _knownGone |= gone;
        // Notify the running instances of each resource. The array has one element per resource.
        for (var i = 0; i < _relatedSetOf.Length; i++)
            AddNotifications(i, situation.Table.RunningOn(i), "a node is gone");
    }

    /// <summary>Records an action that a node runs on its own.</summary>
    public void Add(PlannedAction action, string reason) => AddParallel([action], _ => reason);

    /// <summary>Records the actions of one plan, which the coordinator issues together.</summary>
    public void Add(Situation situation, Plan plan)
    {
        // Leave out Expect, which calls no agent, and monitors, which are recorded with the starts. The other actions
        // on one resource form a round. A clone's instances are notified before the round and again after it.
        var actions = plan.Actions.FindAll(each => each.Action is not (AgentAction.Expect or AgentAction.Monitor));
        var rounds = actions.ToLookup(each => each.Resource);
        foreach (var round in rounds)
        {
            // A failed instance is notified of its own stop.
            var stopping = round.Aggregate(
                NodeSet.Empty, (nodes, each) => each.Action == AgentAction.Stop ? nodes + each.Node : nodes);
            var failed = stopping & situation.Table.In(round.Key, ResourceState.Failed);
            AddNotifications(round.Key, situation.Table.RunningOn(round.Key) | failed, "peers change");
        }

        AddParallel(actions, action => plan.Explanations.Explain(action));
        foreach (var round in rounds)
        {
            var active = round.Aggregate(
                situation.Table.RunningOn(round.Key),
                (nodes, each) => each.Action == AgentAction.Stop ? nodes - each.Node : nodes + each.Node);
            AddNotifications(round.Key, active, "peers have changed");
        }
    }

    public Schedule ToSchedule(Situation end) =>
        new([.. _configuration.Resources.SelectMany(resource => GetPlacements(resource, end))], _steps, _scores ?? [])
        {
            Changes = GetInstanceChanges(end),
        };

    /// <summary>
    /// Pairs each instance's initial and final placement with its steps. A step names no instance, but a node runs at
    /// most one instance of a resource, so the node identifies it.
    /// </summary>
    private IEnumerable<InstanceChange> GetInstanceChanges(Situation end)
    {
        var steps = _steps.ToLookup(step => step.Resource);
        foreach (var resource in _configuration.Resources)
        {
            var failed = initial.Table.In(resource.Index, ResourceState.Failed).Select(_configuration.NameOf);
            var before = GetPlacements(resource, initial).ToList();
            var after = GetPlacements(resource, end).ToList();
            // An instance that stays on its node is matched by that node. Each other instance moves to the next node
            // that has newly got the resource, or else ends up stopped.
            var arrivals = new Queue<PlacedResource>(
                after.Where(each => each.Nodes.Count > 0 && !before.Exists(other => ShareNode(each, other))));
            foreach (var placementBefore in before)
            {
                var placementAfter = after.Find(each => ShareNode(each, placementBefore));
                placementAfter ??=
                    arrivals.Count > 0 ? arrivals.Dequeue() : placementBefore with { Role = Role.Stopped, Nodes = [] };
                var hasFailed = placementBefore.Nodes.Intersect(failed).Any();
                var nodes = placementBefore.Nodes.Concat(placementAfter.Nodes);
                yield return new InstanceChange(
                    placementBefore, placementAfter, hasFailed,
                    [.. steps[resource.Id].Where(step => nodes.Contains(step.Node))]);
            }
        }

        static bool ShareNode(PlacedResource first, PlacedResource other) => first.Nodes.Intersect(other.Nodes).Any();
    }

    /// <summary>Returns the placement of each instance of a resource in a situation, initial or final.</summary>
    private IEnumerable<PlacedResource> GetPlacements(Resource resource, Situation situation)
    {
        // The resources of a lost node may still be running until the node is fenced.
        var notYetFencedNodes =
            _configuration.Properties.FencingEnabled ? initial.Members - situation.KnownOff : NodeSet.Empty;
        var initialNodes = initial.Table.RunningOn(resource.Index);
        var activeMembers = situation.Members - situation.Table.In(resource.Index, ResourceState.Stopped);
        var activeLostNodes = initialNodes & (notYetFencedNodes - situation.Members);
        var active = activeMembers | activeLostNodes;
        if (resource.CloneOptions is not { } clone) return [CreatePlacement(resource.Id, cloneId: null, active)];

        // Number the instances of the clone by their index in a list of slots, each of which holds one node or none.
        // An instance that ran before keeps its slot, which is empty if it has stopped. The list is then padded to the
        // clone's size, and each newly active node gets the first empty slot. For example, if a clone ran on n1 and n2,
        // and now runs on n2 and n3, the slots are [n3, n2].
        var nodesByInstance = initialNodes.Select(node => NodeSet.Of(node) & active).ToList();
        while (nodesByInstance.Count < Math.Max(clone.Max, active.Count)) nodesByInstance.Add(NodeSet.Empty);
        foreach (var node in active - initialNodes)
            nodesByInstance[nodesByInstance.IndexOf(NodeSet.Empty)] = NodeSet.Of(node);
        var cloneResourceId =
            SchedulerModel.GetOrCreate(_configuration).GroupOf(resource.Index).Id + SchedulerModel.CloneSuffix;
        return nodesByInstance.Select(
            (nodes, number) => CreatePlacement($"{resource.Id}:{number}", cloneResourceId, nodes));

        PlacedResource CreatePlacement(string name, string? cloneId, NodeSet nodes)
        {
            // For an instance on a lost node, only the initial table knows the role.
            var table = situation.Members.Overlaps(nodes) ? situation.Table : initial.Table;
            Role role;
            if (nodes.IsEmpty) role = Role.Stopped;
            else if (table.In(resource.Index, ResourceState.Promoted).Overlaps(nodes)) role = Role.Promoted;
            else role = resource.IsPromotable ? Role.Unpromoted : Role.Started;
            return new PlacedResource(name, resource.Id, cloneId, role, nodes.Select(_configuration.NameOf));
        }
    }

    /// <summary>Records a notification on these nodes, if the resource is a clone that asks for them.</summary>
    private void AddNotifications(int resource, NodeSet nodes, string reason)
    {
        if (_configuration.Resources[resource].CloneOptions is { Notifies: true })
            AddParallel(nodes.Select(node => new PlannedAction(resource, node, AgentAction.Notify)), _ => reason);
    }

    /// <summary>Records actions that run in parallel, after the previous steps of their related resources.</summary>
    private void AddParallel(IEnumerable<PlannedAction> actions, Func<PlannedAction, string> reason)
    {
        foreach (var related in actions.GroupBy(action => _relatedSetOf[action.Resource]))
            _lastStepsByRelatedSet[related.Key] =
                [.. related.Select(action => Add(action, reason(action), after: _lastStepsByRelatedSet[related.Key]))];
    }

    /// <summary>Records an action, and the monitor that follows a start. Returns the action's step index.</summary>
    private int Add(PlannedAction action, string reason, int[] after)
    {
        var resource = _configuration.Resources[action.Resource];
        var stepIndex = Add(action.Action.Word(), resource.Id, action.Node, reason, after);
        var interval = resource.Monitor.Ticks / TimeSpan.TicksPerMillisecond;
        if (interval > 0 && action.Action is AgentAction.Start or AgentAction.MigrateFrom)
            _steps.Add(
                _steps[stepIndex] with { Task = "monitor", IntervalMs = interval, Reason = "", After = [stepIndex] });
        return stepIndex;
    }

    /// <summary>Appends one step that waits for the steps in <paramref name="after"/>, and returns its index.</summary>
    private int Add(string task, string? resource, NodeId node, string reason, int[] after)
    {
        _steps.Add(
            new ListedStep(task, resource, _configuration.NameOf(node), IntervalMs: 0, IsPseudo: false, reason, after));
        return _steps.Count - 1;
    }
}
