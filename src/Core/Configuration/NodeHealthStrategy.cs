using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>How the health attributes of a node affect the placement of resources on it.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NodeHealthStrategy
{
    None,

    /// <summary>A node with any red attribute runs no resources.</summary>
    MigrateOnRed,

    /// <summary>A node with any yellow or red attribute runs no resources.</summary>
    OnlyGreen,

    /// <summary>
    /// A base score and the scores of all of a node's health attributes are added to the score of each resource there.
    /// </summary>
    Progressive,

    /// <summary>Like <c>Progressive</c> but without the base score, as in <c>crm_simulate</c> 2.1.</summary>
    Custom,
}

/// <summary>The properties <c>node-health-base</c>, <c>-red</c>, <c>-yellow</c> and <c>-green</c>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HealthScores(int Base, int Red, int Yellow, int Green)
{
    public static HealthScores Default { get; } = new(Base: 0, Score.MinusInfinity, Yellow: 0, Green: 0);

    /// <summary>The scores that differ from their defaults, with the names of their properties.</summary>
    public IEnumerable<(string Name, int Score)> Given =>
        NamedScores.Zip(Default.NamedScores).Where(each => each.First != each.Second).Select(each => each.First);

    private (string Name, int Score)[] NamedScores =>
    [
        ("node-health-base", Base), ("node-health-red", Red), ("node-health-yellow", Yellow),
        ("node-health-green", Green),
    ];

    /// <summary>Reads the four scores from the cluster's properties.</summary>
    /// <param name="score">Returns the value of the named property, or else the default that it is passed.</param>
    public static HealthScores Read(Func<string, int, int> score)
    {
        var scores = Array.ConvertAll(Default.NamedScores, each => score(each.Name, each.Score));
        return new HealthScores(scores[0], scores[1], scores[2], scores[3]);
    }
}

/// <summary>The names of the health strategies in the cluster file, and the scores that each uses.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class NodeHealthStrategies
{
    public static IReadOnlyList<(string Word, NodeHealthStrategy Strategy)> All { get; } =
    [
        ("none", NodeHealthStrategy.None), ("migrate-on-red", NodeHealthStrategy.MigrateOnRed),
        ("only-green", NodeHealthStrategy.OnlyGreen), ("progressive", NodeHealthStrategy.Progressive),
        ("custom", NodeHealthStrategy.Custom),
    ];

    /// <summary>Returns the strategy's name in the cluster file.</summary>
    public static string Word(this NodeHealthStrategy strategy) => All.First(each => each.Strategy == strategy).Word;

    /// <summary>Whether the strategy uses the named property of <see cref="HealthScores"/>.</summary>
    public static bool Counts(this NodeHealthStrategy strategy, string name) =>
        strategy == NodeHealthStrategy.Progressive
        || (strategy == NodeHealthStrategy.Custom && name != "node-health-base");
}
