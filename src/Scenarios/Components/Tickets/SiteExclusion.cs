using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>S16: at most one site holds an arbitrated ticket, or runs what needs it.</summary>
internal sealed class SiteExclusion(ITruth truth) : IChecker
{
    private long? _clockSlowUntil;

    public static Exemption SlowClock { get; } = new(
        "slow-lease-clock",
        "Within the last `expire` plus `acquire-after` a node's clock stood still, or the arbiters' clocks were over "
        + "10 % faster.");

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
        if (truth is not IServiceTruth { Tickets: { } sites }) return null;
        if (sites.IsAnyClockSlow) _clockSlowUntil = long.MaxValue;
        else if (_clockSlowUntil == long.MaxValue) _clockSlowUntil = truth.Now;
        return truth.Cluster.ArbitratedTickets.Select(each => Judge(each, sites)).OfType<string>().FirstOrDefault();
    }

    private string? Judge(ArbitratedTicket ticket, ITicketTruth sites)
    {
        var holders = sites.HoldersOf(ticket.Id);
        var rivals = sites.Rivals.Where(each => each.Ticket == ticket.Id && each.IsActive).ToList();
        IsExercised |= rivals.Count > 0 || !holders.IsEmpty;
        if (rivals is [var one, var other, ..]) return $"{one.Name} and {other.Name} both use the ticket {ticket.Id}";
        if (rivals is not [{ Name: var rival }]) return null;
        var wasClockSlow = _clockSlowUntil > truth.Now - ticket.Reservation.Ticks;
        if (!holders.IsEmpty && !Grant(wasClockSlow, SlowClock))
            return $"{truth.Cluster.NameOf(holders.Lowest)} holds the ticket {ticket.Id}, which {rival} uses";
        var stopsBegan = truth.Now - ticket.AcquireAfter.Ticks;
        foreach (var (resource, node, since) in Users(truth, ticket.Id))
            if (!Grant(wasClockSlow, SlowClock)
                && !Grant(!(sites.ResponsiveSince(node) < Math.Max(since, stopsBegan)), SharedExemptions.FrozenNode)
                && !Grant(truth.MayBeStuck(resource.Index, node), RecoveryExemptions.FailedStop))
                return $"{truth.Cluster.NameOf(node)} runs {resource.Id}, while {rival} uses the ticket {ticket.Id}";
        return null;
    }

    private bool Grant(bool applies, Exemption exemption) => applies && truth.Exemptions.Grant(exemption);
}
