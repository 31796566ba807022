using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Real processes whose disk reports errors: nothing is acknowledged that may not be durable.</summary>
[Needs(Need.Strace)]
[Slow]
public sealed class DiskFaultTests : IDisposable
{
    private readonly ReleaseCluster _cluster = new("a");

    private ClusterState State => new Cluster(_cluster.SocketOf("a")).State;

    public void Dispose() => _cluster.Dispose();

    /// <summary>Only the first call fails, as on Linux, so a retry would succeed.</summary>
    [Theory]
    [InlineData("fsync", "EIO")]
    [InlineData("fsync", "ENOSPC")]
    [InlineData("pwrite", "EIO")]
    [InlineData("pwrite", "ENOSPC")]
    [InlineData("pwrite", "EFBIG")]
    public async Task A_failed_append_is_not_acknowledged_and_stops_the_node(string call, string error) =>
        Assert.Equal(0, await WriteUntilTheNodeStopsAsync(Fault("a/data/journal", call, $"{error}:when=1")));

    [Theory]
    [InlineData("a/data/snapshot~", "pwrite", "EIO")]
    [InlineData("a/data/snapshot~", "fsync", "EIO")]
    [InlineData("a/data/snapshot~", "close", "EIO")]
    [InlineData("a/data/snapshot~", "rename", "ENOSPC")]
    [InlineData("a/data", "fsync", "EIO")]
    [InlineData("a/data/journal", "close", "EIO")]
    [InlineData("a/data/journal~", "fsync", "EIO")]
    [InlineData("a/data/journal~", "rename", "EIO")]
    [InlineData("a/data", "fsync", "EIO:when=2")]
    public async Task A_failed_compaction_stops_the_node_and_loses_nothing(string file, string call, string error) =>
        Assert.NotEqual(0, await WriteUntilTheNodeStopsAsync(Fault(file, call, error)));

    /// <summary>The open file stands for the blocks that a failed sync has left unwritten.</summary>
    [Fact]
    public async Task A_restarted_node_does_not_rely_on_the_pages_that_it_has_read()
    {
        await StartAsync();
        _cluster.Kill("a");
        using var old = new FileStream(_cluster.At("a/data/journal"), FileMode.Open, FileAccess.Write, FileShare.Read);
        var length = old.Length;
        await _cluster.StartAsync("a");
        Assert.Equal("0", (await State.GetAsync("count"))!.Value!);
        _cluster.Kill("a");
        RandomAccess.Write(old.SafeFileHandle, new byte[10], length - 10);
        await _cluster.StartAsync("a");
        Assert.Equal("0", (await State.GetAsync("count"))!.Value!);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("a/data")]
    [InlineData("a/data/journal~")]
    [InlineData("a/data/agents/boot~")]
    public async Task A_node_that_cannot_sync_does_not_start(string file)
    {
        var node = _cluster.Start("a", Fault(file, "fsync", "EIO").Around(_cluster.CommandOf("a")));
        Assert.NotEqual(0, await node.EndAsync(60));
        var failed = DiskFault.PathIn(_cluster.At(file), $"{node.Id}");
        Assert.Contains($"{failed}: fsync: Input/output error", node.Error);
    }

    [Theory]
    [InlineData("a/cluster.yaml~")]
    [InlineData("a")]
    public async Task A_change_survives_a_cluster_file_that_was_not_synced(string file)
    {
        await StartAsync();
        File.WriteAllText(_cluster.At("a/next.yaml"), _cluster.Configuration.Replace("spare", "renamed"));
        using (await Fault(file, "fsync", "EIO").StrikeAsync(_cluster["a"]))
            await _cluster.RunAsync("a", "config apply a/next.yaml");
        _cluster.Kill("a");
        File.WriteAllText(_cluster.At("a/cluster.yaml"), _cluster.Configuration); // As a power failure leaves it.
        await _cluster.StartAsync("a");
        Assert.Contains("renamed", await _cluster.RunAsync("a", "config show"));
    }

    [Theory]
    [InlineData("a/key", "pwrite", "ENOSPC")]
    [InlineData("a/key", "fsync", "EIO")]
    [InlineData("a/key", "close", "EIO")]
    [InlineData("a", "fsync", "EIO")]
    public async Task A_key_that_is_not_durable_is_not_made(string file, string call, string error)
    {
        var keygen = _cluster.Start(
            "keygen", Fault(file, call, error).Around(OcfProgram.Tested, "node", "keygen", "a/key"));
        Assert.Equal(Cli.ExitCode.CannotCreate, await keygen.EndAsync(60));
        Assert.False(File.Exists(_cluster.At("a/key")));
    }

    [Fact]
    public async Task The_reference_storage_confirms_nothing_after_a_failed_sync()
    {
        var file = _cluster.At("storage");
        var server = _cluster.Start("storage", [OcfProgram.Tested, "fence", "storage", "serve", file]);
        await Polling.UntilAsync(() => File.Exists($"{file}.sock"), "the storage listens");
        using var strace = await Fault("storage", "fsync", "EIO").StrikeAsync(server);
        Assert.Null(await ReferenceStorage.AskAsync(file, "set-group db 5", default));
        Assert.StartsWith("refused", await ReferenceStorage.AskAsync(file, "query", default));
    }

    private DiskFault Fault(string file, string call, string error) => new(_cluster.At(file), call, $"error={error}");

    private async Task StartAsync()
    {
        await _cluster.StartAsync("a");
        await _cluster.UntilAsync("a", "web runs", status => _cluster.Runs("httpd", "a") && (bool)status["stable"]!);
        await State.SetAsync("count", "0");
    }

    /// <returns>The number of writes that were acknowledged under the fault; a restart has found them.</returns>
    private async Task<int> WriteUntilTheNodeStopsAsync(DiskFault fault)
    {
        await StartAsync();
        using var strace = await fault.StrikeAsync(_cluster["a"]);
        using var stop = new CancellationTokenSource();
        var (state, acknowledged) = (State, 0);
        var writes = Xunit.Record.ExceptionAsync(async () =>
        {
            for (; acknowledged < 2000; acknowledged++)
                await state.SetAsync("count", $"{acknowledged + 1,30_000}", stop.Token);
        });
        Assert.Equal(NodeExitCode.Store, await _cluster["a"].EndAsync(60));
        await stop.CancelAsync();
        Assert.NotNull(await writes);
        Assert.Contains("the store failed", _cluster["a"].Error);
        Assert.Empty(Directory.GetFiles(_cluster.At("a/data"), ".*.ocf-*"));
        await _cluster.StartAsync("a");
        Assert.InRange(int.Parse((await State.GetAsync("count"))!.Value!), acknowledged, acknowledged + 1);
        return acknowledged;
    }
}
