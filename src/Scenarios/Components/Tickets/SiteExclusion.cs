using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>S16: at most one site holds an arbitrated ticket, or runs what needs it.</summary>
internal sealed class SiteExclusion(ITruth truth) : IChecker
{
    // By the name of a site.
    private readonly Dictionary<string, long> _clockSlowUntil = [];

    public static Exemption SlowClock { get; } = new(
        "slow-lease-clock",
        "Within the last `expire` plus `acquire-after` a node's clock stood still, or the arbiters' clocks were over "
        + "10 % faster.");

    public static Exemption DepartedHolder { get; } = new(
        "departed-holder",
        "A leaving node has stopped everything and was let go, but its daemon has not ended. It starts nothing again, "
        + "so a move does not wait for its lease. Covers only that lease, and no resource.");

    public Aspect Judges => truth.Cluster.ArbitratedTickets.Count > 0 ? Aspect.All : Aspect.None;

    public bool IsExercised { get; private set; }

    /// <summary>The instances that need the ticket, by the constraints alone.</summary>
    public static IEnumerable<(Resource Resource, NodeId Node, long Since)> Users(ITruth truth, string ticket) =>
        from each in truth.Cluster.Tickets
        where each.Ticket == ticket
        let owner = truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Resource)]
        from member in owner.Members
        where each.Resource == owner.Id || each.Resource == member.Id
        let role = each.Role == Role.Promoted ? truth.Promotion(member.Index) : truth.Resource(member.Index)
        from interval in role.Intervals
        where interval.Until < 0
        select (member, interval.Node, interval.From);

    public string? Look()
    {
        if (truth is not IServiceTruth { Tickets: { } sites } home) return null;
        foreach (var site in sites.Rivals.Select(each => each.Cluster).OfType<IServiceTruth>().Append(home))
            if (site.Tickets?.IsAnyClockSlow == true) _clockSlowUntil[site.Cluster.Name] = long.MaxValue;
            else if (_clockSlowUntil.GetValueOrDefault(site.Cluster.Name) == long.MaxValue)
                _clockSlowUntil[site.Cluster.Name] = truth.Now;
        return truth.Cluster.ArbitratedTickets.Select(each => Judge(each, home, sites)).OfType<string>()
            .FirstOrDefault();
    }

    /// <summary>Two sites may use a ticket only if an exemption covers each use at one of them.</summary>
    private string? Judge(ArbitratedTicket ticket, IServiceTruth home, ITicketTruth sites)
    {
        var here = UsesAt(home, ticket);
        var rivals = sites.Rivals.Where(each => each.Ticket == ticket.Id && each.IsActive).ToList();
        IsExercised |= rivals.Count > 0 || here.Count > 0;
        foreach (var (place, rival) in rivals.Index())
        {
            if (FindUncovered(here) is { } use && !IsCovered(rival))
                return $"{use}, while {rival.Name} uses the ticket {ticket.Id}{Why(rival)}";
            if (rivals.Skip(place + 1).FirstOrDefault(each => !IsCovered(each) && !IsCovered(rival)) is { } other)
                return $"{rival.Name} and {other.Name} both use the ticket {ticket.Id}";
        }

        return null;

        bool IsCovered(IRivalSite rival) => rival.Cluster is { } site && FindUncovered(UsesAt(site, ticket)) is null;

        string Why(IRivalSite rival) => rival.Cluster is { } site ? $": {FindUncovered(UsesAt(site, ticket))}" : "";
    }

    /// <summary>A site that is in the right needs no exemption, so none is counted unless all uses have one.</summary>
    private string? FindUncovered(List<(string What, Exemption? Why)> uses) =>
        uses.Find(each => each.Why is null).What ?? uses.Find(each => !truth.Exempts(each.Why)).What;

    private List<(string What, Exemption? Why)> UsesAt(IServiceTruth site, ArbitratedTicket ticket)
    {
        if (site.Tickets is not { } tickets) return [];
        var slowClock = _clockSlowUntil.TryGetValue(site.Cluster.Name, out var until)
            && until > truth.Now - ticket.Reservation.Ticks ? SlowClock : null;
        var stopsBegan = truth.Now - ticket.AcquireAfter.Ticks;
        return
        [
            .. from node in tickets.HoldersOf(ticket.Id)
               select ($"{site.Cluster.NameOf(node)} holds the lease",
                   slowClock ?? (site.IsLetGo(node) ? DepartedHolder : null)),
            .. from user in Users(site, ticket.Id)
               let wasResponsive = tickets.ResponsiveSince(user.Node) < Math.Max(user.Since, stopsBegan)
               select ($"{site.Cluster.NameOf(user.Node)} runs {user.Resource.Id}", slowClock
                   ?? (!wasResponsive ? SharedExemptions.FrozenNode
                       : site.MayBeStuck(user.Resource.Index, user.Node) ? RecoveryExemptions.FailedStop
                       : null)),
        ];
    }
}
