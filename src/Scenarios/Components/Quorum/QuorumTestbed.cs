using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariant, swarm features and facts about quorum, which decides which partition may act.
/// </summary>
public static class QuorumTestbed
{
    /// <summary>The invariant S3 (single-dc): at most one partition has quorum, and so a coordinator.</summary>
    public static Promise OnePrimary { get; } = new(
        "S3",
        "single-dc",
        FailureKind.Safety,
        "at most one partition has quorum",
        "Two partitions took decisions at once. Look at the votes that each side counted.",
        // Choose the checker. The simulator (IServiceTruth) knows exactly who has quorum. Elsewhere only the nodes'
        // reports are known. They cannot judge a two-node cluster, so it gets no checker, and WhyUnknown says why.
        static truth => truth switch
        {
            IServiceTruth simulatorTruth => new SingleQuorumChecker(simulatorTruth),
            { Cluster.Quorum.TwoNode: true } => null,
            _ => new ReportedQuorumChecker(truth),
        })
    {
        Exemptions =
        [
            SplitPairExemption.Definition, QuorumIgnoredExemption.Definition, FoundedAnewExemption.Definition,
            SurvivorGivenUpExemption.Definition, ReplicatedStateLostExemption.Definition,
            StaleDecisionExemption.Definition, VotesInTransitionExemption.Definition,
            ZonesNotStoredExemption.Definition,
        ],
        WhyUnknown = "of two nodes both may have quorum, and no report shows whether each had waited for the other",
    };

    /// <summary>What the quorum component adds to the testbed.</summary>
    public static TestbedSlice Slice { get; } = new("quorum")
    {
        Features = [.. QuorumFeatures.All, .. QuorumRuleFeatures.All],
        Promises = [OnePrimary],
        Observes = [typeof(HandoverWanted)],
        Probes = QuorumProbes.All,
        Facts = LiveFacts.Quorum,
    };
}
