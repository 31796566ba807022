using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Bugs that have been planted, each found by a blind search through the seeds of a swarm of faults and by nothing that
/// knows of it. <see cref="MuseumSeeds"/> keeps the seed of each find.
/// </summary>
[Slow]
public sealed class MuseumTests
{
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
        Assert.True(MuseumSeeds.Read().TryGetValue(id, out var stored), "it has no seed: run tests/refresh-seeds");
        stored.Check(seed => MuseumSeeds.Shows(bug, seed), seed => MuseumSeeds.TraceOf(bug, seed));
    }

    [Theory]
    [InlineData("half-of-the-votes-is-enough")]
    [InlineData("a-promise-is-not-written")]
    [InlineData("a-lost-node-counts-as-off")]
    public void It_shrinks_to_a_fifth_of_the_faults(string id)
    {
        var bug = Bugs.Single(each => each.Id == id);
        Assert.Contains(MuseumSeeds.Search(bug).Take(5), seed =>
            Shrinker.Shrink(MuseumSwarm.For(bug), (ulong)seed, bug.Options) is { } shrunk
            && shrunk.After.Faults <= Math.Max(1, shrunk.Before.Faults / 5));
    }

    [Fact]
    public void There_are_thirty_of_them() => Assert.InRange(Bugs.Count, 30, int.MaxValue);
}
