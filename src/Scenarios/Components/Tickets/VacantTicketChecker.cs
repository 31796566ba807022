using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L7 (site-fails-over): the service of a granted ticket does not stay down at every site. Some site
/// must acquire a vacant ticket. A site must give up a ticket if none of its nodes may run one of the ticket's
/// resources. Invariant L1 (converges) checks whether the holder runs what it can.
/// </summary>
/// <remarks>
/// The home site is the scenario's own cluster, and the rivals are the other sites that compete for a ticket. An
/// <see cref="IServiceTruth"/> is the true state of one site's cluster. A rival may be only a simplified model, and
/// then has none. A candidate is a site that could acquire the ticket now.
/// </remarks>
internal sealed class VacantTicketChecker(ITruth truth) : IChecker
{
    /// <summary>None, because this checker tests only liveness, and need not run after each event.</summary>
    public Aspect Judges => Aspect.None;

    public bool IsExercised { get; private set; }

    /// <summary>The check of the current state. It never finds a violation, because L7 is about liveness.</summary>
    public string? Look() => null;

    /// <summary>Describes what must still happen, however long it may take; null if nothing is outstanding.</summary>
    public string? Missing() => Overdue(TimeSpan.MaxValue);

    /// <summary>
    /// Checks each ticket once four reservation periods have passed. A reservation period is how long an arbiter
    /// refuses the other sites after a renewal. Four periods cover these three waits of about one period each:
    /// <list type="number">
    /// <item>An arbiter that may have lost its reservations grants no new lease at first.</item>
    /// <item>Each site waits for its turn to ask the arbiters.</item>
    /// <item>The reservation for the previous holder must expire.</item>
    /// </list>
    /// </summary>
    public string? Overdue(TimeSpan waited)
    {
        var hasTickets = truth.Cluster.ArbitratedTickets.Count > 0;
        var home = truth.GetSimulatorTruthOrSkip("which site holds a ticket", hasTickets);
        if (home is null) return null;
        if (home.Tickets is not { } ticketState) return null;
        return truth.Cluster.ArbitratedTickets.Where(each => waited > 4 * each.ReservationTime)
            .Select(each => CheckTicket(each, ticketState, home)).FirstOrDefault(missing => missing is not null);
    }

    /// <summary>
    /// Returns whether the site could acquire the ticket: it can start the resources, and has a quorate view whose
    /// members are all healthy. One of them must reach the arbiters; at protocol levels without ticket relays, that
    /// must be the coordinator.
    /// </summary>
    public static bool IsCandidate(ArbitratedTicket ticket, IServiceTruth site) =>
        !site.Cluster.MemberNodes.Where(node => CanAcquireThrough(node, ticket, site)).IsEmpty
        && new SiteCapability(ticket, site).CanStart;

    private static bool CanAcquireThrough(NodeId node, ArbitratedTicket ticket, IServiceTruth site)
    {
        if (site.ViewOf(node) is not { } view || !site.HaveOneView(view.Nodes)) return false;
        var mayAskArbiters = view.Level >= FeatureLevel.TicketRelays || node == view.Coordinator;
        if (!mayAskArbiters || site.Tickets?.CanAcquire(ticket, node) != true) return false;

        // A healthy node has quorum, has no fault that would excuse it from answering clients, and is not leaving.
        var healthy = view.Nodes.Where(each => site.Quorate(each) && site.OwesAnswers(each) && !site.IsLetGo(each));
        return healthy == view.Nodes;
    }

    /// <summary>
    /// Checks one ticket. Nothing is demanded unless the home site or a rival could acquire the ticket.
    /// </summary>
    private string? CheckTicket(ArbitratedTicket ticket, ITicketTruth ticketState, IServiceTruth home)
    {
        var rivals = ticketState.OtherSites.Where(each => each.Ticket == ticket.Id).ToList();
        var rivalCandidate = rivals.Find(each => each.IsCandidate);
        var hasCandidate = rivalCandidate is not null || IsCandidate(ticket, home);
        if (!hasCandidate || HasUnmanagedResource(ticket, home)) return null;
        IsExercised = true;

        // A rival holds the ticket.
        if (rivals.Find(each => each.IsActive) is { } active)
            return active.Cluster is { } holder && IsCandidate(ticket, home)
                ? CheckHolder(ticket, holder, truth.Cluster.Name, home)
                : null;

        // The home site holds the ticket.
        if (!ticketState.GetHolders(ticket.Id).IsEmpty)
            return rivalCandidate is null
                ? null
                : CheckHolder(ticket, home, rivalCandidate.Name, rivalCandidate.Cluster);

        // The ticket is vacant. The site that should acquire it is the rival candidate, or else the home site.
        // A previous holder that cannot stop its resources blocks the ticket, which an exemption may excuse.
        var simulatedSites = rivals.Select(each => each.Cluster).OfType<IServiceTruth>().Append(home);
        // A rival knows from the arbiters which site blocks the ticket (AwaitedSite). The home site does not know, so
        // without a rival candidate every site is considered.
        var possiblyBlockingSites =
            simulatedSites.Where(site => rivalCandidate is null || rivalCandidate.AwaitedSite == site.Cluster.Name);
        var isBlockingSiteExcused = possiblyBlockingSites.Any(site =>
            FailedStopExemption.ExcusesRevokedLease(truth, site)
            || FencingUnavailableExemption.ExcusesRevokedLease(truth, site));
        var candidateSite = rivalCandidate is null ? home : rivalCandidate.Cluster;
        if (isBlockingSiteExcused || IsSiteExcused(ticket, candidateSite)) return null;
        return $"no site holds the ticket {ticket.Id}, although {rivalCandidate?.Name ?? truth.Cluster.Name} could";
    }

    /// <summary>
    /// Reports a holder that keeps the ticket although it cannot run a resource that another site could run.
    /// </summary>
    /// <remarks><paramref name="other"/> is null if that site is only a simplified model.</remarks>
    private string? CheckHolder(ArbitratedTicket ticket, IServiceTruth holder, string otherName, IServiceTruth? other)
    {
        // A resource is stranded if it should run, but failures, bans or standby exclude every node of the site.
        if (new SiteCapability(ticket, holder) is not { IsUnderMaintenance: false, StrandedResourceId: { } stranded })
            return null;
        var canOtherServe = other is null || new SiteCapability(ticket, other).StrandedResourceId is null;
        if (!canOtherServe || IsSiteExcused(ticket, holder) || IsSiteExcused(ticket, other)) return null;
        return $"{holder.Cluster.Name} keeps the ticket {ticket.Id}, although none of its nodes may run {stranded}, "
            + $"and {otherName} could take it";
    }

    private bool IsSiteExcused(ArbitratedTicket ticket, IServiceTruth? site) =>
        site is not null && new SiteCapability(ticket, site).IsExcused(truth);

    /// <summary>
    /// Returns whether a resource of the ticket is running outside the cluster's control: the cluster or the resource's
    /// node is in maintenance, or the resource still runs although its group should not.
    /// </summary>
    private bool HasUnmanagedResource(ArbitratedTicket ticket, IExactTruth home) =>
        TicketUsageTracker.FindRunningInstances(truth, ticket.Id).Any(
            each => truth.Cluster.Properties.MaintenanceMode || home.IsInMaintenance(each.Node)
                || !truth.IsWanted(truth.Cluster.FindGroupWith(each.Resource.Id)));
}
