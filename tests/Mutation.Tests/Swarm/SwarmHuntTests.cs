namespace Ocf.Tests;

/// <summary>
/// The swarm finds most of the hand-made mutants. The search begins with the seed in <c>reports/swarm.csv</c>; a change
/// of the swarm or of a protocol makes it stale, and the search then goes on from the first seed.
/// </summary>
public sealed class SwarmHuntTests(ITestOutputHelper output)
{
    private const int Seeds = 3000;

    private static readonly Lazy<SwarmHunt> Hunt = new(() => new SwarmHunt(TestedCore.Image));

    public static TheoryData<string> Found => [.. SwarmTable.Read().Where(row => row.IsFound).Select(row => row.Id)];

    [Theory, MemberData(nameof(Found))]
    public void A_mutant_is_found_again(string id)
    {
        var row = SwarmTable.Read().Single(row => row.Id == id);
        var mutant = SwarmHunt.Mutants.Single(mutant => mutant.Id == id);
        var found = Hunt.Value.Find(mutant, Enumerable.Range(1, Seeds).Prepend(row.Runs));
        Assert.NotNull(found);
        if (found.Seed != row.Runs) output.WriteLine($"stale seed: it took {found.Seed} runs to find {id}");
    }

    [Fact]
    public void Of_twenty_mutants_at_least_twelve_are_found()
    {
        var rows = SwarmTable.Read();
        Assert.Equal(SwarmHunt.Mutants.Select(mutant => mutant.Id), rows.Select(row => row.Id));
        Assert.Equal(20, rows.Count);
        Assert.True(rows.Count(row => row.IsFound) >= 12);
    }
}
