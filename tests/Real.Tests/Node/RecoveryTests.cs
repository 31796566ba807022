using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The commands for a disaster keep the state of real nodes, and every fencing token grows.</summary>
[Slow]
public sealed class RecoveryTests : ChangingCluster
{
    private string Three => Text("a b c", "web spare") + "timing: {token: 5s}\n";

    private (ulong View, ulong Lock, ulong Lead) _tokens;

    [Fact]
    public async Task A_cluster_is_recovered_grows_and_is_restored_from_an_earlier_backup()
    {
        await StartAsync("a b c", Three);
        await RunAsync("resource", "disable", "spare");
        for (var i = 0; i < 20; i++) await new Cluster(Socket).State.SetAsync($"kept/{i}", new string('x', 30_000));
        await RunAsync("cluster", "backup", Folder.At("backup"));
        await RefusedAsync(73, "is no backup", "backup", Folder.At("key"));
        await AssertTokensGrowAsync();

        await PowerOffAsync("b", "c");
        await UntilMembersAsync("a");
        await RefusedAsync(113, "--local", "backup", Folder.At("backup"));
        await RefusedAsync(113, "ocf cluster recover --lost b,c", "recover", "--lost", "b");
        await UntilStatusSaysAsync("permanently lost: ocf cluster recover --lost b,c\n");
        Assert.Contains("may lack", await RunAsync("cluster", "recover", "--lost", "b,c"));
        await Nodes["a"].UntilLoggedAsync(": cluster recover: requested");
        await AssertTokensGrowAsync();

        await StartNodeAsync("b", Three);
        await Nodes["b"].UntilLoggedAsync("stands down");
        await PowerOffAsync("b");
        await RefusedAsync(108, "move it away", Restore("b"));
        Directory.Delete(Folder.At("b"), recursive: true);
        await StartNodeAsync("b", Three);
        await UntilStatusSaysAsync("ocf node votes b 1");
        await RunAsync("node", "votes", "b", "1");
        await new Cluster(Socket).State.SetAsync("kept/after-the-backup", "");
        await AssertTokensGrowAsync();

        await PowerOffAsync("a", "b");
        var starts = Count("start", "spare");
        foreach (var node in new[] { "a", "b", "c" })
        {
            Directory.Delete(Folder.At(node), recursive: true);
            await RunAsync(["cluster", .. Restore(node)]);
            await StartNodeAsync(node, await File.ReadAllTextAsync(Folder.At($"{node}/cluster.yaml")));
        }

        await UntilStartedAsync("web");
        await AssertTokensGrowAsync();
        Assert.Equal(20, (await new Cluster(Socket).State.ListAsync("kept/")).Count);
        Assert.Equal(starts, Count("start", "spare"));

        await File.WriteAllBytesAsync(Folder.At("backup"), (await File.ReadAllBytesAsync(Folder.At("backup")))[..^1]);
        await RefusedAsync(64, "damaged", Restore("a"));
    }

    [Fact]
    public async Task A_survivor_without_a_vote_gets_one()
    {
        await StartAsync("a b c", Three);
        await RunAsync("node", "votes", "a", "0");
        await new Cluster(Socket).State.SetAsync("kept/key", "value");
        await PowerOffAsync("b", "c");
        await UntilMembersAsync("a");

        Assert.Contains("no survivor has one: a", await RunAsync("cluster", "recover", "--lost", "b,c"));

        Assert.Single(await new Cluster(Socket).State.ListAsync("kept/"));
        await AssertTokensGrowAsync();
    }

    private string[] Restore(string node) =>
    [
        "restore", Folder.At("backup"), "--node", node, "--config", Folder.At($"{node}/cluster.yaml"),
        "--data", Folder.At($"{node}/data"),
    ];

    private async Task PowerOffAsync(params string[] nodes)
    {
        foreach (var node in nodes) Nodes[node].Kill();
        foreach (var node in nodes) await Nodes[node].EndAsync(90);
    }

    private async Task RefusedAsync(int code, string remedy, params string[] arguments)
    {
        using var program = await OcfProgram.RunAsync(90, ["cluster", .. arguments, "--socket", Socket]);
        Assert.Contains(remedy, program.Error);
        Assert.Equal(code, await program.EndAsync(0));
    }

    private async Task AssertTokensGrowAsync()
    {
        var (cluster, before) = (new Cluster(Socket), _tokens);
        await using var held = await cluster.Locks.AcquireAsync("lock").WaitAsync(Polling.Limit);
        await using var lead = await cluster.LeadAsync("lead").WaitAsync(Polling.Limit);
        _tokens = ((await cluster.GetMembershipAsync()).View, held.Token, lead.Token);
        Assert.True(
            _tokens.View > before.View && _tokens.Lock > before.Lock && _tokens.Lead > before.Lead,
            $"{_tokens} after {before}");
    }
}
