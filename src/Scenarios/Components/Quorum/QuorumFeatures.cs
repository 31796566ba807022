using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>The swarm features that vary votes and quorum policies.</summary>
internal static class QuorumFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        Feature.CreateTrait("a pair", cluster => cluster.Quorum.TwoNode),
        Feature.CreateTrait("wait-for-all", cluster => cluster.Quorum.WaitForAll),
        Feature.CreateTrait("remote nodes", cluster => !cluster.RemoteNodes.IsEmpty),
        Feature.CreateTrait("unequal votes", cluster => cluster.Nodes.Any(node => node.Votes > 1)) with
        {
            Excludes = Feature.PairFeatureNames,
        },
        Feature.CreateTrait(
            "resources that outlast quorum",
            cluster => cluster.Properties.NoQuorumPolicy is NoQuorumPolicy.Freeze or NoQuorumPolicy.Demote),
        new("no-quorum-policy", OneIn: 10, draft => draft.SetProperty(
            "no-quorum-policy", draft.HasAllObjects ? "demote" : draft.OneOf("demote", "fence", "ignore"))),
    ];
}
