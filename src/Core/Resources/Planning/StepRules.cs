using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The safety check between the scheduler and the nodes: decides which steps may be sent, whatever the schedule says
/// (paper 4.4.5, exclusivity). It passes no step that could make more instances active or promoted than the
/// configuration allows, even if a lost node still runs everything that it may run.
/// </summary>
internal sealed class StepRules(SchedulerModel model, Situation situation, Plan plan)
{
    // By resource: the lost nodes that hold back a step until they are known off.
    private readonly NodeSet[] _heldBack = new NodeSet[model.Related.Length];

    // The lost nodes that hold back any resource of a set that constraints connect, at the set's lowest resource index.
    private readonly NodeSet[] _relatedHeldBack = new NodeSet[model.Related.Length];

    private readonly NodeLoad _load = new();

    // For clones: the nodes admitted in the current batch. Starts are at index 2 * resource, and promotions at the next
    // index.
    private NodeSet[]? _admitted;

    // The starts of instances of globally unique clones admitted in the current batch.
    private List<(int Group, NodeId Node)>? _instances;

    public OrderGuard Orders { get; } = new(model);

    /// <summary>Switches to the situation of a new plan, and forgets what was held back.</summary>
    public void BeginPlan(in Situation next)
    {
        Invariant.That(next.Configuration.Resources.Count == _heldBack.Length);
        situation = next;
        Array.Clear(_heldBack);
        Array.Clear(_relatedHeldBack);
    }

    /// <summary>Begins a batch: the steps that are checked from now on are sent together.</summary>
    public void BeginBatch()
    {
        _admitted = null;
        _instances = null;
        _load.Clear();
        Orders.BeginBatch();
    }

    /// <summary>Returns the lost nodes that hold back a step of the resource until they are known to be off.</summary>
    public NodeSet HeldBackBy(int resource) => _heldBack[resource];

    /// <summary>The lost nodes that hold back a step of any resource that constraints relate to that one.</summary>
    public NodeSet RelatedHeldBackBy(int resource) => _relatedHeldBack[model.Related[resource]];

    /// <summary>
    /// Whether the step may be sent. A step that passes is admitted to the batch, and counts against the steps that are
    /// checked after it.
    /// </summary>
    public bool MayOrder(in PlannedAction step)
    {
        var (resource, node, action) = step;
        Invariant.That(situation.Members.Contains(node));
        // A node that is to be fenced no longer executes actions.
        if (plan.Fence.Contains(node) || situation.IsPending(resource, node)) return false;
        if (situation.IsStale && !model.StaleIn(situation).Allows(action, model.GroupOf(resource))) return false;
        if (!ScopeRules.Allow(step, model.GroupOf(resource), situation)) return false;
        if (Orders.FindWait(step, situation) is not null) return false;
        var definition = situation.Configuration.Resources[resource];
        var isAllowed = (action, situation.Table[node, resource].State) switch
        {
            (AgentAction.Start, ResourceState.Stopped) => IsItsTurn(resource, node, action)
                && !MeetsForbidden(resource, node)
                && !FollowsAnotherStart(model.GroupOf(resource), node)
                && _load.Fits(step, situation)
                && HasRoom(resource, node, definition.MaxActive, NotStopped(resource))
                && HasRoomOnNode(model.GroupOf(resource), node),
            // Promote one instance at a time. Galera's first primary sets the others' scores before its promotion ends,
            // and they must find it promoted.
            (AgentAction.Promote, ResourceState.Started) =>
                HasRoom(resource, node, definition.MaxPromoted, MayBePromoted(resource), isPromotion: true)
                && !situation.Table.In(resource, ResourceState.Promoting).Overlaps(situation.Members)
                && HasRoomForRole(resource, node),
            (AgentAction.Stop, ResourceState.Started or ResourceState.Failed) => IsItsTurn(resource, node, action),
            // The resource has migrated away, so later members need not stop first
            // (scenario a-group-turns-back-in-mid-migration).
            (AgentAction.Stop, ResourceState.Departed) => true,
            (AgentAction.Demote, ResourceState.Promoted) => true,
            (AgentAction.Demote, ResourceState.Failed) => situation.Table[node, resource].IsFailedPrimary,
            (AgentAction.Expect, ResourceState.Stopped) or (AgentAction.MigrateFrom, ResourceState.Expected) =>
                !MeetsForbidden(resource, node) && _load.Fits(step, situation)
                && HasRoom(resource, node, definition.MaxActive, NotStopped(resource) - SourceOf(step)),
            (AgentAction.MigrateTo, ResourceState.Started) => step.Peer is { } target
                && situation.Table[target, resource].State == ResourceState.Expected
                && !situation.IsPending(resource, target)
                && HasRoom(resource, target, definition.MaxActive, NotStopped(resource) - node),
            (AgentAction.Monitor, ResourceState.Expected) => HasRoom(resource, node, most: 1, MayStillSend(resource)),
            _ => false,
        };
        if (isAllowed && action is AgentAction.Start or AgentAction.Expect) _load.Add(definition, node);
        if (isAllowed) Orders.Admit(step);
        return isAllowed;
    }

