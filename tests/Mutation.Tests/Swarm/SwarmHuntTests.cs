namespace Ocf.Tests;

/// <summary>The swarms find the hand-made mutants, with the seeds in their reports.</summary>
public sealed class SwarmHuntTests
{
    private static readonly Lazy<SwarmHunt> Hunt = new(() => new SwarmHunt(MutatedCore.Image));

    public static TheoryData<string> Found =>
        [.. SwarmTable.All.SelectMany(table => table.Read()).Where(row => row.IsFound).Select(row => row.Id)];

    [Theory, MemberData(nameof(Found))]
    public void A_mutant_is_found_again(string id)
    {
        var mutant = SwarmHunt.Mutants.Single(each => each.Id == id);
        var table = SwarmTable.All.Single(each => each.Mutants.Contains(mutant));
        var row = table.Read().Single(each => each.Id == id);
        new StoredSeed(id, row.Runs, row.Trace).Check(
            seed => Hunt.Value.Try(table.Swarm, seed, [mutant]).Count > 0,
            seed => Hunt.Value.TraceOf(table.Swarm, seed));
    }

    [Fact]
    public void Of_twenty_mutants_at_least_twelve_are_found()
    {
        var rows = SwarmTable.Mistakes.Read();
        Assert.Equal(SwarmTable.Mistakes.Mutants.Select(mutant => mutant.Id), rows.Select(row => row.Id));
        Assert.Equal(20, rows.Count);
        Assert.True(rows.Count(row => row.IsFound) >= 12);
    }

    [Fact]
    public void Each_reverted_fix_is_found_within_twenty_thousand_runs() => Assert.All(
        RevertedFixes.All,
        mutant => Assert.True(SwarmTable.Fixes.RowOf(mutant) is { IsFound: true, Runs: <= 20_000 }));

    [Fact]
    public void Each_mistake_in_a_quorum_rule_is_found() =>
        Assert.All(SwarmTable.Rules.Mutants, mutant => Assert.True(SwarmTable.Rules.RowOf(mutant)?.IsFound));
}
