using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

/// <summary>What the cluster leaves alone, and what comes first where there is not room for all.</summary>
public sealed class PlannerCareTests
{
    private static ClusterConfiguration Two => TestResources.Cluster(3, 1, 1);

    [Fact]
    public void A_degraded_node_admits_no_resource_to_nodes_that_it_avoids()
    {
        var avoiding = TestResources.Cluster(
            3, ClusterProperties.Default, each => each, group => group with { Scores = [0, -10, -10] }, 1);
        var table = new PlannerTable(avoiding, "R", ".", ".");
        table.Situation = table.Situation with { Unsteady = Set(0) };
        Assert.Empty(table.Actions());
    }

    [Fact]
    public void What_is_unmanaged_is_neither_started_nor_stopped()
    {
        var table = new PlannerTable(Two, "R.", "..", "..");
        table.Situation = table.Situation with { IsManaged = [false, true], Standby = Set(0) };
        Assert.Equal(["start r1 n1"], table.Actions());
        Assert.Equal("", table.Why(0));
        table = new PlannerTable(Two, "..", ".R", "..");
        table.Situation = table.Situation with { IsManaged = [false, true] };
        Assert.Empty(table.Actions());
        Assert.Equal("it is unmanaged: nothing is started or stopped", table.Why(0));
        Assert.True(table.Plan().IsSettled);
    }

    [Fact]
    public void A_failed_resource_stays_as_it_is_while_it_is_unmanaged()
    {
        var table = new PlannerTable(Two, "FR", "..", "..").Failed(0, 0, 1);
        Assert.Equal(["stop r0 n0"], table.Actions());
        table.Situation = table.Situation with { IsManaged = [false, true] };
        Assert.Empty(table.Actions());
    }

    [Fact]
    public void On_a_node_under_maintenance_nothing_is_started_or_stopped()
    {
        var table = new PlannerTable(Two, "F.", ".R", "..").Failed(0, 0, 1);
        table.Situation = table.Situation with { Maintenance = Set(0, 1), Standby = Set(1) };
        Assert.Empty(table.Actions());
        table = new PlannerTable(Two, "..", "..", "..");
        table.Situation = table.Situation with { Maintenance = Set(0, 1) };
        Assert.Equal(["start r0 n2", "start r1 n2"], table.Actions());
    }

    [Fact]
    public void In_maintenance_mode_nothing_is_done_and_no_node_fenced()
    {
        var properties = ClusterProperties.Default with { MaintenanceMode = true };
        var table = new PlannerTable(TestResources.Cluster(3, properties, 1, 1), "F.", "..", "-").Lost(2);
        Assert.Empty(table.Actions());
        Assert.Equal(NodeSet.Empty, table.Plan().Fence);
    }

    [Fact]
    public void Where_there_is_not_room_for_all_the_most_important_runs()
    {
        var properties = ClusterProperties.Default with { PlacementStrategy = PlacementStrategy.Utilization };
        var cluster = TestResources.Cluster(
            2, properties, resource => resource with { Utilization = [KeyValuePair.Create("memory", 5)] },
            group => group with { Priority = group.Index }, 1, 1, 1);
        cluster = cluster with
        {
            Nodes = [.. cluster.Nodes.Select(node => node with { Utilization = [KeyValuePair.Create("memory", 8)] })],
        };
        Assert.Equal(["start r1 n1", "start r2 n0"], new PlannerTable(cluster, "...", "...").Actions().Order());
    }
}
