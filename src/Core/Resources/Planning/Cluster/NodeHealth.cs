using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>What a node's health attributes (<c>#health-...</c>) do to the score of every resource there.</summary>
internal sealed class NodeHealth(ClusterOptions options)
{
    public int ScoreOf(Values attributes)
    {
        Invariant.That(options.HealthStrategy != "none");
        return Of(attributes).Select(attribute => ScoreOf(attribute.Value))
            .Aggregate(options.HealthStrategy == "progressive" ? options.HealthBase : 0, Score.Add);
    }

    /// <summary>The attributes that count against the node, for people.</summary>
    public string Complaints(Values attributes) => string.Join(
        " and ", Of(attributes).Where(each => ScoreOf(each.Value) < 0).Select(each => $"{each.Key}={each.Value}"));

    private static IEnumerable<KeyValuePair<string, string>> Of(Values attributes) =>
        attributes.All.Where(attribute => attribute.Key.StartsWith("#health", StringComparison.Ordinal));

    private int ScoreOf(string value) => options.HealthStrategy switch
    {
        "migrate-on-red" => value == "red" ? Score.MinusInfinity : 0,
        "only-green" => value is "red" or "yellow" ? Score.MinusInfinity : 0,
        _ => options.HealthScore(value),
    };
}
