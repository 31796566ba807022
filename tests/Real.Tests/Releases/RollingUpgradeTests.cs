using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Nodes of the last release are replaced one by one, under clients of both releases.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Git, Need.History)]
public sealed class RollingUpgradeTests : IDisposable
{
    private static readonly string[] Nodes = ["a", "b", "c"];

    private readonly ReleaseCluster _cluster = new(Nodes);
    private int _count;

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public async Task Each_write_counts_once_on_each_node_and_no_node_is_fenced()
    {
        var risen = $"at protocol level {ProtocolLevel.Newest}";
        var earlier = _cluster.Program = (await Releases.BuildEarlierAsync()).Program;
        await _cluster.StartAsync(Nodes);
        await _cluster.DecideAsync();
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
        Assert.Contains("httpd", await _cluster.RunAsync("a", "status"));
        await CountAsync(OcfProgram.Tested);
        await _cluster.AssertDecisionsAsync("c");
        Assert.False(_cluster.HasFenced);
    }

    private async Task CountAsync(string client)
    {
        _cluster.Program = client;
        foreach (var node in Nodes) Assert.Equal($"{++_count}", await _cluster.RunAsync(node, "state add counter"));
    }
}
