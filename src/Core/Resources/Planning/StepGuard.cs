using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The safety check between the scheduler and the nodes: decides which steps may be sent, whatever the schedule says
/// (paper 4.4.5, exclusivity). It passes no step that could make more instances active or promoted than the
/// configuration allows, even if a lost node still runs everything that it may run.
/// </summary>
/// <remarks>
/// Steps are checked in batches that are sent together. An admitted step reserves its node and its capacity, so that
/// the later steps of the batch cannot exceed a limit.
/// <list type="bullet">
/// <item>A <i>lost</i> node is outside the view and not known off (<c>plan.NotKnownOff</c>).</item>
/// <item>A <i>unique group</i> is a resource group that is not cloned.</item>
/// <item>A <i>globally unique clone</i> is a clone whose instances differ, so a node may run several. Each instance is
/// a group of its own, with <c>group.Instance</c> set.</item>
/// <item>A live migration has three steps: <c>Expect</c> on the target, <c>MigrateTo</c> on the source, and
/// <c>MigrateFrom</c> on the target.</item>
/// </list>
/// </remarks>
internal sealed class StepGuard(SchedulerModel model, Situation situation, Plan plan)
{
    // By resource: the lost nodes that hold back a step until they are known off.
    private readonly NodeSet[] _blockingLostNodes = new NodeSet[model.ComponentByResource.Length];

    // By component, which is a set of resources that constraints connect: the lost nodes that hold back any of them.
    private readonly NodeSet[] _relatedBlockingLostNodes = new NodeSet[model.ComponentByResource.Length];

    private readonly CapacityTracker _capacity = new();

    // For clones: the nodes admitted in the current batch, at the index that GetAdmittedIndex returns. Null until the
    // batch admits such a step.
    private NodeSet[]? _admittedNodes;

    // The starts of instances of globally unique clones admitted in the current batch.
    private List<(int Group, NodeId Node)>? _admittedInstanceStarts;

    public OrderGuard Orders { get; } = new(model);

    /// <summary>Switches to the situation of a new plan, and forgets what was held back.</summary>
    public void BeginPlan(in Situation next)
    {
        Invariant.That(next.Configuration.Resources.Count == _blockingLostNodes.Length);
        situation = next;
        Array.Clear(_blockingLostNodes);
        Array.Clear(_relatedBlockingLostNodes);
    }

    /// <summary>Begins a batch: the steps that are checked from now on are sent together.</summary>
    public void BeginBatch()
    {
        _admittedNodes = null;
        _admittedInstanceStarts = null;
        _capacity.Clear();
        Orders.BeginBatch();
    }

    /// <summary>Returns the lost nodes that hold back a step of the resource until they are known to be off.</summary>
    public NodeSet GetBlockingLostNodes(int resource) => _blockingLostNodes[resource];

    /// <summary>The lost nodes that hold back a step of any resource that constraints relate to that one.</summary>
    public NodeSet GetRelatedBlockingLostNodes(int resource) =>
        _relatedBlockingLostNodes[model.ComponentByResource[resource]];

    /// <summary>
    /// Whether the step may be sent. A step that passes is admitted to the batch, and counts against the steps that are
    /// checked after it.
    /// </summary>
    public bool TryAdmit(in PlannedAction step)
    {
        var (resource, node, action) = step;
        Invariant.That(situation.Members.Contains(node));
        // A node that is to be fenced no longer executes actions.
        if (plan.Fence.Contains(node) || situation.IsPending(resource, node)) return false;
        // While the replicated state may be out of date, a policy restricts which actions may be sent.
        if (situation.IsStale && !model.GetStalePolicy(situation).Allows(action, model.GroupOf(resource))) return false;
        if (!QuorumScopeRules.AllowsStep(step, model.GroupOf(resource), situation)) return false;
        if (Orders.FindWait(step, situation) is not null) return false;
        if (!TryReserveForAction(step)) return false;

        var occupiesCapacity = action is AgentAction.Start or AgentAction.Expect;
        if (occupiesCapacity) _capacity.Reserve(situation.Configuration.Resources[resource], node);
        Orders.RecordAdmittedStep(step);
        return true;
    }

