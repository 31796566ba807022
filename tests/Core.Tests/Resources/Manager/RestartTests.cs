using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>An operator has a resource started anew, or keeps it off a node.</summary>
public sealed class RestartTests
{
    private static readonly CloneOptions Replicated = new(2, 1, false, false);

    [Fact]
    public void A_resource_is_started_anew_in_place_with_those_behind_it()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 3));
        var home = cluster.Where(0);
        cluster.Agents.Calls.Clear();
        cluster.Command(2, OperatorAction.Restart, 1);
        cluster.Run(3).AssertAllRun();
        Assert.Equal(home, cluster.Where(0));
        Assert.Equal(
            [(AgentAction.Stop, 2), (AgentAction.Stop, 1), (AgentAction.Start, 1), (AgentAction.Start, 2)],
            cluster.Agents.Calls.Select(call => (call.Call.Action, call.Call.Resource))
                .Where(call => call.Action != AgentAction.Monitor));
        Assert.Equal(OperatorOutcome.Done, Assert.Single(cluster[2].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    /// <summary>The repetitions come while the first order is under way, and to the next coordinator.</summary>
    [Fact]
    public void A_restart_that_is_repeated_with_its_key_stops_the_resource_once()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 1));
        cluster.Agents.Calls.Clear();
        var restart = new OperatorCommand(OperatorAction.Restart, default, 0) { Once = "a" };
        cluster[1].Raise(restart);
        cluster[2].Raise(restart);
        cluster.Run(3).AssertAllRun();
        Assert.Single(cluster.Agents.Calls, call => call.Call.Action == AgentAction.Stop);
        cluster[0].PowerOff();
        cluster.Run(15).Agents.Calls.Clear();
        cluster[2].Raise(restart);
        cluster.Run(3).AssertAllRun();
        Assert.DoesNotContain(cluster.Agents.Calls, call => call.Call.Action == AgentAction.Stop);
        Assert.Equal(
            [OperatorOutcome.Done, OperatorOutcome.Done],
            cluster[2].Raised.OfType<OperatorAnswer>().Select(answer => answer.Outcome));
    }

    /// <summary>A key that outlived the lost order would confirm a restart that never happens.</summary>
    [Fact]
    public void A_restart_that_was_lost_with_its_coordinator_is_ordered_by_the_next_one()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 1));
        cluster[1].Raise(new OperatorCommand(OperatorAction.Move, new NodeId(1), 0));
        cluster.Run(3).Agents.Calls.Clear();
        cluster.World.Lose = (from, _, message) => from.Index == 0 && message is Data { Payload: RestartWanted };
        cluster[2].Raise(new OperatorCommand(OperatorAction.Restart, default, 0) { Once = "a" });
        cluster.Run(1)[0].PowerOff();
        cluster.Run(15).AssertAllRun();
        Assert.Single(cluster.Agents.Calls, call => call.Call.Action == AgentAction.Stop);
    }

    [Fact]
    public void A_refresh_looks_on_every_node_and_stops_nothing()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, 2));
        cluster.Agents.Calls.Clear();
        cluster.Command(2, OperatorAction.Refresh, 1);
        cluster.Run(1).AssertAllRun();
        Assert.Equal(3, cluster.Agents.Calls.Count(call => call.Call is { Action: AgentAction.Monitor, Resource: 1 }));
        Assert.DoesNotContain(cluster.Agents.Calls, call => call.Call.Action != AgentAction.Monitor);
        Assert.Equal(OperatorOutcome.Done, Assert.Single(cluster[2].Raised.OfType<OperatorAnswer>()).Outcome);
    }

    [Fact]
    public void A_primary_is_demoted_before_it_stops()
    {
        var table = new PlannerTable(
            TestResources.Cluster(
                2, ClusterProperties.Default, resource => resource with { CloneOptions = Replicated },
                group => group, 1),
            "P", "R");
        Assert.Empty(table.Actions());
        Assert.Equal(["demote r0 n0"], table.Demands(0, 0, OnFail.Restart).Actions());
    }

    [Fact]
    public void A_resource_keeps_off_a_node_until_the_ban_is_taken_back()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(2, 1));
        var home = cluster.Where(0);
        Ban(home);
        Assert.NotEqual(home, cluster.Where(0));
        Ban(cluster.Where(0));
        Assert.Equal(NodeSet.Empty, cluster.Agents.ActiveOn(0));
        cluster[0].Raise(new OperatorCommand(OperatorAction.Unmove, home, 0));
        cluster.Run(3).AssertAllRun();

        void Ban(NodeId node)
        {
            cluster[1].Raise(new OperatorCommand(OperatorAction.Ban, node, 0));
            cluster.Run(3);
        }
    }
}
