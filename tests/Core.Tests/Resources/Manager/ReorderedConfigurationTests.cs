using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>
/// The place of a resource, group or device in a cluster file means nothing to other nodes, nor to a later incarnation.
/// </summary>
public sealed class ReorderedConfigurationTests
{
    /// <summary>Groups g0 with r0 and r1, g1 with r2, g2 with r3.</summary>
    private static readonly ClusterConfiguration Usual = WithTwoDevices(TestResources.Cluster(3, 2, 1, 1));

    [Fact]
    public void Nodes_that_list_resources_in_another_order_understand_each_other()
    {
        var cluster = new ResourceCluster(Usual);
        cluster.World.ConfigurationOf = node => node.Index == 1 ? Reversed(Usual) : Usual;
        cluster.World.BootAll();
        cluster.Run(5).AssertAllRun();
        cluster[0].PowerOff();
        cluster.Run(20);
        Assert.True(ResourceCluster.Manager(cluster[1]).IsCoordinator);
        Assert.Equal("switch", Assert.Single(cluster[2].Stack?.Fencings ?? []).Device);
        Assert.Equal(cluster.Where(0), cluster.Where(1));
        cluster[1].Raise(new OperatorCommand(OperatorAction.Disable, default, Reversed(Usual).FindGroup("g2")));
        cluster.Run(3);
        Assert.Equal([1, 1, 1, 0], Enumerable.Range(0, 4).Select(resource => cluster.Agents.ActiveOn(resource).Count));
    }

    [Fact]
    public void A_store_is_read_correctly_after_the_file_was_reordered()
    {
        var cluster = ResourceCluster.Up(Usual);
        cluster.Command(0, OperatorAction.Disable, Usual.FindGroup("g1"));
        cluster.Run(3);
        foreach (var node in cluster.World.Nodes) node.PowerOff();
        cluster.World.ConfigurationOf = _ => Reversed(Usual);
        cluster.Run(1);
        cluster.World.BootAll();
        cluster.Run(5);
        Assert.Equal([1, 1, 0, 1], Enumerable.Range(0, 4).Select(resource => cluster.Agents.ActiveOn(resource).Count));
    }

    private static ClusterConfiguration WithTwoDevices(ClusterConfiguration cluster)
    {
        var other = cluster.Fencing[0] with { Index = 1, Id = "other", Targets = NodeSet.Of(new NodeId(1)) };
        return cluster with { Fencing = [cluster.Fencing[0], other] };
    }

    private static ClusterConfiguration Reversed(ClusterConfiguration cluster)
    {
        var resource = 0;
        return cluster with
        {
            Fencing = [.. cluster.Fencing.Reverse().Select((device, index) => device with { Index = index })],
            Groups =
            [
                .. cluster.Groups.Reverse().Select((group, index) => group with
                {
                    Index = index,
                    Members = [.. group.Members.Select(member => member with { Index = resource++ })],
                }),
            ],
        };
    }
}