    /// <summary>
    /// Checks the conditions for the step's action in the resource's current state on the node, and reserves the
    /// instance that the step needs.
    /// </summary>
    private bool TryReserveForAction(in PlannedAction step)
    {
        var (resource, node, action) = step;
        var definition = situation.Configuration.Resources[resource];
        return (action, situation.Table[node, resource].State) switch
        {
            (AgentAction.Start, ResourceState.Stopped) => IsAllowedByGroupOrder(resource, node, action)
                && !HasAntiColocatedResource(resource, node)
                && !WaitsForSiblingStart(model.GroupOf(resource), node)
                && _capacity.HasCapacityFor(step, situation)
                && TryReserveInstance(resource, node, definition.MaxActive, GetPossiblyActiveNodes(resource))
                && TryReserveNodeSlot(model.GroupOf(resource), node),
            // Promote one instance at a time. In a Galera database, the first primary sets the other instances'
            // promotion scores before its own promotion ends, and those instances must find it already promoted.
            (AgentAction.Promote, ResourceState.Started) =>
                TryReserveInstance(
                    resource, node, definition.MaxPromoted, GetPossiblyPromotedNodes(resource), isPromotion: true)
                && !situation.Table.In(resource, ResourceState.Promoting).Overlaps(situation.Members)
                && TryReserveClonePromotion(resource, node),
            (AgentAction.Stop, ResourceState.Started or ResourceState.Failed) =>
                IsAllowedByGroupOrder(resource, node, action),
            // The resource has migrated away, so the later resources of its group need not stop first
            // (scenario a-group-turns-back-in-mid-migration).
            (AgentAction.Stop, ResourceState.Departed) => true,
            (AgentAction.Demote, ResourceState.Promoted) => true,
            (AgentAction.Demote, ResourceState.Failed) => situation.Table[node, resource].IsFailedPrimary,
            (AgentAction.Expect, ResourceState.Stopped) or (AgentAction.MigrateFrom, ResourceState.Expected) =>
                !HasAntiColocatedResource(resource, node) && _capacity.HasCapacityFor(step, situation)
                && TryReserveInstance(
                    resource, node, definition.MaxActive, GetPossiblyActiveNodes(resource) - GetMigrationSource(step)),
            (AgentAction.MigrateTo, ResourceState.Started) => step.Peer is { } target
                && situation.Table[target, resource].State == ResourceState.Expected
                && !situation.IsPending(resource, target)
                && TryReserveInstance(resource, target, definition.MaxActive, GetPossiblyActiveNodes(resource) - node),
            // A migration target is probed only when the resource can no longer arrive there. With a limit of one
            // instance, the reservation succeeds only if no possible source is left.
            (AgentAction.Monitor, ResourceState.Expected) =>
                TryReserveInstance(resource, node, maxInstances: 1, GetPossibleMigrationSources(resource)),
            _ => false,
        };
    }

    /// <summary>The members that may have the resource in any role.</summary>
    public NodeSet GetPossiblyActiveNodes(int resource) =>
        (situation.Members - situation.Table.In(resource, ResourceState.Stopped)) | GetPendingNodes(resource);

    private static NodeId GetMigrationSource(in PlannedAction step)
    {
        Invariant.That(step.Peer is not null && step.Peer != step.Node);
        return step.Peer.GetValueOrDefault();
    }

    /// <summary>The members from which the resource may still arrive by live migration.</summary>
    private NodeSet GetPossibleMigrationSources(int resource)
    {
        var table = situation.Table;
        var excludedNodes = table.In(resource, ResourceState.Started) | table.In(resource, ResourceState.Expected);
        Invariant.That(!table.In(resource, ResourceState.Expected).IsEmpty);
        return (GetPossiblyActiveNodes(resource) - excludedNodes) | GetPendingNodes(resource);
    }

