using System.Collections.Concurrent;
using Ocf.Client;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>Clients, such as that of the manual, are asked before real nodes leave.</summary>
[Slow]
public sealed class LeavingNodeTests : ChangingCluster
{
    [Fact]
    public async Task A_client_vetoes_an_order_to_leave_and_delays_a_forced_one_and_a_signal()
    {
        using var folder = new TemporaryFolder();
        DocumentedProgram.Compile(DocumentedProgram.ProgramOf("docs/develop/leave.md", 0), folder);
        await StartAsync("a b", Text("a b", "web") + "timing: {token: 2s}\n");
        var backup = folder.At("backup.running");
        await File.WriteAllTextAsync(backup, "");
        using OcfProgram onA = Run("a"), onB = Run("b");
        await Polling.UntilAsync(() => onA.Output != "" && onB.Output != "", "the programs watch", 60);

        using var refused = await OcfProgram.RunAsync(60, "node", "leave", "b", "--socket", Socket);
        Assert.Contains("nothing was changed: the client 'backup' objects: a backup is running", refused.Error);

        using var forced = new OcfProgram("node", "leave", "b", "--force", "--socket", Folder.At("b.sock"));
        await Polling.UntilAsync(() => onB.Output.EndsWith("Start\n"), "b is to leave", 60);
        Nodes["a"].Interrupt();
        await UntilStatusSaysAsync("waits for the client 'backup' before it leaves");
        Assert.Equal(0, Count("stop", "web"));
        File.Delete(backup);
        foreach (var each in (OcfProgram[])[onA, onB, forced, .. Nodes.Values])
            Assert.True(await each.EndAsync(90) == 0, $"{each}");
        Assert.Equal("Staying\nStart\nCompleted\n", onA.Output);
        Assert.Equal("Staying\nValidate\nAborted\nStart\nCompleted\n", onB.Output);

        OcfProgram Run(string node) => new(
            "env", new DirectoryInfo(folder.Path), $"OCF_SOCKET={Folder.At(node)}.sock", "dotnet", "program.dll");
    }

    [Fact]
    public async Task A_signal_under_maintenance_detaches_and_a_cluster_stop_ends_all_nodes()
    {
        var text = Text("a b c", "web") + "timing: {token: 2s}\n";
        await StartAsync("a b c", text);
        await RunAsync("node", "maintenance", "a");
        using var first = Nodes["a"];
        var locked = File.ReadLines($"/proc/{first.Id}/status").Single(line => line.StartsWith("VmLck:"));
        Assert.Equal(first.Error.Contains("memory is not locked"), locked.EndsWith(" 0 kB"));
        first.Interrupt();
        Assert.True(await first.EndAsync(90) == 0, $"{first}");
        var peer = new Cluster(Folder.At("b.sock"));
        await peer.Orders.StandbyAsync("c");
        var status = await peer.GetStatusAsync();
        Assert.True(status.Nodes[0] is { IsDetached: true, IsUnclean: false });
        Assert.Equal(["a"], status["web"].RunsOn);

        await StartNodeAsync("a", text);
        await UntilStatusSaysAsync("Online: [ b ]");
        await RunAsync("node", "unmaintenance", "a");
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));

        using var refused = await OcfProgram.RunAsync(60, "cluster", "stop", "--socket", Socket);
        Assert.Contains("add --all", refused.Error);
        Assert.Contains("stop web on a\n  stop node a\n", await RunAsync("cluster", "stop", "--dry-run"));
        Assert.Equal("cluster stop: stopped a, b, c\n", await RunAsync("cluster", "stop", "--all"));
        foreach (var node in Nodes.Values) Assert.True(await node.EndAsync(90) == 0, $"{node}");
        Assert.Equal((1, 1), (Count("start", "web"), Count("stop", "web")));
        Assert.False(File.Exists(Folder.At("fenced")));
    }

    [Fact]
    public async Task A_client_vetoes_the_leave_of_another_node_and_is_told_when_that_node_is_locked_out()
    {
        var text = Text("a b c", "web") + "timing: {token: 2s}\n";
        await StartAsync("a b c", text);
        var (cluster, steps) = (new Cluster(Socket), new ConcurrentQueue<string>());
        var watching = WatchAsync();
        await Polling.UntilAsync(() => !steps.IsEmpty, "the program watches", 60);
        using var refused = await OcfProgram.RunAsync(60, "node", "leave", "c", "--socket", Socket);
        Assert.Contains("the client 'replica' on a objects: it lags", refused.Error);

        using var locked = await OcfProgram.RunAsync(60, "node", "lock", "--socket", Folder.At("c.sock"));
        Assert.Equal(("lock: done\n", 0), (locked.Output, await Nodes["c"].EndAsync(90)));
        await watching.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.Equal([" Staying", "c Validate", "c Aborted", "c Start", "c Completed"], steps);

        await StartNodeAsync("c", text);
        Assert.Equal(0, await Nodes["c"].EndAsync(60));
        Assert.Contains("this node is locked and leaves", Nodes["c"].Error);
        await UntilStatusSaysAsync("c is locked");
        Assert.False(await cluster.Orders.LockNodeAsync("c"));
        Assert.StartsWith("lock b: accepted, but the node stays a member", await FallShortAsync("node", "lock", "b"));

        Assert.True(await cluster.Orders.UnlockNodeAsync("c"));
        await StartNodeAsync("c", text);
        Assert.Equal(0, await Nodes["b"].EndAsync(60));
        await UntilMembersAsync("a c");
        Assert.False(File.Exists(Folder.At("fenced")));

        async Task WatchAsync()
        {
            await foreach (var leave in cluster.WatchLeaveAsync("replica", allMembers: true))
            {
                steps.Enqueue($"{leave.OtherNode} {leave.Step}");
                if (leave.Step == LeaveStep.Validate) leave.Veto("it lags");
                if (leave.Step == LeaveStep.Completed) return;
            }
        }
    }

    [Fact]
    public async Task A_forced_order_with_a_second_ends_the_wait_for_a_client_that_hangs()
    {
        await StartAsync("a", Text("a", "web") + "timing: {token: 2s}\n");
        await using var hanging = new Cluster(Socket).WatchLeaveAsync("backup").GetAsyncEnumerator();
        await hanging.MoveNextAsync();
        using var first = new OcfProgram("node", "leave", "--force", "--timeout", "240", "--socket", Socket);
        await Polling.UntilAsync(() => Nodes["a"].Error.Contains("waits for the client 'backup'"), "a waits", 60);

        using var second = await OcfProgram.RunAsync(
            60, "node", "leave", "--force", "--timeout", "1", "--socket", Socket);
        Assert.Contains("leave: not known to be done: ", second.Error);
        Assert.Equal((0, 0), (await first.EndAsync(90), await Nodes["a"].EndAsync(90)));
        Assert.Contains("this node waits no longer for the client 'backup'", Nodes["a"].Error);
    }
}
