using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Nodes of an earlier release are replaced one by one, under clients of both releases.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Git, Need.History)]
public sealed class RollingUpgradeTests : IDisposable
{
    private static readonly string[] Nodes = ["a", "b", "c"];

    /// <summary>The released command line gets these answers through the translation of JSON lines.</summary>
    private static readonly string[] Questions =
    [
        "status", "status -o xml", "why web", "node standby b --dry-run", "fence b --dry-run", "node standby c",
        "simulate --live-check",
    ];

    private readonly ReleaseCluster _cluster = new(Nodes);
    private int _count;

    public void Dispose() => _cluster.Dispose();

    [Theory, MemberData(nameof(Releases.Upgradable), MemberType = typeof(Releases))]
    public async Task Each_write_counts_once_on_each_node_and_no_node_is_fenced(string release)
    {
        var risen = $"at protocol level {ProtocolLevel.Newest}";
        var earlier = _cluster.Program = (await Releases.BuildAsync(release)).Program;
        await _cluster.StartAsync(Nodes);
        await _cluster.DecideAsync();
        await AdministerReleasedNodeAsync(Releases.LevelOf(release));
        foreach (var node in Nodes)
        {
            await CountAsync(earlier);
            await CountAsync(OcfProgram.Tested);
            Assert.DoesNotContain(risen, _cluster["a"].Error);
            _cluster[node].Interrupt();
            Assert.Equal(0, await _cluster[node].EndAsync(70));
            await _cluster.StartAsync(node);
            await _cluster.UntilQuorateAsync(node, 3);
        }

        await _cluster.UntilLoggedAsync("a", risen);
        await CountAsync(earlier);
        foreach (var command in Questions) await AssertSameOutputAsync(earlier, command);
        await CountAsync(OcfProgram.Tested);
        await _cluster.AssertDecisionsAsync("c");
        Assert.False(_cluster.HasFenced);
    }

    /// <summary>The new program is installed, and the node has not been restarted yet.</summary>
    private async Task AdministerReleasedNodeAsync(int level)
    {
        _cluster.Program = OcfProgram.Tested;
        var status = await _cluster.RunAsync("b", "status");
        Assert.All(
            ["partition with quorum", "Online: [ a b ]", "Node c: standby", "Started b"],
            part => Assert.Contains(part, status));
        Assert.Contains($"(version 0.{level - 1}.0)", status);
        await _cluster.RunAsync("b", "wait owner(httpd)==b");
        Assert.Equal("ban batch a: done", await _cluster.RunAsync("b", "resource ban batch a"));
        foreach (var option in (string[])["--dry-run", "--lifetime=1h"])
        {
            using var ban = await OcfProgram.RunAsync(
                70, "resource", "ban", "batch", "b", option, "--socket", _cluster.SocketOf("b"));
            if (level == 2) Assert.Contains("the node runs an earlier release", ban.Error);
            else Assert.True(await ban.EndAsync(0) == 0, $"{ban}");
        }
    }

    /// <summary>The cluster may change between two requests, as when it first checks its fence device.</summary>
    private async Task AssertSameOutputAsync(string earlier, string command)
    {
        var (expected, actual) = (await OutputAsync(earlier, command), await OutputAsync(OcfProgram.Tested, command));
        Assert.Equal(expected.SequenceEqual(actual) ? expected : await OutputAsync(earlier, command), actual);
    }

    /// <summary>Without the version, times, the counters of components, and what this release has added.</summary>
    private async Task<string[]> OutputAsync(string client, string command)
    {
        _cluster.Program = client;
        await _cluster.RunAsync("a", "node standby c"); // Ends when the cluster has settled.
        string[] varying = ["version", "update", "answered", "warning:"];
        string[] added =
            ["* Last change:", "<last_change ", "<!-- health: ", "<!-- finding: ", "of any clients on", " on no node"];
        var output = (await _cluster.RunAsync("a", command)).Split("Cluster Summary")[^1].Split("\nComponent ")[0];
        var sections = output.Split("\n\n")
            .Where(each => each.Split('\n')[0] is not ("If One Node Fails:" or "Transition Summary:"));
        var lines = string.Join("\n\n", sections).TrimEnd().Split('\n');
        return [.. lines.Where(line => !varying.Concat(added).Any(line.Contains))];
    }

    private async Task CountAsync(string client)
    {
        _cluster.Program = client;
        foreach (var node in Nodes) Assert.Equal($"{++_count}", await _cluster.RunAsync(node, "state add counter"));
    }
}
