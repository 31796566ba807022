using Ocf.Client;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Conditions, exit codes and remedies of real nodes agree with what their agents and clients do.</summary>
[Slow]
public sealed class TrueStatusTests : ChangingCluster
{
    private const string Slowly = "timing: {token: 3s}\n";
    private const string Pair = "quorum: {two-node: true}\n";

    private readonly HashSet<string> _changed = [];

    [Fact]
    public async Task Each_fact_is_false_and_then_true_on_every_member()
    {
        Lab = new NodeNamespaces();
        var text = NodeNamespaces.Readdress(Text("a b c", "web"))
            .Replace("fence_test", "fence_test, cuts: storage")
            + "  - {id: db, agent: \"ocf:test:role\", clone: {promotable: true}, monitor: 1s}\n" + Slowly;
        foreach (var node in "abc") Folder.Script($"{node}/ocf/resource.d/test/role", $$"""
            file={{Folder.At($"{node}")}}/role
            case $1 in
                monitor) [ -e "$file" ] || exit 7; [ ! -s "$file" ] || exit 8 ;;
                start|demote) : > "$file" ;;
                promote) echo promoted > "$file" ;;
                stop) rm -f "$file" ;;
            esac
            """);
        await StartAsync("a b c", text);
        await UntilAsync("stable and running(web) and active(db) == 3");
        await ChangeClientsAsync(new Cluster(Folder.At("b.sock")));
        await ChangeAsync(
            () => RunAsync("node", "attribute", "master-db", "100", "--until-boot", "--node", "b"),
            "promoted(db) == 1", "primary(db) == b", $"attributes(a) > {await ValueAsync("attributes(a)")}");
        await ChangeAsync(() => Task.Run(() => File.Delete(Folder.At("c/role"))), "failcount(db) == 1");
        await ChangeAsync(() => RunAsync("resource", "disable", "web"), "not running(web)", "active(web) == 0");
        await UntilAsync("stable");
        await RunAsync("resource", "move", "web", "b", "--force");
        await RunAsync("resource", "enable", "web");
        await ChangeAsync(() => RunAsync("node", "standby", "b"), "standby(b)", "owner(web) == a", "active_on(b) == 0");
        await ChangeAsync(() => Task.Run(() => Lab.Lose("b", "c", percent: 40)), "impaired(c) > 0");
        Lab.Heal();
        await UntilAsync("members == all and stable");
        var head = (await new Cluster(Socket).GetStatusAsync()).Coordinator;
        await ChangeAsync(
            () => Task.Run(() => Kill(head)), $"not member({head})", "members != all", $"not quorate({head})",
            $"dc != {head}", $"fenced({head})", $"not has_storage({head})");
        Assert.Equal([true, false, null], [await JudgeAsync("level(dc) == 6"), await JudgeAsync("level(dc) == 5"),
            await JudgeAsync($"level({head}) == 5")]);
        Assert.Equal(["level"], LiveFacts.All.Select(each => each.Name).Except(_changed));
    }

    [Fact]
    public async Task A_command_fails_if_its_state_is_not_reached()
    {
        await StartAsync("a", Text("a", "web db").Replace("params", "on-fail: {stop: block}, params"));
        await UntilStartedAsync("web", "db");
        await File.WriteAllTextAsync(Folder.At("a/running-web.stuck"), "");
        Assert.StartsWith("disable web: accepted, but", await FallShortAsync("resource", "disable", "web"));
        using var unknown = await OcfProgram.RunAsync(60, "query", "running(web)", "--socket", Socket);
        Assert.Equal(Cli.ExitCode.Undecided, await unknown.EndAsync(1));
        Assert.Contains("cleanup' for web on a", await RunAsync("cluster", "stop", "--dry-run"));
        await RunAsync("resource", "update", "db", "meta", "maintenance=true");
        Assert.Contains("maintenance", await FallShortAsync("resource", "manage", "db"));
    }

