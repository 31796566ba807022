using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>What a node's health attributes (<c>#health-...</c>) do to the score of every resource there.</summary>
internal sealed class NodeHealth(ClusterOptions options)
{
    public int ScoreOf(Node node)
    {
        Invariant.That(options.HealthStrategy != "none");
        var scores = node.Attributes.All
            .Where(attribute => attribute.Key.StartsWith("#health", StringComparison.Ordinal))
            .Select(attribute => ScoreOf(attribute.Value));
        return scores.Aggregate(options.HealthStrategy == "progressive" ? options.HealthBase : 0, Score.Add);
    }

    private int ScoreOf(string value) => options.HealthStrategy switch
    {
        "migrate-on-red" => value == "red" ? Score.MinusInfinity : 0,
        "only-green" => value is "red" or "yellow" ? Score.MinusInfinity : 0,
        _ => options.HealthScore(value),
    };
}
