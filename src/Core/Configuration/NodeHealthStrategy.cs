using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>Which nodes run no resources, by what is said of their health.</summary>
public enum NodeHealthStrategy
{
    None,

    /// <summary>Nodes with anything red.</summary>
    MigrateOnRed,

    /// <summary>Nodes with anything yellow or red.</summary>
    OnlyGreen,

    /// <summary>The sum of a base and of all that is said of a node adds to the score of each resource there.</summary>
    Progressive,

    /// <summary>The same without the base, as <c>crm_simulate</c> 2.1 has it.</summary>
    Custom,
}

/// <summary>The properties <c>node-health-base</c>, <c>-red</c>, <c>-yellow</c> and <c>-green</c>.</summary>
public sealed record HealthScores(int Base, int Red, int Yellow, int Green)
{
    public static HealthScores Default { get; } = new(0, Score.MinusInfinity, 0, 0);

    /// <summary>Those that differ from their default, with the names of their properties.</summary>
    public IEnumerable<(string Name, int Score)> Given =>
        Named.Zip(Default.Named).Where(each => each.First != each.Second).Select(each => each.First);

    private (string Name, int Score)[] Named =>
    [
        ("node-health-base", Base), ("node-health-red", Red), ("node-health-yellow", Yellow),
        ("node-health-green", Green),
    ];

    /// <param name="score">Gives a property by its name, or else the default that it is passed.</param>
    public static HealthScores Read(Func<string, int, int> score)
    {
        var all = Array.ConvertAll(Default.Named, each => score(each.Name, each.Score));
        return new HealthScores(all[0], all[1], all[2], all[3]);
    }
}

public static class NodeHealthStrategies
{
    public static IReadOnlyList<(string Word, NodeHealthStrategy Strategy)> All { get; } =
    [
        ("none", NodeHealthStrategy.None), ("migrate-on-red", NodeHealthStrategy.MigrateOnRed),
        ("only-green", NodeHealthStrategy.OnlyGreen), ("progressive", NodeHealthStrategy.Progressive),
        ("custom", NodeHealthStrategy.Custom),
    ];

    public static string Word(this NodeHealthStrategy strategy) => All.First(each => each.Strategy == strategy).Word;

    /// <summary>Whether that property of <see cref="HealthScores"/> has a say.</summary>
    public static bool Counts(this NodeHealthStrategy strategy, string name) =>
        strategy == NodeHealthStrategy.Progressive
        || (strategy == NodeHealthStrategy.Custom && name != "node-health-base");
}
