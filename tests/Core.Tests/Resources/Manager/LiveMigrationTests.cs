using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A resource with <c>allow-migrate</c> moves to another node while it runs.</summary>
public sealed class LiveMigrationTests
{
    private static readonly ClusterConfiguration Three = TestResources.Cluster(
        3, ClusterProperties.Default, resource => resource with { AllowsMigration = true }, group => group, 1);

    [Fact]
    public void A_resource_moves_alive_from_a_node_that_is_to_rest()
    {
        var cluster = ResourceCluster.Up(Three);
        var home = cluster.Where(0);
        cluster.Agents.Calls.Clear();
        cluster.Command(0, OperatorAction.Standby, home.Index);
        cluster.Run(3).AssertAllRun();
        Assert.NotEqual(home, cluster.Where(0));
        Assert.Equal(
            [AgentAction.MigrateTo, AgentAction.MigrateFrom, AgentAction.Stop],
            cluster.Agents.Calls.Select(call => call.Call.Action).Where(action => action != AgentAction.Monitor));
    }

    [Theory]
    [InlineData(AgentAction.MigrateTo)]
    [InlineData(AgentAction.MigrateFrom)]
    public void After_a_failed_migration_it_is_stopped_and_started(AgentAction broken)
    {
        var cluster = ResourceCluster.Up(Three);
        var home = cluster.Where(0);
        cluster.Agents.Fault = (_, call) =>
            call.Action == broken ? new AgentReply(0, AgentOutcome.Exited, 1, "no route") : null;
        cluster.Command(0, OperatorAction.Standby, home.Index);
        cluster.Run(5).AssertAllRun();
        Assert.NotEqual(home, cluster.Where(0));
        Assert.Contains(cluster.Agents.Calls, call => call.Call.Action == AgentAction.Stop);
    }

    [Theory]
    [InlineData("R", ".", ".", "expect r0 n1")]
    [InlineData("R", "e", ".", "migrateto r0 n0")]
    [InlineData("l", "e", ".", "")]
    [InlineData("L", "e", ".", "migratefrom r0 n1")]
    [InlineData("L", "s", ".", "")]
    [InlineData("L", "R", ".", "stop r0 n0")]
    [InlineData(".", "e", ".", "monitor r0 n1")]
    [InlineData("F", "e", ".", "stop r0 n0")]
    public void Its_steps_follow_each_other(string source, string target, string other, string next)
    {
        var table = new PlannerTable(Three, source, target, other).LastOn(1);
        table.Situation = table.Situation with { Standby = TestViews.Set(0), Preferred = [new NodeId(1)] };
        Assert.Equal(next, string.Join(", ", table.Actions()));
    }

    [Fact]
    public void In_a_group_what_cannot_migrate_stops_first_and_starts_last()
    {
        var cluster = ResourceCluster.Up(TestResources.Cluster(
            3, ClusterProperties.Default, each => each with { AllowsMigration = each.Index < 2 }, group => group, 3));
        cluster.Agents.Calls.Clear();
        cluster.Command(0, OperatorAction.Standby, cluster.Where(0).Index);
        cluster.Run(3).AssertAllRun();
        Assert.Equal(
            ["Stop 2", "MigrateTo 0", "MigrateFrom 0", "MigrateTo 1", "MigrateFrom 1", "Stop 1", "Stop 0", "Start 2"],
            from each in cluster.Agents.Calls
            where each.Call.Action != AgentAction.Monitor
            select $"{each.Call.Action} {each.Call.Resource}");
    }

    [Fact]
    public void What_may_still_come_from_a_lost_node_is_waited_for()
    {
        var table = new PlannerTable(Three, "-", "e", ".").Lost(0);
        Assert.Empty(table.Actions());
        Assert.Equal(["monitor r0 n1"], new PlannerTable(Three, "-", "e", ".").Actions());
    }

    [Fact]
    public void With_an_older_release_in_the_cluster_it_is_stopped_and_started()
    {
        var table = new PlannerTable(Three, "R", ".", ".");
        table.Situation = table.Situation with { Standby = TestViews.Set(0), MayMigrate = false };
        Assert.Equal(["stop r0 n0"], table.Actions());
    }
}
