using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Which partition may act.</summary>
public static class QuorumTestbed
{
    public static Promise OnePrimary { get; } = new(
        "S3",
        "single-dc",
        FailureKind.Safety,
        "at most one partition has quorum",
        "Two partitions took decisions at once. Look at the votes that each side counted.",
        static truth => truth is IExactTruth exact ? new OnePrimary(exact)
            : truth.Cluster.Quorum.TwoNode ? null : new DisjointPartitions(truth))
    {
        Exemptions =
        [
            SharedExemptions.SplitPair, SharedExemptions.QuorumIgnored, SharedExemptions.FoundedAnew,
            SharedExemptions.SurvivorGivenUp, SharedExemptions.StateLost, SharedExemptions.StaleDecision,
            SharedExemptions.VotesInTransition, QuorumSuccession.ZonesNotStored,
        ],
        WhyUnknown = "of two nodes both may have quorum, and no report shows whether each had waited for the other",
    };

    public static TestbedSlice Slice { get; } = new("quorum")
    {
        Features = [.. QuorumFeatures.All, .. RuleFeatures.All],
        Promises = [OnePrimary],
        Observes = [typeof(HandoverWanted)],
        Probes = QuorumProbes.All,
        Facts = LiveFacts.Quorum,
    };
}
