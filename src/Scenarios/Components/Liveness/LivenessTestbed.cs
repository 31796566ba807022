using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>What the nodes find of their networks.</summary>
public static class LivenessTestbed
{
    public static TestbedSlice Slice { get; } = new("liveness")
    {
        Features = LivenessFeatures.All,
        Observes = [typeof(NetworksJudged)],
        Facts =
        [
            Fact.OfNode(
                "impaired",
                "impaired(alice): how many links to the peers that it hears are lossy or down, counted by network",
                static (facts, node) => (int)(facts.StatusOf(node, "liveness")?.NumberOf("impaired links") ?? 0)),
        ],
    };
}
