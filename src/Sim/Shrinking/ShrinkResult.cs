using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// The result of shrinking, which reduces a failing scenario to the smallest one that still fails in the same way.
/// </summary>
/// <param name="Text">The scenario file, which fails with the seed that it names.</param>
/// <param name="Seed">That seed.</param>
/// <param name="NeedsSearch">
/// Whether the failure needs, besides the seed, the order of inputs that a search chose.
/// </param>
/// <param name="Failure">The failure of the original run, which this scenario reproduces.</param>
/// <param name="Runs">How many simulated runs the shrinking took.</param>
/// <param name="IsMinimal">False if shrinking ran out of its budget, so that a smaller scenario may exist.</param>
public sealed record ShrinkResult(
    string Text,
    ulong Seed,
    bool NeedsSearch,
    Failure Failure,
    ShrinkSize Before,
    ShrinkSize After,
    int Runs,
    bool IsMinimal);

/// <summary>How large a run is.</summary>
/// <param name="Faults">The number of external actions: faults, and the actions that end them.</param>
public sealed record ShrinkSize(int Faults, int Nodes, int Resources, TimeSpan VirtualTime)
{
    internal static ShrinkSize Of(Scenario scenario, RunResult run) => new(
        run.Deeds.Count, scenario.Cluster.AllNodes.Count, scenario.Cluster.Resources.Count, run.VirtualTime);
}
