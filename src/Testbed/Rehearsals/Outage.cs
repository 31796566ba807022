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

/// <summary>The effect of one run of a rehearsal on one service: when the service was down, and why.</summary>
/// <param name="Cell">The simulated case to which the run belongs: one fault on one node.</param>
/// <param name="NodesBeforeFault">The nodes on which the service ran just before the fault.</param>
/// <param name="DownSpans">The intervals in which the service was down, in ticks.</param>
internal sealed record Outage(
    RehearsalCell Cell, RehearsedService Service, ulong Seed, NodeSet NodesBeforeFault, TimeSpan FaultAt,
    (long From, long Until)[] DownSpans)
{
    /// <summary>Why the service has not recovered; <see cref="OutageCause.None"/> if it has.</summary>
    public OutageCause Cause { get; init; }

    /// <summary>The explanation that the cluster's status gives for a service that is still down; else null.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The first safety invariant that the run violated, whichever service is to blame; or null.</summary>
    public PromiseResult? FirstViolationInRun { get; init; }

    /// <summary>The first violated invariant that this service is blamed for; or null.</summary>
    public PromiseResult? BlamedViolation { get; init; }

    /// <summary>The nodes that could still run something at the end.</summary>
    public NodeSet RemainingNodes { get; init; }

    public bool WasFenced { get; init; }

    /// <summary>
    /// Whether a node finished booting while the service was down. The downtime may then depend on the boot time,
    /// because the wait for a node's watchdog ends as soon as the node rejoins after its reset.
    /// </summary>
    public bool AwaitedBoot { get; init; }

    /// <summary>Whether the service has failed to recover by the end of the run.</summary>
    public bool IsLost => Cause != OutageCause.None;

    public TimeSpan Downtime => new(DownSpans.Sum(span => span.Until - span.From));

    /// <summary>
    /// A sort key by which the worst outage comes last. A violated invariant is worst, then a service that does not
    /// recover, then the longest downtime.
    /// </summary>
    public (bool, TimeSpan) Severity => (BlamedViolation is not null, IsLost ? TimeSpan.MaxValue : Downtime);

    /// <summary>
    /// If no service is blamed for a violated invariant, blames each violation on all services of its run. Some
    /// violations concern no service, such as a lost configuration change, and the fault would otherwise pass as safe.
    /// </summary>
    /// <param name="outages">All outages of one fault.</param>
    public static IEnumerable<Outage> AttributeViolations(IReadOnlyList<Outage> outages) =>
        outages.Any(each => each.BlamedViolation is not null)
            ? outages
            : outages.Select(each => each with { BlamedViolation = each.FirstViolationInRun });
}
