using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Predicts what the cluster would do after hypothetical events, until it is stable (<c>ocf simulate</c>, paper 4.4.5).
/// The <see cref="Planner"/> decides, as on a coordinator. Every action and every fencing succeeds, and no time passes.
/// </summary>
/// <remarks>
/// The caller first applies the events with <see cref="SimulateJoin"/>, <see cref="SimulateLeave"/> and
/// <see cref="SimulateLoss"/>, and then enumerates <see cref="RunRounds"/>. A <c>Situation</c> is the planner's input:
/// the members, and in its <c>Table</c> the state of each resource on each node.
/// <para>
/// This class duplicates the logic by which a node without quorum stops its resources. Differential tests check that it
/// matches the real code.
/// </para>
/// </remarks>
internal sealed class Forecast(Situation initial)
{
    private readonly ClusterConfiguration _configuration = initial.Configuration;
    private Situation _situation = initial with { Table = PlanSimulator.CompletePendingActions(initial) };

    // Null unless the steps are to be listed.
    private IForecastLog? _log;

    /// <summary>
    /// The known faults of a running cluster, which can make a fencing or a start fail. If null, nothing fails.
    /// </summary>
    public RecoveryReadiness? KnownFaults { get; init; }

    public Situation Initial { get; } = initial;

    /// <summary>
    /// Decides whether a set of members has quorum. If null, their votes decide, as they would after a failure.
    /// </summary>
    public Func<NodeSet, bool>? HasQuorum { get; init; }

    public Situation Current => _situation;

    /// <summary>Adds the nodes to the membership, as if they had joined and already reported their resources.</summary>
    public void SimulateJoin(NodeSet nodes)
    {
        var members = _situation.Members | nodes;
        _situation = _situation with
        {
            Members = members, Reported = members, Seen = _situation.Seen | nodes,
            KnownOff = _situation.KnownOff - nodes,
        };
    }

    /// <summary>Marks the members as leaving. <see cref="RunRounds"/> removes them once they run nothing.</summary>
    public void SimulateLeave(NodeSet nodes) =>
        _situation = _situation with { Leaving = _situation.Leaving | (nodes & _situation.Members) };

    /// <summary>Removes the nodes from the membership, as if they had failed.</summary>
    public void SimulateLoss(NodeSet nodes)
    {
        var members = _situation.Members - nodes;
        // No time passes, so every absent node counts at once as past its grace period (Missed).
        var missed = _configuration.AllNodes - members;
        var losesMembers = _situation.Members.Overlaps(nodes);
        _situation = _situation with
        {
            Members = members, Reported = members, Leaving = _situation.Leaving - nodes, Missed = missed,
        };
        // Treat the actions that are still in progress as having succeeded.
        if (losesMembers) _situation = _situation with { Table = PlanSimulator.CompletePendingActions(_situation) };
    }

    /// <summary>
    /// Runs the forecast lazily, and yields the situation after each plan. The last element is the stable situation.
    /// Each round decides on quorum, plans until the resources are stable, and then removes the nodes that are fenced
    /// or have finished leaving. A round without quorum simulates the <c>no-quorum-policy</c>, and ends the forecast.
    /// </summary>
    /// <param name="hasQuorum">Overrides the quorum. If null, <see cref="HasQuorum"/> or else the votes decide.</param>
    public IEnumerable<Situation> RunRounds(bool? hasQuorum = null, IForecastLog? log = null)
    {
        _log = log;
        SimulateProbes();
        StopTicketResourcesBeforeDetach();
        // Each round but the last removes nodes, so the loop ends.
        while (true)
        {
            var isQuorate = hasQuorum ?? HasQuorum?.Invoke(_situation.Members)
                ?? _situation.Quorum.WouldHaveQuorum(_configuration, _situation.Members);
            if (KnownFaults is not null)
            {
                var resetNodes = FindWatchdogResets(isQuorate, KnownFaults);
                if (!resetNodes.IsEmpty) SimulateLoss(resetNodes);
            }

            // Remote nodes alone can manage nothing.
            var hasNonRemoteMembers = _situation.Members.Overlaps(_configuration.MemberNodes);
            if (!hasNonRemoteMembers || !Authority.MayManage(isQuorate, _configuration))
            {
                StopWithoutQuorum();
                break;
            }

            // Without quorum this point is reached only if no-quorum-policy is "ignore". Tickets expire even then.
            if (!isQuorate) ExpireTickets();
            // The unclean nodes (NotKnownOff), and the nodes that must be fenced (Fence).
            var losses = _situation.Quorate ? FencingNeed.FindLosses(_situation) : default;
            // This round removes the nodes that can be fenced. If there are none, it removes leaving nodes (see below).
            var nodesToRemove = isQuorate ? SelectFenceable(losses.Fence) : NodeSet.Empty;
            if (nodesToRemove.IsEmpty) _log?.OnPlacing(_situation);
            // The coordinator does not wait for the fence devices, so the plans are logged before the fencing.
            _log?.OnNodesLost(_situation, losses.NotKnownOff);
            var planningRounds = PlanSimulator.RunRounds(
                _situation, (before, plan) => _log?.Add(before, plan), step => KnownFaults?.WouldRefuse(step) == true,
                orphan => _log?.OnOrphanStopped(orphan));
            foreach (var next in planningRounds)
            {
                _situation = next;
                yield return next;
            }

            _log?.OnFenced(nodesToRemove, node => FencingNeed.Describe(_situation, NodeSet.Of(node)));
            // With no node to fence, the leaving nodes that run nothing shut down. If there are none, all is stable.
            if (nodesToRemove.IsEmpty)
            {
                nodesToRemove = SelectNodesWithAllStopped(_situation.Leaving);
                if (nodesToRemove.IsEmpty) break;
                _log?.OnShutDown(nodesToRemove);
            }

            SimulateLoss(nodesToRemove);
            _situation = _situation with { KnownOff = _situation.KnownOff | nodesToRemove };
        }

        yield return _situation;
    }

