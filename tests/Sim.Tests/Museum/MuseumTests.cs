using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Bugs that have been planted, each found by a blind search through the seeds of a swarm of faults and by nothing that
/// knows of it. The search begins with the seed in <c>reports/museum.csv</c>, which a change of the swarm or of a
/// protocol makes stale. <c>OCF_FIGURES=1</c> searches from the first seed, shrinks what it finds and writes that file.
/// </summary>
[Slow]
public sealed class MuseumTests(ITestOutputHelper output)
{
    private const int Seeds = 5000;

    internal static IReadOnlyList<PlantedBug> Bugs { get; } =
    [
        .. LinkBugs.All, .. LivenessBugs.All, .. MembershipBugs.All, .. QuorumBugs.All, .. StateBugs.All,
        .. MessagingBugs.All, .. LockBugs.All, .. TransactionBugs.All, .. StoreBugs.All, .. ProcedureBugs.All,
        .. FencingBugs.All, .. ExecutorBugs.All, .. OrderBugs.All, .. ManagerBugs.All, .. HostBugs.All,
        .. GroupQuorumBugs.All,
    ];

    public static TheoryData<string> Ids => [.. Bugs.Select(bug => bug.Id)];

    [Theory]
    [MemberData(nameof(Ids))]
    public void It_is_found_and_the_sound_code_is_not_blamed(string id)
    {
        var bug = Bugs.Single(each => each.Id == id);
        var found = Found(bug).FirstOrDefault();
        Assert.True(found > 0, $"none of {Seeds} seeds shows it");
        if (found != MuseumFigures.Of(id)?.Seed) output.WriteLine($"stale seed: it took {found} runs to find {id}");
        Assert.Null(Failure.FirstOf(ScenarioRunner.Run(MuseumSwarm.For(bug), found)));
    }

    [Theory]
    [InlineData("half-of-the-votes-is-enough")]
    [InlineData("a-promise-is-not-written")]
    [InlineData("a-lost-node-counts-as-off")]
    public void It_shrinks_to_a_fifth_of_the_faults(string id)
    {
        var bug = Bugs.Single(each => each.Id == id);
        Assert.Contains(Found(bug).Take(5), seed =>
            Shrinker.Shrink(MuseumSwarm.For(bug), seed, bug.Options) is { } shrunk
            && shrunk.After.Faults <= Math.Max(1, shrunk.Before.Faults / 5));
    }

    /// <summary>The seeds that show the bug, the one that is known from the last search first.</summary>
    private static IEnumerable<ulong> Found(PlantedBug bug) =>
        from seed in Enumerable.Range(1, Seeds).Select(seed => (ulong)seed).Prepend(MuseumFigures.Of(bug.Id)?.Seed ?? 1)
        where Failure.FirstOf(ScenarioRunner.Run(MuseumSwarm.For(bug), seed, bug.Options)) is not null
        select seed;

    [Fact]
    public void There_are_thirty_of_them() => Assert.InRange(Bugs.Count, 30, int.MaxValue);
}
