using System.Text.RegularExpressions;
using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Two real clusters share a ticket through a real arbiter.</summary>
[Slow]
public sealed class SiteTests : ChangingCluster
{
    private const string Service = """
        constraints: [{ticket: vip needs geo}]
        resources:
          - {id: vip, agent: "ocf:test:still", start-timeout: 4s, stop-timeout: 4s, monitor-timeout: 4s}
        """;

    private static readonly string[] Sites = ["north", "south"];
    private static readonly int Port = 24500 + Environment.ProcessId % 500;

    [Fact]
    public async Task A_ticket_is_added_and_moved_and_fails_over_and_is_removed()
    {
        foreach (var site in Sites)
        {
            ClusterKey.Create(Folder.At($"{site}.key"));
            await StartNodeAsync(site, FileOf(site));
        }

        var tickets = await StartArbiterAsync();
        foreach (var site in Sites)
        {
            await UntilQuorateAsync(site);
            await ApplyAsync(site, tickets + Service);
        }

        // The first grant is refused until the other site has asked the arbiter.
        await CommandAsync("south", "revoke");
        await CommandAsync("north", "grant");
        await UntilRunsAsync("north");
        await CommandAsync("south", "grant", refusal: "'north' holds it");
        Assert.StartsWith("geo elsewhere", await AtAsync("south", "ticket list"));
        const string Reserved = "geo is granted, and reserved for north";
        await Shell.ExpectAsync(0, Reserved, $"arbiter status --data {Folder.At("arbiter")}");
        await Nodes["arbiter"].UntilLoggedAsync(Reserved);

        await CommandAsync("south", "revoke");
        await CommandAsync("south", "grant");
        await UntilRunsAsync("south");

        // South keeps its daemon and its quorum, and no longer finds the arbiter.
        var moved = (await File.ReadAllTextAsync(Folder.At("next"))).Replace("127.43.9.9", "127.43.9.8");
        await ApplyAsync("south", moved[FileOf("south").Length..]);
        await UntilRunsAsync("north");
        Assert.Contains("gets no answer for the ticket geo", await AtAsync("south", "status"));
        Assert.Equal(
            ["start vip", "stop vip", "start vip", "stop vip", "start vip"],
            File.ReadLines(Folder.At("agents.log")).Where(line => line is "start vip" or "stop vip"));

        await ApplyAsync("north", tickets);
        await ApplyAsync("north", "");
        Assert.Equal("", await AtAsync("north", "ticket list"));
    }

