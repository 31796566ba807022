using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Holds the arbitrated tickets of this site (paper 4.2.4). Every member polls the arbiters. The coordinator of a
/// quorate view acquires, renews and releases leases, and shares them with all nodes. Each node expires a lease by its
/// own clock, and passes it to the next coordinator.
/// </summary>
/// <remarks>
/// <para>
/// Each ticket has a <c>SiteTicket</c> with this node's state for it. Its <c>Client</c> polls the arbiters and holds
/// the lease. Its <c>Router</c> sends those calls, through a peer (a "relay") if an arbiter does not answer this node.
/// Its <c>Handover</c> passes the ticket to another site. The arbiters' side is <c>TicketService</c>.
/// </para>
/// <para>
/// A node is "idle" for a ticket if no resource of the ticket is active on it, and none can start. After a revocation
/// or a handover the lease is "draining": the coordinator may release it only when every node is idle or off.
/// </para>
/// <para>
/// A "lessee" is a random id under which a site holds a ticket. By this id the arbiters distinguish the site from a
/// copy of it that has the same name.
/// </para>
/// <para>
/// Leases are shared in an "exchange" of three <c>TicketsShared</c> messages: n1 sends an opening, n2 answers, and n1
/// sends a last answer. Each answer echoes the send time of the message before it, so both nodes can count the other's
/// remaining lease on their own clock.
/// </para>
/// </remarks>
internal sealed class TicketKeeper(NodeId self, ClusterConfiguration cluster)
    : IComponent, IDescribed, IFindingSource, ITicketStates
{
    private static readonly FindingKind DrainingFinding = new(
        "ticket-draining", "keeps the revoked ticket {ticket} until {peer} has stopped its resources, or is off",
        "wait, or see 'ocf status' there");

    private static readonly FindingKind HeldUnderSameNameFinding = new(
        "ticket-held-by-namesake", "does not get the ticket {ticket}, which is " + SiteTicket.SameNameConflictText,
        "wait until that has expired; 'ocf arbiter status' shows who has it");

    private List<SiteTicket> _tickets = [];

    // The current view and its quorum; null before the first view.
    private QuorumDecided? _quorumDecision;

    // Tracks which of the absent nodes are known off.
    private readonly AbsentNodeTracker _absentNodes = new();

    // The nodes that have stopped their daemon, and left their resources running.
    private NodeSet _detached;

    // The ids of the tickets that the resource manager of this node last reported as idle, running and stopped.
    private IReadOnlyList<string> _idleTicketIds = [];
    private IReadOnlyList<string> _runningTicketIds = [];
    private IReadOnlyList<string> _stoppedTicketIds = [];

    // How well this site can use each ticket; null if the manager does not report that.
    private IReadOnlyList<TicketUse>? _ticketUses;

    // The tickets to hand over, and the start time, if a shutdown of the site has begun in this view; otherwise null.
    private (IReadOnlyList<string> Tickets, Instant Since)? _siteShutdown;
    private bool _hasCompletedShutdown;

    // The lessee id that this incarnation generated.
    private ulong _lessee;

    // The leases as last raised to the other components.
    private TicketLease[] _publishedLeases = [];

    // The peers that have answered in this view, and those that have answered in the current exchange.
    private NodeSet _peersAnsweredInView;
    private NodeSet _peersAnsweredInExchange;

    // For each ticket, the state that was last sent to the peers. It is only compared, in ShareChanges.
    private (TicketTerm Term, Instant Until, bool IsIdle, ulong Lessee, bool Inherits, int Unreached)[]
        _lastSharedState = [];
    private Instant _now;

    // When the timer is set to fire; default if none is set.
    private Instant _timerAt;
    private long _lastCallId;

    public static ComponentKind Kind { get; } = new("tickets", "arbitrated", Family: 42)
    {
        RunsOnRemoteNodes = true,
        Create = node => new TicketKeeper(node.Self, node.Configuration),
        Messages =
        [
            TicketRequest.Wire, TicketAnswer.Wire, TicketRefused.Wire, TicketsShared.Wire, ChangeTicket.Wire,
            ListTickets.Wire, TicketsListed.Wire, TicketRelayWanted.Wire, TicketRelayed.Wire,
        ],
        Records = [TicketRecord.Wire, EndedLesseesRecord.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(FencingChanged), typeof(TicketsIdle), typeof(Reconfigured),
            typeof(TicketUsesChanged), typeof(SiteClosing),
        ],
        Raises = [typeof(TicketLeasesChanged), typeof(SiteClosed)],
    };

    public IEnumerable<TicketStatus> Tickets => _tickets.Select(each => each.GetStatusAt(_now));

    public IEnumerable<StatusValue> Status => Tickets.SelectMany(each =>
        new StatusValue[] { new(each.Ticket, Text: each.State), new($"{each.Ticket} holder", Text: each.Holder) });

    public IEnumerable<Finding> Findings => _tickets.SelectMany(each => each.Findings)
        .Concat(DrainingFindings)
        .Concat(SameNameFindings)
        .Concat(_tickets.Select(each => each.Handover.GetFindingAt(_now)).OfType<Finding>());

    private IEnumerable<Finding> DrainingFindings =>
        from each in _tickets
        where each.Client.GetLeaseStateAt(_now) == LeaseState.Draining && GetDuty(each) == TicketDuty.Keep
        from node in GetPossiblyActiveNodes(each).Select(cluster.NameOf)
        select DrainingFinding.About(each.Id, node);

    private IEnumerable<Finding> SameNameFindings =>
        from each in _tickets
        where IsCoordinator && _quorumDecision is { Quorate: true } && each.Client.IsHeldUnderSameName
            && each.GetLeaseAt(_now, awaitsPeers: false).State == LeaseState.None
        select HeldUnderSameNameFinding.About(each.Id);

    private bool IsCoordinator => _quorumDecision?.View.Coordinator == self;

    private bool IsRemote => cluster.RemoteNodes.Contains(self);

    /// <summary>
    /// The nodes with which this one shares leases: all others for the coordinator, and otherwise only the coordinator.
    /// </summary>
    private NodeSet Peers
    {
        get
        {
            if (_quorumDecision?.View is not { Level: >= FeatureLevel.Tickets } view) return NodeSet.Empty;
            return IsCoordinator ? view.Nodes - self : NodeSet.Of(view.Coordinator);
        }
    }

    /// <summary>The peers that may be asked to relay a call to an arbiter.</summary>
    private NodeSet Relays =>
        _quorumDecision is { View.Level: >= FeatureLevel.TicketRelays } ? Peers & cluster.MemberNodes : NodeSet.Empty;

    private ViewId CurrentView => _quorumDecision?.View.Id ?? ViewId.None;

    /// <summary>Whether this node may start the resources of that ticket at that time.</summary>
    public bool Holds(string ticket, Instant now) => FindTicket(ticket)?.Client.GetLeaseStateAt(now) == LeaseState.Held;

    public void Describe(StateText state)
    {
        foreach (var lease in _publishedLeases) state.Add(lease.Ticket, $"{lease.State} until {lease.Until}");
    }

    public void Step(in Input input, Effects effects)
    {
        _now = input.Now;
        switch (input.Event)
        {
            case Started started:
                OnStarted(started);
                break;
            case QuorumDecided decided:
                OnViewDecided(decided);
                break;
            case FencingChanged changed:
                OnFencingChanged(changed);
                break;
            case TicketsIdle idle:
                OnTicketsIdle(idle, effects);
                break;
            case TicketUsesChanged changed:
                _ticketUses = changed.Uses;
                break;
            case SiteClosing closing when closing.View == CurrentView:
                _siteShutdown = (closing.Tickets, _now);
                break;
            case Reconfigured changed:
                OnReconfigured(changed.Next, effects);
                break;
            case ArbiterReply reply:
                OnArbiterReply(reply, effects);
                break;
            case TicketRelayWanted wanted when wanted.View == CurrentView:
                OnRelayWanted(input.From, wanted, effects);
                break;
            case TicketRelayed relayed when relayed.View == CurrentView:
                OnRelayed(relayed);
                break;
            case TicketsShared shared when shared.View == _quorumDecision?.View.Id:
                OnTicketsShared(input.From, shared, effects);
                break;
            case ChangeTicket request:
                if (BeginChangeOrGetRefusal(request) is { } why) effects.Answer(request.Call, TicketChange.Refuse(why));
                break;
            case ListTickets request:
                effects.Answer(request.Call, new TicketsListed([.. _tickets.Select(each => each.GetStatusAt(_now))]));
                break;
            case TicketTimer timer when timer.Due == _timerAt:
                _timerAt = default;
                break;
            case SiteClosing or TicketTimer:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        // Skip the work in a cluster without tickets, unless a removed ticket's lease or a shutdown is outstanding.
        if (_tickets.Count + _publishedLeases.Length > 0 || _siteShutdown is not null) Advance(effects);
    }

    private void OnViewDecided(QuorumDecided decided)
    {
        _absentNodes.OnView(decided.View);
        OnQuorumDecided(decided.WithRemotes());
    }

    private void OnFencingChanged(FencingChanged changed)
    {
        _absentNodes.OnReport(changed.Standings);
        _detached = changed.Detached.Nodes;
    }

    private SiteTicket? FindTicket(string id) => _tickets.Find(each => each.Id == id);

    private void OnTicketsIdle(TicketsIdle idle, Effects effects)
    {
        _idleTicketIds = idle.Tickets;
        _runningTicketIds = idle.Running;
        _stoppedTicketIds = idle.Stopped;

        // The last node of a site that is being stopped node by node has no quorum.
        if (_quorumDecision is { Quorate: false }) EndLessees(effects);
    }

    private void OnArbiterReply(ArbiterReply reply, Effects effects)
    {
        foreach (var each in _tickets) each.Router.OnReply(_now, reply, CurrentView, effects);
    }

    private void OnRelayWanted(NodeId from, TicketRelayWanted request, Effects effects)
    {
        if (IsRemote || FindTicket(request.Request.Ticket) is not { } ticket) return;
        _lastCallId++;
        ticket.Router.OnRelayRequested(from, request, _lastCallId, effects);
    }

    private void OnRelayed(TicketRelayed relayed)
    {
        foreach (var each in _tickets) each.Router.OnRelayReply(_now, relayed);
    }

    private void OnStarted(Started started)
    {
        _lessee = started.Entropy;
        foreach (var each in cluster.ArbitratedTickets)
            _tickets.Add(new SiteTicket(cluster.Name, each, _now + each.GetRestartGrace(cluster.Timing), _lessee));
        foreach (var ended in started.Records.OfType<EndedLesseesRecord>().SelectMany(each => each.Lessees))
            if (FindTicket(ended.Ticket) is { } ticket)
                ticket.Client.Lessees.Predecessor = ended.Lessee;
    }

    /// <summary>
    /// Stops using the site's lessee ids when the last node of the site leaves, and writes them to disk. The arbiters
    /// still reserve the tickets for these ids, so the node can take over the reservations when it returns. This is
    /// safe only if every other node is off, and this node has stopped its resources.
    /// </summary>
    private void EndLessees(Effects effects)
    {
        if (_quorumDecision?.View is not { Level: >= FeatureLevel.TicketLessees } view) return;
        if (!_tickets.TrueForAll(each => _stoppedTicketIds.Contains(each.Id))) return;
        var otherNodes = cluster.AllNodes - self;
        var off = _absentNodes.Current.Off;
        var areAllOthersOff = off.Contains(otherNodes);
        if (!areAllOthersOff || MayAnyHaveLeaseWhileOff(otherNodes)) return;
        var ended = _tickets
            .Where(each => _now < each.Client.Lease.Until)
            .Select(each => new EndedLessee(each.Id, each.Client.EndLessee()))
            .ToArray();
        if (ended.Length > 0) effects.Write(new EndedLesseesRecord(ended));
    }

    private void OnQuorumDecided(QuorumDecided decided)
    {
        var isNewView = decided.View.Id != _quorumDecision?.View.Id;
        _quorumDecision = decided;
        if (!isNewView) return;
        _peersAnsweredInView = NodeSet.Empty;
        _lastSharedState = [];
        _siteShutdown = null;
        _hasCompletedShutdown = false;
        foreach (var each in _tickets) each.OnViewChanged();
    }

    /// <summary>
    /// Applies a new configuration. A ticket keeps its state only if it is really the same one: a node that has skipped
    /// revisions may find a different ticket under a name that it knows.
    /// </summary>
    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        var previous = _tickets;
        cluster = next;
        _tickets = [];
        _lastSharedState = [];
        foreach (var ticket in next.ArbitratedTickets)
        {
            var siteTicket = previous.Find(each => each.Client.Ticket.IsSameAs(ticket))
                ?? new(next.Name, ticket, graceUntil: default, _lessee);
            siteTicket.Client.Ticket = ticket;
            previous.Remove(siteTicket);
            _tickets.Add(siteTicket);
        }

        foreach (var each in previous) each.OnRemoved(effects);
    }

    private void OnTicketsShared(NodeId from, TicketsShared shared, Effects effects)
    {
        // The echo is this node's own send time, which the peer returns. The peer measured its lease after that time.
        Instant? echoedSendTime = shared.Echo is { } echo ? new Instant(echo) : null;
        // A view has one incarnation of this node, and so one clock. An echo from the future is therefore invalid.
        if (echoedSendTime > _now || echoedSendTime?.Ticks < 0)
        {
            effects.ReportInvalid(from, shared);
            return;
        }

        foreach (var each in shared.Tickets)
        {
            if (FindTicket(each.Ticket) is not { } ticket) continue;
            // A member that was suspended may report an old lease after another site has got the ticket. The
            // coordinator then ignores the lease, by passing no time from which to count it.
            var ignoresLease = IsCoordinator && ticket.Client.IsHeldElsewhere;
            ticket.OnPeerReport(from, each, ignoresLease ? null : echoedSendTime);
        }

        if (echoedSendTime is not null)
        {
            _peersAnsweredInView += from;
            _peersAnsweredInExchange += from;
        }
        // Only an opening has no echo. The answer to an opening is the second message, and the answer to that is last.
        if (!shared.IsLast)
            effects.Send(from, CreateSharedMessage(shared.View, shared.SentAt, isLast: echoedSendTime is not null));
    }

    private TicketsShared CreateSharedMessage(ViewId view, long? echo, bool isLast) => new(
        view, _now.Ticks, echo, isLast,
        [.. _tickets.Select(each => each.CreateReport(_now, _idleTicketIds.Contains(each.Id)))]);

    /// <summary>Begins an operator's command. Returns the reason for refusing it, or null if it has begun.</summary>
    private string? BeginChangeOrGetRefusal(ChangeTicket request)
    {
        if (FindTicket(request.Ticket) is not { } ticket)
            return $"'tickets' in the cluster file has no '{request.Ticket}'";
        if (IsRemote) return "a remote node does not reach the arbiters; give the command on a member";
        if (request.IsGrant && _quorumDecision is not { Quorate: true })
            return "this node has no quorum, and could not take it";
        return ticket.TryBeginChange(request) ? null : "another command for this ticket is under way; try again";
    }

    /// <summary>
    /// Runs after each event: polls the arbiters, completes a shutdown of the site, shares and raises what has changed,
    /// and sets the timer.
    /// </summary>
    private void Advance(Effects effects)
    {
        var mayCompleteShutdown = true;
        foreach (var each in _tickets)
        {
            // Lessees are used unless the view is known to have an older protocol level.
            each.Client.Lessees.IsEnabled = _quorumDecision is not { View.Level: < FeatureLevel.TicketLessees };
            each.Advance(_now, _runningTicketIds.Contains(each.Id), effects);
            if (IsRemote) continue;
            mayCompleteShutdown &= AdvanceHandover(each);
            foreach (var call in each.Client.Poll(_now, GetDuty(each), ref _lastCallId))
                each.Router.SendCall(_now, call, CurrentView, Relays, effects);
        }

        if (_siteShutdown is not null && mayCompleteShutdown && !_hasCompletedShutdown)
        {
            _hasCompletedShutdown = true;
            EndLessees(effects);
            effects.Raise(new SiteClosed(CurrentView));
        }

        ShareChanges(effects);
        RaiseChangedLeases(effects);
        SetTimer(effects);
    }

    /// <summary>Begins a new exchange with the peers if the state of any ticket has changed.</summary>
    private void ShareChanges(Effects effects)
    {
        // Only the coordinator announces a changed lease, and unreachable arbiters matter only if there are relays.
        // Term identifies the ticket's latest grant or revocation.
        var state = _tickets.Select(each => (
            each.Client.MajorityTerm,
            Until: IsCoordinator ? each.Client.Lease.Until : default,
            IsIdle: _idleTicketIds.Contains(each.Id),
            Lessee: each.Client.Lessees.Current,
            Inherits: each.IsInheriting,
            Unreached: Relays.IsEmpty ? 0 : each.Router.UnreachableMask));
        if (_quorumDecision is not null && !state.SequenceEqual(_lastSharedState))
        {
            _lastSharedState = [.. state];
            _peersAnsweredInExchange = NodeSet.Empty;
            effects.Send(Peers, CreateSharedMessage(_quorumDecision.View.Id, echo: null, isLast: false));
        }
    }

    private void RaiseChangedLeases(Effects effects)
    {
        // A new coordinator may lack a lease that a peer has, so it waits until all of them have answered.
        var leases = _tickets.Select(
            each => each.GetLeaseAt(_now, awaitsPeers: IsCoordinator && !_peersAnsweredInView.Contains(Peers)));
        if (!leases.SequenceEqual(_publishedLeases))
        {
            _publishedLeases = [.. leases];
            effects.Raise(new TicketLeasesChanged(_publishedLeases));
        }
    }

    /// <summary>Sets the timer for the next expiry, poll or relay deadline, unless an earlier one is set.</summary>
    private void SetTimer(Effects effects)
    {
        var nextWakeUp = _publishedLeases.Select(each => each.Until)
            .Concat(_tickets.Select(each => each.Client.NextPoll))
            .Concat(_tickets.SelectMany(each => each.Router.Deadlines))
            .Where(time => time > _now)
            .DefaultIfEmpty()
            .Min();
        if (nextWakeUp > _now && (nextWakeUp < _timerAt || _timerAt <= _now))
        {
            _timerAt = nextWakeUp;
            effects.After(nextWakeUp - _now, new TicketTimer(nextWakeUp));
        }
    }

    /// <summary>
    /// Advances the ticket's handover. Returns false while a site that shuts down must wait for the ticket's release.
    /// </summary>
    private bool AdvanceHandover(SiteTicket ticket)
    {
        var mayAct = IsCoordinator && _quorumDecision is { Quorate: true, View.Level: >= FeatureLevel.TicketHandovers };

        // While the site shuts down, hand the ticket over at once, and wait at most acquire-after for its release.
        if (mayAct && _quorumDecision is { View: var view } && _siteShutdown is var (closingTicketIds, shutdownStart)
            && closingTicketIds.Contains(ticket.Id))
        {
            var absent = cluster.AllNodes - view.Nodes;
            var mayRelease = !GetPossiblyActiveNodes(ticket).Overlaps(absent) && !MayAnyHaveLeaseWhileOff(absent);
            var hasWaitedLongEnough = _now - shutdownStart >= ticket.Client.Ticket.AcquireAfter;
            var mayBeRestart = cluster.MemberNodes.Count == 1;
            return hasWaitedLongEnough || ticket.Handover.AdvanceShutdown(_now, mayBeRestart, mayRelease);
        }

        // A ticket that the resource manager's report leaves out is unusable. Without any report, the ticket counts as
        // fully usable: its shortfall, the number of its resources that would not run at this site, is zero.
        var reportedUse = _ticketUses?.FirstOrDefault(
            each => each.Ticket == ticket.Id, new(ticket.Id, TicketUse.Unusable));
        var use = reportedUse ?? new TicketUse(ticket.Id, Shortfall: 0);
        ticket.Handover.Advance(_now, use, mayAct);
        return true;
    }

    /// <summary>
    /// Decides what this node does about the lease: only query the arbiters (<c>Watch</c>), acquire and renew it
    /// (<c>Keep</c>), or, once it is revoked, <c>Release</c> it or let it <c>Expire</c>. Releasing it lets another site
    /// start the resources, and so needs the same evidence as a recovery within the site: each node has stopped them,
    /// or is known off.
    /// </summary>
    private TicketDuty GetDuty(SiteTicket ticket)
    {
        if (!IsCoordinator || _quorumDecision is not { Quorate: true, View: { Level: >= FeatureLevel.Tickets } view })
            return TicketDuty.Watch;

        // An isolated coordinator with a stalled disk keeps its view, so also require answers from a majority of the
        // members (scenario a-ticket-expires-without-quorum-or-disk).
        var members = view.Nodes & cluster.MemberNodes;
        var responsiveMembers = (_peersAnsweredInExchange + self) & members;
        var hasResponsiveMajority = 2 * responsiveMembers.Count > members.Count;
        if (!hasResponsiveMajority) return TicketDuty.Watch;

        // Keep renewing while a node that may run the resources is sure to stop them, because it is in the view or will
        // be fenced. Detached nodes are not fenced. If no such stop can be expected, the lease has to expire.
        var possiblyActive = GetPossiblyActiveNodes(ticket);
        var willBeFenced = cluster.Properties is { FencingEnabled: true, StartupFencing: true }
            && !_detached.Contains(possiblyActive);
        if (possiblyActive.Overlaps(view.Nodes) || willBeFenced) return TicketDuty.Keep;
        var isSafeToRelease = possiblyActive.IsEmpty && !MayAnyHaveLeaseWhileOff(cluster.AllNodes - view.Nodes);
        return isSafeToRelease ? TicketDuty.Release : TicketDuty.Expire;
    }

    private bool MayAnyHaveLeaseWhileOff(NodeSet nodes) => nodes.Select(MayHaveLeaseWhileOff).Contains(true);

    /// <summary>
    /// Whether a node that counts as off may still hold a lease. Fabric fencing leaves a node running
    /// (scenario a-move-waits-for-the-lease-of-a-node-that-keeps-its-power). In a two-member cluster whose nodes may
    /// start alone, the node may have started again since it was off.
    /// </summary>
    private bool MayHaveLeaseWhileOff(NodeId node) => PairRules.MayStartAlone(cluster)
        || cluster.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node));

    /// <summary>The nodes that may still run resources of the ticket, because they are neither idle nor off.</summary>
    private NodeSet GetPossiblyActiveNodes(SiteTicket ticket)
    {
        var nodes = cluster.AllNodes - ticket.NodesIdleInCurrentTerm;
        nodes -= _absentNodes.Current.Off;
        return _idleTicketIds.Contains(ticket.Id) ? nodes - self : nodes;
    }
}
