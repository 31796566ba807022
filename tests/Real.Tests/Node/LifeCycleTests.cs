using System.Text;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The parts of a node's life cycle that need real files and sockets. The scenarios have the rest.</summary>
[Slow, ReleaseOnly]
public sealed class LifeCycleTests : ChangingCluster
{
    private const string Timing = "timing: {token: 5s}\n";

    [Fact]
    public async Task Neither_a_file_nor_a_rollback_arms_fencing()
    {
        var text = Text("a", "web");
        await StartAsync("a", text);
        await RunAsync("fence", "disarm");
        await File.WriteAllTextAsync(Folder.At("next"), text);
        Assert.EndsWith("no difference\n", await RunAsync("config", "apply", Folder.At("next")));
        await RunAsync("config", "rollback", "0");
        await new Cluster(Socket).Configuration.ChangeAsync(Encoding.UTF8.GetBytes(text + Timing), null);
        await new Cluster(Socket).Configuration.WaitForAsync(2, Polling.Limit);
        Assert.Contains("fencing-disarmed: true", await RunAsync("config", "show"));

        await RunAsync("fence", "arm");
        Assert.Equal("# ocf-revision: 3\n" + text + Timing, await RunAsync("config", "show"));
    }

    [Fact]
    public async Task A_node_that_may_start_alone_keeps_the_key_and_is_told_of_its_removal()
    {
        var text = Text("a b", "web") + Timing + "quorum: {two-node: true, wait-for-all: false}\n";
        await StartAsync("a b", text);
        await LeaveAsync("b");
        await Shell.ExpectAsync(113, "it would fence the others", $"cluster rotate-key --force --socket {Socket}");

        await RunAsync("node", "remove", "b");
        await StartNodeAsync("b", text);
        await Nodes["b"].UntilLoggedAsync("stands down, because the cluster has removed it");
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));
        Assert.False(File.Exists(Folder.At("fenced")));
    }

    /// <summary>As in the manual. The second move goes back to the addresses of an earlier revision.</summary>
    [Fact]
    public async Task A_stopped_cluster_is_renumbered()
    {
        await StartAsync("a b", Text("a b", "web") + Timing);
        foreach (var (revision, firstAddress) in new[] { (1, 2), (2, 0) })
        {
            (await OcfProgram.RunAsync(90, "cluster", "stop", "--all", "--socket", Socket)).Dispose();
            foreach (var node in Nodes.Values) Assert.Equal(0, await node.EndAsync(90));
            var next = $"{Text("a b", "web", firstAddress)}{Timing}revision: {revision}\n";
            await StartNodeAsync("a", next);
            await StartNodeAsync("b", next);
            await UntilMembersAsync("a b");
            await RunAsync("config", "apply", "--force", Folder.At("a/cluster.yaml"));
            await UntilStartedAsync("web");
            Assert.EndsWith(next, await RunAsync("config", "show"));
            Assert.DoesNotContain("drift", await RunAsync("status"));
            await RunAsync("property", "set", "batch-limit=5");
        }
    }
}
