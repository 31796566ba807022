using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>A node's part in maintaining the ticket lease of its site.</summary>
internal enum TicketDuty
{
    /// <summary>The node only queries, because it does not coordinate a view with quorum.</summary>
    Watch,

    /// <summary>
    /// The node acquires the ticket, and renews it even after a revocation, because resources may be running.
    /// </summary>
    Keep,

    /// <summary>
    /// The node lets a revoked lease expire. The members are idle, that is, run none of the ticket's resources, but an
    /// absent node may still use the lease.
    /// </summary>
    Expire,

    /// <summary>
    /// The node releases a revoked lease, because every node is either off, or is idle and knows of the revocation.
    /// </summary>
    Release,
}

/// <summary>
/// The site's end of the lease protocol for one ticket on one node (paper 4.2.4). It polls all arbiters in rounds, one
/// round at a time, and each round queries, acquires, renews or releases. A lease needs a majority within one round,
/// counts from the start of that round, and is never stored.
/// </summary>
/// <remarks>
/// A term is a numbered decision about the ticket: an operator's grant or revocation, or a handover from one site to
/// another. The life of a lease is:
/// <list type="number">
/// <item>A site without the ticket queries until a majority of the arbiters reports it as available.</item>
/// <item>The site waits some rounds for the sites that are ranked before it, and then acquires the ticket.</item>
/// <item>It renews the lease periodically.</item>
/// <item>When a new term begins, the old lease is draining: no resource starts under it.</item>
/// <item>The site releases the draining lease once the resources have stopped.</item>
/// </list>
/// <para>
/// An arbiter that grants a lease reserves the ticket, that is, refuses it to other sites for somewhat longer than the
/// lease. A reservation names the site and a lessee: a random id that tells this cluster from a clone or a restored
/// backup with the same name. Release 0.2.0 of Ocf has no lessees, and its reservations have the lessee zero.
/// </para>
/// </remarks>
/// <param name="site">The name of this node's site.</param>
/// <param name="ticket">The ticket's configuration.</param>
/// <param name="lessee">Random for each incarnation; zero for a site of release 0.2.0.</param>
internal sealed class TicketClient(string site, ArbitratedTicket ticket, ulong lessee = 0)
{
    /// <summary>How many times faster the arbiters are polled while <see cref="IsInheriting"/> is set.</summary>
    private const int InheritingPollFactor = 4;

    /// <summary>How many more vacant rounds a site waits than the site ranked before it, before it acquires.</summary>
    private const int RoundsPerRank = 2;

    /// <summary>The cap on the count of vacant rounds, which exceeds the wait of the last rank.</summary>
    private const int MaxVacantRounds = 4 * ArbitratedTicket.MaxSites;

    // The round in progress; null between rounds.
    private Round? _round;
    private TicketAction _lastAction;

    // The number of consecutive "vacant" rounds, in which a majority would have let this site acquire the ticket.
    private int _consecutiveVacantRounds;

    // Whether a reservation that has this site's name but no lessee was made by this cluster. Only an arbiter of
    // release 0.2.0 makes such reservations.
    private bool _ownsUnnamedReservation;

    // Whether this node has given up its lessee, after which it only queries.
    private bool _hasEndedLessee;

    /// <summary>The lessee that this node now uses, and the other lessees that belong to this cluster.</summary>
    public SiteLessees Lessees { get; private set; } = new(lessee);

    /// <summary>Whether the site has no lease, but still runs resources that an earlier incarnation started.</summary>
    public bool IsInheriting { get; set; }

    /// <summary>
    /// How far this site falls short of running all of the ticket's resources; zero is best. See
    /// <see cref="TicketUse"/>.
    /// </summary>
    public int Shortfall { get; set; }

    /// <summary>The term in which this node has last completed a release.</summary>
    public TicketTerm ReleasedTerm { get; private set; } = TicketTerm.None;

