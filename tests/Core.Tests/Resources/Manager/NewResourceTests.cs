using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>A new resource starts where its dry run said, in whatever order the nodes restart.</summary>
public sealed class NewResourceTests
{
    [Theory]
    [InlineData(true, 700)]
    [InlineData(true, 2900)]
    [InlineData(false, 700)]
    public void The_node_that_restarts_last_still_gets_the_resource(bool hasFencing, int lateMs)
    {
        var properties = ClusterProperties.Default with { FencingEnabled = hasFencing };
        var before = ResourceCluster.Up(TestResources.Cluster(3, properties, 1, 1));
        var next = TestResources.Cluster(3, properties, 1, 1, 1) with { Agreed = new(1, "") { IsNew = true } };
        var foreseen = before.Coordinator().Foresee(next, new AttributesChanged([], IsWhole: true), 0, []);
        var named = Assert.Single(foreseen?.After ?? []).Node;

        var after = new ResourceCluster(next);
        foreach (var (node, call) in before.Agents.Calls) after.Agents.Begin(node, call);
        foreach (var node in after.World.Nodes)
            after.World.At(TimeSpan.FromMilliseconds(node.Id == named ? lateMs : 0), () => node.Boot());
        after.Run(6).AssertAllRun();
        Assert.Equal(named, after.Where(2));
    }
}
