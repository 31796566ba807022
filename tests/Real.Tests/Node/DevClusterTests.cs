using System.Text.RegularExpressions;

namespace Ocf.Tests;

[Slow]
public sealed class DevClusterTests : IDisposable
{
    /// <summary>Its daemon leaves the session and clears its environment, as real ones do.</summary>
    private const string Agent = """
        pid=$HA_RSCTMP/$OCF_RESOURCE_INSTANCE
        case $1 in
            start) env -i setsid sleep 900 > /dev/null 2>&1 & echo $! > "$pid" ;;
            stop) [ ! -f "$pid" ] || kill "$(cat "$pid")"; rm -f "$pid" ;;
            monitor) [ -f "$pid" ] && kill -0 "$(cat "$pid")" || exit 7 ;;
            *) exit 3 ;;
        esac
        """;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task It_fences_daemons_and_takes_the_commands_of_pcs()
    {
        _folder.Script("resource.d/test/daemon", Agent);
        var port = FreePort.Take();
        while (FreePort.Take() is var next && next != port + 1) port = next;
        using var dev = Start($"cluster dev --nodes 2 --token 8 --port {port}");
        await Polling.UntilAsync(() => dev.Output.Contains("Ctrl-C") || dev.HasExited, "it is ready", 300);
        Assert.False(dev.HasExited, $"{dev}");
        using var second = Start($"cluster dev --port {port}");
        Assert.Equal(108, await second.EndAsync(120));
        // A real node on this machine comes first, and the greeting says so.
        using var watch = Start(dev.Output.Contains("OCF_SOCKET") ? $"status -w --socket {Socket}" : "status -w");

        await ExpectAsync(
            0, "done", "resource create web ocf:test:daemon op monitor interval=1 --group site --unchecked");
        var daemon = DaemonOn("n1");
        await UntilServedAsync(dev, "n1", "running/site", "site is running on n1");
        // A fenced node is back in two seconds. If n2 is held up for that long, n1 would be as good a place again.
        await ExpectAsync(0, "done", "resource update site meta resource-stickiness=10");
        await ExpectAsync(0, "done", "constraint location site prefers n2=5");
        await ExpectAsync(0, "n1: off", "fence n1");
        Assert.True(Polling.IsGone(daemon));
        await ExpectAsync(0, "true", "wait owner(web)==n2 --timeout 300");
        await Polling.UntilAsync(() => watch.Output.Contains("Started n2") || watch.HasExited, "the watch shows it");
        Assert.False(watch.HasExited, $"{watch}");
        await ExpectAsync(0, "true", "wait member(n1) --timeout 300");
        await UntilServedAsync(dev, "n1", "health", "n1 has quorum");
        await ExpectAsync(0, "done", "constraint location site prefers n1=100");
        await AdministerAsync();

        daemon = DaemonOn("n2");
        dev.Interrupt();
        Assert.Equal(0, await dev.EndAsync(120));
        Assert.True(Polling.IsGone(daemon));
    }

    private string Socket => _folder.At("ocf/dev/node.sock");

    private async Task AdministerAsync()
    {
        await ExpectAsync(0, "ban site n1: done", "resource move site");
        await ExpectAsync(113, "no other node would run it", "resource move site");
        await ExpectAsync(0, "nothing to change", "resource cleanup");
        Signals.Send("KILL", DaemonOn("n2"));
        await ExpectAsync(0, "true", "wait failcount(web)==1");
        await ExpectAsync(0, "cleanup web: done", "resource cleanup");
        await ExpectAsync(0, "done", "resource create idle ocf:test:daemon --disabled --unchecked");
        await ExpectAsync(113, "ocf resource enable idle", "resource restart idle");

        var add = $"fence device add spare fence_dev --fence-agents {_folder.At("ocf/dev")}";
        await ExpectAsync(64, "did you mean 'plug'?", $"{add} plugg=n1");
        await ExpectAsync(64, "may fence the wrong node", $"{add} plug=n1");
        await ExpectAsync(0, "done", $"{add} plug=n1 pcmk_host_list=n1");
        await ExpectAsync(113, "no device could fence 'n2'", "fence device delete power");

        var state = new Client.Cluster(Socket).State;
        for (var i = 0; i < 65; i++) await state.SetAsync($"app/{i}", "x");
        await state.SetAsync("apple", "x");
        await ExpectAsync(64, "the cluster's own", "state remove --prefix c");
        await ExpectAsync(0, "65", "state remove --prefix app/");
        Assert.Equal("apple", Assert.Single(await state.ListAsync("app")).Key);
    }

    private static async Task UntilServedAsync(OcfProgram dev, string node, string route, string text)
    {
        var page = Regex.Match(dev.Output, $"Live page of {node}: (.*)").Groups[1].Value;
        using var client = new HttpClient { BaseAddress = new Uri(page) };
        await Polling.UntilAsync(async () =>
        {
            var answer = await Task.WhenAny(client.GetStringAsync(route));
            return answer.IsCompletedSuccessfully && (await answer).Contains(text);
        }, text);
    }

    private string DaemonOn(string node) => File.ReadAllText(_folder.At($"ocf/dev/{node}/run/web")).Trim();

    private Task ExpectAsync(int code, string text, string line) =>
        Shell.ExpectAsync(code, text, $"{line} --socket {Socket}");

    private OcfProgram Start(string line) => new(
        "env", new DirectoryInfo(_folder.Path),
        [$"XDG_STATE_HOME={_folder.Path}", $"OCF_ROOT={_folder.Path}", OcfProgram.Tested, .. line.Split(' ')]);
}
