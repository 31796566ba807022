using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>What a program learns of the other nodes of a real cluster.</summary>
public sealed class ClusterStatusTests : ChangingCluster
{
    [Fact]
    public async Task Programs_on_all_nodes_see_where_a_resource_has_moved()
    {
        await StartAsync("a b", Text("a b", "web"));
        await new Cluster(Socket).Orders.MoveAsync("web", "b");
        foreach (var node in Nodes.Keys)
        {
            var status = await new Cluster(Folder.At($"{node}.sock")).GetStatusAsync();
            Assert.True(status is { IsComplete: true, IsQuorate: true });
            Assert.Equal(["b"], status["web"].RunsOn);
        }
    }

    [Fact]
    public async Task A_client_previews_bans_and_explains_as_the_command_line_does()
    {
        await StartAsync("a b", Text("a b", "web"));
        var cluster = new Cluster(Folder.At("b.sock"));
        await cluster.Orders.SettleAsync(TimeSpan.FromMinutes(2));
        var ban = new ClusterCommand(OperatorAction.Ban, "web", "a") { Lifetime = TimeSpan.FromHours(1) };
        Assert.Equal([new("stop", "web", "a"), new("start", "web", "b")], await cluster.Preview.CommandAsync(ban));
        Assert.True(await cluster.Orders.RunAsync(ban) is { HasChanged: true, Shortfall: null });
        var details = (await cluster.GetStatusAsync(TimeSpan.FromMinutes(1), explain: "web")).Details;
        Assert.InRange(Assert.Single(details.Bans).Until - DateTimeOffset.UtcNow.ToUnixTimeSeconds(), 1, 3600);
        Assert.Equal("runs it", details.Places[1].Text);
        Assert.Contains("<primitive id=\"web\"", await cluster.Preview.GetCibAsync());
        var wrong = cluster.Orders.RunAsync(ban with { Resource = "wob" });
        Assert.True((await Assert.ThrowsAsync<RequestRefusedException>(() => wrong)).IsNotFound);
    }

    [Fact]
    public async Task A_restart_fails_if_the_resource_does_not_come_back()
    {
        await StartAsync("a", Text("a", "web"));
        var agent = Folder.At("a/ocf/resource.d/test/still");
        await File.WriteAllTextAsync(agent, (await File.ReadAllTextAsync(agent)).Replace("start) ", "start) exit 1; "));
        using var restart = await OcfProgram.RunAsync(90, "resource", "restart", "web", "--socket", Socket);
        Assert.Contains("restart web: it does not run: no node may run it", restart.Error);
        Assert.Equal(7, await restart.EndAsync(1));
    }

    [Fact]
    public async Task A_client_and_the_status_say_why_a_peer_counts_as_dead()
    {
        await StartAsync("a b", Text("a b", "web"));
        await UntilStatusSaysAsync("microseconds to b and back: ");
        await RunAsync("node", "attribute", "rack", "7", "--node", "b");
        Assert.Contains("  * Node: b:\n    * rack\t: 7\n", await RunAsync("status", "--attributes"));
        Assert.DoesNotMatch("rack|microseconds", await RunAsync("status"));
        Nodes["b"].Dispose();
        Nodes.Remove("b");
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        await new Cluster(Socket).Liveness.WatchAsync(timeout.Token)
            .FirstAsync(peer => peer is { Node: "b", Condition: Ocf.Nodes.PeerCondition.Dead });
        Assert.StartsWith("b: dead: no heartbeat within ", await RunAsync("node", "liveness"));
        await UntilStatusSaysAsync("b: dead: no heartbeat within ");
    }
}
