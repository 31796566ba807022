using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>A storm that breaks an invariant becomes a small file that breaks the same one.</summary>
[Slow]
public sealed class ShrinkerTests
{
    private static Scenario Storm { get; } = ScenarioTexts.File(Path.Combine(
        Root(AppContext.BaseDirectory), "scenarios", "hosting", "five-nodes-survive-repeated-faults.yaml"));

    private static RunOptions Early { get; } = FencingBugs.LostIsOff();

    [Fact]
    public void A_storm_becomes_a_few_steps_that_break_the_same()
    {
        var seed = FirstFailing(Storm, Early, leastFaults: 15);
        var shrunk = Shrink(Storm, seed, Early);
        TestContext.Current.SendDiagnosticMessage($"{shrunk.Before} -> {shrunk.After} in {shrunk.Runs} runs");
        Assert.InRange(shrunk.After.Faults, 0, shrunk.Before.Faults / 5);
        Assert.InRange(shrunk.After.Nodes, 1, Storm.Cluster.Nodes.Count - 1);
        Assert.True(shrunk.After.VirtualTime < shrunk.Before.VirtualTime);
        Assert.True(shrunk.IsMinimal);
        AssertFails(shrunk, Early);
    }

    [Fact]
    public void A_site_keeps_the_name_by_which_its_ticket_knows_it()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: sites
            cluster:
              name: north
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              resources: [{id: app, agent: "ocf:heartbeat:Dummy", start-timeout: 2s, stop-timeout: 2s}]
              constraints: [{ticket: app needs geo}]
              tickets: [{id: geo, sites: [north, south], arbiters: [{host: a1}], expire: 5m, acquire-after: 5m}]
            steps: [{at: 2s, grant: {ticket: geo}}, {at: 1m, standby: n3}]
            expect: {never: [{id: runs, that: running(app)}]}
            """);
        var shrunk = Shrink(scenario, 1, RunOptions.Default);
        Assert.DoesNotContain("standby", shrunk.Text);
        AssertFails(shrunk, RunOptions.Default);
    }

    [Fact]
    public void The_same_run_shrinks_to_the_same_file()
    {
        var seed = FirstFailing(Storm, Early);
        var budget = new ShrinkBudget { Runs = 20 };
        var first = Shrinker.Shrink(Storm, seed, Early, budget);
        var second = Shrinker.Shrink(Storm, seed, Early, budget);
        Assert.NotNull(first);
        Assert.False(first.IsMinimal);
        Assert.InRange(first.Runs, 1, 20);
        Assert.Equal(first.Text, second?.Text);
        AssertFails(first, Early);
    }

    [Fact]
    public void A_broken_liveness_invariant_keeps_what_undoes_the_faults()
    {
        var scenario = ScenarioTexts.Read(ScenarioTexts.Busy.Replace(
            "invariants: [no-split-brain, fence-before-takeover, single-dc, view-agreement]",
            "eventually: [{id: soon, that: \"members == all and running(vip)\", after: last, within: 1s, hold: 30s}]")
            .Replace("- at: 70s", "- at: 70s\n    id: last"));
        var shrunk = Shrink(scenario, FirstFailing(scenario, RunOptions.Default), RunOptions.Default);
        Assert.Equal("soon", shrunk.Failure.Id);
        Assert.Contains("down-for", shrunk.Text);
        AssertFails(shrunk, RunOptions.Default);
    }

    [Fact]
    public void Clients_that_the_failure_does_not_need_are_removed()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: clients
            cluster:
              nodes: [n1, n2]
              fencing: [{id: pdu, agent: "sim:power-switch"}]
              resources: [{id: db, agent: "ocf:heartbeat:Dummy"}]
            workload:
              - {id: clients, kind: kv-register, via: db}
            steps:
              - {at: 10s, kill: n1}
            expect:
              always:
                - {id: up, that: up(n1)}
            """);
        Assert.DoesNotContain("workload", Shrink(scenario, 1, RunOptions.Default).Text);
    }

    [Fact]
    public void A_generated_cluster_with_configuration_changes_loses_what_the_failure_does_not_need()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: changes
            cluster: {drawn: {nodes: 2, dependencies: true, all-objects: true}}
            workload:
              - {id: lockers, kind: dlm-locks, clients: 2, keys: 2, think: exp(1s)}
            steps:
              - {at: 6s, for: 20s, chaos: {mean-gap: 1s, mix: [lossy-link, drop]}}
              - {at: 6s, for: 20s, chaos: {mean-gap: 2s, mix: [reconfigure], then: nothing}}
            expect:
              never:
                - {id: changed, that: "change(n1) >= 3"}
            """);
        var shrunk = Shrink(scenario, FirstFailing(scenario, RunOptions.Default, leastFaults: 15), RunOptions.Default);
        Assert.InRange(shrunk.After.Faults, 2, 3);
        Assert.DoesNotMatch("chaos|workload|constraints", shrunk.Text);
        Assert.Equal(0, shrunk.After.Resources);
        AssertFails(shrunk, RunOptions.Default);
    }

    [Fact]
    public void A_run_that_breaks_nothing_is_not_shrunk() =>
        Assert.Null(Shrinker.Shrink(ScenarioTexts.Read(ScenarioTexts.Busy), 1));

    private static ShrinkResult Shrink(Scenario scenario, ulong seed, RunOptions options)
    {
        var shrunk = Shrinker.Shrink(scenario, seed, options);
        Assert.NotNull(shrunk);
        return shrunk;
    }

    private static ulong FirstFailing(Scenario scenario, RunOptions options, int leastFaults = 0) =>
        Enumerable.Range(1, 50).Select(seed => ScenarioRunner.Run(scenario, (ulong)seed, options))
            .First(run => Failure.FirstOf(run) is not null && run.Deeds.Count >= leastFaults).Seed;

    private static void AssertFails(ShrinkResult shrunk, RunOptions options)
    {
        var scenario = ScenarioTexts.Read(shrunk.Text);
        Assert.Equal(Outcome.Pass, scenario.Outcome);
        var run = ScenarioRunner.Run(scenario, Assert.Single(scenario.Seeds.All()), options);
        Assert.True(shrunk.Failure.IsIn(run), shrunk.Text);
    }

    private static string Root(string folder)
    {
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "";
        return folder;
    }
}
