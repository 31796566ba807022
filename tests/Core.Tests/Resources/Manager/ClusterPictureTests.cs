using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A client sees the whole cluster, whichever member it asks.</summary>
public sealed class ClusterPictureTests
{
    private readonly ResourceCluster _cluster = ResourceCluster.Up(TestResources.Cluster(3, 2, 1, 1));

    [Fact]
    public void Every_member_tells_what_the_coordinator_knows()
    {
        _cluster.Command(0, OperatorAction.Disable, 1);
        _cluster.Run(2);
        var coordinator = _cluster.Coordinator();
        foreach (var node in _cluster.World.Nodes)
        {
            var manager = Ask(node);
            Assert.True(manager.KnowsAll);
            foreach (var other in _cluster.World.Configuration.AllNodes)
                for (var resource = 0; resource < 4; resource++)
                    Assert.Equal(coordinator.StatusOf(other, resource).State, manager.StatusOf(other, resource).State);
            for (var group = 0; group < 3; group++)
                Assert.Equal(coordinator.WhyNotRunning(group), manager.WhyNotRunning(group));
        }
    }

    [Fact]
    public void A_second_question_is_answered_from_what_is_so_by_then()
    {
        var home = _cluster.Where(0);
        foreach (var node in _cluster.World.Nodes) Ask(node);
        _cluster.Command(home.Index, OperatorAction.Standby, home.Index);
        _cluster.Run(2);
        foreach (var node in _cluster.World.Nodes)
            Assert.Equal(ResourceState.Started, Ask(node).StatusOf(_cluster.Where(0), 0).State);
    }

    [Fact]
    public void While_a_member_does_not_answer_the_picture_is_not_whole()
    {
        _cluster.World.Isolate(2);
        var node = _cluster[1];
        node.Raise(new ClusterPictureWanted());
        _cluster.World.Run(TimeSpan.FromMilliseconds(100));
        Assert.Empty(node.Raised.OfType<ClusterPictureTaken>());
        Assert.False(ResourceCluster.Manager(node).KnowsAll);
        _cluster.World.Heal();
    }

    [Fact]
    public void A_member_that_does_not_coordinate_names_the_limit_for_which_an_action_waits()
    {
        var limits = ClusterProperties.Default with { NodeActionLimit = 1 };
        var cluster = ResourceCluster.Up(TestResources.Cluster(3, limits, [.. Enumerable.Repeat(1, 30)]));
        var node = cluster.World.Nodes.First(each => !ResourceCluster.Manager(each).IsCoordinator);
        var said = new List<string>();
        cluster.Command(0, OperatorAction.Standby, 2);
        for (var i = 0; i < 30; i++)
        {
            node.Raise(new ClusterPictureWanted());
            cluster.World.Run(TimeSpan.FromMilliseconds(7));
            said.AddRange(Enumerable.Range(0, 30).Select(ResourceCluster.Manager(node).WhyNotRunning));
        }

        Assert.Contains(said, each => each.StartsWith("the stop of ") && each.EndsWith("node-action-limit is reached"));
    }

    private ResourceManager Ask(MiniNode node)
    {
        var before = node.Raised.OfType<ClusterPictureTaken>().Count();
        node.Raise(new ClusterPictureWanted());
        _cluster.World.Run(TimeSpan.FromMilliseconds(20));
        Assert.Equal(before + 1, node.Raised.OfType<ClusterPictureTaken>().Count());
        return ResourceCluster.Manager(node);
    }
}
