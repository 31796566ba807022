using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The result of <see cref="FencingNeed"/>. <c>Fence</c> has the nodes to fence. <c>NotKnownOff</c> has the nodes
/// outside the view that may still run resources. <c>Spared</c> has those among them that have detached, and so are
/// not fenced.
/// </summary>
internal readonly record struct LostNodes(NodeSet Fence, NodeSet NotKnownOff, NodeSet Spared);

/// <summary>The planner's input about one node.</summary>
/// <param name="Ban">Why the node accepts no resources; <c>None</c> if it accepts them.</param>
/// <param name="IsPresent">
/// Whether it is known what runs there: the node is a member, or has detached and reported its resources.
/// </param>
/// <param name="Attributes">The node attributes that rules read. Each change creates a new list.</param>
internal readonly record struct NodeInput(
    ReasonKind Ban, bool IsPresent, bool IsUnderMaintenance, IReadOnlyList<(string Name, string Value)>? Attributes,
    bool IsDegraded = false, bool IsLeaving = false)
{
    /// <summary>Whether the node's resources must move elsewhere.</summary>
    public bool MustBeEvacuated => Ban is not (ReasonKind.None or ReasonKind.Absent or ReasonKind.Maintenance);
}

/// <summary>The planner's input about one group.</summary>
/// <param name="StopReason">Why the whole group is to be stopped; <c>None</c> if it is to run.</param>
/// <param name="EnabledMembers">How many of its resources come before the first disabled one.</param>
/// <param name="IsManaged">Whether the cluster may start and stop the group.</param>
/// <param name="MayMigrate">Whether the group may move by live migration now.</param>
internal readonly record struct GroupInput(ReasonKind StopReason, int EnabledMembers, bool IsManaged, bool MayMigrate);

/// <summary>
/// Everything that a schedule depends on besides the configuration (paper 4.4.5): the state of each node, each group,
/// and each resource on each node. Placement reads the cluster's <see cref="Situation"/> only through this class, so
/// equal inputs give equal schedules, and a schedule can be reused until the input changes.
/// </summary>
/// <remarks>
/// A <see cref="Copy"/> is the state of one resource on one node, whether or not it is a database. A dynamic score is
/// a location score that follows from the cluster's state and not from its configuration. What depends on the
/// configuration alone is in the <see cref="SchedulerModel"/>.
/// <para>
/// To make placement depend on a new fact, add a rule to <see cref="DynamicScores"/>, to <see cref="Copy"/>, or here.
/// Change detection, the explanations and the exported CIB (Pacemaker's configuration format) then pick it up.
/// </para>
/// </remarks>
internal sealed class PlanningInput
{
    // The cluster-wide facts: the date for rules, whether the replicated state may be outdated, and the held tickets.
    private readonly (long Date, bool IsStale, IReadOnlyList<TicketState> Tickets) _clusterState;
    private readonly IReadOnlyList<TicketConstraint> _ticketConstraints;

    // The state of each resource on each node, at the index (resource * number of nodes + node).
    private Copy[] _copies;

    public PlanningInput(SchedulerModel model, in Situation situation, LostNodes lostNodes)
    {
        // Every member must have reported its resources, or placement would overlook them.
        Invariant.That(situation.Quorate && situation.Reported == situation.Members);
        var cluster = situation.Configuration;
        var standbyByFailure = situation.StandbyByFailure;
        Model = model;
        Nodes = new NodeInput[cluster.Nodes.Count];
        Groups = new GroupInput[model.Groups.Length];
        _clusterState = (situation.Date, situation.IsStale, situation.Tickets);
        _ticketConstraints = LossPolicies.GetEffectiveConstraints(model.Input.TicketConstraints, situation);
        _copies = new Copy[cluster.Resources.Count * Nodes.Length];

        // A detached node whose resources are known counts as one under maintenance, so that what depends on its
        // resources keeps running.
        var detached = lostNodes.Spared & situation.Detached.NodesWithKnownResources;
        foreach (var node in cluster.AllNodes)
        {
            if (situation.Members.Contains(node))
                Nodes[node.Index] = CreateNodeInput(situation, node, standbyByFailure, lostNodes.Fence);
            else if (detached.Contains(node))
                Nodes[node.Index] = new(
                    ReasonKind.Absent, IsPresent: true, IsUnderMaintenance: true, situation.Facts?[node.Index]);
            else Nodes[node.Index] =
                new(ReasonKind.Absent, IsPresent: false, IsUnderMaintenance: false, Attributes: null);
        }

        for (var i = 0; i < cluster.Resources.Count; i++)
            foreach (var node in situation.Members | detached)
                _copies[i * Nodes.Length + node.Index] = detached.Contains(node)
                    ? Copy.FromDetachedNode(situation.Detached, cluster.Resources[i], node)
                    : Copy.FromMemberStatus(situation, cluster.Resources[i], node, lostNodes.Fence.Contains(node));

        // An orphan is a resource that still runs but is no longer configured. The resources that use it must end
        // before it stops, so they are marked for a restart.
        foreach (var user in OrphanRules.GetRolesToStopFirst(situation, lostNodes.Fence))
            foreach (var node in situation.Members)
            {
                ref var copy = ref _copies[user.Resource * Nodes.Length + node.Index];
                copy = copy.WithRestart(user.IsPromoted);
            }

        var scoreBuilder = new DynamicScoreBuilder(model, situation, lostNodes, DynamicScores);
        foreach (var group in model.Groups)
        {
            Groups[group.Index] = CreateGroupInput(situation, group);
            scoreBuilder.AddScores(group);
        }
    }

