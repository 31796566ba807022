using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts some invariants under a fault that no cluster can tolerate, because it gives the nodes false information
/// that they cannot detect. Violating such an invariant is then beyond the fault budget and is no failure, unless the
/// scenario names the invariant.
/// </summary>
/// <param name="Lie">Describes the false information, and why no node can detect it.</param>
/// <param name="Fault">Tests whether the verb of a step is this fault.</param>
/// <param name="Excuses">Tests whether an invariant depends on the falsified information.</param>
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