    [Fact]
    public async Task An_earlier_failed_stop_fails_only_the_edits_that_need_a_stop()
    {
        await StartAsync("a", Text("a", "web").Replace("params", "on-fail: {stop: block}, params"));
        await File.WriteAllTextAsync(Folder.At("a/running-web.stuck"), "");
        await FallShortAsync("resource", "ban", "web", "a");
        Assert.Contains("done, but", await RunAsync("resource", "meta", "web", "migration-threshold=3"));
        await FallShortAsync("resource", "update", "web", "meta", "target-role=Stopped");
        await FallShortAsync("resource", "update", "web", "state=other");
    }

    [Fact]
    public async Task A_cluster_stop_says_what_blocks_it_and_which_node_detaches()
    {
        var text = Text("a b", "web db").Replace("params", "on-fail: {stop: block}, params");
        await StartAsync("a b", text + Slowly + Pair);
        await UntilStartedAsync("web", "db");
        await RunAsync("resource", "move", "db", "b");
        await RunAsync("resource", "unmanage", "db");
        await File.WriteAllTextAsync(Folder.At("a/running-web.stuck"), "");
        using var stop = new OcfProgram("cluster", "stop", "--all", "--socket", Socket);
        await stop.UntilLoggedAsync("first run 'ocf resource cleanup' for web on a");
        File.Delete(Folder.At("a/running-web.stuck"));
        (await OcfProgram.RunAsync(90, "resource", "cleanup", "web", "--socket", Socket)).Dispose();
        Assert.True(await stop.EndAsync(120) == 0, $"{stop}");
        Assert.Equal("cluster stop: stopped a; detached b\n  left running: db on b\n", stop.Output);
    }

    [Fact]
    public async Task A_lock_fails_while_a_detached_node_runs_a_resource()
    {
        await StartAsync("a b", Text("a b", "web") + Slowly + Pair);
        await RunAsync("resource", "move", "web", "b");
        await RunAsync("resource", "unmanage", "web");
        (await OcfProgram.RunAsync(90, "node", "leave", "b", "--socket", Socket)).Dispose();
        await Nodes["b"].EndAsync(90);
        Assert.StartsWith("lock b: accepted, but", await FallShortAsync("node", "lock", "b"));
    }

    [Fact]
    public async Task A_dry_run_names_the_restart_of_what_was_changed_and_renamed_while_unmanaged()
    {
        await StartAsync("a", Text("a", "web"));
        await RunAsync("resource", "unmanage", "web");
        await RunAsync("resource", "update", "web", "version=2");
        await RunAsync("resource", "rename", "web", "www");
        Assert.Contains("stop www", await RunAsync("resource", "manage", "www", "--dry-run"));
    }

    [Fact]
    public async Task A_key_that_would_fail_the_next_start_is_a_finding()
    {
        await StartAsync("a b", Text("a b", "web") + Slowly + Pair);
        File.Move(Folder.At("key"), Folder.At("kept"));
        await UntilStatusSaysAsync("b: the next start of Ocf would fail: ");
        Assert.Contains("\"code\": \"key-file-unusable\"", await RunAsync("status", "-o", "json"));
        ClusterKey.Create(Folder.At("key"));
        await UntilStatusSaysAsync("key is not the key that the nodes use");
        File.Move(Folder.At("kept"), Folder.At("key"), overwrite: true);
        await UntilStatusSaysAsync("Health: ok");
    }

    [Fact]
    public async Task The_survivor_of_a_disarmed_pair_follows_the_status()
    {
        await StartAsync("a b", Text("a b", "web") + Slowly + Pair);
        await UntilStartedAsync("web");
        await RunAsync("fence", "disarm");
        Kill("a");
        await UntilStatusSaysAsync("  run: ocf fence a\n");
        using var early = await OcfProgram.RunAsync(90, "fence", "arm", "--timeout", "3", "--socket", Socket);
        Assert.Contains("run: ocf fence a; if that fails", early.Output + early.Error);
        foreach (var command in (string[])["fence a", "fence arm"])
        {
            await UntilStatusSaysAsync($"  run: ocf {command}\n");
            await RunAsync(command.Split(' '));
        }

        await UntilAsync("owner(web) == b");
    }