    public SchedulerModel Model { get; }

    public NodeInput[] Nodes { get; }

    public GroupInput[] Groups { get; }

    public List<DynamicScore> DynamicScores { get; private set; } = [];

    public Copy this[int resource, NodeId node] => _copies[resource * Nodes.Length + node.Index];

    /// <summary>Where the role runs now without a failure.</summary>
    public NodeSet RunningOn(ResourceRole role) => Model.Cluster.AllNodes.Where(node =>
        this[role.Resource, node].State switch
        {
            CopyState.Promoted => true,
            CopyState.Started => !role.IsPromoted,
            _ => false,
        });

    /// <summary>Returns a copy of this input in which those instances have no promotion score.</summary>
    public PlanningInput WithoutPromotionScores(IEnumerable<(int Resource, NodeId Node)> instances)
    {
        var changed = (PlanningInput)MemberwiseClone();
        changed._copies = [.. _copies];
        foreach (var (resource, node) in instances)
            changed._copies[resource * Nodes.Length + node.Index] = this[resource, node] with { PromotionScore = null };
        return changed;
    }

    /// <summary>
    /// Predicts the input once each role runs on the given nodes. New instances have no promotion score yet.
    /// </summary>
    public PlanningInput WithPlacement(Func<ResourceRole, NodeSet> getNodes)
    {
        var predicted = (PlanningInput)MemberwiseClone();
        predicted._copies = [.. _copies];
        foreach (var resource in Model.Cluster.Resources)
        foreach (var node in Model.Cluster.AllNodes)
        {
            ref var copy = ref predicted._copies[resource.Index * Nodes.Length + node.Index];
            if (copy.State is CopyState.Blocked or CopyState.StopFailed) continue;
            var role = new ResourceRole(resource.Index);
            var isPromoted = getNodes(role with { IsPromoted = true }).Contains(node);
            copy = getNodes(role).Contains(node)
                ? new(isPromoted ? CopyState.Promoted : CopyState.Started) { PromotionScore = copy.PromotionScore }
                : new(CopyState.Stopped);
        }

        predicted.DynamicScores = DynamicScores.FindAll(each => !each.IsStickinessOfInactiveGroup);
        return predicted;
    }

    /// <summary>Whether both inputs are equal, so that the schedule of one can be reused for the other.</summary>
    public bool IsSameAs(PlanningInput other) =>
        _clusterState == other._clusterState && _copies.SequenceEqual(other._copies)
        && Nodes.SequenceEqual(other.Nodes) && Groups.SequenceEqual(other.Groups)
        && DynamicScores.SequenceEqual(other.DynamicScores)
        && _ticketConstraints.SequenceEqual(other._ticketConstraints);

    /// <summary>Builds the resources and constraints that are in force, without the state of any node.</summary>
    /// <param name="nonMigratingGroups">
    /// The indexes of groups that must not be live-migrated, even if they could be.
    /// </param>
    /// <param name="dynamicScores">The dynamic location scores to apply; null for <see cref="DynamicScores"/>.</param>
    public SchedulerInput BuildSchedulerInput(
        List<int>? nonMigratingGroups = null, IEnumerable<DynamicScore>? dynamicScores = null)
    {
        var configured =
            _clusterState.IsStale ? StaleStatePolicy.WithoutAttributeConstraints(Model.Input) : Model.Input;
        var locations = configured.Locations.ToList();
        foreach (var dynamicScore in dynamicScores ?? DynamicScores)
            foreach (var node in dynamicScore.Nodes)
                locations.Add(Model.ToLocationConstraint(dynamicScore, node));
        var definitions = Array.ConvertAll(
            Model.Groups,
            each => DefineGroup(each, isMigrationForbidden: nonMigratingGroups?.Contains(each.Index) == true));
        return configured with
        {
            Resources = PromotableUniqueClones.WrapInstancesInClones(Model.Groups, definitions), Locations = locations,
            Now = _clusterState.Date, Tickets = _clusterState.Tickets, TicketConstraints = _ticketConstraints,
        };
    }

