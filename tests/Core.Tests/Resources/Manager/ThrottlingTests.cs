using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>RM6: a plan is carried out within the limits for a node, for the cluster and for migrations.</summary>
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
}
