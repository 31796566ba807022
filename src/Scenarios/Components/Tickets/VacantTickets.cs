using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// L7: the service of a granted ticket is not down at all sites. A vacant ticket is taken, by this site or another, and
/// a site on whose nodes the resources have failed does not keep it. L1 judges whether a holder runs what it can.
/// </summary>
internal sealed class VacantTickets(ITruth truth) : IChecker
{
    public Aspect Judges => Aspect.None;

    public bool IsExercised { get; private set; }

    public string? Look() => null;

    public string? Missing() => Overdue(TimeSpan.MaxValue);

    /// <summary>A quarantine, the turn of the site that was chosen, and a reservation may follow each other.</summary>
    public string? Overdue(TimeSpan waited)
    {
        if (truth is not IServiceTruth { Tickets: { } sites } exact) return null;
        return truth.Cluster.ArbitratedTickets.Where(each => waited > 4 * each.Reservation)
            .Select(each => Judge(each, sites, exact)).FirstOrDefault(missing => missing is not null);
    }

    /// <summary>The site has a view with quorum whose members are all healthy, and all reach the arbiters.</summary>
    public static bool IsCandidate(ArbitratedTicket ticket, IServiceTruth site) =>
        !site.Cluster.MemberNodes.Those(node => site.ViewOf(node) is { } view && site.HaveOneView(view.Nodes)
            && view.Nodes.Those(each => site.Quorate(each) && site.OwesAnswers(each) && !site.IsLetGo(each)
                && site.Tickets?.CanAcquire(ticket, each) == true) == view.Nodes).IsEmpty;

    private string? Judge(ArbitratedTicket ticket, ITicketTruth sites, IServiceTruth exact)
    {
        var rivals = sites.Rivals.Where(each => each.Ticket == ticket.Id).ToList();
        var candidate = rivals.Find(each => each.IsCandidate);
        if ((candidate is null && !IsCandidate(ticket, exact)) || IsLeftAlone(ticket, exact)) return null;
        IsExercised = true;
        if (rivals.Exists(each => each.IsActive)) return null;
        if (!sites.HoldersOf(ticket.Id).IsEmpty)
            return candidate is not null && FindFailed(ticket, exact) is { } failed
                ? $"{truth.Cluster.Name} keeps the ticket {ticket.Id}, although {failed} has failed on all its nodes, "
                    + $"and {candidate.Name} could take it"
                : null;
        var mayHoldRevoked = rivals.Select(each => each.Cluster).OfType<IServiceTruth>().Append(exact)
            .Where(site => candidate is null || candidate.Awaited == site.Cluster.Name);
        return mayHoldRevoked.Any(site => truth.Exempts(FindExemption(site)))
            ? null
            : $"no site holds the ticket {ticket.Id}, although {candidate?.Name ?? truth.Cluster.Name} could";
    }

    /// <summary>A resource that needs the ticket, runs nowhere, and that failures ban from each running node.</summary>
    private string? FindFailed(ArbitratedTicket ticket, IServiceTruth exact) => (
        from needs in truth.Cluster.Tickets
        where needs.Ticket == ticket.Id
        let owner = truth.Cluster.Groups[truth.Cluster.FindGroupWith(needs.Resource)]
        from member in owner.Members
        where truth.IsWanted(owner.Index) && truth.ActiveOn(member.Index).IsEmpty
        where truth.Nodes.Those(node => truth.Quorate(node) && !exact.IsBarred(member.Index, node)).IsEmpty
        select member.Id).FirstOrDefault();

    /// <summary>Why a site may still run the resources of a revoked lease, and so cannot release it.</summary>
    private static Exemption? FindExemption(IServiceTruth site)
    {
        var nodes = site.Cluster.AllNodes - site.RemovedNodes;
        var isUnfenced = !nodes.Those(node => !site.Quorate(node) && !site.Fenced(node) && !site.IsLetGo(node))
            .IsEmpty;
        var isStuck = !nodes.Those(node => site.Cluster.Resources.Any(each => site.MayBeStuck(each.Index, node))
            && site.Quorate(node)).IsEmpty;
        return isStuck ? RecoveryExemptions.FailedStop
            : isUnfenced ? RecoveryExemptions.FencingUnavailable
            : null;
    }

    /// <summary>An operator has told the cluster not to touch a resource that uses the ticket.</summary>
    private bool IsLeftAlone(ArbitratedTicket ticket, IExactTruth exact) => SiteExclusion.Users(truth, ticket.Id).Any(
        each => truth.Cluster.Properties.MaintenanceMode || exact.IsInMaintenance(each.Node)
            || !truth.IsWanted(truth.Cluster.FindGroupWith(each.Resource.Id)));
}
