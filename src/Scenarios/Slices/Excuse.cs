using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// A fault under which no cluster can keep some invariants, because it tells a lie that nothing can see through. A
/// broken one of them is then no failure (the fault budget), unless the scenario names it.
/// </summary>
/// <param name="Lie">What is untrue, and why no node can know.</param>
/// <param name="Fault">Whether a step of a scenario is that fault.</param>
/// <param name="Excuses">Whether that invariant rests on what is untrue.</param>
public sealed record Excuse(string Lie, Predicate<Verb> Fault, Predicate<Promise> Excuses)
{
    /// <summary>Its name as an exemption, in reports.</summary>
    public string Name { get; init; } = "fault-budget";

    /// <summary>The clusters in which it does; null for all.</summary>
    public Predicate<ClusterConfiguration>? Where { get; init; }

    /// <summary>What else must have happened when the invariant breaks; null for nothing.</summary>
    internal Predicate<ITruth>? When { get; init; }

    /// <summary>Whether the fault is over, once all nodes have been at rest after it; null for never.</summary>
    internal Predicate<ITruth>? IsRepaired { get; init; }
}
