using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Lists how a site uses an arbitrated ticket (by holding its lease or running its resources), and which exemption of
/// invariant S16 (one-site) covers each use.
/// </summary>
internal sealed class TicketUsageTracker(ITruth truth)
{
    private readonly SlowLeaseClockExemption _slowClock = new(truth);

    /// <summary>
    /// Returns the running instances that need the ticket, judged by the ticket constraints alone. An instance still
    /// runs if its interval has a negative end.
    /// </summary>
    public static IEnumerable<(Resource Resource, NodeId Node, long Since)> FindRunningInstances(
        ITruth truth, string ticket) =>
        from each in truth.Cluster.Tickets
        where each.Ticket == ticket
        let resourceGroup = truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Resource)]
        from member in resourceGroup.Members
        where each.Resource == resourceGroup.Id || each.Resource == member.Id
        let role = each.Role == Role.Promoted ? truth.Promotion(member.Index) : truth.Resource(member.Index)
        from interval in role.Intervals
        where interval.Until < 0
        select (member, interval.Node, interval.From);

    /// <summary>
    /// Returns a use that no exemption covers, or null. Exemptions are counted only if every use has one, because the
    /// rightful holder of the ticket needs none.
    /// </summary>
    public string? FindUnexcusedUse(List<(string What, Exemption? Why)> uses)
    {
        // If Find finds nothing, it returns the default tuple, whose description is null.
        string? useWithoutExemption = uses.Find(each => each.Why is null).What;
        return useWithoutExemption ?? uses.Find(each => !truth.Exempts(each.Why)).What;
    }

    public void Observe(IServiceTruth site) => _slowClock.RecordSlowClocks(site);

    /// <summary>
    /// Returns a description of each use of the ticket at the site, with the exemption that covers it, if any.
    /// </summary>
    public List<(string What, Exemption? Why)> ListUses(IServiceTruth site, ArbitratedTicket ticket)
    {
        if (site.Tickets is not { } tickets) return [];
        var slowClock = _slowClock.Covers(site, ticket) ? SlowLeaseClockExemption.Definition : null;
        var stopsDueSince = truth.Now - ticket.AcquireAfter.Ticks;
        return
        [
            .. from node in tickets.GetHolders(ticket.Id)
               select ($"{site.Cluster.NameOf(node)} holds the lease", slowClock ?? FindLeaseExemption(node)),
            .. from instance in FindRunningInstances(site, ticket.Id)
               select ($"{site.Cluster.NameOf(instance.Node)} runs {instance.Resource.Id}",
                   slowClock ?? FindInstanceExemption(instance.Resource, instance.Node, instance.Since)),
        ];

        Exemption? FindLeaseExemption(NodeId node) =>
            DepartedHolderExemption.Covers(site, node) ? DepartedHolderExemption.Definition : null;

        Exemption? FindInstanceExemption(Resource resource, NodeId node, long since)
        {
            if (FrozenNodeExemption.Covers(tickets, node, Math.Max(since, stopsDueSince)))
                return FrozenNodeExemption.Definition;
            return FailedStopExemption.Covers(site, resource, node) ? FailedStopExemption.Definition : null;
        }
    }
}
