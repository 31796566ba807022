using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Lists how a site uses an arbitrated ticket (by holding its lease or running its resources), and which exemption of
/// invariant S16 (one-site) covers each use.
/// </summary>
/// <remarks>
/// S16 demands that only one site uses a ticket at a time. If two sites use it, the checker lists the uses of each site
/// with <see cref="ListUses"/>, and reports a violation if <see cref="FindUnexcusedUse"/> finds a use at both. In a
/// use, <c>What</c> is its description, and <c>Why</c> is the exemption that covers it, or null.
/// </remarks>
internal sealed class TicketUsageTracker(ITruth truth)
{
    private readonly SlowLeaseClockExemption _slowClock = new(truth);

    /// <summary>
    /// Returns the running instances of the resources that a ticket constraint binds to the ticket.
    /// </summary>
    public static IEnumerable<(Resource Resource, NodeId Node, long Since)> FindRunningInstances(
        ITruth truth, string ticket) =>
        from constraint in truth.Cluster.Tickets
        where constraint.Ticket == ticket
        let resourceGroup = truth.Cluster.Groups[truth.Cluster.FindGroupWith(constraint.Resource)]
        from member in resourceGroup.Members
        // A constraint names either a whole group or one member.
        where constraint.Resource == resourceGroup.Id || constraint.Resource == member.Id
        let history = constraint.Role == Role.Promoted ? truth.Promotion(member.Index) : truth.Resource(member.Index)
        from interval in history.Intervals
        // An interval that has not ended yet has a negative end.
        where interval.Until < 0
        select (member, interval.Node, interval.From);

    /// <summary>
    /// Returns the description of a use that no exemption excuses; null if all uses are excused.
    /// </summary>
    public string? FindUnexcusedUse(List<(string What, Exemption? Why)> uses)
    {
        // First look for a use without any exemption, and request none yet. A granted exemption is recorded against the
        // run, which would be wrong for the site that holds the ticket rightfully.
        // If Find finds nothing, it returns the default tuple, whose description is null.
        string? useWithoutExemption = uses.Find(each => each.Why is null).What;
        if (useWithoutExemption is not null) return useWithoutExemption;

        // Every use has an exemption. Request each one, and return the first use whose exemption is denied.
        return uses.Find(each => !truth.Exempts(each.Why)).What;
    }

    /// <summary>Notes the slow clocks at the site, which may later excuse a lease that is held too long.</summary>
    public void Observe(IServiceTruth site) => _slowClock.RecordSlowClocks(site);

    /// <summary>
    /// Returns a description of each use of the ticket at the site, with the exemption that covers it, if any.
    /// </summary>
    public List<(string What, Exemption? Why)> ListUses(IServiceTruth site, ArbitratedTicket ticket)
    {
        if (site.Tickets is not { } tickets) return [];
        var slowClockExemption = _slowClock.Covers(site, ticket) ? SlowLeaseClockExemption.Definition : null;
        // A site has the time 'acquire-after' to stop its resources. A daemon that was unresponsive at any point in the
        // last such period may have been unable to stop them.
        var stopPeriodStart = truth.Now - ticket.AcquireAfter.Ticks;
        return
        [
            .. from node in tickets.GetHolders(ticket.Id)
               select ($"{site.Cluster.NameOf(node)} holds the lease", slowClockExemption ?? FindLeaseExemption(node)),
            .. from instance in FindRunningInstances(site, ticket.Id)
               select ($"{site.Cluster.NameOf(instance.Node)} runs {instance.Resource.Id}",
                   slowClockExemption ?? FindInstanceExemption(instance.Resource, instance.Node, instance.Since)),
        ];

        Exemption? FindLeaseExemption(NodeId node) =>
            DepartedHolderExemption.Covers(site, node) ? DepartedHolderExemption.Definition : null;

        Exemption? FindInstanceExemption(Resource resource, NodeId node, long since)
        {
            if (FrozenNodeExemption.Covers(tickets, node, Math.Max(since, stopPeriodStart)))
                return FrozenNodeExemption.Definition;
            return FailedStopExemption.MayStillRunAfterFailedStop(site, resource, node)
                ? FailedStopExemption.Definition
                : null;
        }
    }
}
