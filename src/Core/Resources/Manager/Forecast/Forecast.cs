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
/// The logic for what a node without quorum stops is duplicated here. Differential tests check that it matches the
/// running code.
/// <para>
/// This folder predicts what the cluster would do, without doing it. <c>Foresight</c> runs the planner repeatedly, and
/// <c>Forecast</c> applies hypothetical events. <c>DryRun</c>, <c>MoveCheck</c> and <c>SwitchoverCheck</c> examine
/// commands. <c>NodeLoss</c> finds the services that a failure would leave down, and <c>OutageCauses</c> explains why.
/// </para>
/// </remarks>
internal sealed class Forecast(Situation initial)
{
    private readonly ClusterConfiguration _configuration = initial.Configuration;
    private Situation _now = initial with { Table = Foresight.Settled(initial) };

    // Null unless the steps are to be listed.
    private IForecastLog? _steps;

    /// <summary>The known faults of a running cluster. With them, a fencing or a start can fail.</summary>
    public Readiness? Readiness { get; init; }

    public Situation Initial { get; } = initial;

    /// <summary>
    /// Decides whether a set of members has quorum. If null, their votes decide, as they would after a failure.
    /// </summary>
    public Func<NodeSet, bool>? HasQuorum { get; init; }

    public Situation Now => _now;

    public void Join(NodeSet nodes)
    {
        var members = _now.Members | nodes;
        _now = _now with
        {
            Members = members, Reported = members, Seen = _now.Seen | nodes, KnownOff = _now.KnownOff - nodes,
        };
    }

    public void Leave(NodeSet nodes) => _now = _now with { Leaving = _now.Leaving | (nodes & _now.Members) };

    /// <summary>Removes the nodes from the membership, as if they had failed.</summary>
    public void Lose(NodeSet nodes)
    {
        var members = _now.Members - nodes;
        var missed = _configuration.AllNodes - (_now.Members - nodes);
        var hadMembers = _now.Members.Overlaps(nodes);
        _now = _now with { Members = members, Reported = members, Leaving = _now.Leaving - nodes, Missed = missed };
        if (hadMembers) _now = _now with { Table = Foresight.Settled(_now) };
    }

    /// <summary>
    /// Runs the forecast lazily, with at most one plan for each element. The last element is the stable situation.
    /// </summary>
    /// <param name="hasQuorum">Null if the votes of the members decide.</param>
    public IEnumerable<Situation> Rounds(bool? hasQuorum = null, IForecastLog? steps = null)
    {
        _steps = steps;
        Probe();
        StopLeasedBeforeDetach();
        // Each round but the last removes nodes, so the loop ends.
        while (true)
        {
            var isQuorate = hasQuorum ?? HasQuorum?.Invoke(_now.Members)
                ?? _now.Quorum.WouldWin(_configuration, _now.Members);
            if (Readiness is not null)
            {
                var reset = ResetByWatchdog(isQuorate, Readiness);
                if (!reset.IsEmpty) Lose(reset);
            }

            var hasMembers = _now.Members.Overlaps(_configuration.MemberNodes);
            if (!hasMembers || !Authority.MayManage(isQuorate, _configuration))
            {
                StopWithoutQuorum();
                break;
            }

            if (!isQuorate) ExpireTickets();
            var losses = _now.Quorate ? FencingNeed.In(_now) : default;
            // The nodes that this round removes: the fenced ones or, if there are none, the drained leaving ones.
            var gone = isQuorate ? Fenceable(losses.Fence) : NodeSet.Empty;
            if (gone.IsEmpty) _steps?.OnPlacing(_now);
            // The coordinator goes on while the fence devices work.
            _steps?.NotifyOfLost(_now, losses.NotKnownOff);
            var planningRounds = Foresight.Rounds(
                _now, (before, plan) => _steps?.Add(before, plan), step => Readiness?.Refuses(step) == true);
            foreach (var next in planningRounds)
            {
                _now = next;
                yield return next;
            }
            _steps?.Fence(gone, node => FencingNeed.Describe(_now, NodeSet.Of(node)));
            if (gone.IsEmpty)
            {
                gone = Drained(_now.Leaving);
                if (gone.IsEmpty) break;
                _steps?.Shutdown(gone);
            }

            Lose(gone);
            _now = _now with { KnownOff = _now.KnownOff | gone };
        }

        yield return _now;
    }

