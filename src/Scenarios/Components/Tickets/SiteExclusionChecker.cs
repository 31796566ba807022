using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S16 (one-site): at most one site uses an arbitrated ticket. A site uses a ticket if it holds the
/// ticket, or runs resources that need it.
/// </summary>
internal sealed class SiteExclusionChecker(ITruth truth) : IChecker
{
    private readonly TicketUsageTracker _usageTracker = new(truth);

    public Aspect Judges => truth.Cluster.ArbitratedTickets.Count > 0 ? Aspect.All : Aspect.None;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        var hasTickets = truth.Cluster.ArbitratedTickets.Count > 0;
        var home = truth.GetSimulatorTruthOrSkip("which site holds a ticket", hasTickets);
        if (home is null) return null;
        if (home.Tickets is not { } ticketState) return null;
        // A site that is only a simplified model has no cluster to observe.
        foreach (var site in ticketState.OtherSites.Select(each => each.Cluster).OfType<IServiceTruth>().Append(home))
            _usageTracker.Observe(site);
        return truth.Cluster.ArbitratedTickets.Select(each => CheckTicket(each, home, ticketState)).OfType<string>()
            .FirstOrDefault();
    }

    /// <summary>
    /// Reports two sites that use the ticket at once, unless exemptions excuse all uses at one of them. The home site
    /// is the scenario's own cluster, and the rivals are the other sites.
    /// </summary>
    private string? CheckTicket(ArbitratedTicket ticket, IServiceTruth home, ITicketTruth ticketState)
    {
        var homeUses = _usageTracker.ListUses(home, ticket);
        var rivals = ticketState.OtherSites.Where(each => each.Ticket == ticket.Id && each.IsActive).ToList();
        IsExercised |= rivals.Count > 0 || homeUses.Count > 0;
        foreach (var (index, rival) in rivals.Index())
        {
            // Compare the rival with the home site.
            if (_usageTracker.FindUnexcusedUse(homeUses) is { } use && !AreAllUsesExempt(rival))
                return $"{use}, while {rival.Name} uses the ticket {ticket.Id}{DescribeUse(rival)}";

            // Compare the rival with each later rival.
            var laterRivals = rivals.Skip(index + 1);
            var other = laterRivals.FirstOrDefault(each => !AreAllUsesExempt(each) && !AreAllUsesExempt(rival));
            if (other is not null) return $"{rival.Name} and {other.Name} both use the ticket {ticket.Id}";
        }

        return null;

        bool AreAllUsesExempt(IRivalSite rival) =>
            rival.Cluster is { } site && _usageTracker.FindUnexcusedUse(_usageTracker.ListUses(site, ticket)) is null;

        string DescribeUse(IRivalSite rival) =>
            rival.Cluster is { } site
                ? $": {_usageTracker.FindUnexcusedUse(_usageTracker.ListUses(site, ticket))}"
                : "";
    }
}
