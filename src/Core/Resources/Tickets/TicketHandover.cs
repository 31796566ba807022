using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides when the holder of a ticket hands it over to another site. A handover only begins a new term (a new version
/// of the ticket's assignment), as an operator's grant does. So a wrong decision here cannot let two sites run at once.
/// </summary>
/// <remarks>
/// <para>
/// The "service" is the resources that depend on the ticket. A site's "shortfall" is how many of them it could not run,
/// and a "better" site has a lower shortfall.
/// </para>
/// <para>
/// A "streak" is a series of handovers during which the service never ran for long. A lease is "draining" once a later
/// term is known: the site stops the resources, and then releases the lease.
/// </para>
/// </remarks>
internal sealed class TicketHandover(string site, TicketClient client)
{
    /// <summary>
    /// The most handovers in a row. Otherwise sites that forget their failures would pass the ticket back and forth
    /// endlessly.
    /// </summary>
    private const int MaxStreak = 3;

    private static readonly FindingKind NotUsableFinding = new(
        "ticket-not-usable", "would not take the ticket {ticket}, because this site could not run {resource}",
        "run: ocf why {resource}");

    private static readonly FindingKind HeldButUnusableFinding = new(
        "ticket-held-in-vain", "holds the ticket {ticket}, but this site cannot run {resource}; {outlook}",
        "run: ocf why {resource}");

    /// <summary>How long a service must run to end a streak of handovers.</summary>
    private static readonly TimeSpan StableServiceTime = TimeSpan.FromMinutes(10);

    // How well this site can run the ticket's resources, as last reported.
    private TicketUse _lastUse = new(client.Ticket.Id, Shortfall: 0);

    // The last term in which the service has run at this site for long enough to end a streak.
    private TicketTerm _stableServiceTerm = TicketTerm.None;

    // Since when this site has held the ticket with the whole service running; null while it does not.
    private Instant? _servingSince;

    // When another site was first and last seen to be better; null if none was lately. Short gaps are tolerated,
    // because this site looks as good for a moment whenever one of its failures expires.
    private (Instant First, Instant Last)? _betterSiteSeen;

    /// <summary>Whether the service has run long enough in this term to end a streak of handovers.</summary>
    public bool HasServedStably => _stableServiceTerm == client.Term && client.Term.Streak > 0;

    /// <summary>The number of handovers in a row that have not led to a lasting service.</summary>
    private int Streak => HasServedStably ? 0 : client.Term.Streak;

    public Finding? GetFindingAt(Instant now)
    {
        var id = client.Ticket.Id;
        var state = client.GetLeaseStateAt(now);
        // Warn if a granted ticket would be of no use here, or if this site holds it and cannot run all resources.
        // Missing names a resource that cannot run here.
        if (state == LeaseState.None && client.Term.IsGrant
            && _lastUse is { Shortfall: TicketUse.Unusable, Missing: not "" })
            return NotUsableFinding.About(id, _lastUse.Missing);
        if (state != LeaseState.Held || !_lastUse.MayMove) return null;
        return HeldButUnusableFinding.About(id, _lastUse.Missing, DescribeOutlook());
    }

    private string DescribeOutlook()
    {
        if (Streak >= MaxStreak)
            return $"after {MaxStreak} handovers in vain it stays here until it is revoked and granted";
        return client.BetterSite is { } successor
            ? $"if that lasts, it goes to {successor}"
            : "no other site is known to do better";
    }

    public void OnPeerReport(SharedTicket report)
    {
        if (report.HasServed) _stableServiceTerm = _stableServiceTerm.MaxWith(report.Term);
    }

    /// <summary>
    /// Hands the ticket over once another site has been better for the ticket's <c>expire</c> time.
    /// <paramref name="mayAct"/> says whether this node coordinates a view with quorum whose nodes all support
    /// handovers.
    /// </summary>
    public void Advance(Instant now, TicketUse use, bool mayAct)
    {
        _lastUse = use;
        client.Shortfall = use.Shortfall;
        var isHeld = client.GetLeaseStateAt(now) == LeaseState.Held;
        if (isHeld && use.IsServing) _servingSince ??= now;
        else _servingSince = null;
        if (_servingSince is { } since && now - since >= StableServiceTime) _stableServiceTerm = client.Term;

        // Forget the better site if this site has no lease or runs the service, or if none was seen for a while.
        var isSightingOutdated = _betterSiteSeen is { } seen && now - seen.Last > client.Ticket.Expire;
        if (!isHeld || use.IsServing || isSightingOutdated) _betterSiteSeen = null;
        var mayHandOver = isHeld && mayAct && use.MayMove && Streak < MaxStreak;
        if (!mayHandOver || client.BetterSite is not { } successor) return;

        // A short standby, or the election of a primary, is not worth a change of sites.
        var firstSeen = _betterSiteSeen?.First ?? now;
        _betterSiteSeen = (firstSeen, now);
        if (now - firstSeen >= client.Ticket.Expire) client.HandOver(successor, Streak + 1);
    }

    /// <summary>
    /// Replaces <see cref="Advance"/> while the site shuts down. Returns true if waiting longer would not help.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="mayBeRestart">The site has one member, so each restart of a daemon looks like this.</param>
    /// <param name="mayRelease">No absent node stands in the way of a release.</param>
    public bool TryHandOverForShutdown(Instant now, bool mayBeRestart, bool mayRelease)
    {
        client.Shortfall = TicketUse.Unusable;
        var state = client.GetLeaseStateAt(now);
        // There is nothing to wait for without a lease, if it may not be released, or if the arbiters do not answer.
        if (state == LeaseState.None || !mayRelease || client.Answers.Count < client.Ticket.Majority) return true;
        // The handover has begun. It is complete once this node has released the lease, or the ticket is free.
        if (state == LeaseState.Draining) return client.ReleasedTerm == client.Term || client.Holder == "";
        // A site that may only be restarting names itself. The arbiters then delay the release, so that its next
        // incarnation can take the reservation over.
        if (client.BetterSite is { } successor) client.HandOver(mayBeRestart ? site : successor, Streak);
        // Keep waiting while the new term is only proposed, and no majority of the arbiters has confirmed it.
        return client.NewestTerm == client.Term;
    }
}
