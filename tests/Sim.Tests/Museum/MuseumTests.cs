using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Bugs that have been planted. Each has a test that fails once the bug is no longer shown, and that depends on no
/// single run, so that it survives a change of a protocol.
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

    public static TheoryData<string> Rare => [.. RareIds];

    public static TheoryData<string> Common => [.. Bugs.Select(bug => bug.Id).Except(RareIds)];

    private static IEnumerable<string> RareIds => DirectedScenarios.All.Select(scenario => scenario.Id);

    [Theory, MemberData(nameof(Common))]
    public void A_common_bug_is_found_by_a_blind_search(string id) =>
        BlindSearch.AssertCommon(id, seed => MuseumHunt.Shows(Named(id), seed));

    [Theory, MemberData(nameof(Rare))]
    public void A_rare_bug_is_shown_by_its_scenario(string id)
    {
        var directed = DirectedScenarios.All.Single(each => each.Id == id);
        var scenario = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, directed.File));
        directed.Check(seed => Said(seed, RunOptions.Default), seed => Said(seed, Named(id).Options));

        string Said(int seed, RunOptions options)
        {
            var run = ScenarioRunner.Run(scenario, (ulong)seed, options);
            return run.Verdict == Verdict.Held ? DirectedScenario.Held : Failure.FirstOf(run)?.Id ?? "undecided";
        }
    }

    [Theory, ReleaseOnly]
    [InlineData("half-of-the-votes-is-enough")]
    [InlineData("a-promise-is-not-written")]
    [InlineData("a-lost-node-counts-as-off")]
    public void It_shrinks_to_a_fifth_of_the_faults(string id)
    {
        var bug = Named(id);
        Assert.Contains(MuseumHunt.Search(bug).Take(5), seed =>
            Shrinker.Shrink(MuseumSwarm.For(bug), (ulong)seed, bug.Options) is { } shrunk
            && shrunk.After.Faults <= Math.Max(1, shrunk.Before.Faults / 5));
    }

    [Fact]
    public void The_report_counts_them() => ReportFiles.AssertBugCount("planted bugs", Bugs.Count, Bugs.Count);

    internal static PlantedBug Named(string id) => Bugs.Single(bug => bug.Id == id);
}
