using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariants, metrics and facts about fencing: which nodes were fenced, and whether that was needed.
/// </summary>
public static class FencingTestbed
{
    /// <summary>The invariant S2: a lost node is off before its resources are recovered elsewhere.</summary>
    public static Promise FenceFirst { get; } = new(
        "S2",
        "fence-before-takeover",
        FailureKind.Safety,
        "nothing is recovered from a node that may still run it",
        "A resource was started while a node that may still run it had power. It may have gone well this time. Look "
        + "for what made the starting node believe that the other one was off.",
        static truth => new FenceBeforeTakeoverChecker(truth))
    {
        Exemptions = [SwitchoverWithoutStopExemption.Definition],
    };

    /// <summary>The invariant L2: no node is fenced, and no resource is stopped, without need.</summary>
    public static Promise Thrifty { get; } = new(
        "L2",
        "no-needless-fencing",
        FailureKind.Liveness,
        "nothing is fenced or stopped without need",
        "A node was fenced that was well, or was fenced over and over, or a resource that was well was stopped. Look "
        + "for a stale decision.",
        static truth => truth is IServiceTruth serviceTruth ? new NeedlessFencingChecker(serviceTruth) : null)
    {
        Exemptions =
        [
            LossyLinkExemption.Definition, DegradedMemberExemption.Definition, FencedOnceMoreExemption.Definition,
            WaitsForAllExemption.Definition, QuorumMovedExemption.Definition, MissedChangeExemption.Definition,
            WeighedPlacementExemption.Definition, NotAdmittedExemption.Definition, CommandInDoubtExemption.Definition,
        ],
        WhyUnknown = "no report shows whether a node was well when it was fenced",
    };

    /// <summary>The metric of how long a fencing takes, from its first request to its confirmation.</summary>
    public static Metric FenceSeconds { get; } = Metric.ForOutages(
        "fence_seconds", "from the first request to cut a node to its being confirmed off", FenceTimes.ListCompleted,
        FenceTimes.ListIncludingUnfinished);

    /// <summary>The metric of how often nodes were fenced. The kind <c>Cut</c> is a node being cut off.</summary>
    public static Metric FencingCount { get; } = Metric.AtEnd(
        "fencing_count",
        MetricUnit.Count,
        "how many times a node was fenced in a run",
        static truth => [truth.Fencing.Entries.Count(entry => entry.Kind == FencingKind.Cut)]);

    /// <summary>
    /// Everything that fencing contributes to test runs, in the form in which the testbed registers it.
    /// </summary>
    public static TestbedSlice Slice { get; } = new("fencing")
    {
        Features = FencingFeatures.All,
        Promises = [FenceFirst, Thrifty],
        Metrics = [FenceSeconds, FencingCount],
        Probes = FencingProbes.All,
        Observes = [typeof(StorageChanged), typeof(AdmissionChanged), typeof(PeersIgnored)],
        Facts =
        [
            .. LiveFacts.Fencing,
            Fact.OfNode(
                "fence_attempts",
                "fence_attempts(alice): how often a switch was asked to cut it",
                static (facts, node) => facts.FenceAttempts(node)),
        ],
    };
}
