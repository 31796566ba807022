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
/// This folder holds both ends of arbitrated tickets. At a site, <c>TicketKeeper</c> has a <c>SiteTicket</c> for each,
/// <c>TicketClient</c> polls the arbiters, and <c>TicketChange</c> grants or revokes. At an arbiter,
/// <c>TicketService</c> has a <c>ServedTicket</c> for each, which is reserved for one site at a time.
/// </remarks>
internal sealed class TicketKeeper(NodeId self, ClusterConfiguration cluster)
    : IComponent, IDescribed, IInspected, ITicketStates
{
    private static readonly FindingKind Draining = new(
        "ticket-draining", "keeps the revoked ticket {ticket} until {peer} has stopped its resources, or is off",
        "wait, or see 'ocf status' there");

    private static readonly FindingKind HeldByNamesake = new(
        "ticket-held-by-namesake", "does not get the ticket {ticket}, which is " + SiteTicket.Namesake,
        "wait until that has expired; 'ocf arbiter status' shows who has it");

    private List<SiteTicket> _tickets = [];
    private QuorumDecided? _decided;
    private readonly KnownStandings _standings = new();
    private NodeSet _detached;

    // The ids of the tickets that the resource manager of this node last reported as idle, running and stopped.
    private IReadOnlyList<string> _idle = [];
    private IReadOnlyList<string> _running = [];
    private IReadOnlyList<string> _stopped = [];

    // How well this site can use each ticket; null if the manager does not report that.
    private IReadOnlyList<TicketUse>? _uses;

    // The site's shutdown, if one has begun in this view.
    private (IReadOnlyList<string> Tickets, Instant Since)? _closing;
    private bool _isClosed;

    // The random id that this incarnation generated. See SiteLessees.
    private ulong _lessee;
    private TicketLease[] _raised = [];

    // The peers that have answered in this view, and those that have answered in the current exchange.
    private NodeSet _answered;
    private NodeSet _responsive;

    // For each ticket, the state that was last sent to the peers. A change begins a new exchange.
    private (TicketTerm Term, Instant Until, bool IsIdle, ulong Lessee, bool Inherits, int Unreached)[] _shared = [];
    private Instant _now;
    private Instant _timerAt;
    private long _lastCall;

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

    public IEnumerable<TicketStatus> Tickets => _tickets.Select(each => each.StatusAt(_now));

    public IEnumerable<StatusValue> Status => Tickets.SelectMany(each =>
        new StatusValue[] { new(each.Ticket, Text: each.State), new($"{each.Ticket} holder", Text: each.Holder) });

    public IEnumerable<Finding> Findings => _tickets.SelectMany(each => each.Findings)
        .Concat(DrainingFindings)
        .Concat(SameNameFindings)
        .Concat(_tickets.Select(each => each.Handover.FindingAt(_now)).OfType<Finding>());

    private IEnumerable<Finding> DrainingFindings =>
        from each in _tickets
        where each.Client.StateAt(_now) == LeaseState.Draining && DutyOf(each) == TicketDuty.Keep
        from node in Undrained(each).Select(cluster.NameOf)
        select Draining.About(each.Id, node);

    private IEnumerable<Finding> SameNameFindings =>
        from each in _tickets
        where IsCoordinator && _decided is { Quorate: true } && each.Client.IsHeldByNamesake
            && each.LeaseAt(_now, awaitsPeers: false).State == LeaseState.None
        select HeldByNamesake.About(each.Id);

    private bool IsCoordinator => _decided?.View.Coordinator == self;

    private bool IsRemote => cluster.RemoteNodes.Contains(self);

    /// <summary>
    /// The nodes with which this one shares leases: all others for the coordinator, and otherwise only the coordinator.
    /// </summary>
    private NodeSet Peers
    {
        get
        {
            if (_decided?.View is not { Level: >= FeatureLevel.Tickets } view) return NodeSet.Empty;
            return IsCoordinator ? view.Nodes - self : NodeSet.Of(view.Coordinator);
        }
    }

    /// <summary>The peers that may be asked to relay a call to an arbiter.</summary>
    private NodeSet Relays =>
        _decided is { View.Level: >= FeatureLevel.TicketRelays } ? Peers & cluster.MemberNodes : NodeSet.Empty;

    private ViewId CurrentView => _decided?.View.Id ?? ViewId.None;

    /// <summary>Whether this node may start the resources of that ticket at that time.</summary>
    public bool Holds(string ticket, Instant now) => Find(ticket)?.Client.StateAt(now) == LeaseState.Held;

    public void Describe(StateText state)
    {
        foreach (var lease in _raised) state.Add(lease.Ticket, $"{lease.State} until {lease.Until}");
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
                _uses = changed.Uses;
                break;
            case SiteClosing closing when closing.View == CurrentView:
                _closing = (closing.Tickets, _now);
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
            case TicketsShared shared when shared.View == _decided?.View.Id:
                OnShared(input.From, shared, effects);
                break;
            case ChangeTicket request:
                if (TryBegin(request) is { } why) effects.Answer(request.Call, TicketChange.Refuse(why));
                break;
            case ListTickets request:
                effects.Answer(request.Call, new TicketsListed([.. _tickets.Select(each => each.StatusAt(_now))]));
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

        if (_tickets.Count + _raised.Length > 0 || _closing is not null) Advance(effects);
    }

    private void OnViewDecided(QuorumDecided decided)
    {
        _standings.OnView(decided.View);
        OnQuorumDecided(decided.WithRemotes());
    }

    private void OnFencingChanged(FencingChanged changed)
    {
        _standings.OnReport(changed.Standings);
        _detached = changed.Detached.Nodes;
    }

    private SiteTicket? Find(string id) => _tickets.Find(each => each.Id == id);

    private void OnTicketsIdle(TicketsIdle idle, Effects effects)
    {
        _idle = idle.Tickets;
        _running = idle.Running;
        _stopped = idle.Stopped;
        if (_decided is { Quorate: false }) EndLessees(effects);
    }

    private void OnArbiterReply(ArbiterReply reply, Effects effects)
    {
        foreach (var each in _tickets) each.Routes.OnReply(_now, reply, CurrentView, effects);
    }

    private void OnRelayWanted(NodeId from, TicketRelayWanted request, Effects effects)
    {
        if (IsRemote || Find(request.Request.Ticket) is not { } ticket) return;
        _lastCall++;
        ticket.Routes.OnWanted(from, request, _lastCall, effects);
    }

    private void OnRelayed(TicketRelayed relayed)
    {
        foreach (var each in _tickets) each.Routes.OnRelayed(_now, relayed);
    }

    private void OnStarted(Started started)
    {
        _lessee = started.Entropy;
        foreach (var each in cluster.ArbitratedTickets)
            _tickets.Add(new SiteTicket(cluster.Name, each, _now + each.RestartGrace(cluster.Timing), _lessee));
        foreach (var ended in started.Records.OfType<EndedLesseesRecord>().SelectMany(each => each.Lessees))
            if (Find(ended.Ticket) is { } ticket)
                ticket.Client.Lessees.Predecessor = ended.Lessee;
    }

    /// <summary>
    /// Gives up and persists the lessees when the last node of the site leaves. As for a planned move, every other node
    /// must be off, and this one must have stopped its resources.
    /// </summary>
    private void EndLessees(Effects effects)
    {
        if (_decided?.View is not { Level: >= FeatureLevel.TicketLessees } view) return;
        if (!_tickets.TrueForAll(each => _stopped.Contains(each.Id))) return;
        var others = cluster.AllNodes - self;
        var off = _standings.Current.Off;
        if (!off.Contains(others) || others.Select(MayHaveLeaseWhileOff).Contains(true)) return;
        var ended = _tickets
            .Where(each => _now < each.Client.Lease.Until)
            .Select(each => new EndedLessee(each.Id, each.Client.EndLessee()))
            .ToArray();
        if (ended.Length > 0) effects.Write(new EndedLesseesRecord(ended));
    }

    private void OnQuorumDecided(QuorumDecided decided)
    {
        var isNew = decided.View.Id != _decided?.View.Id;
        _decided = decided;
        if (!isNew) return;
        _answered = NodeSet.Empty;
        _shared = [];
        _closing = null;
        _isClosed = false;
        foreach (var each in _tickets) each.OnViewChanged();
    }

    /// <summary>
    /// Applies a new configuration. A node that skips revisions may find a different ticket under a name that it knows.
    /// </summary>
    private void OnReconfigured(ClusterConfiguration next, Effects effects)
    {
        var previous = _tickets;
        cluster = next;
        _tickets = [];
        _shared = [];
        foreach (var ticket in next.ArbitratedTickets)
        {
            var kept = previous.Find(each => each.Client.Ticket.IsSameAs(ticket))
                ?? new(next.Name, ticket, graceUntil: default, _lessee);
            kept.Client.Ticket = ticket;
            previous.Remove(kept);
            _tickets.Add(kept);
        }

        foreach (var each in previous) each.OnRemoved(effects);
    }

    private void OnShared(NodeId from, TicketsShared shared, Effects effects)
    {
        // The echo is this node's own send time, which the peer returns. The peer measured its lease after that time.
        Instant? askedAt = shared.Echo is { } echo ? new Instant(echo) : null;
        // A view has one incarnation of this node, and so one clock. An echo from the future is therefore invalid.
        if (askedAt > _now || askedAt?.Ticks < 0)
        {
            effects.Reject(from, shared);
            return;
        }

        foreach (var each in shared.Tickets)
        {
            if (Find(each.Ticket) is not { } ticket) continue;
            // A member that was suspended must not bring an old lease back to its site.
            var ignoresLease = IsCoordinator && ticket.Client.IsHeldElsewhere;
            ticket.OnShared(from, each, ignoresLease ? null : askedAt);
        }

        if (askedAt is not null)
        {
            _answered += from;
            _responsive += from;
        }
        if (!shared.IsLast) effects.Send(from, Share(shared.View, shared.SentAt, isLast: askedAt is not null));
    }

    private TicketsShared Share(ViewId view, long? echo, bool isLast) => new(
        view, _now.Ticks, echo, isLast,
        [.. _tickets.Select(each => each.Share(_now, _idle.Contains(each.Id)))]);

    /// <summary>Begins an operator's command. Returns the reason for refusing it, or null if it has begun.</summary>
    private string? TryBegin(ChangeTicket request)
    {
        if (Find(request.Ticket) is not { } ticket) return $"'tickets' in the cluster file has no '{request.Ticket}'";
        if (IsRemote) return "a remote node does not reach the arbiters; give the command on a member";
        if (request.IsGrant && _decided is not { Quorate: true })
            return "this node has no quorum, and could not take it";
        return ticket.TryBegin(request) ? null : "another command for this ticket is under way; try again";
    }

    /// <summary>
    /// Runs after each event: polls the arbiters, completes a shutdown of the site, shares and raises what has changed,
    /// and sets the timer.
    /// </summary>
    private void Advance(Effects effects)
    {
        var mayClose = true;
        foreach (var each in _tickets)
        {
            each.Client.Lessees.AreUsed = _decided is not { View.Level: < FeatureLevel.TicketLessees };
            each.Advance(_now, _running.Contains(each.Id), effects);
            if (IsRemote) continue;
            mayClose &= AdvanceHandover(each);
            foreach (var call in each.Client.Poll(_now, DutyOf(each), ref _lastCall))
                each.Routes.Ask(_now, call, CurrentView, Relays, effects);
        }

        if (_closing is not null && mayClose && !_isClosed)
        {
            _isClosed = true;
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
        var state = _tickets.Select(each => (
            each.Client.Term, IsCoordinator ? each.Client.Lease.Until : default, _idle.Contains(each.Id),
            each.Client.Lessees.Present, each.Inherits, Relays.IsEmpty ? 0 : each.Routes.Unreached));
        if (_decided is not null && !state.SequenceEqual(_shared))
        {
            _shared = [.. state];
            _responsive = NodeSet.Empty;
            effects.Send(Peers, Share(_decided.View.Id, echo: null, isLast: false));
        }
    }

    private void RaiseChangedLeases(Effects effects)
    {
        var leases = _tickets.Select(each => each.LeaseAt(_now, IsCoordinator && !_answered.Contains(Peers)));
        if (!leases.SequenceEqual(_raised))
        {
            _raised = [.. leases];
            effects.Raise(new TicketLeasesChanged(_raised));
        }
    }

    /// <summary>Sets the timer for the next expiry, poll or relay deadline, unless an earlier one is set.</summary>
    private void SetTimer(Effects effects)
    {
        var next = _raised.Select(each => each.Until)
            .Concat(_tickets.Select(each => each.Client.NextPoll))
            .Concat(_tickets.SelectMany(each => each.Routes.Deadlines))
            .Where(time => time > _now)
            .DefaultIfEmpty()
            .Min();
        if (next > _now && (next < _timerAt || _timerAt <= _now))
        {
            _timerAt = next;
            effects.After(next - _now, new TicketTimer(next));
        }
    }

    /// <summary>
    /// Advances the ticket's handover. Returns false while a site that shuts down must wait for the ticket's release.
    /// </summary>
    private bool AdvanceHandover(SiteTicket ticket)
    {
        var mayAct = IsCoordinator && _decided is { Quorate: true, View.Level: >= FeatureLevel.TicketHandovers };
        if (mayAct && _decided is { View: var view } && _closing is var (ids, since) && ids.Contains(ticket.Id))
        {
            var absent = cluster.AllNodes - view.Nodes;
            var mayRelease = !Undrained(ticket).Overlaps(absent) && !absent.Select(MayHaveLeaseWhileOff).Contains(true);
            return _now - since >= ticket.Client.Ticket.AcquireAfter
                || ticket.Handover.TryClose(_now, cluster.MemberNodes.Count == 1, mayRelease);
        }

        // A ticket that the manager's report leaves out is unusable. Without any report, it counts as fully usable.
        var use = _uses?.FirstOrDefault(each => each.Ticket == ticket.Id, new(ticket.Id, TicketUse.Unusable));
        ticket.Handover.Advance(_now, use ?? new(ticket.Id, Shortfall: 0), mayAct);
        return true;
    }

    /// <summary>
    /// Decides what this node does about the lease. A release for a planned move needs the same evidence as a local
    /// recovery: each node has stopped, or is known off.
    /// </summary>
    private TicketDuty DutyOf(SiteTicket ticket)
    {
        if (!IsCoordinator || _decided is not { Quorate: true, View: { Level: >= FeatureLevel.Tickets } view })
            return TicketDuty.Watch;

        // An isolated coordinator with a stalled disk keeps its view, so also require answers from a majority of the
        // members (scenario a-ticket-expires-without-quorum-or-disk).
        var members = view.Nodes & cluster.MemberNodes;
        var responsiveMembers = (_responsive + self) & members;
        if (2 * responsiveMembers.Count <= members.Count) return TicketDuty.Watch;

        var undrained = Undrained(ticket);
        var isFencingDue = cluster.Properties is { FencingEnabled: true, StartupFencing: true }
            && !_detached.Contains(undrained);
        if (undrained.Overlaps(view.Nodes) || isFencingDue) return TicketDuty.Keep;
        var isOver = undrained.IsEmpty && !(cluster.AllNodes - view.Nodes).Select(MayHaveLeaseWhileOff).Contains(true);
        return isOver ? TicketDuty.Release : TicketDuty.Expire;
    }

    /// <summary>
    /// Whether a node that counts as off may still hold a lease. Fabric fencing leaves a node running
    /// (scenario a-move-waits-for-the-lease-of-a-node-that-keeps-its-power). In a two-member cluster whose nodes may
    /// start alone, the node may have started again since it was off.
    /// </summary>
    private bool MayHaveLeaseWhileOff(NodeId node) => PairRules.StartsAlone(cluster)
        || cluster.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node));

    /// <summary>The nodes that may still run resources of the ticket, because they are neither idle nor off.</summary>
    private NodeSet Undrained(SiteTicket ticket)
    {
        var nodes = cluster.AllNodes - ticket.Drained;
        nodes -= _standings.Current.Off;
        return _idle.Contains(ticket.Id) ? nodes - self : nodes;
    }
}