    /// <summary>Simulates the probes of all instances whose state is unknown, and finds them stopped.</summary>
    private void Probe()
    {
        foreach (var group in _configuration.Groups)
        foreach (var member in group.Members)
        foreach (var node in _now.Members)
        {
            if (_now.Table[node, member.Index] is not { State: ResourceState.Unknown } status) continue;
            _now.Table.Set(node, member.Index, status with { State = ResourceState.Stopped });
            if (!_configuration.UnprobedBy(group).Contains(node))
                _steps?.Add(new PlannedAction(member.Index, node, AgentAction.Monitor), "its state is unknown");
        }
    }

    private NodeSet WithDevices(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (!_configuration.LevelsOf(node).Any())
                nodes -= node;
        return nodes;
    }

    private NodeSet Fenceable(NodeSet nodes)
    {
        foreach (var node in nodes)
            if (Readiness?.WorkingLevels(node, _now.Members).Any() == false)
                nodes -= node;
        return WithDevices(nodes);
    }

    /// <summary>
    /// Returns the members that their watchdogs reset, because they get no lease (<see cref="SelfFencing"/>) and cannot
    /// read a poison-pill disk.
    /// </summary>
    private NodeSet ResetByWatchdog(bool isQuorate, Readiness readiness)
    {
        var nodes = NodeSet.Empty;
        if (isQuorate && !PairRules.IsHalf(_configuration, _now.Members)) return nodes;
        foreach (var node in _now.Members)
            if (_configuration.WatchdogOf(node) is { } device
                && !(device.IsPoisonPill && readiness.UsersOf(device, _now.Members).Contains(node)))
                nodes += node;
        return nodes;
    }

    /// <summary>Returns the given nodes on which every resource is stopped.</summary>
    private NodeSet Drained(NodeSet nodes) => _configuration.Resources.Aggregate(
        nodes, (drained, resource) => drained & _now.Table.In(resource.Index, ResourceState.Stopped));

    /// <summary>Simulates the <c>no-quorum-policy</c>: each member stops its resources, and may fence itself.</summary>
    private void StopWithoutQuorum()
    {
        const string reason = "the partition has no quorum";
        var properties = _configuration.Properties;
        var managedNodes = properties.MaintenanceMode ? NodeSet.Empty : _now.Members - _now.Maintenance;
        foreach (var node in managedNodes)
        {
            var stops =
                from @group in _configuration.Groups
                let policy = PolicyFor(@group, node)
                where policy != NoQuorumPolicy.Freeze
                from member in @group.Members
                select new StopStep(member.Index, policy == NoQuorumPolicy.Demote && @group.IsPromotable);
            StopAlone(node, reason, isUrgent: false, [.. stops]);
        }

        ExpireTickets();
        if (properties.NoQuorumPolicy != NoQuorumPolicy.Fence) return;
        var off = NodeSet.Empty;
        foreach (var node in _now.Members - _now.Leaving)
            if (_configuration.LevelsOf(node).Any(level => !level.Devices.Any(device => device.LeavesPower)))
                off += node;
        _steps?.Fence(off, _ => reason);
        Lose(off);
    }