    /// <summary>The members that may have the resource in any role.</summary>
    public NodeSet NotStopped(int resource) =>
        (situation.Members - situation.Table.In(resource, ResourceState.Stopped)) | Pending(resource);

    private static NodeId SourceOf(in PlannedAction step)
    {
        Invariant.That(step.Peer is not null && step.Peer != step.Node);
        return step.Peer.GetValueOrDefault();
    }

    /// <summary>The members from which the resource may still arrive by live migration.</summary>
    private NodeSet MayStillSend(int resource)
    {
        var table = situation.Table;
        var idle = table.In(resource, ResourceState.Started) | table.In(resource, ResourceState.Expected);
        Invariant.That(!table.In(resource, ResourceState.Expected).IsEmpty);
        return (NotStopped(resource) - idle) | Pending(resource);
    }

    /// <summary>Returns the members to which an action for the resource has been sent and has not ended.</summary>
    public NodeSet Pending(int resource)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in situation.Members)
            if (situation.IsPending(resource, node))
                nodes += node;
        Invariant.That(!nodes.Overlaps(plan.NotKnownOff)); // No lost node is given an order.
        return nodes;
    }

    /// <summary>
    /// Whether the order within the group allows the step. Members start in order and stop in reverse, so the later
    /// members must be stopped, and for a start the earlier ones must run. No member of a unique group starts while any
    /// member is on another node.
    /// </summary>
    private bool IsItsTurn(int resource, NodeId node, AgentAction action)
    {
        Invariant.That(action is AgentAction.Start or AgentAction.Stop);
        var group = model.GroupOf(resource);
        var members = group.Members;
        for (var i = 0; i < members.Count; i++)
        {
            var isAlone = group.CloneOptions is not null || (NotStopped(members[i].Index) - node).IsEmpty;
            if (action == AgentAction.Start && !isAlone) return false;
            var state = situation.Table[node, members[i].Index].State;
            if (members[i].Index > resource && state != ResourceState.Stopped) return false;
            if (members[i].Index < resource && action == AgentAction.Start && !state.IsRunning()) return false;
        }

        return true;
    }

    /// <summary>
    /// Whether a resource that must never share a node with this one is still there. The scheduler guarantees only the
    /// final placement.
    /// </summary>
    private bool MeetsForbidden(int resource, NodeId node) =>
        model.KeptApart[resource].Any(rival => NotStopped(rival).Contains(node));

    /// <summary>
    /// Whether another instance of an <c>ordered</c> clone is starting. They start one at a time, since the agent may
    /// initialise what they share. Only a start that is under way or admitted holds another back, so this cannot
    /// deadlock.
    /// </summary>
    private bool FollowsAnotherStart(ResourceGroup group, NodeId node)
    {
        if (group.CloneOptions is not { IsOrdered: true }) return false;
        foreach (var member in group.Members)
            foreach (var other in situation.Members - node)
                if (situation.UnderWay(member.Index, other) == AgentAction.Start
                    || _admitted?[2 * member.Index].Contains(other) == true)
                    return true;
        return false;
    }

    /// <summary>
    /// Whether one more node may have the role, counting every node that might have it already. If so, the node is
    /// admitted. If only lost nodes are in the way, they are recorded as holding the resource back.
    /// </summary>
    private bool HasRoom(int resource, NodeId node, int most, NodeSet others, bool isPromotion = false)
    {
        Invariant.That(!others.Overlaps(plan.NotKnownOff)); // Lost nodes are counted separately.
        var lost = plan.NotKnownOff & MayRun(resource);
        var place = 2 * resource + (isPromotion ? 1 : 0);
        others = (others | (_admitted?[place] ?? NodeSet.Empty)) - node;
        if (others.Count >= most) return false;
        if (FindRival() is { IsEmpty: false } rival)
        {
            HoldBack(resource, rival);
            return false;
        }

        var hasRoom = others.Count + lost.Count < most;
        if (!hasRoom)
        {
            HoldBack(resource, lost);
        }
        else if (most > 1)
        {
            _admitted ??= new NodeSet[2 * _heldBack.Length];
            _admitted[place] += node;
        }
        return hasRoom;
    }

    /// <summary>
    /// Returns the lost peer in a two-member cluster whose fencing leaves the power on. The peer may have fenced this
    /// node already, and have committed a ban that this node does not know (scenario
    /// a-half-that-is-cut-off-from-storage-starts-nothing).
    /// </summary>
    private NodeSet FindRival()
    {
        var cluster = situation.Configuration;
        var peer = (plan.NotKnownOff - plan.Spared) & cluster.MemberNodes;
        return !peer.IsEmpty && cluster.Properties.FencingEnabled && PairRules.FencedNodeKeepsQuorum(cluster)
            ? peer
            : NodeSet.Empty;
    }

    /// <summary>
    /// Whether the node may have one more instance of a globally unique clone. If so, the start is admitted.
    /// </summary>
    private bool HasRoomOnNode(ResourceGroup group, NodeId node)
    {
        if (group.Instance is null) return true;
        if (!InstanceLimits.AreKnownOn(node, group, situation)
            || InstanceLimits.FullFor(group, situation, _instances).Contains(node)) return false;
        _instances ??= [];
        _instances.Add((group.Index, node));
        return true;
    }

    /// <summary>
    /// Whether one more instance of a globally unique clone may be promoted, and on this node. If so, the promotion is
    /// admitted.
    /// </summary>
    private bool HasRoomForRole(int resource, NodeId node)
    {
        var group = model.GroupOf(resource);
        if (group.Instance is not { Owner: var clone }) return true;
        // Count the other instances that may be promoted: on a member, only on a lost node, and on this node.
        var certain = 0;
        var doubtful = 0;
        var here = 0;
        var lost = NodeSet.Empty;
        _admitted ??= new NodeSet[2 * _heldBack.Length];
        var admitted = _admitted;
        foreach (var other in group.SiblingsIn(situation.Configuration.Groups).Where(each => each != group))
        {
            var nodes = NodeSet.Empty;
            foreach (var member in other.Members) nodes |= MayBePromoted(member.Index) | admitted[2 * member.Index + 1];
            var away = plan.NotKnownOff & MayRun(other.Members[0].Index);
            lost |= away;
            if (!nodes.IsEmpty) certain++;
            else if (!away.IsEmpty) doubtful++;
            if (nodes.Contains(node)) here++;
        }

        Invariant.That(here <= certain && certain + doubtful < clone.Max);
        if (certain >= clone.PromotedMax || here >= clone.PromotedNodeMax) return false;
        var hasRoom = certain + doubtful < clone.PromotedMax;
        if (hasRoom) admitted[2 * resource + 1] += node;
        else HoldBack(resource, lost);
        return hasRoom;
    }

    private void HoldBack(int resource, NodeSet lost)
    {
        _heldBack[resource] |= lost;
        _relatedHeldBack[model.Related[resource]] |= lost;
    }

    /// <summary>
    /// Returns the nodes that, if lost, may still run the resource or, in a unique group, any of its members.
    /// </summary>
    private NodeSet MayRun(int resource)
    {
        var group = model.GroupOf(resource);
        var idle = situation.Detached.Without(group.Members)
            | (situation.Confined & ScopeRules.Outside(group, situation.Configuration));
        if (situation.MayRun is not { } mayRun) return situation.Configuration.AllNodes - idle;
        if (group.CloneOptions is not null) return mayRun[resource] - idle;
        var nodes = NodeSet.Empty;
        for (var i = 0; i < group.Members.Count; i++) nodes |= mayRun[group.Members[i].Index];
        Invariant.That(nodes.Contains(mayRun[resource]));
        return nodes - idle;
    }

    /// <summary>
    /// Returns the members on which the resource may be promoted. Only a copy that is stopped, starting or was seen
    /// unpromoted is certainly not. A later group member that cannot be stopped blocks the stops of the earlier ones,
    /// so its node counts for them too.
    /// </summary>
    private NodeSet MayBePromoted(int resource)
    {
        var table = situation.Table;
        Invariant.That(situation.Configuration.Resources[resource].IsPromotable);
        var unpromoted = table.In(resource, ResourceState.Started);
        foreach (var member in model.GroupOf(resource).Members)
            if (member.Index > resource)
                unpromoted -= table.In(member.Index, ResourceState.StopFailed);
        var notPromoted = table.In(resource, ResourceState.Stopped)
            | table.In(resource, ResourceState.Starting)
            | unpromoted;
        return (situation.Members - notPromoted) | Pending(resource);
    }
}
