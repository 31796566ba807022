using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A plan is carried out within the limits for a node, for the cluster and for migrations.</summary>
public sealed class ThrottlingTests
{
    [Theory]
    [InlineData(2, 32, 0, 2)]
    [InlineData(0, 1, 0, 1)]
    [InlineData(0, 32, 0, 3)]
    [InlineData(0, 32, 1, 1)]
    public void No_more_actions_are_under_way_than_allowed(int batch, int onNode, int migrations, int expected)
    {
        var limits = ClusterProperties.Default with
        {
            BatchLimit = batch, NodeActionLimit = onNode, MigrationLimit = migrations,
        };
        var cluster = new ResourceCluster(TestResources.Cluster(
            3, limits, each => each with { AllowsMigration = true }, group => group, [.. Enumerable.Repeat(1, 9)]));
        var (action, ended, most) = (AgentAction.MigrateTo, 0, 0);
        cluster.Agents.Fault = (_, call) =>
        {
            if (call.Action == action)
                most = Math.Max(most, cluster.Agents.Calls.Count(each => each.Call.Action == action) - ended++);
            return null;
        };
        cluster.World.BootAll();
        cluster.Run(4).Command(0, OperatorAction.Standby, 2);
        cluster.Run(3).AssertAllRun();
        Assert.Equal(expected, most);
    }

    [Theory]
    [InlineData(0, 1, "node-action-limit")]
    [InlineData(1, 32, "batch-limit")]
    public void An_action_that_waits_names_its_limit(int batch, int onNode, string limit)
    {
        var limits = ClusterProperties.Default with { BatchLimit = batch, NodeActionLimit = onNode };
        var cluster = new ResourceCluster(TestResources.Cluster(1, limits, each => each, group => group, [1, 1]));
        var said = new List<string>();
        cluster.Agents.Fault = (_, call) =>
        {
            if (call.Action == AgentAction.Start) said.Add(cluster.Coordinator().WhyNotRunning(1 - call.Resource));
            return null;
        };
        cluster.World.BootAll();
        cluster.Run(10).AssertAllRun();
        Assert.Matches($"^the start of .+ waits for other actions: {limit} is reached$", said[0]);
    }

    [Theory]
    [InlineData("ocf:test:same", 2)]
    [InlineData("systemd:ID", 2)]
    [InlineData("ocf:test:ID", 5)]
    public void No_more_actions_of_a_class_of_agents_are_under_way_than_allowed(string agent, int expected)
    {
        var limited = ProcessOptions.None with { AtOnce = 2 };
        var cluster = new ResourceCluster(TestResources.Cluster(
            1, ClusterProperties.Default, each => each with { Agent = agent.Replace("ID", each.Id), Process = limited },
            group => group, [.. Enumerable.Repeat(1, 5)]));
        var (action, ended, most) = (AgentAction.Start, 0, 0);
        cluster.Agents.Fault = (_, call) =>
        {
            if (call.Action == action)
                most = Math.Max(most, cluster.Agents.Calls.Count(each => each.Call.Action == action) - ended++);
            return null;
        };
        cluster.World.BootAll();
        cluster.Run(30).AssertAllRun();
        Assert.Equal(expected, most);
    }
}
