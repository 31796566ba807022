using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>What the swarm over all features needs of the simulator.</summary>
public sealed class GeneratedScenarioTests
{
    private const string Trio = """
        ocf: 1
        name: trio
        limit: 3m
        cluster: {nodes: [n1, n2, n3], fencing: [{id: pdu, agent: "sim:power-switch"}]}

        """;

    /// <summary>The user saves the first text. The shrinker begins with the second.</summary>
    [Fact, Slow]
    public void A_written_seed_makes_the_same_run()
    {
        var swarm = Read("scenarios/everything.yaml");
        Assert.All(Enumerable.Range(1, 10).Select(seed => (ulong)seed), seed =>
        {
            var hash = HashOf(swarm.For(seed));
            Assert.Equal(hash, HashOf(ScenarioTexts.Read(ScenarioWriter.Generate(swarm, seed) ?? "")));
            Assert.Equal(hash, HashOf(ScenarioTexts.Read(YamlWriter.Write(ScenarioWriter.BuildTree(swarm.For(seed))))));

            ulong HashOf(Scenario scenario) =>
                ScenarioRunner.Run(scenario with { Limit = TimeSpan.FromSeconds(30) }, seed).TraceHash;
        });
    }

    [Fact]
    public void A_node_outside_the_view_gets_no_lease()
    {
        var scenario = Read("tests/Sim.Tests/Running/no-lease-outside-the-view.yaml");
        Assert.Equal(Verdict.Held, SeedSweep.Run(scenario, scenario.Seeds.All()).Verdict);
    }

    /// <summary>It is not shipped, because a cluster without fencing is read with a warning.</summary>
    [Fact]
    public void Without_fencing_a_node_detaches_only_with_a_majority()
    {
        var scenario = Read("tests/Sim.Tests/Running/without-fencing-a-node-detaches-only-with-a-majority.yaml");
        Assert.Equal(Verdict.Held, SeedSweep.Run(scenario, scenario.Seeds.All()).Verdict);
    }

    [Theory]
    [InlineData("", Verdict.Failed)]
    [InlineData(", join-timeout: 5s", Verdict.Held)]
    public void Only_a_join_timeout_ends_the_restart_of_a_node_that_cannot_start(string option, Verdict expected)
    {
        var scenario = ScenarioTexts.Read(Trio + $$$"""
            steps:
              - {at: 5s, id: update, restart: {node: n3, down-for: 10s{{{option}}}}}
              - {at: 10s, disk: {node: n3, how: full}}
            expect: {eventually: [{that: done(update), within: 30s}]}
            """);
        Assert.Equal(expected, ScenarioRunner.Run(scenario, 1).Verdict);
    }

    [Fact]
    public void Two_workloads_do_not_recover_the_transactions_of_each_other()
    {
        var scenario = ScenarioTexts.Read(Trio + """
            workload:
              - {id: one, kind: transactions, clients: 5, keys: 2, think: 50ms, from: 1s, until: 8s}
              - {id: other, kind: group-transactions, clients: 5, keys: 2, think: 50ms, from: 1s, until: 8s}
            steps: [{at: 4s, kill: {node: n1, down-for: 100ms}}]
            expect: {sometimes: [{that: commits(any) > 5}]}
            """);
        Assert.Equal(Verdict.Held, SeedSweep.Run(scenario, [1, 2, 3]).Verdict);
    }

    private static Scenario Read(string path) =>
        ScenarioTexts.File(Path.Combine(ScenarioFilesTests.RootOf(AppContext.BaseDirectory), path));
}