    /// <summary>Simulates the probes of all instances whose state is unknown, and finds them stopped.</summary>
    private void SimulateProbes()
    {
        foreach (var group in _configuration.Groups)
        foreach (var member in group.Members)
        foreach (var node in _situation.Members)
        {
            if (_situation.Table[node, member.Index] is not { State: ResourceState.Unknown } status) continue;
            _situation.Table.Set(node, member.Index, status with { State = ResourceState.Stopped });
            // The setting resource-discovery can exempt a node from probing the group.
            if (!_configuration.UnprobedBy(group).Contains(node))
                _log?.Add(new PlannedAction(member.Index, node, AgentAction.Monitor), "its state is unknown");
        }
    }

    private NodeSet SelectNodesWithFenceDevice(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (!_configuration.LevelsOf(node).Any())
                nodes -= node;
        return nodes;
    }

    /// <summary>Returns the given nodes that have a fence device and, if faults are known, one that works.</summary>
    private NodeSet SelectFenceable(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (KnownFaults is { } readiness && !readiness.GetWorkingLevels(node, _situation.Members).Any())
                nodes -= node;
        return SelectNodesWithFenceDevice(nodes);
    }

    /// <summary>
    /// Returns the members that their watchdogs reset. Members get no watchdog lease (<see cref="SelfFencing"/>) if
    /// they lack quorum, or are alone in a two-node cluster. A member with a watchdog then survives only if the
    /// watchdog is a poison-pill device whose disk the member can read.
    /// </summary>
    private NodeSet FindWatchdogResets(bool isQuorate, RecoveryReadiness readiness)
    {
        var nodes = NodeSet.Empty;
        // With quorum the leases are renewed, unless a node of a two-node cluster is alone.
        if (isQuorate && !PairRules.IsHalfOfPair(_configuration, _situation.Members)) return nodes;
        foreach (var node in _situation.Members)
        {
            if (_configuration.FindWatchdog(node) is not { } device) continue;
            var canReadPoisonPillDisk =
                device.IsPoisonPill && readiness.SelectDeviceUsers(device, _situation.Members).Contains(node);
            if (!canReadPoisonPillDisk) nodes += node;
        }

        return nodes;
    }

    /// <summary>Returns the given nodes on which every resource is stopped.</summary>
    private NodeSet SelectNodesWithAllStopped(NodeSet nodes) => _configuration.Resources.Aggregate(
        nodes, (drained, resource) => drained & _situation.Table.In(resource.Index, ResourceState.Stopped));

    /// <summary>Simulates the <c>no-quorum-policy</c>: each member stops its resources, and may fence itself.</summary>
    private void StopWithoutQuorum()
    {
        const string reason = "the partition has no quorum";
        var properties = _configuration.Properties;
        var managedNodes = properties.MaintenanceMode ? NodeSet.Empty : _situation.Members - _situation.Maintenance;
        foreach (var node in managedNodes)
        {
            var stops =
                from @group in _configuration.Groups
                let policy = GetNoQuorumPolicy(@group, node)
                where policy != NoQuorumPolicy.Freeze
                from member in @group.Members
                select new StopStep(member.Index, policy == NoQuorumPolicy.Demote && @group.IsPromotable);
            StopWithoutCoordinator(node, reason, isUrgent: false, [.. stops]);
        }

        ExpireTickets();
        if (properties.NoQuorumPolicy != NoQuorumPolicy.Fence) return;
        var selfFenced = NodeSet.Empty;
        // A member can fence itself only with a fencing level in which every device cuts the power. A device with
        // LeavesPower cuts only storage or network access.
        foreach (var node in _situation.Members - _situation.Leaving)
            if (_configuration.LevelsOf(node).Any(level => !level.Devices.Any(device => device.LeavesPower)))
                selfFenced += node;
        _log?.OnFenced(selfFenced, _ => reason);
        SimulateLoss(selfFenced);
    }

