using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The state of one arbitrated ticket on one node: its lease, and what the other nodes of the view have reported.
/// <see cref="TicketKeeper"/> has one for each ticket.
/// </summary>
/// <remarks>
/// A term is the version of the ticket's assignment; each grant, revocation or handover begins a new one. A node is
/// idle if no resource of the ticket is active on it, and none can start. A node inherits if it has restarted and found
/// such resources running, although its lease ended with its previous incarnation.
/// </remarks>
/// <param name="site">The name of this node's site.</param>
/// <param name="ticket">The ticket's configuration.</param>
/// <param name="graceUntil">
/// Until this time, resources that an earlier incarnation started may keep running without a lease.
/// </param>
/// <param name="lessee">The random id under which this incarnation asks (see <see cref="SiteLessees"/>).</param>
internal sealed class SiteTicket(string site, ArbitratedTicket ticket, Instant graceUntil, ulong lessee)
{
    public const string SameNameConflictText =
        "reserved for another cluster with the name of this site, or for this one before "
            + "all its daemons ended; stop any clone or restored backup, and wait until the reservation expires";

    private static readonly FindingKind ArbiterUnreachableFinding = new(
        "ticket-arbiter-unreachable", "gets no answer for the ticket {ticket} from the arbiter {arbiter}",
        "check the network, and see 'ocf arbiter status' there");

    private static readonly FindingKind TimesDifferFinding = new(
        "ticket-times-differ", "has another 'expire' or 'acquire-after' for the ticket {ticket} than the site {site}",
        "set the same times at all sites");

    private static readonly FindingKind AskedByCloneFinding = new(
        "ticket-asked-by-clone",
        "holds the ticket {ticket}, but a clone or a restored backup of this site asks for it too, and would get it "
        + "in a failover; {remedy}",
        "'ocf arbiter status' shows its address");

    private static readonly FindingKind HolderIdleFinding = new(
        "ticket-holder-idle", "knows that {site} holds the ticket {ticket}, and cannot run its resources",
        "run 'ocf status' at {site}") { Form = FindingForm.Shared };

    // By node index: the last term in which that node was idle.
    private readonly SortedDictionary<int, TicketTerm> _idleTermByNode = [];

    // The end of the grace period for inherited resources; default once the period no longer applies.
    private Instant _graceUntil = graceUntil;

    // The operator's grant or revocation that is under way, if any.
    private TicketChange? _change;

    // The peers that have restarted and found resources of the ticket running.
    private NodeSet _inheritingPeers;

    /// <summary>Requests and renews the lease at the arbiters, and keeps their answers.</summary>
    public TicketClient Client { get; } = new(site, ticket, lessee);

    /// <summary>Relays the calls to an arbiter through another member if this node cannot reach it.</summary>
    public ArbiterCallRouter Router => field ??= new ArbiterCallRouter(Client);

    /// <summary>Decides when this site gives the ticket up to another site.</summary>
    public TicketHandover Handover => field ??= new TicketHandover(site, Client);

    /// <summary>Whether this node has just restarted, and has found resources of the ticket running.</summary>
    public bool IsInheriting { get; private set; }

    public string Id => Client.Ticket.Id;

    /// <summary>
    /// The nodes that have reported being idle in the current term. They will start nothing under an earlier lease.
    /// </summary>
    public NodeSet NodesIdleInCurrentTerm => _idleTermByNode
        .Where(each => each.Value == Client.MajorityTerm)
        .Aggregate(NodeSet.Empty, (nodes, each) => nodes + new NodeId((byte)each.Key));

    public IEnumerable<Finding> Findings
    {
        get
        {
            foreach (var fault in Client.Faults.Union(Router.Faults).Order(StringComparer.Ordinal))
                yield return ArbiterUnreachableFinding.About(Id, fault);
            // In an arbiter's answer, Differing names a site with another reservation time.
            if (Client.Answers.FirstOrDefault(each => each.Differing != "") is { Differing: var otherSite })
                yield return TimesDifferFinding.About(Id, otherSite);
            // HasCopy means that a clone of the holding site also asks for the ticket.
            var isCloneAsking = Client.Answers.Any(each => each.HasCopy && each.Holder == site);
            if (isCloneAsking && !Client.IsHeldUnderSameName) yield return AskedByCloneFinding.About(Id);
            if (Client is { IsHeldElsewhere: true, Holder: { } holder }
                && Client.Answers.Any(each => each.IsHolderIdle && each.Holder == holder))
                yield return HolderIdleFinding.Of(holder, Id) with { Subject = Id };
        }
    }

    public void OnViewChanged()
    {
        _idleTermByNode.Clear();
        Router.OnViewChanged();
        _inheritingPeers = NodeSet.Empty;
        Client.PollSoon();
    }