    [Fact, ReleaseOnly]
    public async Task A_ticket_leaves_a_site_that_cannot_start_its_service_and_one_that_shuts_down()
    {
        foreach (var site in Sites)
        {
            ClusterKey.Create(Folder.At($"{site}.key"));
            Directory.CreateDirectory(Folder.At(site));
            await File.WriteAllTextAsync(Folder.At($"{site}/cluster.yaml"), FileOf(site));
        }

        var service = await StartArbiterAsync() + Service;
        var pair = FileOf("north").Replace("nodes: {", $"nodes: {{ peer: {{address: 127.43.9.3, port: {Port}}},");
        await StartNodeAsync("south", FileOf("south") + service);
        await StartNodeAsync("north", pair + service);
        await StartNodeAsync("peer", pair + service);
        foreach (var site in Sites) await UntilQuorateAsync(site);
        await AtAsync("south", "ticket grant geo --force --no-wait");
        await UntilRunsAsync("south");

        const string Agent = "south/ocf/resource.d/test/still";
        var healthy = await File.ReadAllTextAsync(Folder.At(Agent));
        await File.WriteAllTextAsync(Folder.At(Agent), healthy.Replace("start) touch", "start) exit 1; touch"));
        File.Delete(Folder.At("south/running-"));
        await Polling.UntilAsync(RunsAtNorth, "north runs the resource", 120);
        await UntilSouthWarnsAsync(true);

        await File.WriteAllTextAsync(Folder.At(Agent), healthy);
        await AtAsync("south", "resource cleanup vip --no-wait");
        await UntilSouthWarnsAsync(false);

        // The news takes a poll of each site, and nothing shows that north has it.
        await Task.Delay(TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
        await AtAsync("north", "cluster stop --all");
        Assert.Equal(0, await Nodes["north"].EndAsync(90));
        Assert.False(RunsAtNorth());
        Assert.DoesNotContain(
            "reserved for north", await Shell.OutputAsync($"ocf arbiter status --data {Folder.At("arbiter")}"));
        await UntilRunsAsync("south");

        bool RunsAtNorth() => File.Exists(Folder.At("north/running-")) || File.Exists(Folder.At("peer/running-"));
    }

    private async Task UntilSouthWarnsAsync(bool warns)
    {
        using var limit = new CancellationTokenSource(Polling.Limit);
        while ((await AtAsync("south", "status")).Contains("would not take the ticket geo") != warns)
            await Task.Delay(500, limit.Token);
    }

    private async Task UntilQuorateAsync(string site)
    {
        await Polling.UntilAsync(() => File.Exists(SocketOf(site)), $"{site} runs");
        await new Cluster(SocketOf(site)).WatchMembershipAsync().FirstAsync(each => each.IsQuorate);
    }

    private static string FileOf(string site) => $$$"""
        name: {{{site}}}
        key-file: ../{{{site}}}.key
        properties: {fencing-enabled: false}
        nodes: { {{{site}}}: {address: 127.43.9.{{{Array.IndexOf(Sites, site) + 1}}}, port: {{{Port}}} }}

        """;

    /// <summary>Returns the lines for the cluster files.</summary>
    private async Task<string> StartArbiterAsync()
    {
        var (data, admitted) = (Folder.At("arbiter"), "");
        Nodes["arbiter"] = new OcfProgram(
            new DirectoryInfo(Folder.Path),
            ["arbiter", "run", "--data", data, "--address", "127.43.9.9", "--port", $"{Port}"]);
        await Nodes["arbiter"].UntilLoggedAsync("arbiter at");
        foreach (var site in Sites)
        {
            var admit = await Shell.OutputAsync($"ocf arbiter request --config {Folder.At($"{site}/cluster.yaml")}");
            admitted = await Shell.OutputAsync($"{admit} --data {data}");
        }

        return "tickets: [{id: geo, sites: [north, south], expire: 12s, renewal-freq: 2s, acquire-after: 16s, "
            + $"arbiters: [{{host: 127.43.9.9, port: {Port}, "
            + $"fingerprint: '{Regex.Match(admitted, "[0-9a-f]{64}")}'}}]}}]\n";
    }

    private async Task ApplyAsync(string site, string lines)
    {
        await File.WriteAllTextAsync(Folder.At("next"), FileOf(site) + lines);
        await AtAsync(site, $"config apply {Folder.At("next")}");
    }

    /// <summary>A busy machine can hold the arbiter up for longer than the 2 s that a command waits here.</summary>
    private async Task CommandAsync(string site, string verb, string? refusal = null)
    {
        for (var attempt = 1; ; attempt++)
        {
            using var run = await OcfProgram.RunAsync(90, "ticket", verb, "geo", "--socket", SocketOf(site));
            if (attempt < 10 && run.Error.Contains("no answer within")) continue;
            Assert.True(refusal is null ? await run.EndAsync(90) == 0 : run.Error.Contains(refusal), $"{run}");
            return;
        }
    }

    private Task<string> AtAsync(string site, string command) =>
        Shell.OutputAsync($"ocf {command} --socket {SocketOf(site)}");

    private string SocketOf(string site) => Folder.At($"{site}.sock");

    private Task UntilRunsAsync(string site) =>
        Polling.UntilAsync(() => File.Exists(Folder.At($"{site}/running-")), $"{site} runs the resource", 120);
}
