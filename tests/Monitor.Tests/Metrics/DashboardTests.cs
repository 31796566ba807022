using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Monitor;
using Ocf.Monitoring;
using Ocf.Resources;

namespace Ocf.Tests;

/// <summary>The queries of the Grafana dashboard, on one Prometheus that watches several clusters.</summary>
[Slow, Needs(Need.Prometheus)]
public sealed class DashboardTests
{
    private static readonly JsonElement Dashboard = JsonElement.Parse(File.ReadAllText(Scrape.Dashboard));

    private static readonly JsonElement[] Panels =
        [.. Dashboard.GetProperty("panels").EnumerateArray().Where(panel => Text(panel, "type") != "row")];

    private static readonly Snapshot Healthy = Samples.Snapshot();

    /// <summary>A node without quorum, whose report on the others is wrong.</summary>
    private static readonly Snapshot Minority = Healthy.Losing("node1").Losing("node2").HavingRisk()
        .WithDetails(details => details with { IsQuorate = false });

    /// <summary>What the monitors of each cluster see, and what the top row of the dashboard then reads.</summary>
    private static readonly (string Job, Snapshot?[] Monitors, string Headline)[] Clusters =
    [
        ("healthy", [Healthy, Healthy, Healthy], "healthy | quorate | survives | 0 | 0 | 0"),
        ("split", [Healthy.LosingLastNode().Placing("res3", "node1"), Minority],
            "critical | split | survives | 1 | 0 | 0"),
        ("inquorate", [Minority, null, null], "critical | lost | unknown | unknown | unknown | 2"),
        ("silent", [Healthy with { Problem = "timeout" }, null], "unknown | unknown | unknown | unknown | unknown | 2"),
        ("half-foreseen", [Healthy with { Survival = [Healthy.Survival[0]] }],
            "healthy | quorate | unknown | 0 | 0 | 0"),
        ("no-primary", [Healthy.Having(SampleFaults.Database(ResourceState.Started))],
            "critical | quorate | survives | 0 | 1 | 0"),
        ("disabled", [Healthy.WithResource("res1", each => each with { Instances = [], IsDisabled = true })],
            "healthy | quorate | survives | 0 | 0 | 0"),
    ];

    /// <summary>Every panel, for two monitors that both see <see cref="Troubled"/>.</summary>
    private static readonly string[] InTrouble =
    [
        "Health: critical",
        "Quorum: quorate",
        "Next failure: at risk",
        "Nodes away: 1",
        "Resources down: 1",
        "Not reporting: 0",
        "If this node failed: node1 outage, node2 survives, node3 survives",
        "What would stay down: ban node1 db 1, ban node1 res1 1",
        "Nodes: node1 online, node2 online, node3 unclean",
        "Events: fence-confirmed 4",
        "Where resources run: node1 db promoted 1, node2 db started 1, node2 res2 started 1",
        "Missing instances: db 1, res3 1",
        "Fail counts: node2 res2 2",
        "Fencing: (fencing enabled) ok, pdu ok",
        "Lost heartbeats: node2 back 1, node2 front 0",
        "Round trip: node2 0.00025",
        "Journal sync, 99th percentile: a 0.00099, b 0.00099",
        "Replicated state: used 0.00049",
        "Locks: granted 2, waiting 2",
        "Transactions: in doubt 1, open 0",
        "Database copies: node2 db none copying 1",
        "Replication lag: db on node2 512",
    ];

    [Fact]
    public async Task Each_panel_shows_the_state_of_the_chosen_cluster()
    {
        using var prometheus = new RecordedPrometheus();
        await prometheus.RecordAsync("troubled", "a", Troubled);
        await prometheus.RecordAsync("troubled", "b", Troubled);
        foreach (var (job, monitors, _) in Clusters)
            foreach (var (index, snapshot) in monitors.Index())
                await prometheus.RecordAsync(job, $"node{index + 1}:9664", _ => snapshot);
        await prometheus.StartAsync();

        var shown = await Task.WhenAll(Panels.Select(panel => ReadAsync(prometheus, panel, "troubled")));
        Assert.All(Panels, (panel, i) => Assert.Equal(InTrouble[i], $"{Text(panel, "title")}: {shown[i]}"));
        await Assert.AllAsync(Clusters, async cluster =>
        {
            var all = await Task.WhenAll(Panels.Select(panel => ReadAsync(prometheus, panel, cluster.Job)));
            Assert.Equal($"{cluster.Job}: {cluster.Headline}", $"{cluster.Job}: {string.Join(" | ", all[..6])}");
        });

        var chooser = Text(Dashboard.GetProperty("templating").GetProperty("list")[1], "query");
        var offered = await prometheus.QueryAsync(
            Regex.Replace(chooser, @"^label_values\((.+), job\)$", "count by (job) ($1)"), isInstant: true);
        Assert.Equal(Clusters.Length + 1, offered.Length);
    }

    private static Snapshot Troubled(int minute) => Healthy.HavingRisk().HavingNetworkDown().LosingLastNode(true)
        .Having(
            SampleFaults.Database(ResourceState.Promoted),
            Healthy.Status.Resources[1] with { Instances = [new("node2", ResourceState.Started, 2, "")] },
            Healthy.Status.Resources[2] with { Instances = [] })
        .HavingCopies(new CopySummary("node2", CopyRole.None, CopyPhase.Copying, Lag: 512))
        .EditInventory(inventory => inventory with
        {
            Events = [new(ChangeKind.FenceConfirmed, minute)],
            Sync = new(minute, TimeSpan.Zero, TimeSpan.Zero, [new(TimeSpan.FromMilliseconds(1), minute)]),
        });

    /// <summary>Each series by its legend, or in a table by its labels, with the text for its value.</summary>
    private static async Task<string> ReadAsync(RecordedPrometheus prometheus, JsonElement panel, string job)
    {
        var texts = panel.GetProperty("fieldConfig").GetProperty("defaults").GetProperty("mappings").EnumerateArray()
            .SelectMany(mapping => mapping.GetProperty("options").EnumerateObject())
            .ToDictionary(option => double.Parse(option.Name), option => Text(option.Value, "text"));
        var shown = new List<string>();
        foreach (var target in panel.GetProperty("targets").EnumerateArray())
        {
            var query = Text(target, "expr").Replace("$job", job).Replace("$__rate_interval", "4m");
            var isInstant = target.GetProperty("instant").GetBoolean();
            foreach (var (labels, value) in await prometheus.QueryAsync(query, isInstant))
            {
                var name = isInstant ? string.Join(' ', labels.Values) : Regex.Replace(
                    Text(target, "legendFormat"), @"{{(\w+)}}", key => labels.GetValueOrDefault(key.Result("$1"), ""));
                shown.Add($"{name} {texts.GetValueOrDefault(value, $"{value:0.#####}")}".Trim());
            }
        }

        return string.Join(", ", shown.Order());
    }

    private static string Text(JsonElement owner, string key) => owner.GetProperty(key).ToString();
}
