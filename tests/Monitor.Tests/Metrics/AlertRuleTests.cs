using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>Runs <c>promtool test rules</c> on what the monitor serves before, during and after each fault.</summary>
[Slow]
public sealed class AlertRuleTests
{
    private const int Begins = 2, Ends = 35, Minutes = 47;
    private const string Local = "instance='a:1'";

    /// <summary>The only alert that may fire, and by minute the snapshot, the deliveries, or no scrape.</summary>
    private static readonly (string Alert, string Labels, Func<Snapshot, int, object?> Fault)[] Cases =
    [
        ("OcfMonitorDown", Local, (_, _) => null),
        ("OcfDaemonDown", Local, (s, _) => s with { Problem = "timeout" }),
        ("OcfSnmpDisconnected", Local, (_, _) => Scrape.Delivering with { IsSnmpConnected = false }),
        ("OcfAlertsLost", $"{Local},alert='mail',outcome='failed'",
            (_, _) => Scrape.Delivering with { Alerts = [new("mail", 3, 1, 0, 0)] }),
        ("OcfQuorumLost", Local, (s, _) => Stopped(s).LosingLastNode(true).WithDetails(WithoutQuorum)),
        ("OcfStatusIncomplete", Local, (s, _) => Stopped(s).EditLastNode(node => node with { HasReported = false })),
        ("OcfNodeUnclean", "node='node3',state='unclean'", (s, _) => s.LosingLastNode(true)),
        ("OcfNodeOffline", "node='node3',state='offline'", (s, _) => s.LosingLastNode()),
        ("OcfNodeFenced", "kind='fence-confirmed'",
            (s, _) => s.EditInventory(i => i with { Events = [new(ChangeKind.FenceConfirmed, 2)] })),
        ("OcfLinkImpaired", $"{Local},peer='node2',network='back'", (s, _) => s.HavingNetworkDown()),
        ("OcfWitnessDown", Local, (s, _) => s.EditQuorum(q => q with { Witness = new(false, "w", false, false, "") })),
        ("OcfResourceDown", "resource='res1'", (s, _) => Stopped(s)),
        ("OcfNoPrimary", "clone='db-clone'", (s, _) => s.Having(SampleFaults.Database(ResourceState.Started))),
        ("OcfResourceBlocked", "resource='db',node='node1',state='stop-failed'",
            (s, _) => s.Having(SampleFaults.Database(ResourceState.StopFailed) with { IsDisabled = true })),
        ("OcfResourceFailed", "resource='res1',node='node1'",
            (s, _) => s.HavingInstance(new("node1", ResourceState.Started, 1, ""))),
        ("OcfResourceDegraded", "resource='res1',node='node1'",
            (s, _) => s.HavingInstance(new("node1", ResourceState.Started, 0, "slow", true, null))),
        ("OcfFencingDisabled", "", (s, _) => s.EditInventory(i => i with { IsFencingEnabled = false })),
        ("OcfFenceDeviceFailed", "device='pdu'", (s, _) => s.EditDevice(d => d with { Problem = "no answer" })),
        ("OcfFenceDeviceUnchecked", "device='pdu',agent='fence_dummy'",
            (s, minute) => s.EditInventory(i => i with { DeviceChecks = [new("pdu", minute * 60, true)] })),
        ("OcfWouldNotSurviveFailure", "node='node1',cause='ban'",
            (s, minute) => minute % 4 == 0 ? s with { Survival = [] } : s.HavingRisk()),
        ("OcfSurvivalUnknown", "node='node1',state='online'",
            (s, _) => s with { Survival = [NodeSurvival.Unknown("node1", "busy"), .. s.Survival.Skip(1)] }),
        ("OcfTransactionInDoubt", "", (s, _) => s.EditCounters(c => c with { OldestInDoubtSeconds = 400 })),
        ("OcfStateNearlyFull", "", (s, _) => s.EditCounters(c => c with { StateBytes = 7 << 20 })),
        ("OcfMessagesFailed", "", (s, _) => s.EditCounters(c => c with { FailedMessages = 2 })),
        ("OcfJournalSlow", Local, (s, minute) => s.EditInventory(
            i => i with { Sync = i.Sync with { Count = 10 + minute, Sum = TimeSpan.FromSeconds(minute) } })),
        ("", "", (s, minute) => minute == 10 ? Stopped(s).LosingLastNode(true).HavingRisk() : s),
        ("", "", (s, _) => s.EditDevice(d => new("dog", "fence_watchdog", null, "", d.Targets))),
        ("", "", (s, _) => s.Having(
            s.Status.Resources[0] with { Instances = [], IsDisabled = true },
            s.Status.Resources[1] with { Instances = [], IsManaged = false })),
    ];

    /// <summary>The alerts that follow the health, and so fire beside those of the cases.</summary>
    private static readonly string[] General =
        ["OcfCriticalFinding", "OcfWarningFinding", "OcfHealthCritical", "OcfHealthNotOk"];

    private static readonly string Rules = File.ReadAllText(Scrape.Rules);