    public ArbitratedTicket Ticket { get; set; } = ticket;

    /// <summary>The greatest term that this node has seen or proposed, even if no majority has it yet.</summary>
    public TicketTerm NewestTerm { get; private set; } = TicketTerm.None;

    /// <summary>
    /// The greatest term that a majority of the arbiters has. No lease of an earlier term can be acquired.
    /// </summary>
    public TicketTerm MajorityTerm { get; private set; } = TicketTerm.None;

    /// <summary>The term of the site's latest lease, and when that lease expires.</summary>
    public (TicketTerm Term, Instant Until) Lease { get; private set; } = (TicketTerm.None, default);

    public Instant NextPoll { get; private set; }

    public bool IsRoundInProgress => _round is not null;

    /// <summary>The answers of the last complete round.</summary>
    public IReadOnlyList<TicketAnswer> Answers { get; private set; } = [];

    /// <summary>The arbiters that gave no answer in the last complete round, each with the reason.</summary>
    public IReadOnlyList<string> Faults { get; private set; } = [];

    /// <summary>
    /// The holder that a majority named in the last complete round, or empty for none; null if no majority agreed.
    /// </summary>
    public string? Holder =>
        Answers.Select(each => each.Holder).FirstOrDefault(holder => IsMajority(each => each.Holder == holder));

    public bool IsHeldElsewhere => Holder is { Length: > 0 } holder && holder != site;

    /// <summary>
    /// Whether the ticket is reserved under this site's name, but for a clone of the site or for daemons that have
    /// ended.
    /// </summary>
    public bool IsHeldUnderSameName => IsMajority(each => each.Holder == site && !IsReservedForThisCluster(each));

    /// <summary>
    /// The best of the sites that could run more of the resources than this one; null if there is none.
    /// </summary>
    public string? BetterSite => Candidates
        .Where(each => each.Shortfall < Shortfall)
        .OrderBy(each => each.Shortfall)
        .Select(each => each.Site)
        .FirstOrDefault();

    /// <summary>
    /// The other sites that would acquire the ticket, according to a majority of the arbiters. Each has the worst
    /// shortfall reported for it. They are in the order of the cluster file.
    /// </summary>
    private IEnumerable<CandidateSite> Candidates =>
        from name in Ticket.Sites
        let reports = Answers.SelectMany(each => each.Candidates).Where(each => each.Site == name).ToList()
        where reports.Count >= Ticket.Majority
        select reports.MaxBy(each => each.Shortfall);

    public LeaseState GetLeaseStateAt(Instant now)
    {
        if (now >= Lease.Until) return LeaseState.None;
        return Lease.Term == MajorityTerm ? LeaseState.Held : LeaseState.Draining;
    }

    /// <summary>
    /// Begins a new term for an operator's grant or revocation. The next round sends it to the arbiters.
    /// </summary>
    public TicketTerm ProposeTerm(bool isGrant)
    {
        NewestTerm = NewestTerm.NextForCommand(isGrant ? site : "");
        return NewestTerm;
    }

    /// <summary>
    /// Proposes a handover to another site. Does nothing if a later term than the lease's is known, such as a
    /// revocation.
    /// </summary>
    public void HandOver(string successor, int streak)
    {
        if (NewestTerm != Lease.Term) return;
        NewestTerm = NewestTerm.NextForHandover(successor, streak);
        PollSoon();
    }

    /// <summary>Gives the lease up, and returns its lessee, which this node never uses or shares again.</summary>
    public ulong EndLessee()
    {
        var ended = Lessees.Current;
        Lease = (Lease.Term, default);
        // The bitwise complement gives a different id without needing new randomness.
        Lessees = new SiteLessees(~lessee);
        _round = null;
        _ownsUnnamedReservation = false;
        _hasEndedLessee = true;
        return ended;
    }

    public void PollSoon() => NextPoll = default;

