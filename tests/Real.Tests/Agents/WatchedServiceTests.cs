using System.Diagnostics;
using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>A real node watches a real process, in every way that there is.</summary>
public sealed class WatchedServiceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private OcfProgram? _node;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private ClusterHealth Health => new Cluster(_folder.At("socket")).Health;

    private string[] Starts => File.Exists(_folder.At("starts")) ? File.ReadAllLines(_folder.At("starts")) : [];

    public void Dispose()
    {
        _node?.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Each_kind_of_failure_is_recovered_and_leaves_its_evidence()
    {
        await StartAsync($"monitors: [{{interval: 300ms, depth: 10}}], reports: true, pid-file: {_folder.At("pid")}");
        var first = Health.Of("app", ulong.Parse(Starts[0]));
        Assert.True(await first.ReportAsync(ResourceHealth.Degraded, "slow", cancellation: Stop));
        Assert.Contains("app on only is degraded: reported: slow", await OcfAsync("status"));
        var pinned = await Health.Of("app").PinAsync(Stop);
        Assert.True(await pinned.ReportAsync(ResourceHealth.Ok, cancellation: Stop));
        var pid = int.Parse(File.ReadAllText(_folder.At("pid")));
        await Polling.UntilAsync(() => IsWatched(pid), "the node has a descriptor of the process");
        using (var service = Process.GetProcessById(pid)) service.Kill();
        await StartedAsync(2);
        Assert.False(await first.ReportAsync(ResourceHealth.Failed, cancellation: Stop));
        Assert.False(await pinned.ReportAsync(ResourceHealth.Failed, cancellation: Stop));
        File.WriteAllText(_folder.At("damage"), "");
        await StartedAsync(3);
        await OcfAsync("resource", "report", "app", "failed", "no memory", "--evidence", "at Main");
        await StartedAsync(4);
        Assert.Matches(
            @"^.*FAILED its process has ended\n"
            + @".*FAILED monitor exited with 1: page 7 is damaged \(depth 10\)\n    page 7 is damaged\n"
            + @".*FAILED reported: no memory\n    at Main\n$",
            await OcfAsync("resource", "trace", "app"));
        await Assert.ThrowsAsync<RequestRefusedException>(() => Health.Of("other").BeatAsync(Stop));
    }

    [Fact]
    public async Task A_service_without_heartbeats_is_restarted()
    {
        await StartAsync("heartbeat-timeout: 500ms");
        await Health.Of("app").BeatAsync(Stop);
        await StartedAsync(2);
        Assert.Equal("its heartbeat has stopped", (await Health.TraceAsync("app", true, Stop).FirstAsync(Stop)).Text);
    }

    /// <summary>The file comes and goes, because the node misses only what it has seen.</summary>
    [Fact]
    public async Task A_service_whose_file_vanishes_is_restarted()
    {
        var file = _folder.At("sign");
        await StartAsync($"file: {file}");
        for (var turn = 0; Starts.Length < 2; turn++, await Task.Delay(500, Stop))
        {
            Assert.InRange(turn, 0, 200);
            if (turn % 2 == 0) File.WriteAllText(file, "");
            else File.Delete(file);
        }

        Assert.Equal("its file has vanished", (await Health.TraceAsync("app", true, Stop).FirstAsync(Stop)).Text);
    }

    private bool IsWatched(int pid)
    {
        using var search = Process.Start("grep", ["-rqsx", $"Pid:\t{pid}", $"/proc/{_node?.Id}/fdinfo"]);
        search.WaitForExit();
        return search.ExitCode == 0;
    }

    private Task StartedAsync(int times) => Polling.UntilAsync(() => Starts.Length >= times, $"start {times}", 60);

    private async Task<string> OcfAsync(params string[] arguments)
    {
        using var command = await OcfProgram.RunAsync(60, [.. arguments, "--socket", _folder.At("socket")]);
        return command.Output + command.Error;
    }

    private async Task StartAsync(string watch)
    {
        var id = Environment.ProcessId;
        File.WriteAllText(_folder.At("cluster.yaml"), $$"""
            name: watched
            key-file: key
            nodes: {only: {address: 127.131.{{id / 250 % 250}}.{{id % 250 + 1}} } }
            properties: {fencing-enabled: false}
            resources: [{id: app, agent: "ocf:test:service", monitor: 0s, watch: { {{watch}} } }]
            """);
        // The monitor does not look at the process, so only the kernel can tell of its end.
        _folder.Script("ocf/resource.d/test/service", $$"""
            cd {{_folder.Path}}
            case $1$OCF_CHECK_LEVEL in
                monitor0) [ -e pid ] || exit 7 ;;
                monitor10) [ ! -e damage ] || { echo 'page 7 is damaged' >&2; exit 1; } ;;
                start)
                    [ -S "$OCF_SOCKET" ] || exit 1
                    tail -f --pid $PPID /dev/null > /dev/null 2>&1 &
                    echo $! > pid
                    echo $OCF_TOKEN >> starts
                    ;;
                stop) kill $(cat pid); rm -f pid damage ;;
            esac
            """);
        (await OcfProgram.RunAsync(60, "node", "keygen", _folder.At("key"))).Dispose();
        _node = new OcfProgram(
            new DirectoryInfo(_folder.Path), "node", "run", "--config", "cluster.yaml", "--node", "only",
            "--data", "data", "--socket", _folder.At("socket"), "--agents", "ocf");
        await StartedAsync(1);
    }
}