    /// <summary>Returns the members to which an action for the resource has been sent and has not ended.</summary>
    public NodeSet GetPendingNodes(int resource)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in situation.Members)
            if (situation.IsPending(resource, node))
                nodes += node;
        Invariant.That(!nodes.Overlaps(plan.NotKnownOff)); // No action is sent to a lost node.
        return nodes;
    }

    /// <summary>
    /// Whether the order within the group allows the step. A group's resources start in order and stop in reverse. So
    /// the later resources must be stopped, and for a start the earlier ones must run. No resource of a unique group
    /// starts while any of its resources is on another node.
    /// </summary>
    private bool IsAllowedByGroupOrder(int resource, NodeId node, AgentAction action)
    {
        Invariant.That(action is AgentAction.Start or AgentAction.Stop);
        var group = model.GroupOf(resource);
        var groupResources = group.Members;
        for (var i = 0; i < groupResources.Count; i++)
        {
            var satisfiesSingleNodeRule =
                group.CloneOptions is not null || (GetPossiblyActiveNodes(groupResources[i].Index) - node).IsEmpty;
            if (action == AgentAction.Start && !satisfiesSingleNodeRule) return false;
            var state = situation.Table[node, groupResources[i].Index].State;
            if (groupResources[i].Index > resource && state != ResourceState.Stopped) return false;
            if (groupResources[i].Index < resource && action == AgentAction.Start && !state.IsRunning()) return false;
        }

        return true;
    }

    /// <summary>
    /// Whether a resource that must never share a node with this one is still there. The scheduler guarantees only the
    /// final placement.
    /// </summary>
    private bool HasAntiColocatedResource(int resource, NodeId node) =>
        model.RivalsByResource[resource].Any(rival => GetPossiblyActiveNodes(rival).Contains(node));

    /// <summary>
    /// Whether another instance of an <c>ordered</c> clone is starting. They start one at a time, since the agent may
    /// initialise what they share. Only a start that is under way or admitted holds another back, so this cannot
    /// deadlock.
    /// </summary>
    private bool WaitsForSiblingStart(ResourceGroup group, NodeId node)
    {
        if (group.CloneOptions is not { IsOrdered: true }) return false;
        foreach (var groupResource in group.Members)
            foreach (var other in situation.Members - node)
                if (situation.UnderWay(groupResource.Index, other) == AgentAction.Start
                    || _admittedNodes?[GetAdmittedIndex(groupResource.Index, isPromotion: false)]
                        .Contains(other) == true)
                    return true;
        return false;
    }

    /// <summary>
    /// Returns the index in <c>_admittedNodes</c>. Each resource has two entries: one for starts, one for promotions.
    /// </summary>
    private static int GetAdmittedIndex(int resource, bool isPromotion) => 2 * resource + (isPromotion ? 1 : 0);

    /// <summary>
    /// Whether one more node may have the role, counting every node that might have it already. If so, the node is
    /// admitted. If only lost nodes are in the way, they are recorded as holding the resource back.
    /// </summary>
    private bool TryReserveInstance(
        int resource, NodeId node, int maxInstances, NodeSet occupiedNodes, bool isPromotion = false)
    {
        Invariant.That(!occupiedNodes.Overlaps(plan.NotKnownOff)); // Lost nodes are counted separately.
        var lost = plan.NotKnownOff & GetPossibleHosts(resource);
        var admittedIndex = GetAdmittedIndex(resource, isPromotion);
        occupiedNodes = (occupiedNodes | (_admittedNodes?[admittedIndex] ?? NodeSet.Empty)) - node;
        if (occupiedNodes.Count >= maxInstances) return false;

        // In some two-node clusters, nothing may start until the lost peer is fenced, whatever the limit is.
        if (FindUnfencedPeer() is { IsEmpty: false } unfencedPeer)
        {
            RecordBlockingLostNodes(resource, unfencedPeer);
            return false;
        }

        var hasRoom = occupiedNodes.Count + lost.Count < maxInstances;
        if (!hasRoom)
        {
            RecordBlockingLostNodes(resource, lost);
        }
        else if (maxInstances > 1)
        {
            // Remember the node for the rest of the batch. Only a clone can have several such steps in one batch.
            _admittedNodes ??= new NodeSet[2 * _blockingLostNodes.Length];
            _admittedNodes[admittedIndex] += node;
        }
        return hasRoom;
    }

    /// <summary>
    /// Returns the lost peer in a two-member cluster whose fencing leaves the power on; otherwise the empty set. In
    /// such a cluster a fenced node keeps its quorum, so the peer may have fenced this node already, and have committed
    /// a ban that this node does not know. Nothing may start until the peer is fenced (scenario
    /// <c>a-half-that-is-cut-off-from-storage-starts-nothing</c>). A peer that has detached is spared.
    /// </summary>
    private NodeSet FindUnfencedPeer()
    {
        var cluster = situation.Configuration;
        var peer = (plan.NotKnownOff - plan.SparedNodes) & cluster.MemberNodes;
        return !peer.IsEmpty && cluster.Properties.FencingEnabled && PairRules.FencedNodeKeepsQuorum(cluster)
            ? peer
            : NodeSet.Empty;
    }

    /// <summary>
    /// Whether the node may have one more instance of a globally unique clone. If so, the start is admitted.
    /// </summary>
    private bool TryReserveNodeSlot(ResourceGroup group, NodeId node)
    {
        if (group.Instance is null) return true;
        if (!InstanceLimits.AreAllProbedOn(node, group, situation)
            || InstanceLimits.GetFullNodes(group, situation, _admittedInstanceStarts).Contains(node)) return false;
        _admittedInstanceStarts ??= [];
        _admittedInstanceStarts.Add((group.Index, node));
        return true;
    }

    /// <summary>
    /// Whether one more instance of a globally unique clone may be promoted, and on this node. If so, the promotion is
    /// admitted.
    /// </summary>
    private bool TryReserveClonePromotion(int resource, NodeId node)
    {
        var group = model.GroupOf(resource);
        // Each instance of a globally unique clone is a group of its own. Other groups have no such limit.
        if (group.Instance is not { Owner: var uniqueClone }) return true;
        // Count the other instances that may be promoted: on a member, only on a lost node, and on this node.
        var promotedOnMembers = 0;
        var promotedOnLostNodes = 0;
        var promotedOnThisNode = 0;
        var lost = NodeSet.Empty;
        _admittedNodes ??= new NodeSet[2 * _blockingLostNodes.Length];
        var admitted = _admittedNodes;
        foreach (var other in group.SiblingsIn(situation.Configuration.Groups).Where(each => each != group))
        {
            var promotedNodes = NodeSet.Empty;
            foreach (var groupResource in other.Members)
                promotedNodes |= GetPossiblyPromotedNodes(groupResource.Index)
                    | admitted[GetAdmittedIndex(groupResource.Index, isPromotion: true)];
            var lostHosts = plan.NotKnownOff & GetPossibleHosts(other.Members[0].Index);
            lost |= lostHosts;
            if (!promotedNodes.IsEmpty) promotedOnMembers++;
            else if (!lostHosts.IsEmpty) promotedOnLostNodes++;
            if (promotedNodes.Contains(node)) promotedOnThisNode++;
        }

        Invariant.That(
            promotedOnThisNode <= promotedOnMembers && promotedOnMembers + promotedOnLostNodes < uniqueClone.Max);
        if (promotedOnMembers >= uniqueClone.PromotedMax || promotedOnThisNode >= uniqueClone.PromotedNodeMax)
            return false;
        var hasRoom = promotedOnMembers + promotedOnLostNodes < uniqueClone.PromotedMax;
        if (hasRoom) admitted[GetAdmittedIndex(resource, isPromotion: true)] += node;
        else RecordBlockingLostNodes(resource, lost);
        return hasRoom;
    }

    private void RecordBlockingLostNodes(int resource, NodeSet lost)
    {
        _blockingLostNodes[resource] |= lost;
        _relatedBlockingLostNodes[model.ComponentByResource[resource]] |= lost;
    }

    /// <summary>
    /// Returns the nodes that, if lost, may still run the resource or, in a unique group, any of its members.
    /// </summary>
    private NodeSet GetPossibleHosts(int resource)
    {
        var group = model.GroupOf(resource);
        // Exclude the detached nodes that have reported the group stopped, and the nodes outside the group's quorum
        // scope that are known to run nothing of that scope (the confined nodes).
        var excludedNodes = situation.Detached.GetNodesWithAllStopped(group.Members)
            | (situation.Confined & QuorumScopeRules.GetNodesOutsideScope(group, situation.Configuration));
        // MayRun has, by resource, the lost nodes that may still run it. Null means that every node may.
        if (situation.MayRun is not { } mayRun) return situation.Configuration.AllNodes - excludedNodes;
        if (group.CloneOptions is not null) return mayRun[resource] - excludedNodes;
        var nodes = NodeSet.Empty;
        for (var i = 0; i < group.Members.Count; i++) nodes |= mayRun[group.Members[i].Index];
        Invariant.That(nodes.Contains(mayRun[resource]));
        return nodes - excludedNodes;
    }

    /// <summary>
    /// Returns the members on which the resource may currently have the promoted role. Only a copy that is stopped,
    /// starting or was seen unpromoted certainly does not. If a later resource of the group has failed to stop, it
    /// blocks the stops of the earlier ones, so its node counts as possibly promoted for them too.
    /// </summary>
    private NodeSet GetPossiblyPromotedNodes(int resource)
    {
        var table = situation.Table;
        Invariant.That(situation.Configuration.Resources[resource].IsPromotable);
        var unpromoted = table.In(resource, ResourceState.Started);
        foreach (var groupResource in model.GroupOf(resource).Members)
            if (groupResource.Index > resource)
                unpromoted -= table.In(groupResource.Index, ResourceState.StopFailed);
        var notPromoted = table.In(resource, ResourceState.Stopped)
            | table.In(resource, ResourceState.Starting)
            | unpromoted;
        return (situation.Members - notPromoted) | GetPendingNodes(resource);
    }
}