    /// <summary>
    /// Expires the arbitrated tickets and stops their resources, because only a quorum renews a lease. See
    /// <see cref="OwnStops"/>.
    /// </summary>
    private void ExpireTickets()
    {
        _now = _now with { Tickets = [.. _now.Tickets.Where(each => _configuration.FindArbitrated(each.Id) is null)] };
        foreach (var (ticket, bound, isPromotedOnly) in TicketBinding.Of(_configuration))
        foreach (var node in _now.Table.RunningOn(bound.Index))
            StopAlone(node, $"the ticket {ticket} expires", isUrgent: true, [new(bound.Index, isPromotedOnly)]);
    }

    /// <summary>
    /// Stops the resources that need a ticket on a leaving node that will not renew the ticket's lease.
    /// </summary>
    private void StopLeasedBeforeDetach()
    {
        if (_now.Leaving.IsEmpty) return;
        foreach (var (ticket, bound, isPromotedOnly) in TicketBinding.Of(_configuration))
        foreach (var node in _now.Table.RunningOn(bound.Index))
            if (TicketBinding.EndsWithDaemon(_now.Leaving.Contains(node), IsManaged(bound.Index, node)))
                StopAlone(
                    node,
                    $"nothing would renew the ticket {ticket}",
                    isUrgent: true,
                    [new(bound.Index, isPromotedOnly)]);
    }

    private bool IsManaged(int resource, NodeId node) =>
        _now.IsManaged[SchedulerModel.Of(_configuration).GroupOf(resource).Index]
        && !_now.Maintenance.Contains(node) && !_configuration.Properties.MaintenanceMode;

    /// <summary>
    /// Simulates the stops and demotions that a node performs without a coordinator, in their stop order.
    /// </summary>
    private void StopAlone(NodeId node, string reason, bool isUrgent, StopStep[] due)
    {
        while (true)
        {
            var plan = new StopPlan(_configuration.Resources.Count, SubjectOf, StopOrder.Of(_configuration).Before);
            foreach (var step in due) plan.Add(step, isUrgent);
            if (plan.Ready() is not [_, ..] ready) return;
            foreach (var (resource, isDemotion) in ready)
                Do(new(resource, node, isDemotion ? AgentAction.Demote : AgentAction.Stop), reason);
        }

        StopSubject SubjectOf(int resource)
        {
            var status = _now.Table[node, resource];
            return new(status.State, status.State.HasRole() || status.IsFailedPrimary, IsManaged(resource, node));
        }
    }

    private NoQuorumPolicy PolicyFor(ResourceGroup group, NodeId node)
    {
        if (_now.Leaving.Contains(node)) return NoQuorumPolicy.Stop;
        if (!group.IsScoped) return _configuration.Properties.NoQuorumPolicy;
        var isKept = ZoneQuorum.Of(_configuration).Admits(group, node, _now.Members, hasClusterQuorum: false);
        return isKept ? NoQuorumPolicy.Freeze : NoQuorumPolicy.Stop;
    }

    private void Do(PlannedAction action, string reason)
    {
        var (resource, node, kind) = action;
        _steps?.Add(action, reason);
        _now.Table.Set(node, resource, Foresight.AfterSuccess(_now.Table[node, resource], kind));
    }
}

/// <summary>Receives the steps of a <see cref="Forecast"/>.</summary>
internal interface IForecastLog
{
    /// <summary>Called before resources are placed, in a round that fences no node.</summary>
    void OnPlacing(in Situation now);

    /// <summary>Called with the unclean nodes, before the plans of a round.</summary>
    void NotifyOfLost(in Situation now, NodeSet notKnownOff);

    /// <summary>Records an action that is not part of a plan: a probe, or a stop without a coordinator.</summary>
    void Add(PlannedAction action, string reason);

    /// <summary>Records the actions of a plan.</summary>
    void Add(Situation now, Plan plan);

    /// <summary>Records that the nodes are fenced. The set may be empty.</summary>
    void Fence(NodeSet nodes, Func<NodeId, string> reason);

    /// <summary>Records that the nodes have left cleanly.</summary>
    void Shutdown(NodeSet nodes);
}