    /// <summary>Returns this node's term and remaining lease, to be sent to the other nodes of the site.</summary>
    public SharedTicket CreateReport(Instant now, bool isIdle, bool inherits) => new(
        Ticket.Id, MajorityTerm, Lease.Term, now < Lease.Until ? Lease.Until - now : TimeSpan.Zero, isIdle,
        Lessees.Current,
        inherits);

    /// <summary>
    /// Adopts the term, lessee and lease that a peer has reported. The peer's remaining lease is counted from
    /// <paramref name="askedAt"/>, a time before the peer measured it, so it never ends later here than at the peer.
    /// If <paramref name="askedAt"/> is null, the peer's lease is ignored.
    /// </summary>
    public void ApplyPeerReport(SharedTicket report, Instant? askedAt)
    {
        MajorityTerm = MajorityTerm.MaxWith(report.Term);
        NewestTerm = NewestTerm.MaxWith(report.Term);
        Lessees.Remember(report.Lessee);
        if (askedAt is { } start && report.Remaining > TimeSpan.Zero)
            ExtendLease(report.LeaseTerm, start + report.Remaining, report.Lessee);
    }

    /// <summary>
    /// Begins a round if one is due, and returns its calls. After a query, any other action begins at once.
    /// <paramref name="lastCallId"/> is the id of the caller's last call, and is advanced.
    /// </summary>
    public ArbiterCall[] Poll(Instant now, TicketDuty duty, ref long lastCallId)
    {
        if (IsRoundInProgress) return [];
        // Only an action that follows a query skips the poll interval, so an action that fails is not repeated at once.
        var action = ChooseAction(now, duty);
        var skipsWait = action != TicketAction.Query && _lastAction == TicketAction.Query;
        if (now < NextPoll && !skipsWait) return [];
        AdoptReservedLessee(now);
        var activeStance = IsInheriting ? TicketStance.Inherits : TicketStance.Wants;
        var stance = duty == TicketDuty.Watch ? TicketStance.Watches : activeStance;
        var request = CreateRequest(action, stance);
        _ownsUnnamedReservation |= action == TicketAction.Acquire;

        // A renewal counts only if it succeeds before the lease ends, because an arbiter that has lost its store
        // accepts any renewal, even of a lease that has expired.
        //
        // An acquisition counts only if it succeeds within the setting acquire-after. In a longer round, an arbiter
        // could grant the lease, lose its store, and renew another site's lease, all before the majority is complete.
        var deadline = action == TicketAction.Renew ? Lease.Until : now + Ticket.AcquireAfter;
        var firstCallId = lastCallId + 1;
        _round = new Round(firstCallId, request, deadline, now + Ticket.Expire, Ticket.Arbiters, Lease.Until);

        // Poll faster when inheriting running resources, because they must be stopped soon without a lease.
        var pollFactor = stance == TicketStance.Inherits ? InheritingPollFactor : 1;
        var pollDelay = new TimeSpan(Ticket.PollInterval.Ticks / pollFactor);
        _lastAction = action;
        NextPoll = now + pollDelay;
        lastCallId += Ticket.Arbiters.Count;
        return [.. Ticket.Arbiters
            .Select((each, i) => new ArbiterCall(firstCallId + i, each, request, Ticket.PollInterval))];
    }

    private TicketRequest CreateRequest(TicketAction action, TicketStance stance)
    {
        // An arbiter counts this lessee as silent after one and a half poll intervals without a request.
        var maxSilence = new TimeSpan(Ticket.PollInterval.Ticks * 3 / 2);
        // A draining lease is renewed in its own, older term.
        var requestTerm = action == TicketAction.Renew ? Lease.Term : MajorityTerm;
        return new TicketRequest(
            Ticket.Id, [.. Ticket.Sites.Order(StringComparer.Ordinal)], Ticket.Arbiters.Count, Ticket.ReservationTime,
            NewestTerm, action, requestTerm, Lessees.Current, stance, maxSilence, Lessees.Predecessor, Shortfall);
    }

