using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides when the site that holds a ticket hands it over to another site. A handover only begins a new term (a new
/// version of the ticket's assignment), as an operator's grant does. So a wrong decision here cannot let two sites run
/// at once.
/// </summary>
/// <remarks>
/// <para>
/// The "service" is the resources that depend on the ticket. A site's "shortfall" is how many of them it could not run,
/// and a "better" site has a lower shortfall. A handover goes as follows:
/// </para>
/// <list type="number">
/// <item>The holder sees a better site for the ticket's <c>expire</c> time, and proposes a term for that site.</item>
/// <item>Once a majority of the arbiters has the new term, the holder's lease is "draining".</item>
/// <item>The holder stops the service, and releases the lease.</item>
/// </list>
/// <para>A "streak" is a series of handovers during which the service never ran for long.</para>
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
    private TicketUse _lastUsability = new(client.Ticket.Id, Shortfall: 0);

    // The last term in which the service has run at this site for long enough to end a streak.
    private TicketTerm _stableServiceTerm = TicketTerm.None;

    // Since when this site has held the ticket with the whole service running; null while it does not.
    private Instant? _servingSince;

    // When another site was first and last seen to be better; null if none was lately. Short gaps are tolerated,
    // because this site looks as good for a moment whenever one of its failures expires.
    private (Instant First, Instant Last)? _betterSiteSeen;

    /// <summary>Whether this term is part of a streak, and the service has run long enough in it to end that.</summary>
    public bool HasServedStably => _stableServiceTerm == client.MajorityTerm && client.MajorityTerm.Streak > 0;

    /// <summary>The number of handovers in a row that have not led to a lasting service.</summary>
    private int Streak => HasServedStably ? 0 : client.MajorityTerm.Streak;

    /// <summary>Returns a warning for the operator if this site cannot run the service; otherwise null.</summary>
    public Finding? GetFindingAt(Instant now)
    {
        var id = client.Ticket.Id;
        var state = client.GetLeaseStateAt(now);
        // Warn if the ticket is granted, and this site, which has no lease, could run none of the service.
        // Missing is the id of a resource that cannot run here, or empty if none is known.
        var isSiteUnusable = _lastUsability is { Shortfall: TicketUse.Unusable, Missing: not "" };
        if (state == LeaseState.None && client.MajorityTerm.IsGrant && isSiteUnusable)
            return NotUsableFinding.About(id, _lastUsability.Missing);

        // Warn if this site holds the ticket, but would hand it over to a better site.
        if (state != LeaseState.Held || !_lastUsability.MayMove) return null;
        return HeldButUnusableFinding.About(id, _lastUsability.Missing, DescribeOutlook());
    }

    private string DescribeOutlook()
    {
        if (Streak >= MaxStreak)
            return $"after {MaxStreak} handovers in vain it stays here until it is revoked and granted";
        return client.BetterSite is { } successor
            ? $"if that lasts, it goes to {successor}"
            : "no other site is known to do better";
    }

    /// <summary>Records the term in which, according to another node, the service has run stably.</summary>
    public void OnPeerReport(SharedTicket report)
    {
        if (report.HasServed) _stableServiceTerm = _stableServiceTerm.MaxWith(report.Term);
    }

    /// <summary>
    /// Hands the ticket over once another site has been better for the ticket's <c>expire</c> time.
    /// <paramref name="mayAct"/> says whether this node coordinates a view with quorum whose nodes all support
    /// handovers.
    /// </summary>
    public void Advance(Instant now, TicketUse usability, bool mayAct)
    {
        _lastUsability = usability;
        client.Shortfall = usability.Shortfall;
        var isHeld = client.GetLeaseStateAt(now) == LeaseState.Held;
        if (isHeld && usability.IsServing) _servingSince ??= now;
        else _servingSince = null;
        if (_servingSince is { } since && now - since >= StableServiceTime) _stableServiceTerm = client.MajorityTerm;

        // Forget the better site if this site has no lease or runs the service, or if none was seen for a while.
        var isSightingOutdated = _betterSiteSeen is { } seen && now - seen.Last > client.Ticket.Expire;
        if (!isHeld || usability.IsServing || isSightingOutdated) _betterSiteSeen = null;
        var mayHandOver = isHeld && mayAct && usability.MayMove && Streak < MaxStreak;
        if (!mayHandOver || client.BetterSite is not { } successor) return;

        // A short standby, or the election of a primary, is not worth a change of sites.
        var firstSeen = _betterSiteSeen?.First ?? now;
        _betterSiteSeen = (firstSeen, now);
        if (now - firstSeen >= client.Ticket.Expire) client.HandOver(successor, Streak + 1);
    }

    /// <summary>
    /// Hands the ticket over without delay, and is called instead of <see cref="Advance"/> while the site shuts down.
    /// </summary>
    /// <param name="now">The current time.</param>
    /// <param name="mayBeRestart">
    /// The site has only one member, so a restart of its daemon cannot be told from a shutdown of the site.
    /// </param>
    /// <param name="mayRelease">Whether the lease may be released. An absent node can prevent that.</param>
    /// <returns>
    /// True if the shutdown may proceed, because the handover is complete or is not possible. False to keep waiting.
    /// </returns>
    public bool AdvanceShutdown(Instant now, bool mayBeRestart, bool mayRelease)
    {
        client.Shortfall = TicketUse.Unusable;
        var state = client.GetLeaseStateAt(now);
        // There is nothing to wait for without a lease, if it may not be released, or if the arbiters do not answer.
        if (state == LeaseState.None || !mayRelease || client.Answers.Count < client.Ticket.Majority) return true;
        // The handover has begun. It is complete once this node has released the lease, or the ticket is free.
        if (state == LeaseState.Draining) return client.ReleasedTerm == client.MajorityTerm || client.Holder == "";
        // A site that may only be restarting hands the ticket over to itself. The arbiters then delay the release, so
        // that the restarted daemon can take the ticket back.
        if (client.BetterSite is { } successor) client.HandOver(mayBeRestart ? site : successor, Streak);

        // Keep waiting while a new term is only proposed, and no majority of the arbiters has confirmed it.
        var hasUnconfirmedTerm = client.NewestTerm != client.MajorityTerm;
        return !hasUnconfirmedTerm;
    }
}
