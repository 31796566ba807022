using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>Why a service is still down when its run ends.</summary>
internal enum OutageCause
{
    /// <summary>The service is up.</summary>
    None,

    /// <summary>No node is left that has power and a network.</summary>
    NoNode,

    NoQuorum,

    /// <summary>Only an unplugged node has quorum, so no reachable node can take over.</summary>
    LostRace,

    /// <summary>No device confirms that the lost node is off.</summary>
    Unfenced,

    /// <summary>The cluster does not start the service, and none of the other causes applies.</summary>
    NotStarted,

    /// <summary>The service comes back, but goes down again and again.</summary>
    Recurs,

    /// <summary>The configuration allows the service on none of the remaining nodes.</summary>
    Confined,

    /// <summary>The service did not run before the fault either, although it does with other seeds.</summary>
    NeverRan,
}

/// <summary>The effect of one run on one service.</summary>
/// <param name="NodesBeforeFault">The nodes on which the service ran just before the fault.</param>
/// <param name="Spans">The intervals in which the service was down, in ticks.</param>
internal sealed record Outage(
    RehearsalCell Cell, RehearsedService Service, ulong Seed, NodeSet NodesBeforeFault, TimeSpan FaultAt,
    (long From, long Until)[] Spans)
{
    public OutageCause Cause { get; init; }

    /// <summary>What the status says of a service that is still down.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The first safety invariant that the run violated.</summary>
    public PromiseResult? BrokenInRun { get; init; }

    /// <summary>The first violated invariant that this service is blamed for.</summary>
    public PromiseResult? Broken { get; init; }

    /// <summary>The nodes that could still run something at the end.</summary>
    public NodeSet Remaining { get; init; }

    public bool WasFenced { get; init; }

    /// <summary>
    /// Whether the downtime included a boot. A reset node that rejoins ends the wait for its watchdog.
    /// </summary>
    public bool AwaitedBoot { get; init; }

    public bool IsLost => Cause != OutageCause.None;

    public TimeSpan Downtime => new(Spans.Sum(span => span.Until - span.From));

    /// <summary>A sort key for outages, by which the worst comes last.</summary>
    public (bool, TimeSpan) Severity => (Broken is not null, IsLost ? TimeSpan.MaxValue : Downtime);

    /// <summary>
    /// Attributes a violation to all services of its run if no measured service is blamed for any, as with a lost
    /// configuration change. Otherwise the fault would pass as safe.
    /// </summary>
    /// <param name="outages">All outages of one fault.</param>
    public static IEnumerable<Outage> AttributeViolations(IReadOnlyList<Outage> outages) =>
        outages.Any(each => each.Broken is not null)
            ? outages
            : outages.Select(each => each with { Broken = each.BrokenInRun });
}
