using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>What the nodes find of their networks.</summary>
public static class LivenessTestbed
{
    public static TestbedSlice Slice { get; } = new("liveness")
    {
        Features = LivenessFeatures.All,
        Observes = [typeof(NetworksJudged)],
        Facts = LiveFacts.Liveness,
    };
}
