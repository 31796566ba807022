using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Exempts a ticket lease if a clock has recently exceeded the drift limit that leases rely on.</summary>
internal sealed class SlowLeaseClockExemption(ITruth truth)
{
    private const long StillSlow = long.MaxValue;

    // By site name: until when a clock of that site was slow.
    private readonly Dictionary<string, long> _slowUntil = [];

    public static Exemption Definition { get; } = new(
        "slow-lease-clock",
        "Within the last `expire` plus `acquire-after` a node's clock stood still, or the arbiters' clocks were over "
        + "10 % faster.");

    public void RecordSlowClocks(IServiceTruth site)
    {
        var name = site.Cluster.Name;
        if (site.Tickets?.IsAnyClockSlow == true) _slowUntil[name] = StillSlow;
        else if (_slowUntil.GetValueOrDefault(name) == StillSlow) _slowUntil[name] = truth.Now;
    }

    /// <summary>
    /// For invariant S16 (one-site): returns whether a clock of the site was slow within the ticket's reservation
    /// period.
    /// </summary>
    public bool Covers(IServiceTruth site, ArbitratedTicket ticket) =>
        _slowUntil.TryGetValue(site.Cluster.Name, out var slowUntil)
            && slowUntil > truth.Now - ticket.ReservationTime.Ticks;
}
