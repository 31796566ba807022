using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>RM1. The scheduler and the last check of a start count the instances on a node by one rule.</summary>
public sealed class InstanceRoomTests
{
    /// <summary>Two instances, of which a node may have one. Both prefer n0.</summary>
    private static ClusterConfiguration Cluster()
    {
        var clone = new UniqueClone(TestResources.Cluster(2, 1).Groups[0], Max: 2, NodeMax: 1);
        return TestResources.Cluster(
            2, ClusterProperties.Default, each => each with { Instance = new CloneInstance(clone, each.Index) },
            group => group with { Scores = [10, 0] }, 1, 1);
    }

    [Fact]
    public void Of_two_starts_for_one_place_the_first_is_ordered() =>
        Assert.Equal(["start r0 n0"], new PlannerTable(Cluster(), "..", "..").Actions());

    [Fact]
    public void A_start_that_was_ordered_fills_the_node_for_the_scheduler_too()
    {
        var table = new PlannerTable(Cluster(), "..", "..");
        PendingAction ordered = new(1, new NodeId(0), AgentAction.Start, Progress.Ordered);
        table.Situation = table.Situation with { Pending = [ordered, null, null, null] };
        Assert.Equal(["start r1 n1"], table.Actions());
    }

    [Fact]
    public void No_instance_starts_on_a_node_that_still_looks_for_another_one() =>
        Assert.Empty(new PlannerTable(Cluster(), ".?", "..").Actions());

    [Fact]
    public void No_instance_stops_on_a_node_that_still_looks_for_another_one() =>
        Assert.Empty(new PlannerTable(Cluster(), "?R", "..").Actions());
}
