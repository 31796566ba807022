using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Three real nodes, watched by Prometheus, Net-SNMP, one of Pacemaker's alert agents and Chromium.</summary>
[Slow, Needs(Need.Prometheus, Need.Snmp, Need.Pacemaker, Need.Chromium)]
[ReleaseOnly]
public sealed class MonitoredFailoverTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const string Redundant = "quorate=true a=online b=online c=online a=survives b=survives c=survives";

    private readonly TemporaryFolder _folder = new();
    private readonly List<MonitoredNode> _nodes = [];
    private readonly Dictionary<MonitoredNode, (int Traps, int Alerts)> _before = [];

    [Fact]
    public async Task All_faces_agree_through_failovers_and_each_change_has_its_trap_and_alert()
    {
        await StartAsync();
        var (a, b, c) = (_nodes[0], _nodes[1], _nodes[2]);
        using var prometheus = new PrometheusServer(_folder, _nodes.Select(node => node.Address));
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = "/usr/bin/chromium" });
        var page = await browser.NewPageAsync();
        await Polling.UntilAsync(() => _nodes.All(node => node.IsListening), "all listen");
        await page.GotoAsync($"http://{a.Address}/", new() { Timeout = (float)Polling.Limit.TotalMilliseconds });
        await AgreeAsync($"{Redundant} web@b", a, b, c);
        await AllDeliverAlertsAsync(prometheus);
        await ShowsAsync("preferences", "b=200 c=100", async () =>
            from each in await prometheus.QueryAsync("max by (node) (ha_cluster_pacemaker_location_constraints)")
            select $"{each.Labels["node"]}={each.Value}");

        Cause(b.FailResource);
        await AgreeAsync($"{Redundant} web@c failures:web@b=1", a, b, c);
        await ReportedAsync("ocfOperationFailed b web failed", "'monitor .*' for 'web' on 'b': not running", b);
        await ReportedAsync("ocfResourceChanged b web stopped", "'stop' for 'web' on 'b': ok", b);
        await ReportedAsync("ocfResourceChanged c web started", "'start' for 'web' on 'c': ok", c);

        Cause(c.Daemon.Kill);
        await AgreeAsync("quorate=true a=online b=online c=unclean failures:web@b=1", a, b);
        await AgreeAsync("stale", c);
        await ReportedAsync("ocfNodeLeft c lost", "Node 'c' is now 'lost'", a, b);
        await ReportedAsync("ocfNodeUnresponsive c unresponsive", "Node 'c' is now 'unresponsive'", c);

        Cause(() => File.Delete(_folder.At("hold")));
        await AgreeAsync("quorate=true a=online b=online c=offline a=outage b=outage web@a failures:web@b=1", a, b);
        await ReportedAsync("ocfFenceConfirmed c pdu confirmed", "Fencing Operation off of c .*: OK", a, b);
        await ReportedAsync("ocfResourceChanged a web started", "'start' for 'web' on 'a': ok", a);
        await RulesMatchAsync(prometheus, "OcfNodeFenced", "OcfResourceFailed", "OcfWouldNotSurviveFailure");

        Cause(b.Daemon.Kill);
        await AgreeAsync("quorate=false a=online b=unclean c=offline", a);
        await ReportedAsync("ocfNodeLeft b lost", "Node 'b' is now 'lost'", a);
        await ReportedAsync("ocfQuorumLost a inquorate", "Node 'a' is now 'quorum-lost'", a);
        await ReportedAsync("ocfResourceChanged a web stopped", "'stop' for 'web' on 'a': ok", a);
        await RulesMatchAsync(prometheus, "OcfDaemonDown", "OcfQuorumLost");

        Cause(() => Signals.Send("STOP", $"{a.Daemon.Id}"));
        await AgreeAsync("stale", a, b, c);
        await ReportedAsync("ocfNodeUnresponsive a unresponsive", "Node 'a' is now 'unresponsive'", a);
        foreach (var node in _nodes) await HasNoGapsAsync(node, prometheus);

        async Task AgreeAsync(string facts, params MonitoredNode[] nodes)
        {
            foreach (var node in nodes)
            {
                if (facts != "stale")
                    await ShowsAsync($"status {node.Name}", facts, () => ShownFacts.OfStatusAsync(node));
                await ShowsAsync($"scrape {node.Name}", facts, () => ShownFacts.OfScrapeAsync(node, prometheus));
                await ShowsAsync($"walk {node.Name}", facts, () => ShownFacts.OfWalkAsync(node));
                if (node == a) await ShowsAsync("page", facts.Split(" fail")[0], () => ShownFacts.OfPageAsync(page));
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
        {
            output.WriteLine($"{node}");
            await node.DisposeAsync();
        }

        _folder.Dispose();
    }

    private static string Sorted(IEnumerable<string> words) => string.Join(' ', words.Order()).Trim();

    private static Task ShowsAsync(string face, string facts, Func<Task<IEnumerable<string>>> read) =>
        UntilAsync(face, Sorted(facts.Split(' ')), async () => Sorted(await read()));

    private static async Task UntilAsync(string what, string expected, Func<Task<string>> read)
    {
        for (var waited = Stopwatch.StartNew(); await read() is var seen && seen != expected; await Task.Delay(300))
            Assert.True(waited.Elapsed < Polling.Limit, $"{what}: expected\n{expected}\nbut saw\n{seen}");
    }

    /// <summary>Pending counts too, because most rules wait for minutes.</summary>
    private static Task RulesMatchAsync(PrometheusServer prometheus, params string[] alerts) =>
        ShowsAsync("rules", string.Join(' ', alerts), async () =>
            (await prometheus.QueryAsync("ALERTS")).Select(each => $"{each.Labels["alertname"]}").Intersect(alerts));

    /// <summary>The numbers that have arrived run from 1 to the last one that the monitor has given out.</summary>
    private static Task HasNoGapsAsync(MonitoredNode node, PrometheusServer prometheus) =>
        UntilAsync($"gaps on {node.Name}", "", async () =>
        {
            var traps = (await node.Snmp.WalkAsync())["ocfLastSequence.0"];
            var alerts = await prometheus.QueryAsync($"sum(ocf_alerts_total{{instance='{node.Address}'}})");
            return Compare("traps", traps, [.. node.Snmp.Traps.Select(trap => (int)trap.Sequence)])
                + Compare("alerts", alerts is [var all] ? all.Value : "0", [.. node.Alerts.Select(Number)]);

            static int Number(string alert) => int.Parse(alert.Split('.')[0]);

            static string Compare(string what, string last, int[] seen) =>
                seen.SequenceEqual(Enumerable.Range(1, int.Parse(last))) ? ""
                    : $"{what} {string.Join(',', seen)} of {last}\n";
        });

    private async Task AllDeliverAlertsAsync(PrometheusServer prometheus)
    {
        foreach (var node in _nodes)
            await UntilAsync("alerts", "1", async () => string.Concat(
                (await prometheus.QueryAsync($"ocf_alerts_up{{instance='{node.Address}'}}")).Select(one => one.Value)));
    }

    private void Cause(Action change)
    {
        foreach (var node in _nodes) _before[node] = (node.Snmp.Traps.Count, node.Alerts.Length);
        change();
    }

    /// <summary>Each of the nodes sends that trap and that alert, after the last cause.</summary>
    private async Task ReportedAsync(string trap, string alert, params MonitoredNode[] nodes)
    {
        static string Describe(NetSnmp.Trap one) =>
            $"{one.Name} {one["ocfLogNode"]} {one["ocfLogSubject"]} {one["ocfLogState"]}".Replace("  ", " ");

        foreach (var node in nodes)
        {
            var (traps, alerts) = _before[node];
            await Polling.UntilAsync(
                () => node.Snmp.Traps.Skip(traps).Any(each => Describe(each) == trap), $"{node.Name} sends {trap}");
            await Polling.UntilAsync(
                () => node.Alerts.Skip(alerts).Any(line => Regex.IsMatch(line, alert)), $"{node.Name} sends {alert}");
        }
    }

    /// <summary>The switch waits while the file "hold" exists, so that all faces can show the unclean node.</summary>
    private async Task StartAsync()
    {
        ClusterKey.Create(_folder.At("key"));
        File.WriteAllText(_folder.At("hold"), "");
        _folder.Script("fence_test", $"""
            cd {_folder.Path}
            eval "$(grep -E '^(action|nodename)=')"
            case $action in
                off) while [ -e hold ]; do sleep 0.2; done; touch "off-$nodename" ;;
                status) [ ! -e "off-$nodename" ] || exit 2 ;;
            esac
            """);
        // The nodes share a file system, so the agent runs in the folder of its node.
        var agent = _folder.Script("alert", """
            cd "$(dirname "$OCF_SOCKET")" && exec sh /usr/share/pacemaker/alerts/alert_file.sh.sample
            """);
        string[] names = ["a", "b", "c"];
        var nodes = names.Select(name => $"{name}: {{address: 127.45.1.1, port: {FreePort.Take()}}}");
        var configuration = $$"""
            name: watched
            key-file: ../key
            timing: {token: 10s, fast-detection: true}
            properties: {dc-deadtime: 10m}
            nodes: { {{string.Join(", ", nodes)}} }
            fencing: [{id: pdu, agent: fence_test, timeout: 10m}]
            resources:
              - id: web
                agent: ocf:test:file
                prefer: {b: 200, c: 100}
                monitor: 1s
                meta: {migration-threshold: 1}
            alerts:
              - {id: log, path: {{agent}}, params: {debug_exec_order: true}, recipients: [alerts.log]}
            """;
        foreach (var name in names) _nodes.Add(new(name, _folder, configuration, await NetSnmp.StartAsync()));
    }
}
