using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>A run whose cluster is generated can be made again, looked into and shrunk like any other.</summary>
public sealed class GeneratedClusterTests
{
    private const string Swarm = """
        ocf: 1
        name: swarm
        limit: 20m
        cluster: {drawn: {nodes: 3..5}}
        steps:
          - {at: 10s, id: swarm, for: 30s, chaos: {mean-gap: 3s}}
        expect:
          always: [{that: active(g1) <= 1}]
          sometimes: [{id: fenced, that: fenced(any)}]
        """;

    private static readonly Scenario Scenario = ScenarioTexts.Read(Swarm);

    [Fact]
    public void Each_seed_has_its_own_cluster_and_what_one_run_saw_counts_for_all()
    {
        var nodes = new List<int>();
        var result = SeedSweep.Run(
            Scenario, [1, 2, 3, 4, 5, 6, 7, 8], take: run => nodes.Add(Scenario.For(run.Seed).Cluster.AllNodes.Count));
        Assert.Equal(Verdict.Held, result.Verdict);
        Assert.Equal([3, 4, 5], nodes.Distinct().Order());
    }

    [Fact]
    public void A_recorded_run_and_one_that_is_looked_into_are_the_same()
    {
        var (run, trace) = RunTrace.Record(Scenario, 5, RunOptions.Default, "ocf", "");
        Assert.Equal(run.TraceHash, trace.Replay(ScenarioTexts.Read(trace.Text)).TraceHash);
        var machine = new TimeMachine(Scenario, 5);
        machine.GoTo(run.Events);
        Assert.Equal(run.TraceHash, machine.TraceHash);
    }

    [Fact]
    public void A_failed_run_shrinks_to_a_file_that_says_what_the_cluster_is()
    {
        var options = FencingBugs.LostIsOff();
        var seed = Enumerable.Range(1, 100).Select(each => (ulong)each)
            .First(each => Failure.FirstOf(ScenarioRunner.Run(Scenario, each, options)) is not null);
        var shrunk = Shrinker.Shrink(Scenario, seed, options);
        Assert.NotNull(shrunk);
        Assert.Null(ScenarioTexts.Read(shrunk.Text).Drawn);
        Assert.DoesNotContain("chaos", shrunk.Text);
        Assert.True(shrunk.After.Nodes <= 3, shrunk.Text);
    }
}
