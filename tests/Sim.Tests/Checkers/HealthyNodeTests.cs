using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>L2 judges by the real links of nodes: the node with the bad ones may be fenced, and no other.</summary>
[Slow]
public sealed class HealthyNodeTests
{
    [Fact]
    public void A_cluster_that_ignores_late_and_lost_heartbeats_fences_a_healthy_node_and_is_caught_by_thrift() =>
        PlantedBugTests.AssertCaught(
            """
            ocf: 1
            name: gray
            summary: One member misses many packets of the coordinator, and then another one misses most.
            seeds: 1..60
            limit: 50s
            cluster:
              nodes: {count: 5}
              fencing: [{id: pdu, agent: "sim:power-switch"}]
            steps:
              - {at: 25s, link: {from: n1, to: n3, loss: 50%}, for: 3m}
              - {at: 30s, link: {from: n1, to: n2, loss: 70%}, for: 3m}
            expect:
              invariants: [no-needless-fencing]
            """,
            Planting.Hears<Heartbeat>("liveness", beat => beat with { Round = 0, Doubts = NodeSet.Empty }),
            "L2");

    /// <summary>The network is that of the swarm.</summary>
    [Fact]
    public void No_node_is_left_out_in_a_day_of_loss_and_long_delays()
    {
        var day = ScenarioTexts.Read("""
            ocf: 1
            name: day
            limit: 25h
            cluster:
              nodes: {count: 3}
              fencing: [{id: pdu, agent: "sim:power-switch"}]
            network:
              default: {latency: "pareto(300us, 1.1)", loss: 1%, duplicate: 1%, reorder: 2%}
            steps:
              - {at: 24h, standby: n1}
            expect:
              invariants: [no-needless-fencing]
            """);
        var run = ScenarioRunner.Run(day, 1);
        Assert.True(run.VirtualTime > TimeSpan.FromHours(24));
        Assert.DoesNotContain(run.Story, told => told.What is ViewChanged { View.Nodes.Count: < 3 });
    }
}
