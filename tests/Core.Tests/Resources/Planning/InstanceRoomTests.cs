using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>The scheduler and the last check of a start count the instances on a node by one rule.</summary>
public sealed class InstanceRoomTests
{
    /// <summary>Two instances, of which a node may have one. Both prefer n0.</summary>
    private static ClusterConfiguration Cluster(int promoted = 0)
    {
        var clone = new UniqueClone(TestResources.Cluster(2, 1).Groups[0], Max: 2, NodeMax: 1)
        {
            PromotedMax = promoted,
        };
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

    [Theory]
    [InlineData("R.", ".R", "promote r0 n0")]
    [InlineData("R.", ".P", "")]
    [InlineData("P.", ".P", "demote r1 n1")]
    [InlineData("R.", ".F", "stop r1 n1")]
    [InlineData("P.", "F.", "stop r0 n1")]
    [InlineData("P.", "R.", "demote r0 n0")]
    public void The_instances_share_the_promoted_role(string one, string other, string actions)
    {
        var cluster = Cluster(promoted: 1);
        cluster = cluster with { Groups = [.. cluster.Groups.Select(group => group with { Scores = [0, 0] })] };
        Assert.Equal(actions, string.Join(", ", new PlannerTable(cluster, one, other).Actions().Order()));
    }

    [Fact]
    public void No_instance_is_promoted_while_a_lost_node_may_have_the_role()
    {
        var table = new PlannerTable(Cluster(promoted: 1), "R.", "-");
        table.Situation = table.Situation with { MayRun = [NodeSet.Empty, TestViews.Set(1)] };
        Assert.Equal(["promote r0 n0"], table.Actions());
        Assert.Empty(table.Lost(1).Actions());
    }
}
