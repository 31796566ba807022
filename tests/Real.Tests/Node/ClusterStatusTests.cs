using Ocf.Client;

namespace Ocf.Tests;

/// <summary>What a program learns of the other nodes of a real cluster.</summary>
public sealed class ClusterStatusTests : ChangingCluster
{
    private const int Network = 140;

    [Fact]
    public async Task Programs_on_all_nodes_see_where_a_resource_has_moved()
    {
        await StartAsync("a b", Text("a b", "web", Network));
        await new Cluster(Socket).Orders.MoveAsync("web", "b");
        foreach (var node in Nodes.Keys)
        {
            var status = await new Cluster(Folder.At($"{node}.sock")).GetStatusAsync();
            Assert.True(status is { IsComplete: true, IsQuorate: true });
            Assert.Equal(["b"], status["web"].RunsOn);
        }
    }
}
