namespace Ocf.Scenarios;

/// <summary>
/// L7: a granted ticket does not stay vacant. A site still holds a revoked one while it may run the resources.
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
        foreach (var ticket in truth.Cluster.ArbitratedTickets.Where(each => waited > 4 * each.Reservation))
        {
            var rivals = sites.Rivals.Where(each => each.Ticket == ticket.Id).ToList();
            if (rivals.Find(each => each.IsCandidate) is not { } candidate) continue;
            IsExercised = true;
            if (rivals.Exists(each => each.IsActive) || !sites.HoldersOf(ticket.Id).IsEmpty) continue;
            if (candidate.Awaited == truth.Cluster.Name && MayRun(ticket.Id, exact)) continue;
            return $"no site holds the ticket {ticket.Id}, although {candidate.Name} could";
        }

        return null;
    }

    private static bool MayRun(string ticket, IExactTruth truth) => SiteExclusion.Users(truth, ticket).Any()
        || !(truth.Cluster.AllNodes - truth.RemovedNodes).Those(node => truth.Quorate(node)
            ? truth.HasFailedStop(node)
            : !truth.Fenced(node) && !truth.IsLetGo(node)).IsEmpty;
}