    public void OnReply(Instant now, ArbiterReply reply)
    {
        // Ignore a reply that does not belong to the round in progress.
        if (_round is not { } round || reply.Id < round.FirstCallId
            || reply.Id >= round.FirstCallId + round.Arbiters.Count)
            return;
        if (reply.Answer is TicketAnswer answer)
        {
            round.Answers.Add(answer);
            NewestTerm = NewestTerm.MaxWith(answer.Term);
            if (round.Answers.Count(each => each.Term == answer.Term) >= Ticket.Majority)
                MajorityTerm = MajorityTerm.MaxWith(answer.Term);
            if (round.Answers.Count(each => each.IsLeased) >= Ticket.Majority && now < round.Deadline)
                ExtendLease(round.Request.Term, round.LeaseEnd, round.Request.Lessee);
        }
        else
        {
            var arbiter = round.Arbiters[(int)(reply.Id - round.FirstCallId)];
            round.Faults.Add($"{arbiter.Host}: {(reply.Answer as TicketRefused)?.Why ?? reply.Fault}");
        }

        if (round.Answers.Count + round.Faults.Count < round.Arbiters.Count) return;
        CompleteRound(now, round);
    }

    private void CompleteRound(Instant now, Round round)
    {
        Answers = round.Answers;
        Faults = round.Faults;
        _round = null;
        if (round.Request.Action == TicketAction.Release) ReleasedTerm = round.Request.Term;

        // If another site holds the ticket and this round has not extended the lease, drop the lease. Either it was
        // released, or a clock has stood still and the lease has lasted too long. Dropping it then limits the harm.
        if (IsHeldElsewhere && Lease.Until == round.PreviousLeaseEnd) Lease = (Lease.Term, default);
        // The lease is over, and a majority no longer has a reservation for this site.
        if (now >= Lease.Until && IsMajority(each => each.Holder != site)) _ownsUnnamedReservation = false;
        _consecutiveVacantRounds = IsMajority(each => MayAcquire(each) && each.Term == MajorityTerm)
            ? Math.Min(_consecutiveVacantRounds + 1, MaxVacantRounds)
            : 0;
    }

    private bool IsMajority(Func<TicketAnswer, bool> agrees) => Answers.Count(agrees) >= Ticket.Majority;

    /// <summary>Whether the arbiter has reserved the ticket for this very cluster, and not for a clone of it.</summary>
    private bool IsReservedForThisCluster(TicketAnswer answer)
    {
        if (answer.Holder != site) return false;
        if (answer.Lessee != 0) return Lessees.Contains(answer.Lessee);
        // The reservation names no lessee. It is ours if this site uses none, or has asked for the reservation itself.
        return Lessees.Current == 0 || _ownsUnnamedReservation;
    }

    /// <summary>
    /// Whether an answer lets this node acquire. An arbiter of release 0.2.0 cannot tell this cluster from a clone, so
    /// it offers a reserved ticket to any cluster with the holder's name. Such an offer counts only if this cluster
    /// made the reservation, or still runs the resources.
    /// </summary>
    private bool MayAcquire(TicketAnswer answer)
    {
        if (!answer.IsAvailable) return false;
        var isUnnamedReservationOfThisSite = answer.Holder == site && answer.Lessee == 0;
        return !isUnnamedReservationOfThisSite || IsReservedForThisCluster(answer) || IsInheriting;
    }

    /// <summary>
    /// Adopts the lessee under which the arbiters have reserved the ticket for this cluster. A previous coordinator may
    /// have acquired a lease under its own lessee, and ended before it shared that lease. While this node has a lease,
    /// it changes its lessee only if a majority names the other one.
    /// </summary>
    private void AdoptReservedLessee(Instant now)
    {
        var largestGroup =
            Answers.Where(IsReservedForThisCluster).GroupBy(each => each.Lessee).MaxBy(each => each.Count());
        if (largestGroup is not null && (now >= Lease.Until || largestGroup.Count() >= Ticket.Majority))
            Lessees.Adopt(largestGroup.Key);
    }

