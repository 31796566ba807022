namespace Ocf.Configuration;

/// <summary>
/// A ticket that arbiters lease to one of several clusters at a time (paper 4.2.4); times are named as in booth(8).
/// </summary>
/// <param name="Sites">
/// The names of the clusters that may hold the ticket, in the order in which they try to acquire it.
/// </param>
/// <param name="Expire">How long a lease lasts, from the request that obtained it.</param>
/// <param name="AcquireAfter">The time that a site has to stop its resources after its lease has expired.</param>
/// <param name="RenewalFreq">The age at which a lease is renewed.</param>
internal sealed record ArbitratedTicket(
    string Id, IReadOnlyList<string> Sites, IReadOnlyList<ArbiterAddress> Arbiters, TimeSpan Expire,
    TimeSpan AcquireAfter, TimeSpan RenewalFreq)
{
    /// <summary>The maximum number of arbitrated tickets in a cluster.</summary>
    public const int MaxCount = 16;

    public const int MaxSites = 8;
    public const int MaxNameLength = 63;

    /// <summary>By how many percent an arbiter's clock may run faster than any node's clock.</summary>
    public const int MaxDriftPercent = 10;

    public static readonly TimeSpan DefaultDuration = TimeSpan.FromMinutes(1);
    public static readonly TimeSpan MaxDuration = TimeSpan.FromDays(1);

    /// <summary>The number of arbiters that form a majority.</summary>
    public int Majority => Arbiters.Count / 2 + 1;

    /// <summary>
    /// How often a node asks the arbiters, and how long it waits for an answer. It is at most 2 s, and short enough for
    /// three attempts at a renewal before the lease expires.
    /// </summary>
    public TimeSpan PollInterval
    {
        get
        {
            var renewalWindow = Expire - RenewalFreq;
            // Polling four times in that window leaves room for three whole attempts.
            var ticks = Math.Min(RenewalFreq.Ticks, renewalWindow.Ticks / 4);
            return new(Math.Min(2 * TimeSpan.TicksPerSecond, ticks));
        }
    }

    /// <summary>
    /// How long after a renewal an arbiter refuses the other sites, by its own clock: the lease and the time to stop
    /// resources, extended by the margin for an arbiter's clock that runs fast.
    /// </summary>
    public TimeSpan ReservationTime => new((Expire + AcquireAfter).Ticks * (100 + MaxDriftPercent) / 100);

    /// <summary>
    /// Whether an arbiter treats both definitions as the same ticket: they have the same id, the same sites in any
    /// order, and the same number of arbiters.
    /// </summary>
    public bool IsSameAs(ArbitratedTicket other) => Id == other.Id && Arbiters.Count == other.Arbiters.Count
        && Sites.Count == other.Sites.Count && Sites.All(other.Sites.Contains);

    /// <summary>The time that a restarted node has to find its peers and a lease, before it stops resources.</summary>
    public TimeSpan GetRestartGrace(TimingOptions timing) => 2 * timing.Token + timing.Consensus + 2 * PollInterval;
}
