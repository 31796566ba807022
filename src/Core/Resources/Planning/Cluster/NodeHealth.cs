using Ocf.Configuration;

namespace Ocf.Resources.Scheduling;

/// <summary>Computes the score that a node's health attributes (<c>#health-...</c>) add to every resource.</summary>
internal sealed class NodeHealth(ClusterOptions options)
{
    private HealthScores Scores => options.HealthScores;

    /// <summary>Returns the total score, and a reason that lists the attributes with negative scores.</summary>
    public (int Score, Reason Reason) Evaluate(Values attributes)
    {
        var healthAttributes =
            attributes.All.Where(each => each.Key.StartsWith("#health", StringComparison.Ordinal)).ToList();
        var baseScore = options.HealthStrategy == NodeHealthStrategy.Progressive ? Scores.Base : 0;
        var score = healthAttributes.Select(each => GetScore(each.Value)).Aggregate(baseScore, Score.Add);
        var negativeAttributes =
            from each in healthAttributes where GetScore(each.Value) < 0 select $"{each.Key}={each.Value}";
        return (score,
            new(ReasonKind.Health, string.Join(" and ", negativeAttributes.DefaultIfEmpty("too little health"))));
    }

    private int GetScore(string value) => options.HealthStrategy switch
    {
        NodeHealthStrategy.MigrateOnRed => value == "red" ? Score.MinusInfinity : 0,
        NodeHealthStrategy.OnlyGreen => value is "red" or "yellow" ? Score.MinusInfinity : 0,
        _ => value switch
        {
            "red" => Scores.Red,
            "yellow" => Scores.Yellow,
            "green" => Scores.Green,
            _ => Written.Score(value),
        },
    };
}
