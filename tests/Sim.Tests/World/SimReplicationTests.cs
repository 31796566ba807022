using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>S14 and L1 judge the simulated database within a whole cluster.</summary>
public sealed class SimReplicationTests
{
    private const string Failover = "{at: 10s, crash: {node: primary(db), down-for: 5s}}";

    private const string OnlyOldCopiesLeft =
        "{at: 10s, for: 10s, ban: {resource: db, node: [n2, n3]}}, {at: 15s, power-off: n1}";

    [Theory]
    [InlineData("the candidate fetches nothing", Failover)]
    [InlineData("a primary that goes on alone keeps its holders", OnlyOldCopiesLeft)]
    public void A_lost_write_is_caught(string bug, string steps) =>
        PlantedBugTests.AssertCaught(Text(steps), new RunOptions { CopyRules = ElectionSafetyTests.Bugs[bug] }, "S14");

    [Fact]
    public void A_lag_beyond_the_limit_is_caught() => PlantedBugTests.AssertCaught(
        Text(OnlyOldCopiesLeft, "async, max_lag: 256kB"), new RunOptions { CopyRules = TakesAllForNear }, "S14");

    [Fact]
    public void A_copy_that_is_never_rewound_is_caught() => PlantedBugTests.AssertCaught(
        Text(Failover), Replacing(step => step is CopyStep.Rewind ? new CopyStep.Wait() : step), "L1");

    [Fact]
    public void A_procedure_that_never_ends_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 10s, database: {id: db, do: restart}}"),
        Replacing(step =>
            step is CopyStep.Commit { Record.Procedure.Stage: DatabaseStage.Done } ? new CopyStep.Wait() : step),
        "L1");

    [Theory]
    [InlineData("no answer without a session", "a-database-returns-although-no-standby-admits-a-session")]
    [InlineData("no stall", "standbys-whose-replay-hangs-block-no-failover")]
    [InlineData("no stall", "a-primary-that-cannot-flush-fails-over")]
    [InlineData("an incomplete copy is repaired", "a-copy-without-its-tablespace-does-not-serve")]
    [InlineData("no resignation", "a-copy-without-its-tablespace-does-not-serve")]
    [InlineData("a rolled-back copy keeps its id", "a-backup-that-is-restored-in-place-is-another-copy")]
    public void A_scenario_fails_without_its_rule(string bug, string name)
    {
        var scenario = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios", "resources", name + ".yaml"));
        Func<CopyInput, CopyStep> rules = bug switch
        {
            "no answer without a session" => input => CopyRules.Decide(
                input with { Local = input.Local with { IsFinal = input.Local is { IsFinal: true, IsSource: true } } }),
            "no stall" => input => CopyRules.Decide(
                input with { Details = input.Details with { StallDuration = default } }),
            "an incomplete copy is repaired" => input => CopyRules.Decide(input.Local.Server == ServerState.Down
                ? input with { Local = input.Local with { IsIncomplete = false } }
                : input),
            "no resignation" => ElectionSafetyTests.Replaces<CopyStep.Resign>(new CopyStep.Wait()),
            _ => ElectionSafetyTests.Bugs[bug],
        };
        Assert.Equal(Verdict.Held, ScenarioRunner.Run(scenario, 1).Verdict);
        Assert.Equal(Verdict.Failed, ScenarioRunner.Run(scenario, 1, new RunOptions { CopyRules = rules }).Verdict);
    }

    /// <summary>The standby flushes nothing for so long that the primary removes the WAL that it needs.</summary>
    [Fact]
    public void A_silent_standby_that_is_not_checked_again_is_caught() => PlantedBugTests.AssertCaught(
        Text("{at: 10s, for: 60s, fail-database: {id: db, node: n2, how: cannot-flush}}"),
        new RunOptions
        {
            CopyRules = input => CopyRules.Decide(
                input with { Details = input.Details with { IdleDuration = default } }),
        },
        "L1");

    [Theory]
    [InlineData("sync", Failover, Judgement.Held)]
    [InlineData("sync", "{at: 10s, disk: {node: n1, how: reinstalled}}", Judgement.Held)]
    [InlineData("async", "{at: 10s, standby: n1}", Judgement.Held)]
    [InlineData("async", "{at: 10s, fail-resource: {id: db, node: n1, how: die}}", Judgement.Held)]
    [InlineData("async", Failover, Judgement.NotJudged)]
    public void Only_the_loss_of_an_asynchronous_primary_loses_writes(string mode, string steps, Judgement expected)
    {
        var run = ScenarioRunner.Run(ScenarioTexts.Read(Text(steps, mode)), 1);
        Assert.Empty(PlantedBugTests.Broken(run));
        Assert.Equal(expected, run.Promises.Single(each => each.Promise.Id == "S14").Judgement);
    }

    private static CopyStep TakesAllForNear(CopyInput input) => CopyRules.Decide(input with
    {
        Local = input.Local with
        {
            Streams = [.. (input.State?.Reports ?? []).Select(each => new WalStream(each.Name, ulong.MaxValue))],
        },
    });

    private static RunOptions Replacing(Func<CopyStep, CopyStep> change) =>
        new() { CopyRules = input => change(CopyRules.Decide(input)) };

    private static string Text(string steps, string mode = "sync") => $$"""
        ocf: 1
        name: copies
        seeds: 1..10
        cluster: {nodes: [n1, n2, n3], fencing: [{id: pdu, agent: "sim:power-switch"}],
            resources: [{id: db, agent: "ocf:ocf:postgresql", params: {replication: {{mode}} } }]}
        steps: [{{steps}}, {at: 40s, heal: all}]
        expect: {invariants: [no-lost-write, converges]}
        """;
}
