using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>A real node pings an address of this machine.</summary>
[Needs(Need.Root)]
public sealed class RouterTests : ChangingCluster
{
    [Fact]
    public async Task A_router_that_is_added_is_judged_beside_the_nodes_and_is_no_member()
    {
        var text = Text("a", "web");
        await StartAsync("a", text);
        await File.WriteAllTextAsync(Folder.At("next"), text.Replace("freeze}", "freeze, routers: [gateway]}"));
        Assert.Contains("'gateway' is no IP address", await FailToApplyAsync());
        await File.WriteAllTextAsync(Folder.At("next"), text.Replace("freeze}", "freeze, routers: [127.0.0.1]}"));
        await RunAsync("config", "apply", Folder.At("next"));

        var cluster = new Cluster(Socket);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        await cluster.Liveness.WatchAsync(limit.Token).FirstAsync(peer => peer.Condition == PeerCondition.Alive);
        Assert.StartsWith("router 127.0.0.1: alive (round trip ", await RunAsync("node", "liveness"));
        Assert.Single((await cluster.GetMembershipAsync()).Members);
    }
}
