using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts some invariants when a scenario injects a fault that no cluster can tolerate. Such a fault gives the nodes
/// false information that they cannot detect. A violation of an exempted invariant then fails the run only if the
/// scenario names that invariant.
/// </summary>
/// <param name="Lie">Describes the false information, and why no node can detect it.</param>
/// <param name="Fault">Returns whether the verb of a step injects this fault.</param>
/// <param name="Excuses">Returns whether an invariant is exempted, because it depends on that information.</param>
public sealed record Excuse(string Lie, Predicate<Verb> Fault, Predicate<Promise> Excuses)
{
    /// <summary>The name of the exemption in reports.</summary>
    public string Name { get; init; } = "fault-budget";

    /// <summary>Selects the clusters in which the exemption applies, or null for all.</summary>
    public Predicate<ClusterConfiguration>? Where { get; init; }

    /// <summary>A further condition that must hold when the invariant is violated, or null for none.</summary>
    internal Predicate<ITruth>? AppliesWhen { get; init; }

    /// <summary>Tests whether the fault is over, once all nodes have settled after it. Null if it never ends.</summary>
    internal Predicate<ITruth>? IsRepaired { get; init; }
}