    private async Task ChangeClientsAsync(Cluster b)
    {
        var (one, other) = (new LockOptions { Owner = "one" }, new LockOptions { Owner = "other", Priority = 1 });
        LockHold? first = null;
        await ChangeAsync(
            async () => first = await b.Locks.AcquireAsync("x", options: one), "locks(b) == 1", "grants(b) > 0");
        await ChangeAsync(
            async () =>
            {
                await using var second = await b.Locks.AcquireAsync("y", options: other);
                var refused = b.Locks.AcquireAsync("y", options: one);
                var waiting = b.Locks.AcquireAsync("x", options: other);
                await Assert.ThrowsAsync<DeadlockException>(() => refused);
                await Assert.IsType<LockHold>(first).DisposeAsync();
                await using var last = await waiting;
            },
            "deadlocks(all) > 0");
        Group? group = null;
        await ChangeAsync(async () => group = await b.JoinAsync("g"), "group_members(c) == 1");
        await Assert.IsType<Group>(group).DisposeAsync();
        await ChangeAsync(
            async () =>
            {
                await using var transaction = await b.Transactions.BeginAsync();
                foreach (var name in "xy") await transaction.OpenAsync(new ScriptedResource().As($"{name}"));
                await transaction.CommitAsync();
            },
            "commits(b) == 1", $"revision(c) > {await ValueAsync("revision(c)") + 1}");
        await ChangeLeaveAsync(b);
        await File.WriteAllTextAsync(Folder.At("a/running-web.slow"), "");
        await ChangeAsync(() => RunAsync("resource", "restart", "web", "--no-wait"), "not stable");
        File.Delete(Folder.At("a/running-web.slow"));
        await UntilAsync("stable and running(web)");
    }

    /// <summary>The client lets the node wait for its reply, and then vetoes.</summary>
    private async Task ChangeLeaveAsync(Cluster b)
    {
        await using var steps = b.WatchLeaveAsync("replica").GetAsyncEnumerator();
        Assert.True(await steps.MoveNextAsync());
        var leaving = Task.CompletedTask;
        var leave = new ClusterCommand(Resources.OperatorAction.Leave, null, "b");
        await ChangeAsync(() => Task.FromResult(leaving = b.Orders.RunAsync(leave)), "awaited(b) == 1");
        Assert.True(await steps.MoveNextAsync());
        steps.Current.Veto("it lags");
        Assert.True(await steps.MoveNextAsync());
        await Assert.ThrowsAsync<RequestRefusedException>(() => leaving);
    }

    /// <summary>From now on the fence device reports that node as off.</summary>
    private void Kill(string node)
    {
        Folder.Script("fence/fence_test", $$"""
            input=$(cat)
            echo "$input" | grep -qx '.*={{node}}' && echo "$input" | grep -qx action=status && exit 2
            exit 0
            """);
        Nodes.Remove(node, out var program);
        program?.Dispose();
    }

    private async Task ChangeAsync(Func<Task> change, params string[] conditions)
    {
        foreach (var condition in conditions) await UntilAsync($"not ({condition})");
        await change();
        foreach (var condition in conditions)
        {
            await UntilAsync(condition);
            _changed.Add(condition.Replace("not ", "").Split('(', ' ')[0]);
        }
    }

    private async Task UntilAsync(string condition)
    {
        using var limit = new CancellationTokenSource(Polling.Limit);
        foreach (var node in Nodes.Keys)
            while ((await FactsAsync(node)).EvaluateCondition(condition) is (not true, var why))
            {
                Assert.False(limit.IsCancellationRequested, $"{node}: {why}\n{string.Join('\n', Nodes.Values)}");
                await Task.Delay(100);
            }
    }

    private async Task<bool?> JudgeAsync(string condition) =>
        (await FactsAsync(Nodes.Keys.First())).EvaluateCondition(condition).Holds;

    private async Task<int> ValueAsync(string number) =>
        int.Parse((await FactsAsync("a")).EvaluateCondition($"{number} > 0").Explanation.Split(' ')[^1], null);

    private async Task<StatusFacts> FactsAsync(string node) =>
        new((await ClusterStatus.GetWithFactsAsync(new Cluster(Folder.At($"{node}.sock")), "", default)).ToSnapshot());
}
