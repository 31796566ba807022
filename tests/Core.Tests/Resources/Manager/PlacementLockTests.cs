using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Shutdown locks and the draining of a node. What follows when a resource runs twice.</summary>
public sealed class PlacementLockTests
{
    private const int Home = 4;

    [Fact]
    public void Without_a_lock_a_node_is_drained_before_it_leaves()
    {
        var cluster = Up(ClusterProperties.Default);
        Leave(cluster).AssertAllRun();
        Assert.NotEqual(Home, cluster.Where(0).Index);
    }

    [Fact]
    public void The_lock_holds_wherever_the_coordinator_dies()
    {
        for (var effect = 1; effect < 100; effect++)
        {
            var cluster = Up();
            cluster[0].StrikeAfterEffect(cluster[0].Effects + effect, () => cluster[0].Crash());
            Assert.True(Leave(cluster).Agents.ActiveOn(0).IsEmpty);
            Assert.StartsWith("it is locked to", cluster.Coordinator().WhyNotRunning(0));
            cluster[Home].Boot();
            Assert.Equal(Home, cluster.Run(4).Where(0).Index);
        }
    }

    [Fact]
    public void The_lock_ends_with_its_limit()
    {
        var cluster = Up(Locking with { ShutdownLockLimit = TimeSpan.FromSeconds(15) });
        Assert.True(Leave(cluster).Agents.ActiveOn(0).IsEmpty);
        cluster.Run(8).AssertAllRun();
    }

    [Fact]
    public void A_refresh_ends_the_lock()
    {
        var cluster = Leave(Up());
        var refresh = OperatorActionKind.Of(OperatorAction.Refresh);
        Assert.Equal(AgentAction.Start, Assert.Single(cluster.Coordinator().Foresee(refresh, default, 0) ?? []).Action);
        cluster.Command(1, OperatorAction.Refresh, 0);
        cluster.Run(3).AssertAllRun();
    }

    [Fact]
    public void A_node_that_is_fenced_while_it_leaves_keeps_no_lock()
    {
        var cluster = Up();
        cluster.Agents.Fault = (node, call) =>
            node.Index == Home && call.Action == AgentAction.Stop ? new(0, AgentOutcome.Exited, 1, "busy") : null;
        cluster.Command(Home, OperatorAction.Leave, Home);
        cluster.Run(10).AssertAllRun();
    }

    [Theory]
    [InlineData(MultipleActivePolicy.StopStart, 1, 1)]
    [InlineData(MultipleActivePolicy.StopOnly, 0, 1)]
    [InlineData(MultipleActivePolicy.Block, 2, 2)]
    public void A_resource_that_runs_twice_is_treated_by_its_policy(
        MultipleActivePolicy policy, int copies, int afterCleanup)
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(
            3, ClusterProperties.Default, each => each, group => group with { MultipleActive = policy }, 1));
        var (_, start) = cluster.Agents.Calls.Find(each => each.Call.Action == AgentAction.Start);
        cluster.Agents.Begin(new NodeId(2), start);
        cluster.Agents.Doubled.Clear();
        cluster.Command(1, OperatorAction.Refresh, 0);
        Assert.Equal(copies, cluster.Run(5).Agents.ActiveOn(0).Count);
        Assert.Equal(copies == 1, cluster.Coordinator().WhyNotRunning(0) == "");
        cluster.Command(1, OperatorAction.Cleanup, 0);
        Assert.Equal(afterCleanup, cluster.Run(5).Agents.ActiveOn(0).Count);
    }

    [Fact]
    public void An_entry_of_the_state_that_names_no_group_is_no_lock()
    {
        var cluster = Up();
        var key = AttributeName.Prefix + "placement-lock//node";
        cluster[0].Raise(new ChangeState([], [new StateWrite(key, "n0")], "", TimeSpan.FromSeconds(1)));
        cluster.Run(1).AssertAllRun();
        Assert.Contains(cluster[0].Answers, each => each.Answer is StateChanged { Result.Outcome: StateOutcome.Done });
    }

    private static ClusterProperties Locking => ClusterProperties.Default with { ShutdownLock = true };

    /// <summary>No score draws the resource to its node, so only a lock brings it back there.</summary>
    private static ResourceCluster Up(ClusterProperties? properties = null)
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(5, properties ?? Locking, 1));
        cluster[0].Raise(new OperatorCommand(OperatorAction.Move, new NodeId(Home), 0));
        cluster.Run(1).Command(0, OperatorAction.Unmove, 0);
        return cluster.Run(1);
    }

    private static ResourceCluster Leave(ResourceCluster cluster)
    {
        cluster.Command(Home, OperatorAction.Leave, Home);
        cluster.Run(6)[Home].Crash();
        return cluster.Run(4);
    }
}
