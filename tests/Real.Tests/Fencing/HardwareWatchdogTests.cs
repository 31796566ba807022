using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// The watchdog of a machine, which is a virtual one with a kernel of its own. Needs the packages that
/// <c>./test</c> installs.
/// </summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Root, Need.Qemu)]
[ReleaseOnly]
public sealed class HardwareWatchdogTests(ITestOutputHelper output) : IDisposable
{
    private const int HangSeconds = 1800;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_machine_of_a_node_that_hangs_is_reset_and_that_of_one_that_left_is_not()
    {
        var console = await RunAsync("watchdog.sh", "{id: watchdog, agent: fence_watchdog, timeout: 24s}");
        Assert.Contains("the node has left, and its machine goes on", console);
        Assert.EndsWith("the node hangs", console.TrimEnd());
        Assert.Contains("\"event\": \"WATCHDOG\"", await File.ReadAllTextAsync(_folder.At("events")));
    }

    [Fact]
    public async Task The_machine_of_a_node_that_reads_its_poison_pill_on_a_shared_disk_is_reset()
    {
        await File.WriteAllBytesAsync(_folder.At("sentence"), []);
        new PoisonPillFile(_folder.At("sentence"), "alone", new NodeId(1)).WritePill(new NodeId(0), ulong.MaxValue);
        const string pill = "{id: pill, agent: fence_poison_pill, timeout: 24s, params: {disk: /dev/ram0}}";
        var console = await RunAsync("pill.sh", pill, _folder.At("sentence"));
        Assert.Contains("the node goes on while nothing is written", console);
        Assert.DoesNotContain("nothing has reset the machine", console);
        Assert.Contains("\"event\": \"WATCHDOG\"", await File.ReadAllTextAsync(_folder.At("events")));
    }

    [Fact]
    public async Task A_shutdown_of_all_nodes_does_not_reset_the_one_that_still_stops_its_service()
    {
        var console = await RunClusterAsync("shutdown.sh", """
            nodes: {alice: {address: 127.0.0.1}, bob: {address: 127.0.0.2}, carol: {address: 127.0.0.3}}
            timing: {token: 5s}
            fencing: [{id: watchdog, agent: fence_watchdog, timeout: 60s, targets: [alice]}]
            resources: [{id: app, agent: "ocf:test:slow", start-timeout: 5m, monitor-timeout: 5m, stop-timeout: 5m}]
            constraints: [{location: app on alice, score: 1, resource-discovery: exclusive}]
            """);
        Assert.Contains("the service has stopped, and all nodes have left", console);
        Assert.DoesNotContain("\"event\": \"WATCHDOG\"", await File.ReadAllTextAsync(_folder.At("events")));
    }

    private Task<string> RunAsync(string script, string device, params string[] more) =>
        RunClusterAsync(script, "nodes: {alice: {address: 127.0.0.1}}\n" + $"fencing: [{device}]", more);

    /// <returns>What the machine has printed until it ended.</returns>
    private async Task<string> RunClusterAsync(string script, string cluster, params string[] more)
    {
        using (var key = await OcfProgram.RunAsync(90, "node", "keygen", _folder.At("cluster.key")))
            Assert.Equal(0, await key.EndAsync(0));
        await File.WriteAllTextAsync(_folder.At("cluster.yaml"), $"""
            ocf: 1
            name: alone
            key-file: cluster.key
            {cluster}
            """);
        var runtime = Environment.GetEnvironmentVariable("DOTNET_ROOT") ?? "/usr/share/dotnet";
        using var machine = new OcfProgram(
            "env", new DirectoryInfo("/"),
            [
                "OWN_CLOCK=1", $"LIFE_SECONDS={HangSeconds}", Beside.Me("machine.sh"),
                _folder.Path, Beside.Me(script), OcfProgram.Tested, _folder.At("cluster.yaml"),
                runtime, .. more,
            ]);
        await machine.EndAsync(HangSeconds);
        var console = await File.ReadAllTextAsync(_folder.At("console"));
        output.WriteLine($"{machine}{console}");
        return console;
    }
}
