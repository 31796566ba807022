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

    /// <summary>LV2.</summary>
    [Fact]
    public async Task A_program_and_the_status_say_why_a_peer_counts_as_dead()
    {
        await StartAsync("a b", Text("a b", "web", Network));
        await UntilStatusSaysAsync("microseconds to b and back: ");
        Nodes["b"].Dispose();
        Nodes.Remove("b");
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await new Cluster(Socket).Liveness.WatchAsync(patience.Token)
            .FirstAsync(peer => peer is { Node: "b", Condition: Ocf.Nodes.PeerCondition.Dead });
        Assert.StartsWith("b: dead: no heartbeat within ", await RunAsync("node", "liveness"));
        await UntilStatusSaysAsync("b: dead: no heartbeat within ");
    }
}
