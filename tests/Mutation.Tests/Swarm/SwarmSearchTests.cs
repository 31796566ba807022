namespace Ocf.Tests;

/// <summary>A directed scenario knows its mutant. That the swarm finds the mutant blindly takes a search.</summary>
[ReleaseOnly]
public sealed class SwarmSearchTests
{
    private static readonly Lazy<SwarmSearch> Search = new(() => new SwarmSearch(BlindSearch.MostRuns));

    [Fact]
    public void Of_twenty_mistakes_at_least_twelve_are_found()
    {
        Assert.Equal(20, SwarmTable.Mistakes.Mutants.Count);
        Assert.InRange(SwarmTable.Mistakes.Wanted.Count, 12, 20);
        AssertFound(SwarmTable.Mistakes.Swarm, SwarmTable.Mistakes.Wanted);
    }

    [Fact]
    public void Each_reverted_fix_is_found() => AssertFound(SwarmTable.Fixes.Swarm, SwarmTable.Fixes.Mutants);

    [Fact]
    public void Each_mistake_in_a_quorum_rule_is_found() =>
        AssertFound(SwarmTable.Rules.Swarm, SwarmTable.Rules.Mutants);

    [Fact]
    public void Each_rule_of_identity_is_found() => AssertFound(SwarmTable.Identity.Swarm, SwarmTable.Identity.Wanted);

    [Fact]
    public void Each_rule_of_order_is_found() =>
        AssertFound(SwarmTable.Constraints.Swarm, SwarmTable.Constraints.Mutants);

    private static void AssertFound(string swarm, IReadOnlyList<SwarmMutant> mutants)
    {
        var found = Search.Value.FindWithHints(swarm, mutants).Select(row => row.Id);
        var lost = mutants.Select(mutant => mutant.Id).Except(found).ToList();
        Assert.True(lost.Count == 0, $"none of {BlindSearch.MostRuns} seeds shows {string.Join(", ", lost)}");
    }
}
