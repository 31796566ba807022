using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>The swarm features that vary votes and quorum policies.</summary>
/// <remarks>
/// A feature is an option that a swarm adds to one in <c>OneIn</c> of its generated scenarios. A trait adds nothing: it
/// only names a property that a generated cluster may already have, so that coverage can be counted.
/// </remarks>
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
        // A cluster with all kinds of object has options that may need fencing and quorum, so it always gets "demote".
        new("no-quorum-policy", OneIn: 10, draft => draft.SetProperty(
            "no-quorum-policy", draft.HasAdvancedObjects ? "demote" : draft.ChooseOneOf("demote", "fence", "ignore"))),
    ];
}