    /// <summary>Returns the attributes of a node that rules can read.</summary>
    /// <param name="withScores">Adds the promotion scores, which may be hypothetical in a dry run.</param>
    public AttributeBlock GetAttributes(NodeId node, bool withScores)
    {
        List<(string, string)> attributes = [.. Nodes[node.Index].Attributes ?? []];
        foreach (var resource in withScores ? Model.Cluster.Resources : [])
            if (this[resource.Index, node].PromotionScore is { } score)
                // Pacemaker keeps a promotion score in the node attribute master-ID.
                attributes.Add(($"master-{resource.Id}", SchedulerModel.FormatNumber(score)));
        return SchedulerModel.CreateAttributeBlock(attributes);
    }

    private static NodeInput CreateNodeInput(
        in Situation situation, NodeId node, NodeSet standbyByFailure, NodeSet toFence)
    {
        var isLeaving = situation.Leaving.Contains(node);
        var isUnderMaintenance = situation.Maintenance.Contains(node);
        var ban = ReasonKind.None;
        // The first reason that applies is reported. Locked is a standby that an operator has locked.
        if ((situation.Standby & situation.Locked).Contains(node)) ban = ReasonKind.Locked;
        else if (situation.Standby.Contains(node)) ban = ReasonKind.Standby;
        else if (isLeaving) ban = ReasonKind.Leaving;
        else if (standbyByFailure.Contains(node)) ban = ReasonKind.StandbyByFailure;
        else if (toFence.Contains(node)) ban = ReasonKind.ToFence;
        else if (isUnderMaintenance) ban = ReasonKind.Maintenance;
        // Facts has the node attributes that rules read. They are withheld while they may be outdated.
        var attributes = situation.IsStale ? null : situation.Facts?[node.Index];
        var isDegraded = situation.Flapping.Contains(node);
        return new(ban, IsPresent: true, isUnderMaintenance, attributes, isDegraded, isLeaving);
    }

    private static GroupInput CreateGroupInput(in Situation situation, ResourceGroup group)
    {
        var stopReason = ReasonKind.None;
        if (!situation.IsWanted[group.Index]) stopReason = ReasonKind.Disabled;
        // A failure with "on-fail: stop" on any node keeps the group stopped everywhere.
        else if (!situation.KeptDownOn(group).IsEmpty) stopReason = ReasonKind.KeptDown;
        var enabledMembers = situation.GetEnabledMemberCount(group);
        // With "multiple-active: block", a group that runs on several nodes is left alone, as if it were unmanaged.
        var isManaged = situation.IsManaged[group.Index]
            && (group.MultipleActive != MultipleActivePolicy.Block || situation.RunsTwiceOn(group).IsEmpty);
        return new(stopReason, enabledMembers, isManaged, MigrationLimits.IsAllowed(group, situation));
    }

    /// <summary>Returns the group's definition, adjusted to what is now enabled, managed and migratable.</summary>
    private ResourceDefinition DefineGroup(ResourceGroup group, bool isMigrationForbidden)
    {
        var definition = Model.Definitions[group.Index];
        var groupInput = Groups[group.Index];
        if (groupInput.EnabledMembers != group.StartedMembers)
            definition = WithEnabledMembers(definition, groupInput.EnabledMembers);
        if (groupInput.StopReason != ReasonKind.None)
            definition = definition.WithSettings(settings => settings with { TargetRole = Role.Stopped });
        if (!groupInput.IsManaged)
            definition = definition.WithSettings(settings => settings with { IsManaged = false });
        return groupInput.MayMigrate && !isMigrationForbidden
            ? definition.WithSettings(settings => settings with { AllowsMigration = true })
            : definition;
    }

    /// <summary>
    /// Disables the group's members from the position <paramref name="enabledCount"/> on. Only the first of them gets
    /// the target role Stopped, because the later ones cannot run without it. Every other member gets no role of its
    /// own, so that it inherits Stopped if the whole group is disabled. For a clone, this is applied to its child.
    /// </summary>
    private static ResourceDefinition WithEnabledMembers(ResourceDefinition parent, int enabledCount) => parent with
    {
        Children =
        [
            .. parent.Children.Select((child, i) => parent.Kind == ResourceKind.Clone
                ? WithEnabledMembers(child, enabledCount)
                : child.WithSettings(
                    settings => settings with { TargetRole = i == enabledCount ? Role.Stopped : null })),
        ],
    };
}
