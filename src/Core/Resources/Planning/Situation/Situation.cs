using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The complete input of the planner: membership, reports, operator decisions and attributes. The same situation always
/// gives the same plan.
/// </summary>
/// <remarks>
/// The planner is the part of the coordinator that decides what to start, stop and fence. Each member sends the
/// coordinator reports of the state of its resources, which <see cref="Table"/> holds. A list that is described as
/// "by group", "by resource" or "by node" is indexed by the position of that item in the configuration.
/// <para>
/// <see cref="Members"/> are the nodes of the view, whereas <c>group.Members</c> are the resources of a group.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Situation(ClusterConfiguration Configuration, ResourceTable Table)
{
    /// <summary>The nodes of the current view.</summary>
    public required NodeSet Members { get; init; }

    /// <summary>Whether this partition has quorum.</summary>
    public required bool Quorate { get; init; }

    /// <summary>Predicts whether a subset of the members would have quorum.</summary>
    internal QuorumForecast Quorum { get; init; }

    /// <summary>Members that have sent both their resource report and their member report in this view.</summary>
    public required NodeSet Reported { get; init; }

    /// <summary>Nodes outside the view that are confirmed off.</summary>
    public required NodeSet KnownOff { get; init; }

    /// <summary>The nodes whose daemon has detached, and what each of them has left running.</summary>
    internal DetachedNodes Detached { get; init; } = DetachedNodes.None;

    /// <summary>The detached nodes that are neither back nor off.</summary>
    internal NodeSet AbsentDetached => (Detached.Nodes & Configuration.AllNodes) - Members - KnownOff;

    /// <summary>
    /// Nodes that some member has seen in a view since that member started, or has heard of from a node that did.
    /// </summary>
    public required NodeSet Seen { get; init; }

    /// <summary>Nodes that a member saw before it restarted. Each may run resources, or be slow to boot.</summary>
    internal NodeSet SeenBeforeRestart { get; init; }

    /// <summary>The nodes that have been out of the view for longer than a transitional view would last.</summary>
    public required NodeSet Missed { get; init; }

    /// <summary>Nodes outside the view that a member hears, and that still have time to join.</summary>
    internal NodeSet Rejoining { get; init; }

    /// <summary>
    /// Whether <c>dc-deadtime</c> has expired, which is the time that nodes never seen have to show up.
    /// </summary>
    public required bool DeadtimeOver { get; init; }

    /// <summary>The nodes are applying a change of the configuration, or have just done so.</summary>
    public bool IsRegrouping { get; init; }

    /// <summary>
    /// Members that the last plan wanted fenced. That still applies to each of them until it has reported in this view.
    /// </summary>
    public required NodeSet Condemned { get; init; }

    /// <summary>Nodes in standby, which may run no resources.</summary>
    public required NodeSet Standby { get; init; }

    /// <summary>The nodes of <see cref="Standby"/> that an operator has locked.</summary>
    public NodeSet Locked { get; init; }

    /// <summary>Nodes that are degraded, out of space or often fenced, so that resources prefer others.</summary>
    public NodeSet Unsteady { get; init; }

    /// <summary>Members whose links flap or lose large packets: the last choice among equally good places.</summary>
    public NodeSet Flapping { get; init; }

    /// <summary>Nodes in maintenance, on which the cluster neither starts nor stops anything.</summary>
    public required NodeSet Maintenance { get; init; }

    /// <summary>Members that are shutting down.</summary>
    public required NodeSet Leaving { get; init; }

    /// <summary>All members were asked to leave, although some may have yet to report it.</summary>
    internal bool IsShuttingDown { get; init; }

    /// <summary>By group: whether it should run.</summary>
    public required IReadOnlyList<bool> IsWanted { get; init; }

    /// <summary>
    /// By group: how many of its resources come before the first disabled one. If null, the configured numbers apply.
    /// </summary>
    internal IReadOnlyList<int>? EnabledMemberCounts { get; init; }

    /// <summary>By group: whether it may be started and stopped.</summary>
    public required IReadOnlyList<bool> IsManaged { get; init; }

    /// <summary>By group: the node to which an operator moved it, if one did.</summary>
    public required IReadOnlyList<NodeId?> Preferred { get; init; }

    /// <summary>By group: the nodes that an operator keeps it off.</summary>
    public required IReadOnlyList<NodeSet> Banned { get; init; }

    /// <summary>
    /// The action that has been sent and has not yet ended, if any, at the index (resource * number of nodes + node).
    /// </summary>
    public required IReadOnlyList<PendingAction?> Pending { get; init; }

    /// <summary>By group: where it was last placed, if known, so that a restart stays in place.</summary>
    public required IReadOnlyList<NodeId?> LastTargets { get; init; }

    /// <summary>
    /// By resource: the nodes that may still be running it if they are neither members nor off. Null if every node may.
    /// </summary>
    public IReadOnlyList<NodeSet>? MayRun { get; init; }

    /// <summary>
    /// The nodes that are known to run no resource whose quorum scope excludes them. See
    /// <see cref="ConfinementTracker"/>.
    /// </summary>
    internal NodeSet Confined { get; init; }

    /// <summary>By resource and node: the promotion score, if the agent has reported one.</summary>
    public int?[,]? PromotionScores { get; init; }

    /// <summary>
    /// The database states by resource. An element is null for other resources, and the list is null if there is no
    /// database.
    /// </summary>
    internal IReadOnlyList<DatabaseState?>? Databases { get; init; }

    /// <inheritdoc cref="Resources.PromotionScores.Electable"/>
    internal IReadOnlyList<(int Resource, NodeId Node)> Electable { get; init; } = [];

    /// <summary>False while a member runs a release that knows no live migration.</summary>
    public bool MayMigrate { get; init; } = true;

    /// <summary>The tickets that this cluster holds.</summary>
    public IReadOnlyList<TicketState> Tickets { get; init; } = [];

    /// <summary>The arbitrated tickets for which this node does not know yet whether its site holds them.</summary>
    internal IReadOnlyList<string> PendingTickets { get; init; } = [];

    /// <summary>False until this node has caught up with the operators' grants and revocations of tickets.</summary>
    public bool AreTicketsKnown { get; init; } = true;

    /// <summary>Whether scores, attributes, tickets, remembered failures and locks may be relied on.</summary>
    internal StateFreshness StateFreshness { get; init; }

    /// <inheritdoc cref="StateCurrencyTracker.MembersCatchingUp"/>
    internal NodeSet CatchingUp { get; init; }

    /// <summary>Whether planning goes on with a replicated state that may be outdated.</summary>
    internal bool IsStale => StateFreshness is StateFreshness.Stale or StateFreshness.Disputed;

    /// <summary>Whether this node's replicated state is up to date, including the tickets.</summary>
    internal bool IsStateCurrent => AreTicketsKnown && StateFreshness == StateFreshness.Current;

    /// <summary>True at protocol level 1, which has no node attributes, so no move waits for them.</summary>
    public bool LacksAttributes { get; init; }

    /// <summary>The date for rules, in seconds since 1970; zero if no rule depends on it.</summary>
    public long Date { get; init; }

    /// <summary>By resource: the nodes on which it has failed, as remembered across restarts of those nodes.</summary>
    public IReadOnlyList<NodeSet>? FailedBefore { get; init; }

    /// <summary>By node: the attributes that rules read.</summary>
    public IReadOnlyList<IReadOnlyList<(string Name, string Value)>>? Facts { get; init; }

    /// <summary>The placement locks in the replicated state. Each change creates a new list.</summary>
    public IReadOnlyList<PlacementLock> Locks { get; init; } = [];

    /// <summary>The resources that still run on a member, but are no longer configured.</summary>
    internal IReadOnlyCollection<Orphan> Orphans { get; init; } = [];

    /// <summary>The order before a change of the configuration. Only the dry run of a change sets it.</summary>
    internal PreviousOrder? PreviousOrder { get; init; }

    /// <summary>Members that run nothing because something failed there (<c>on-fail: standby</c>).</summary>
    public NodeSet StandbyByFailure
    {
        get
        {
            var nodes = NodeSet.Empty;
            // Demanding returns the nodes on which the resource has a failure that calls for the given recovery.
            for (var i = 0; i < Configuration.Resources.Count; i++) nodes |= Table.Demanding(i, OnFail.Standby);
            return nodes & Members;
        }
    }

    /// <summary>Returns how many resources of the group come before the first disabled one.</summary>
    internal int GetEnabledMemberCount(ResourceGroup group) =>
        EnabledMemberCounts?[group.Index] ?? group.StartedMembers;

    /// <summary>Returns the group's placement lock, or null if it has none.</summary>
    public PlacementLock? LockOn(ResourceGroup group)
    {
        Invariant.That(Locks.Count <= Configuration.Groups.Count);
        for (var i = 0; i < Locks.Count; i++)
            if (Locks[i].Group == group.Index)
                return Locks[i];
        return null;
    }

    /// <summary>
    /// Returns the nodes on which the group runs or, for an anonymous clone with roles, on which it is promoted.
    /// </summary>
    public NodeSet HomesOf(ResourceGroup group) => group.CloneOptions is { IsPromotable: true }
        ? Table.In(group.Members[0].Index, ResourceState.Promoted)
        : Table.RunningOn(group.Members[0].Index);

    /// <summary>
    /// Whether any resource of the group is active on a node of the view. A resource that is starting does not count.
    /// </summary>
    internal bool IsActive(ResourceGroup group)
    {
        for (var i = 0; i < group.Members.Count; i++)
        {
            var member = group.Members[i].Index;
            var inactiveNodes = Table.In(member, ResourceState.Stopped) | Table.In(member, ResourceState.Starting)
                | Table.In(member, ResourceState.Unknown);
            var isInactiveOnAllMembers = inactiveNodes.Contains(Members);
            if (!isInactiveOnAllMembers) return true;
        }

        return false;
    }

    /// <summary>
    /// Returns a ticket that the group needs and this cluster does not hold, or null. Tickets that only the promoted
    /// role needs count only if <paramref name="forPromotion"/> is set.
    /// </summary>
    internal string? FindMissingTicket(ResourceGroup group, bool forPromotion = false)
    {
        foreach (var constraint in Configuration.Tickets)
        {
            var applies = (forPromotion || constraint.Role != Role.Promoted) && group.Has(constraint.Resource);
            if (applies && !Tickets.Any(held => held.Id == constraint.Ticket && !held.Standby))
                return constraint.Ticket;
        }
        return null;
    }

    /// <summary>
    /// Returns the nodes of a resource in the group that runs on more than one node. Empty if there is no such
    /// resource, and always for a clone.
    /// </summary>
    public NodeSet RunsTwiceOn(ResourceGroup group)
    {
        if (group.CloneOptions is not null) return NodeSet.Empty;
        for (var i = 0; i < group.Members.Count; i++)
            if (Table.RunningOn(group.Members[i].Index) is { Count: > 1 } nodes)
                return nodes;
        return NodeSet.Empty;
    }

    /// <summary>The members whose failures of a group keep it stopped everywhere (<c>on-fail: stop</c>).</summary>
    public NodeSet KeptDownOn(ResourceGroup group)
    {
        Invariant.That(Reported.Contains(Members)); // A failure that is not known yet would be overlooked.
        var nodes = NodeSet.Empty;
        // Demanding returns the nodes on which the resource has a failure that calls for the given recovery.
        for (var i = 0; i < group.Members.Count; i++) nodes |= Table.Demanding(group.Members[i].Index, OnFail.Stop);
        return nodes & Members;
    }

    /// <summary>
    /// Returns the action in progress for the resource on the node, whether sent by the coordinator or begun by the
    /// node itself; null if there is none.
    /// </summary>
    public AgentAction? UnderWay(int resource, NodeId node)
    {
        if (Table[node, resource].State.UnderWay() is { } reportedAction) return reportedAction;
        if (!IsPending(resource, node)) return null;
        return Pending[resource * Configuration.Nodes.Count + node.Index]?.Action;
    }

    /// <summary>The members that have yet to reload changed parameters, or to find that they cannot.</summary>
    internal NodeSet GetReloadingNodes(ResourceGroup group, int resource)
    {
        var nodes = NodeSet.Empty;
        if (!IsManaged[group.Index] || Configuration.Properties.MaintenanceMode) return nodes;
        foreach (var node in Table.RunningOn(resource) - Maintenance)
            // Demands is Ignore if no failure calls for a recovery, which would take the place of the reload.
            if (Table[node, resource] is { IsOutdated: true, Demands: OnFail.Ignore })
                nodes += node;
        return nodes;
    }

    /// <summary>Whether an action for the resource has been sent to the node and has not ended yet.</summary>
    public bool IsPending(int resource, NodeId node)
    {
        Invariant.That(Pending.Count == Configuration.Resources.Count * Configuration.Nodes.Count);
        return Pending[resource * Configuration.Nodes.Count + node.Index] is not null;
    }
}

/// <summary>How far a plan may rely on this node's copy of the replicated state.</summary>
internal enum StateFreshness
{
    /// <summary>The copy is up to date.</summary>
    Current,

    /// <summary>The copy may be outdated, and is expected to catch up. No action is ordered meanwhile.</summary>
    Awaited,

    /// <summary>The copy has not caught up in time: see <see cref="StaleStatePolicy"/>.</summary>
    Stale,

    /// <summary>
    /// As <see cref="Stale"/>, and nothing starts at all: the copy is known to be behind, or nodes with an unrelated
    /// history have quorum too.
    /// </summary>
    Disputed,
}