    [Fact, Needs(Need.Prometheus)]
    public async Task Each_fault_fires_its_alert_and_no_other_until_it_is_repaired()
    {
        var tests = new List<object>();
        foreach (var (alert, labels, fault) in Cases)
        {
            object[] fired =
                alert == "" ? [] : [new { labels = $"{{alertname='{alert}',job='c',{labels}}}", value = 1 }];
            tests.Add(new
            {
                name = alert,
                interval = "1m",
                input_series = await SeriesAsync(fault),
                promql_expr_test = new[]
                {
                    Expect(Begins - 1, "ALERTS", []),
                    Expect(Ends, $"max without (alertstate, severity) ({Fired("!~")})", fired),
                    Expect(Ends, $"group({Fired("=~")})", IsUnhealthy(fault) ? [new { labels = "{}", value = 1 }] : []),
                    Expect(Minutes - 1, "ALERTS", []),
                },
            });
        }

        await AssertPassedAsync(tests);
    }

    [Theory, Needs(Need.Prometheus)]
    [InlineData("critical", 1, "alertname='OcfCriticalFinding',code='new',level='critical',severity='critical'")]
    [InlineData("warning", 1, "alertname='OcfWarningFinding',code='new',level='warning',severity='warning'")]
    [InlineData("unknown", 1, "alertname='OcfWarningFinding',code='new',level='unknown',severity='warning'")]
    [InlineData("critical", 0, "alertname='OcfHealthCritical',state='critical',severity='critical'")]
    [InlineData("warning", 0, "alertname='OcfHealthNotOk',severity='warning'")]
    public Task A_finding_that_no_rule_names_fires_one_alert(string level, int quorate, string labels)
    {
        (string Name, string Labels, int Value)[] metrics =
        [
            ("ocf_findings", $"code='new',level='{level}'", 1), ("ocf_health", $"state='{level}'", 1),
            ("ocf_quorate", "", quorate),
        ];
        var series = metrics.Select(
            each => new { series = $"{each.Name}{{job='c',{Local},{each.Labels}}}", values = $"{each.Value}x40" });
        var fired = Expect(
            Ends, "ALERTS{alertname!='OcfQuorumLost'}",
            [new { labels = $"ALERTS{{alertstate='firing',job='c',{labels}}}", value = 1 }]);
        return AssertPassedAsync([new { interval = "1m", input_series = series, promql_expr_test = new[] { fired } }]);
    }

    [Fact]
    public void Each_rule_has_a_case_with_the_labels_that_its_text_uses() =>
        Assert.All(Rules.Split("- alert: ").Skip(1).Where(rule => !General.Any(rule.StartsWith)), rule =>
        {
            var labels = Assert.Single(Cases, each => rule.StartsWith($"{each.Alert}\n")).Labels;
            foreach (Match used in Regex.Matches(rule, @"\$labels\.(\w+)"))
                Assert.Contains($",{used.Groups[1]}=", $",job=,{labels}");
        });

    private static async Task AssertPassedAsync(List<object> tests)
    {
        var file = JsonSerializer.Serialize(new { rule_files = new[] { Scrape.Rules }, tests });
        var result = await Scrape.PromtoolAsync(file, "test", "rules", "/dev/stdin");
        Assert.True(result.EndsWith("SUCCESS"), result);
    }

    /// <param name="match">The operator that selects the general alerts, or all others.</param>
    private static string Fired(string match) =>
        $"max_over_time(ALERTS{{alertstate='firing',alertname{match}'{string.Join('|', General)}'}}[1h])";

    private static bool IsUnhealthy(Func<Snapshot, int, object?> fault) =>
        fault(Samples.Snapshot(), Ends - 1) is Snapshot { Problem: not "timeout" } faulty
        && faulty.EvaluateHealth().Level != Kernel.HealthLevel.Ok;

    private static object Expect(int minute, string expr, object[] samples) =>
        new { eval_time = $"{minute}m", expr, exp_samples = samples };

    private static Snapshot Stopped(Snapshot s) => s.Having(s.Status.Resources[0] with { Instances = [] });

    private static StatusDetails WithoutQuorum(StatusDetails details) => details with { IsQuorate = false };

    private static async Task<object[]> SeriesAsync(Func<Snapshot, int, object?> fault)
    {
        var scrapes = new List<Dictionary<string, double>>();
        var healthy = await Scrape.OfAsync(Samples.Snapshot());
        for (var minute = 0; minute < Minutes; minute++)
        {
            scrapes.Add(minute is < Begins or >= Ends ? healthy : fault(Samples.Snapshot(), minute) switch
            {
                Snapshot faulty => await Scrape.OfAsync(faulty),
                DeliveryStatus faulty => await Scrape.OfAsync(Samples.Snapshot(), faulty),
                _ => [],
            });
            scrapes[^1]["up"] = Math.Sign(scrapes[^1].Count);
        }

        return
        [
            .. from key in scrapes.SelectMany(scrape => scrape.Keys).Distinct()
               let parts = key.TrimEnd('}').Split('{')
               where Rules.Contains(parts[0])
               let values = scrapes.Select(scrape => scrape.TryGetValue(key, out var value) ? $"{value}" : "stale")
               select new
               {
                   series = $"{parts[0]}{{job='c',{Local},{parts.ElementAtOrDefault(1)}}}",
                   values = string.Join(' ', values),
               },
        ];
    }
}
