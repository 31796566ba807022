using System.Text;
using Ocf.Client;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Changes without a node: it is removed or given up only when it is known to be off.</summary>
[Slow]
public sealed class NodeRemovalTests : ChangingCluster
{
    [Fact]
    public async Task A_lost_node_is_removed_only_when_it_is_confirmed_off_and_an_added_one_is_fenced_by_its_name()
    {
        await StartAsync("a b c", Text("a b c", "web"));
        Folder.Script("fence/fence_test", $"cat >> {Folder.At("asked")}\nexit 1");
        Nodes["c"].Dispose();
        Nodes.Remove("c");
        await UntilMembersAsync("a b");
        await File.WriteAllTextAsync(Folder.At("next"), Text("a b", "web"));
        Assert.Contains("nothing was changed", await FailToApplyAsync("--force"));
        await RunAsync("fence", "confirm", "c");
        Assert.EndsWith("change 1 is in force\n", await RunAsync("config", "apply", "--force", Folder.At("next")));

        var next = Text("a b d", "web").Replace("  d: {", "  d: {number: 3, ")
            .Replace("freeze", "freeze, dc-deadtime: 1s");
        await File.WriteAllTextAsync(Folder.At("next"), next);
        Assert.Contains("the new node 'd' has not answered", await FailToApplyAsync("--timeout", "10"));
        Assert.DoesNotContain(
            "start again", await RunAsync("config", "apply", "--force", "--timeout", "20", Folder.At("next")));
        await Polling.UntilAsync(
            () => File.ReadAllText(Folder.At("asked")).Contains("=d\n"), "d is to be fenced");
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));
    }

    [Fact]
    public async Task A_pair_grows_to_three_nodes_and_shrinks_again_while_a_client_holds_a_lock()
    {
        const string timing = "timing: {token: 5s}\n";
        var pair = Text("a b", "web") + timing + "quorum: {two-node: true}\n";
        var three = Text("a b c", "web") + timing;
        await StartAsync("a b", pair);
        await using var held = await new Cluster(Folder.At("b.sock")).Locks.AcquireAsync("database");
        await StartNodeAsync("c", three);
        await ApplyAsync(three, "a b c");
        await LeaveAsync("c");
        await ApplyAsync(pair, "a b");
        await new Cluster(Socket).State.SetAsync("both", "have caught up");
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));
        await LeaveAsync("a");
        await new Cluster(Folder.At("b.sock")).State.SetAsync("one", "commits alone");
        Assert.False(held.Lost.IsCancellationRequested);
        Assert.False(File.Exists(Folder.At("fenced")));

        async Task ApplyAsync(string text, string members)
        {
            await File.WriteAllTextAsync(Folder.At("next"), text);
            Assert.DoesNotContain("start again", await RunAsync("config", "apply", Folder.At("next")));
            await UntilMembersAsync(members);
        }
    }

    /// <summary>The simulated operator knows one history of files, so only real nodes can fork it.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_node_of_a_pair_that_was_confirmed_off_returns_and_undoes_no_change(bool isWiped)
    {
        await StartAsync("a b", Pair("web"));
        Folder.Script("fence/fence_test", "grep -qx action=status && exit 2\nexit 0");
        await KillAsync("a");
        Assert.EndsWith("change 1 is in force\n", await ApplyAsync("web mail"));
        Assert.EndsWith("change 2 is in force\n", await ApplyAsync("web mail news"));
        await KillAsync("b");

        await StartNodeAsync("a", Pair("web"));
        await UntilMembersAsync("a");
        (await OcfProgram.RunAsync(90, "fence", "confirm", "b", "--socket", Socket)).Dispose();
        await UntilStatusSaysAsync("with quorum");
        Assert.EndsWith("change 101 is in force\n", await ApplyAsync("web mine"));

        if (isWiped) Directory.Delete(Folder.At("b/data"), recursive: true);
        await StartNodeAsync("b", Pair("web mail news"));
        await UntilMembersAsync("a b");
        await Polling.UntilAsync(() => File.ReadAllText(Folder.At("b/cluster.yaml")) == Pair("web mine"), "b follows");
        Assert.EndsWith("change 102 is in force\n", await ApplyAsync("web mine more"));

        string Pair(string resources) =>
            Text("a b", resources) + "timing: {token: 5s}\nquorum: {two-node: true}\n";

        async Task KillAsync(string node)
        {
            await new Cluster(Socket).State.SetAsync("all", "have caught up");
            Nodes[node].Dispose();
            Nodes.Remove(node);
            foreach (var running in Directory.GetFiles(Folder.At(node), "running-*")) File.Delete(running);
            if (Nodes.Count > 0) await UntilStatusSaysAsync("Started b");
        }

        async Task<string> ApplyAsync(string resources)
        {
            await File.WriteAllTextAsync(Folder.At("next"), Pair(resources));
            return await RunAsync("config", "apply", Folder.At("next"));
        }
    }

    [Fact]
    public async Task A_node_that_was_removed_while_off_stands_down_after_a_key_rotation()
    {
        var pair = Text("a b", "web") + "timing: {token: 5s}\nquorum: {two-node: true}\n";
        await StartAsync("a b", pair);
        await LeaveAsync("b");
        Nodes.Remove("b");
        File.Copy(Folder.At("key"), Folder.At("key-of-b"));
        await RunAsync("node", "remove", "b");
        await RunAsync("cluster", "rotate-key");
        Assert.False(File.Exists(Folder.At("key")));

        var single = await File.ReadAllTextAsync(Folder.At("a/cluster.yaml"));
        Nodes["a"].Dispose();
        await StartNodeAsync("a", single);
        await UntilStartedAsync("web");
        await StartNodeAsync("b", pair.Replace("../key", "../key-of-b"));
        await Polling.UntilAsync(() => Nodes["b"].ToString().Contains("the cluster has removed it"), "b is told", 60);
        // Once b has stood down, a forgets the old key.
        await UntilStatusSaysAsync("if that machine was removed");
        Assert.False(File.Exists(Folder.At("fenced")));
    }

    /// <summary>With <paramref name="hasBothKeys"/>, the node was lost between the two changes of a rotation.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_node_that_missed_forced_rotations_is_told_of_its_removal(bool hasBothKeys)
    {
        var text = Text("a b c", "web") + "timing: {token: 2s}\n";
        await StartAsync("a b c", text);
        await LeaveAsync("c");
        Nodes.Remove("c");
        File.Copy(Folder.At("key"), Folder.At("old-of-c"));
        ClusterKey.Create(Folder.At("new"));
        File.Copy(Folder.At("new"), Folder.At("new-of-c"));
        foreach (var option in (string[])["--force --key ../new", "--force"])
            await Shell.ExpectAsync(0, "done: the key of a, b", $"cluster rotate-key {option} --socket {Socket}");
        await RunAsync("node", "remove", "c");

        var keys = hasBothKeys ? "../new-of-c\nformer-key-file: ../old-of-c" : "../old-of-c";
        await StartNodeAsync("c", text.Replace("../key", keys));
        await Polling.UntilAsync(() => Nodes["c"].ToString().Contains("the cluster has removed it"), "c is told", 60);
    }

    /// <summary>The node leaves for its removal, so its tombstone keeps no copy of the key.</summary>
    [Fact]
    public async Task A_key_that_a_removed_node_has_is_refused_until_that_node_is_wiped()
    {
        await StartAsync("a b c", Text("a b c", "web") + "timing: {token: 2s}\n");
        File.Copy(Folder.At("key"), Folder.At("copy"));
        await RunAsync("node", "remove", "c");
        var rotation = $"cluster rotate-key --force --key ../copy --socket {Socket}";
        const string refusal = "the removed node 'c' may have the key in ../copy; make a new key";
        await Shell.ExpectAsync(113, refusal, rotation);

        await RunAsync("cluster", "rotate-key");
        await Shell.ExpectAsync(113, refusal, rotation);

        await RunAsync("node", "remove", "--wiped", "c");
        await Shell.ExpectAsync(0, "done: the key of a, b is ../copy", rotation);
    }

    [Fact]
    public async Task A_rotation_that_waits_for_a_removal_ends_with_its_command()
    {
        await StartAsync("a b c", Text("a b c", "web") + "timing: {token: 5s}\n");
        await File.WriteAllTextAsync(Folder.At("a/running-web.slow"), "");
        using var removal = new OcfProgram("node", "remove", "a", "--socket", Folder.At("b.sock"));
        await UntilStatusSaysAsync("'ocf node remove a' is under way");
        using var rotation = new OcfProgram("cluster", "rotate-key", "--socket", Folder.At("b.sock"));
        await Task.Delay(TimeSpan.FromSeconds(2));
        rotation.Interrupt();
        await rotation.EndAsync(90);

        Assert.Contains("is cancelled", await RunAsync("cluster", "cancel"));
        File.Delete(Folder.At("a/running-web.slow"));
        await removal.EndAsync(90);
        await Polling.UntilAsync(() => Count("start", "web") >= 2, "web runs again");
        Assert.Contains("no procedure is under way", await RunAsync("cluster", "cancel"));
        Assert.True(File.Exists(Folder.At("key")));
    }

    [Fact]
    public async Task A_removed_remote_node_says_why_it_has_stood_down()
    {
        var text = Text("a r", "web").Replace("  r: {", "  r: {remote: true, ") + "timing: {token: 5s}\n";
        (await OcfProgram.RunAsync(90, "node", "keygen", Folder.At("key"))).Dispose();
        Folder.Script("fence/fence_test", "exit 0");
        foreach (var node in (string[])["a", "r"]) await StartNodeAsync(node, text);
        await UntilStatusSaysAsync("RemoteOnline: [ r ]");
        await RunAsync("node", "remove", "r");
        Assert.Equal(0, await Nodes["r"].EndAsync(90));

        Nodes["r"].Dispose();
        await StartNodeAsync("r", text);
        await UntilStatusSaysAsync("was removed from the cluster", Folder.At("r.sock"));
    }

    [Fact]
    public async Task The_status_warns_of_a_pair_with_equal_delays_until_one_node_has_a_lead()
    {
        var pair = Text("a b", "web").Replace("fence_test}", "fence_test, delay: {a: 5s, b: 5s}}");
        await StartAsync("a b", pair + "timing: {token: 5s}\nquorum: {two-node: true}\n");
        await UntilStatusSaysAsync("has the same fencing delay");
        await RunAsync(
            "fence", "device", "update", "pdu", "pcmk_delay_base=a:5s", "--fence-agents", Folder.At("fence"));
        Assert.DoesNotContain("the same fencing delay", await RunAsync("status"));
    }

    /// <summary>The change is written past the rules, as if the node had joined again after they were asked.</summary>
    [Fact]
    public async Task A_removal_that_restarts_the_nodes_waits_until_the_node_has_left()
    {
        await StartAsync("a b c", Text("a b c", "web"));
        var next = Text("a b", "web") + "components: {liveness: adaptive}\n";
        var change = new ConfigurationChange(DateTimeOffset.UtcNow, "test", Encoding.UTF8.GetBytes(next));
        await new Cluster(Socket).State.SetAsync(ConfigurationChanges.KeyOf(1), change.ToString());
        await Polling.UntilAsync(() => Nodes["a"].ToString().Contains("waits until these nodes"), "a waits", 60);
        Assert.Contains("starts again with it", Nodes["a"].ToString());
        await File.WriteAllTextAsync(
            Folder.At("next"), Text("a b c", "web").Replace("  c: {", "  c: {votes: 3, "));
        Assert.Contains(
            "refused: some nodes could have quorum by change 1", await RunAsync("config", "diff", Folder.At("next")));
        await Task.Delay(TimingOptions.Default.Token * 2);
        Assert.NotEqual(next, await File.ReadAllTextAsync(Folder.At("a/cluster.yaml")));
        await LeaveAsync("c");
        await Polling.UntilAsync(() => File.ReadAllText(Folder.At("a/cluster.yaml")) == next, "a follows", 60);
    }
}