    /// <summary>
    /// Expires the arbitrated tickets and stops their resources, because only a quorum renews a lease. See
    /// <see cref="AutonomousStopRunner"/>.
    /// </summary>
    private void ExpireTickets()
    {
        // An arbitrated ticket is one that a site holds by a lease. Only the other tickets remain.
        _situation = _situation with
        {
            Tickets = [.. _situation.Tickets.Where(each => _configuration.FindArbitratedTicket(each.Id) is null)],
        };
        foreach (var (ticket, resource, isPromotedOnly) in TicketBinding.ListAll(_configuration))
        foreach (var node in _situation.Table.RunningOn(resource.Index))
            StopWithoutCoordinator(
                node, $"the ticket {ticket} expires", isUrgent: true, [new(resource.Index, isPromotedOnly)]);
    }

    /// <summary>
    /// Stops the resources that need a ticket on nodes that are detaching, that is, leaving without stopping their
    /// unmanaged resources. Without its daemon, such a node cannot renew the ticket's lease.
    /// </summary>
    private void StopTicketResourcesBeforeDetach()
    {
        if (_situation.Leaving.IsEmpty) return;
        foreach (var (ticket, resource, isPromotedOnly) in TicketBinding.ListAll(_configuration))
        foreach (var node in _situation.Table.RunningOn(resource.Index))
            if (TicketBinding.MustStopWithDaemon(_situation.Leaving.Contains(node), IsManaged(resource.Index, node)))
                StopWithoutCoordinator(
                    node,
                    $"nothing would renew the ticket {ticket}",
                    isUrgent: true,
                    [new(resource.Index, isPromotedOnly)]);
    }

    private bool IsManaged(int resource, NodeId node) =>
        _situation.IsManaged[SchedulerModel.GetOrCreate(_configuration).GroupOf(resource).Index]
        && !_situation.Maintenance.Contains(node) && !_configuration.Properties.MaintenanceMode;

    /// <summary>
    /// Simulates the stops and demotions that a node performs without a coordinator, in their stop order.
    /// </summary>
    private void StopWithoutCoordinator(NodeId node, string reason, bool isUrgent, StopStep[] stops)
    {
        while (true)
        {
            // Rebuild the plan in each pass, because the stops of the last pass may have made further steps ready.
            var plan = new StopPlan(_configuration.Resources.Count, GetStopSubject,
                StopOrder.ForConfiguration(_configuration).GetIncomingEdges);
            foreach (var step in stops) plan.Add(step, isUrgent);
            if (plan.GetReadySteps() is not [_, ..] ready) return;
            foreach (var (resource, isDemotion) in ready)
                ApplyAction(new(resource, node, isDemotion ? AgentAction.Demote : AgentAction.Stop), reason);
        }

        StopSubject GetStopSubject(int resource)
        {
            var status = _situation.Table[node, resource];
            return new(status.State, status.State.MayBePromoted() || status.IsFailedPrimary, IsManaged(resource, node));
        }
    }

    /// <summary>
    /// Returns what the node does with the group when the cluster has no quorum. A group that is scoped to a zone needs
    /// only that zone's quorum, and keeps running while it has that, which is expressed here as Freeze.
    /// </summary>
    private NoQuorumPolicy GetNoQuorumPolicy(ResourceGroup group, NodeId node)
    {
        if (_situation.Leaving.Contains(node)) return NoQuorumPolicy.Stop;
        if (!group.IsScoped) return _configuration.Properties.NoQuorumPolicy;
        var hasZoneQuorum = ZoneQuorum.GetOrCreate(_configuration)
            .AllowsGroupOn(group, node, _situation.Members, hasClusterQuorum: false);
        return hasZoneQuorum ? NoQuorumPolicy.Freeze : NoQuorumPolicy.Stop;
    }

    private void ApplyAction(PlannedAction action, string reason)
    {
        var (resource, node, kind) = action;
        _log?.Add(action, reason);
        _situation.Table
            .Set(node, resource, PlanSimulator.GetStatusAfterSuccess(_situation.Table[node, resource], kind));
    }
}

/// <summary>Receives the steps of a <see cref="Forecast"/>.</summary>
internal interface IForecastLog
{
    /// <summary>Called before resources are placed, in a round that fences no node.</summary>
    void OnPlacing(in Situation situation);

    /// <summary>Called with the unclean nodes, before the plans of a round.</summary>
    void OnNodesLost(in Situation situation, NodeSet notKnownOff);

    /// <summary>Records an action that is not part of a plan: a probe, or a stop without a coordinator.</summary>
    void Add(PlannedAction action, string reason);

    /// <summary>Records the actions of a plan.</summary>
    void Add(Situation situation, Plan plan);

    /// <summary>Records the stop of an orphan, which is a deleted resource that still runs.</summary>
    void OnOrphanStopped(Orphan orphan);

    /// <summary>Records that the nodes are fenced. The set may be empty.</summary>
    void OnFenced(NodeSet nodes, Func<NodeId, string> reason);

    /// <summary>Records that the nodes have left cleanly.</summary>
    void OnShutDown(NodeSet nodes);
}
