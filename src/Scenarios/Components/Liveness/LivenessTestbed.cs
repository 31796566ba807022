using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>What the nodes find of their networks.</summary>
public static class LivenessTestbed
{
    private const string Impaired = "impaired links";

    public static TestbedSlice Slice { get; } = new("liveness")
    {
        Observes = [typeof(NetworksJudged)],
        Story = [new("networks", "liveness", Impaired, static count => $"finds {count} of its links impaired")],
        Facts =
        [
            Fact.OfNode(
                "impaired",
                "impaired(alice): how many links to the peers that it hears are lossy or down, counted by network",
                static (facts, node) => (int)(facts.StatusOf(node, "liveness")?.NumberOf(Impaired) ?? 0)),
        ],
    };
}
