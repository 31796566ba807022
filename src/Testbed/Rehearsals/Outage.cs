using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>Why a service is still down when its run ends.</summary>
internal enum OutageCause
{
    None,
    NoNode,
    NoQuorum,
    LostRace,
    Unfenced,
    NotStarted,
    Recurs,

    /// <summary>The configuration allows it on none of the remaining nodes.</summary>
    Confined,

    /// <summary>It has not run before the fault either, although it does with other seeds.</summary>
    NeverRan,
}

/// <summary>What one run did to one service.</summary>
/// <param name="Homes">Where it served just before the fault.</param>
/// <param name="Spans">When it was down, in ticks.</param>
internal sealed record Outage(
    RehearsalCell Cell, RehearsedService Service, ulong Seed, NodeSet Homes, TimeSpan FaultAt,
    (long From, long Until)[] Spans)
{
    public OutageCause Cause { get; init; }

    /// <summary>What the status says of a service that is still down.</summary>
    public string? Obstacle { get; init; }

    /// <summary>The first safety invariant that the run violated.</summary>
    public PromiseResult? BrokenInRun { get; init; }

    /// <summary>The first one that this service is blamed for.</summary>
    public PromiseResult? Broken { get; init; }

    /// <summary>The nodes that could still run something at the end.</summary>
    public NodeSet Remaining { get; init; }

    public bool WasFenced { get; init; }

    /// <summary>A reset node that rejoins ends the wait for its watchdog.</summary>
    public bool AwaitedBoot { get; init; }

    public bool IsLost => Cause != OutageCause.None;

    public TimeSpan Downtime => new(Spans.Sum(span => span.Until - span.From));

    /// <summary>Orders outages, the worst last.</summary>
    public (bool, TimeSpan) Severity => (Broken is not null, IsLost ? TimeSpan.MaxValue : Downtime);

    /// <summary>
    /// A violation may belong to no measured service, as a lost change of the configuration does. The fault must not
    /// pass as safe then, so all services of that run show it.
    /// </summary>
    /// <param name="outages">All of one fault.</param>
    public static IEnumerable<Outage> Accounted(IReadOnlyList<Outage> outages) =>
        outages.Any(each => each.Broken is not null)
            ? outages
            : outages.Select(each => each with { Broken = each.BrokenInRun });
}
