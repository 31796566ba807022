using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S16 (one-site): at most one site uses an arbitrated ticket. A site uses a ticket if it holds the
/// ticket, or runs resources that need it. The home site is the scenario's own cluster, and the rivals are the others.
/// </summary>
internal sealed class SiteExclusionChecker(ITruth truth) : IChecker
{
    private readonly TicketUsageTracker _usageTracker = new(truth);

    /// <summary>The kinds of change after which the check runs: all, or none if there is no ticket to check.</summary>
    public Aspect Judges => truth.Cluster.ArbitratedTickets.Count > 0 ? Aspect.All : Aspect.None;

    /// <summary>Whether any site has used a ticket, so that the run has really tested the invariant.</summary>
    public bool IsExercised { get; private set; }

    /// <summary>Returns a description of the first violation in the present state, or null if there is none.</summary>
    public string? Look()
    {
        var hasTickets = truth.Cluster.ArbitratedTickets.Count > 0;
        // Only the simulator knows who holds a ticket, so on real nodes this returns null and the check is skipped.
        var home = truth.GetSimulatorTruthOrSkip("which site holds a ticket", hasTickets);
        if (home is null) return null;
        if (home.Tickets is not { } ticketState) return null;
        // A rival is either a whole simulated cluster, or a simplified model whose Cluster is null.
        var rivalClusters = ticketState.OtherSites.Select(each => each.Cluster).OfType<IServiceTruth>();
        foreach (var site in rivalClusters.Append(home)) _usageTracker.Observe(site);
        return truth.Cluster.ArbitratedTickets
            .Select(ticket => CheckTicket(ticket, home, ticketState))
            .FirstOrDefault(violation => violation is not null);
    }

    /// <summary>
    /// Describes two sites that use the ticket at once, or returns null if there are none. A site does not count if
    /// exemptions cover all of its uses.
    /// </summary>
    private string? CheckTicket(ArbitratedTicket ticket, IServiceTruth home, ITicketTruth ticketState)
    {
        var homeUses = _usageTracker.ListUses(home, ticket);
        var activeRivals = ticketState.OtherSites.Where(each => each.Ticket == ticket.Id && each.IsActive).ToList();
        IsExercised |= activeRivals.Count > 0 || homeUses.Count > 0;
        foreach (var (index, rival) in activeRivals.Index())
        {
            // Compare the rival with the home site.
            if (_usageTracker.FindUnexcusedUse(homeUses) is { } use && !AreAllUsesExempt(rival))
                return $"{use}, while {rival.Name} uses the ticket {ticket.Id}{DescribeUse(rival)}";

            // Compare the rival with each later rival.
            var laterRivals = activeRivals.Skip(index + 1);
            var other = laterRivals.FirstOrDefault(each => !AreAllUsesExempt(each) && !AreAllUsesExempt(rival));
            if (other is not null) return $"{rival.Name} and {other.Name} both use the ticket {ticket.Id}";
        }

        return null;

        // A rival that is only a simplified model has no exemptions.
        bool AreAllUsesExempt(IRivalSite rival) =>
            rival.Cluster is { } site && _usageTracker.FindUnexcusedUse(_usageTracker.ListUses(site, ticket)) is null;

        string DescribeUse(IRivalSite rival) =>
            rival.Cluster is { } site
                ? $": {_usageTracker.FindUnexcusedUse(_usageTracker.ListUses(site, ticket))}"
                : "";
    }
}