    /// <summary>
    /// Applies what a peer knows of the ticket. The peer's remaining lease counts from <paramref name="askedAt"/>, and
    /// is ignored if that is null.
    /// </summary>
    public void OnPeerReport(NodeId from, SharedTicket report, Instant? askedAt)
    {
        Client.ApplyPeerReport(report, askedAt);
        Router.OnPeerReport(from, report);
        Handover.OnPeerReport(report);
        _inheritingPeers = report.Inherits ? _inheritingPeers + from : _inheritingPeers - from;
        if (report.IsIdle) _idleTermByNode[from.Index] = report.Term;
        else _idleTermByNode.Remove(from.Index);
    }

    /// <summary>Returns this node's state of the ticket, for the other nodes of the view.</summary>
    public SharedTicket CreateReport(Instant now, bool isIdle) =>
        Client.CreateReport(now, isIdle, IsInheriting) with
        {
            HasServed = Handover.HasServedStably, Unreached = Router.UnreachableMask,
        };

    /// <summary>Begins an operator's grant or revocation. Returns false if another is under way.</summary>
    public bool TryBeginChange(ChangeTicket request)
    {
        if (_change is not null) return false;
        _change = new TicketChange(site, Client, request);
        return true;
    }

    public void OnRemoved(Effects effects)
    {
        if (_change is null) return;
        effects.Answer(_change.Request.Call, new OrderAnswered(OperatorOutcome.Unknown, "the ticket has been removed"));
    }

    /// <summary>
    /// Updates the grace period, and answers the operator's command if it has ended. <paramref name="isRunning"/> says
    /// whether this node runs resources of the ticket.
    /// </summary>
    public void Advance(Instant now, bool isRunning, Effects effects)
    {
        Router.Advance(now);
        // The grace period ends as soon as the site has a lease again, or another site is known to hold the ticket.
        if (now < Client.Lease.Until || Client.IsHeldElsewhere) _graceUntil = default;
        IsInheriting = isRunning && now < _graceUntil;

        // The site inherits if it has no lease and any of its nodes inherits. It then polls at once, to get a lease.
        var isSiteInheriting = now >= Client.Lease.Until && (IsInheriting || !_inheritingPeers.IsEmpty);
        if (isSiteInheriting && !Client.IsInheriting) Client.PollSoon();
        Client.IsInheriting = isSiteInheriting;
        if (_change?.Advance() is not { } answer) return;
        effects.Answer(_change.Request.Call, answer);
        _change = null;
    }

    /// <summary>
    /// Returns the state of the lease. It is pending during the grace period, and while <paramref name="awaitsPeers"/>
    /// is set, because a new coordinator may lack the lease that its members have.
    /// </summary>
    public TicketLease GetLeaseAt(Instant now, bool awaitsPeers)
    {
        if (now < Client.Lease.Until) return new(Id, Client.GetLeaseStateAt(now), Client.Lease.Until);
        if (now < _graceUntil) return new(Id, LeaseState.Pending, _graceUntil);
        return new(Id, awaitsPeers ? LeaseState.Pending : LeaseState.None, Until: default);
    }

    public TicketStatus GetStatusAt(Instant now)
    {
        if (Client.GetLeaseStateAt(now) == LeaseState.Held)
            return new(Id, TicketStatus.Granted, site, "this site holds it");
        if (Client.Holder is not { } holder)
            return new(
                Id,
                TicketStatus.Unknown,
                Holder: "",
                "this node has no lease, and no majority of the arbiters names a holder");
        // An empty holder means that the ticket is free. HeldIn is the term in which an arbiter reserved the ticket for
        // the holder. If that is an earlier term at each arbiter that names the holder, a later command or a handover
        // has superseded the holder's lease.
        var isHolderSuperseded = holder != ""
            && Client.Answers.Where(each => each.Holder == holder)
                .All(each => each.HeldIn.Precedes(Client.MajorityTerm));
        if (isHolderSuperseded)
            return new(
                Id, TicketStatus.Releasing, holder,
                $"{holder} keeps it until its resources have stopped, or it expires");
        if (Client.IsHeldElsewhere) return new(Id, TicketStatus.Elsewhere, holder, $"{holder} holds it");
        if (Client.IsHeldUnderSameName) return new(Id, TicketStatus.Elsewhere, holder, $"it is {SameNameConflictText}");
        if (!Client.MajorityTerm.IsGrant)
            return new(Id, TicketStatus.Revoked, Holder: "", "no site takes it until it is granted");

        // The ticket is granted, but vacant. An arbiter to which the ticket is new grants no lease for a while (its
        // quarantine), because it may have lost its record of an existing lease. Find the time until a majority of the
        // arbiters have ended their quarantine.
        var quarantineTicks =
            Client.Answers.Select(each => each.Quarantine.Ticks).Order().ElementAt(Client.Ticket.Majority - 1);
        var explanation = quarantineTicks > 0
            ? $"it is new to the arbiters, which lease it in {quarantineTicks / TimeSpan.TicksPerSecond + 1} s"
            : "a site with quorum is to take it, if it can run the resources";
        return new(Id, "vacant", Holder: "", explanation);
    }
}