    /// <summary>
    /// Chooses the action of the next round. A site tries to acquire only a ticket that it saw available, and only
    /// after the sites before it have had their turn. Otherwise rival sites could each keep a minority of the arbiters.
    /// </summary>
    private TicketAction ChooseAction(Instant now, TicketDuty duty)
    {
        if (duty == TicketDuty.Watch || _hasEndedLessee) return TicketAction.Query;
        var state = GetLeaseStateAt(now);
        // Expire is the length of a lease, so this is true once the lease is at least RenewalFreq old.
        var isRenewalDue = Lease.Until - now <= Ticket.Expire - Ticket.RenewalFreq;
        var renewOrQuery = isRenewalDue ? TicketAction.Renew : TicketAction.Query;
        if (state == LeaseState.Held) return renewOrQuery;
        // The holder goes first, then the site that the term names, then the others in their configured order.
        var sitesInTurn = Ticket.Sites.OrderBy(each => each != MajorityTerm.Site);
        var rank = Holder == site ? 0 : sitesInTurn.ToList().IndexOf(site);
        if (MajorityTerm.IsGrant && _consecutiveVacantRounds > RoundsPerRank * rank && ShouldAcquire())
            return TicketAction.Acquire;
        // Release as long as any arbiter still has a reservation that this cluster made (HeldIn) in an earlier term.
        if (duty == TicketDuty.Release
            && Answers.Any(each => IsReservedForThisCluster(each) && each.HeldIn.Precedes(MajorityTerm)))
            return TicketAction.Release;
        return state == LeaseState.Draining && duty == TicketDuty.Keep ? renewOrQuery : TicketAction.Query;
    }

    /// <summary>
    /// Whether this site should acquire the ticket. It does not if it cannot use the ticket, or another site can use it
    /// better. An operator's grant is obeyed regardless, since the resources may be enabled only afterwards.
    /// </summary>
    private bool ShouldAcquire()
    {
        if (IsInheriting) return true;
        var isGrantedHere = MajorityTerm.Site == site && !MajorityTerm.IsHandover;
        // An operator's grant overrides the checks below only until the ticket has been held once in its term.
        if (isGrantedHere && !IsMajority(each => each.HeldIn == MajorityTerm)) return true;
        if (Shortfall >= TicketUse.Unusable || BetterSite is not null) return false;
        // Leave the ticket to the target of a handover if that site is as good as this one.
        var isHandedToEqualSite =
            MajorityTerm.IsHandover && Candidates.Contains(new CandidateSite(MajorityTerm.Site, Shortfall));
        return !isHandedToEqualSite;
    }

    private void ExtendLease(TicketTerm term, Instant until, ulong holdingLessee)
    {
        var isLaterLease = Lease.Term.Precedes(term) || (Lease.Term == term && until > Lease.Until);
        if (!isLaterLease) return;
        Lease = (term, until);
        _ownsUnnamedReservation = true;
        Lessees.Adopt(holdingLessee);
    }

    /// <summary>
    /// One request to all arbiters, with consecutive call ids. If a majority grants it before the
    /// <paramref name="Deadline"/>, the lease lasts until <paramref name="LeaseEnd"/>.
    /// <paramref name="PreviousLeaseEnd"/> is when the lease was to end as the round began.
    /// </summary>
    private sealed record Round(
        long FirstCallId, TicketRequest Request, Instant Deadline, Instant LeaseEnd,
        IReadOnlyList<ArbiterAddress> Arbiters,
        Instant PreviousLeaseEnd)
    {
        public List<TicketAnswer> Answers { get; } = [];

        public List<string> Faults { get; } = [];
    }
}
