using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>Checks S16: at most one site holds an arbitrated ticket, or runs the resources that need it.</summary>
internal sealed class SiteExclusion(ITruth truth) : IChecker
{
    private readonly TicketUses _uses = new(truth);

    public Aspect Judges => truth.Cluster.ArbitratedTickets.Count > 0 ? Aspect.All : Aspect.None;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        var isNeeded = truth.Cluster.ArbitratedTickets.Count > 0;
        if (truth.ExactFor("which site holds a ticket", isNeeded) is not { Tickets: { } sites } home) return null;
        foreach (var site in sites.Rivals.Select(each => each.Cluster).OfType<IServiceTruth>().Append(home))
            _uses.Observe(site);
        return truth.Cluster.ArbitratedTickets.Select(each => Judge(each, home, sites)).OfType<string>()
            .FirstOrDefault();
    }

    /// <summary>
    /// Reports two sites that use the ticket at once, unless exemptions excuse all uses at one of them. The home site
    /// is the scenario's own cluster, and the rivals are the other sites.
    /// </summary>
    private string? Judge(ArbitratedTicket ticket, IServiceTruth home, ITicketTruth sites)
    {
        var here = _uses.At(home, ticket);
        var rivals = sites.Rivals.Where(each => each.Ticket == ticket.Id && each.IsActive).ToList();
        IsExercised |= rivals.Count > 0 || here.Count > 0;
        foreach (var (place, rival) in rivals.Index())
        {
            if (_uses.FindUncovered(here) is { } use && !IsCovered(rival))
                return $"{use}, while {rival.Name} uses the ticket {ticket.Id}{Why(rival)}";
            if (rivals.Skip(place + 1).FirstOrDefault(each => !IsCovered(each) && !IsCovered(rival)) is { } other)
                return $"{rival.Name} and {other.Name} both use the ticket {ticket.Id}";
        }

        return null;

        bool IsCovered(IRivalSite rival) =>
            rival.Cluster is { } site && _uses.FindUncovered(_uses.At(site, ticket)) is null;

        string Why(IRivalSite rival) =>
            rival.Cluster is { } site ? $": {_uses.FindUncovered(_uses.At(site, ticket))}" : "";
    }
}
