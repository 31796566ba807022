using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Declares the invariant, swarm features and facts about quorum, which decides which partition may act.
/// </summary>
public static class QuorumTestbed
{
    public static Promise OnePrimary { get; } = new(
        "S3",
        "single-dc",
        FailureKind.Safety,
        "at most one partition has quorum",
        "Two partitions took decisions at once. Look at the votes that each side counted.",
        static truth => truth switch
        {
            IServiceTruth exact => new SingleQuorumChecker(exact),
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

    public static TestbedSlice Slice { get; } = new("quorum")
    {
        Features = [.. QuorumFeatures.All, .. QuorumRuleFeatures.All],
        Promises = [OnePrimary],
        Observes = [typeof(HandoverWanted)],
        Probes = QuorumProbes.All,
        Facts = LiveFacts.Quorum,
    };
}
