using System.Net;
using System.Text.RegularExpressions;
using Ocf.Monitor;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class MetricsTests
{
    private static readonly Snapshot Healthy = Samples.Snapshot();

    private static readonly MetricFamily[] Own =
    [
        .. MonitorMetrics.Create(new FakeObserver(Healthy), () => Scrape.Delivering),
        .. ExporterMetrics.ForScrape(TimeSpan.Zero),
    ];

    private static readonly MetricFamily[] All = [.. Own, .. MetricsRoute.NodeFamilies];

    [Theory, Needs(Need.Prometheus)]
    [InlineData(DecompressionMethods.None)]
    [InlineData(DecompressionMethods.GZip)]
    public async Task Promtool_accepts_every_metric_with_any_name_in_its_labels(DecompressionMethods compression)
    {
        var degraded = new InstanceSummary("node1", ResourceState.Started, 1, "hunter2", true, null);
        var snapshot = Healthy.HavingRisk()
            .Having(
                Samples.Resource("a\"} 1\n\\ é\ud800", "node1") with { Instances = [degraded] },
                SampleFaults.Database(ResourceState.Promoted))
            .HavingCopies(new CopySummary("node1", CopyRole.None, CopyPhase.Copying, 2, 9, 1, 40, "hunter2"))
            .EditQuorum(q => q with { Zones = [new("z", true, 0)], Witness = new(true, "hunter2", true, true, "") })
            .EditDevice(device => device with { Agent = "fence_sbd", Problem = "hunter2" })
            .WithDetails(d => d with { ChangedAt = 1, Bans = [new("ban", "db", "node3", Score.MinusInfinity)] });
        snapshot = snapshot with { Peers = [snapshot.Peers[0], snapshot.Peers[1] with { IsRouter = true }] };
        var routes = new Routes();
        routes.Map("/metrics", Scrape.RouteOf(new FakeObserver(snapshot)).HandleAsync);
        await using var server =
            await HttpServer.StartAsync(new HttpSettings(new(IPAddress.Loopback, 0)), routes, TextWriter.Null);
        using var http = new HttpClient(new HttpClientHandler { AutomaticDecompression = compression });

        var text = await http.GetStringAsync(new Uri(server.Address, "metrics"));

        Assert.All(All, family => Assert.Contains($"# TYPE {family.Name} ", text));
        Assert.DoesNotContain("hunter2", text);
        // The name is that of ha_cluster_exporter.
        Assert.Matches(
            "^ha_cluster_pacemaker_fail_count .* \"_count\" suffix$",
            await Scrape.PromtoolAsync(text, "check", "metrics"));
    }

    [Fact]
    public async Task No_series_outlives_its_subject_or_the_answers_of_the_node()
    {
        var observer = new FakeObserver(Healthy);
        var route = Scrape.RouteOf(observer);
        Assert.Matches("res3.*node3", await Scrape.TextAsync(route));

        observer.Snapshot = Healthy.Having([.. Healthy.Status.Resources.Take(2), Samples.Resource("other", "node3")])
            .WithDetails(details => details with { IsQuorate = false });
        Assert.DoesNotMatch("res3|quorate 1", await Scrape.TextAsync(route));

        observer.Snapshot = Samples.Snapshot(2, 2);
        Assert.DoesNotMatch("res3|node3", await Scrape.TextAsync(route));

        observer.Snapshot = observer.Snapshot with { Problem = "timeout" };
        var stale = Scrape.Parse(await Scrape.TextAsync(route));
        Assert.Equal(Own.Select(each => each.Name), stale.Keys.Select(key => key.Split('{')[0]).Distinct());
        Assert.Equal((0, 0), (stale["ocf_up"], stale["ha_cluster_scrape_success{collector='pacemaker'}"]));
    }

    [Fact]
    public async Task What_is_unknown_is_absent()
    {
        var partial = Healthy.EditLastNode(node => node with { HasReported = false })
            .EditDevice(device => device with { AnsweredSecondsAgo = null });
        var series = await Scrape.OfAsync(
            new Snapshot(partial.Status, Samples.Now) { Survival = [NodeSurvival.Unknown("node1", "busy")] });
        Assert.Equal((1, 0), (series["ocf_up"], series["ocf_status_complete"]));
        Assert.DoesNotMatch(
            "running_instances|survives|device_up|votes|ring|in_doubt|_enabled|journal|last_change",
            string.Join('\n', series.Keys));
    }

    [Theory]
    [InlineData("ocf_link_up{peer='node2',network='front'}", 1)]
    [InlineData("ocf_link_up{peer='node2',network='back'}", 0)]
    [InlineData("ocf_link_up{peer='node3',network='front'}", 0)]
    [InlineData("ocf_link_loss_ratio{peer='node2',network='back'}", 1)]
    [InlineData("ocf_peer_round_trip_seconds{peer='node2'}", 0.00025)]
    [InlineData("ocf_quorum_votes", 2)]
    [InlineData("ocf_survives_failure{node='node1'}", 0)]
    [InlineData("ocf_survives_failure{node='node2'}", 1)]
    [InlineData("ocf_services_at_risk{node='node1',cause='ban'}", 2)]
    [InlineData("ocf_service_at_risk_info{node='node1',cause='ban',service='db'}", 1)]
    [InlineData("ocf_fence_device_check_age_seconds{device='pdu'}", 30)]
    [InlineData("ocf_lock_grants_total", 56)]
    [InlineData("ocf_transactions_in_doubt", 1)]
    [InlineData("ha_cluster_corosync_member_votes{local='true',node='node1',node_id='1'}", 1)]
    public async Task A_series_has_the_value_of_the_snapshot(string series, double value) =>
        Assert.Equal(value, (await Scrape.OfAsync(Healthy.LosingLastNode().HavingNetworkDown().HavingRisk()))[series]);

    [Theory]
    [InlineData(0, 0, 0, 0)]
    [InlineData(4, 4, 4, 0)]
    [InlineData(4, 10, 10, 0.064)]
    [InlineData(4, 10, 12, 90)]
    public async Task The_histogram_has_the_buckets_and_the_sum_of_the_node(int fast, int fair, int count, double sum)
    {
        var series = await Scrape.OfAsync(Healthy.EditInventory(each => each with
        {
            Sync = new(
                count, TimeSpan.FromSeconds(sum), TimeSpan.Zero,
                [new(TimeSpan.FromMilliseconds(1), fast), new(TimeSpan.FromMilliseconds(10), fair)]),
        }));
        string[] suffixes = ["bucket{le='0.001'}", "bucket{le='0.01'}", "bucket{le='+Inf'}", "count", "sum"];
        Assert.Equal(
            [fast, fair, count, count, sum],
            suffixes.Select(suffix => Math.Round(series[$"ocf_journal_sync_duration_seconds_{suffix}"], 9)));
    }

    [Fact]
    public void The_rules_and_the_manual_name_only_metrics_and_alerts_that_exist()
    {
        var rules = File.ReadAllText(Scrape.Rules);
        var manual = string.Concat(Directory.GetFiles(Path.Combine(Scrape.Root, "docs/operate"), "*.md")
            .Append(Path.Combine(Scrape.Root, "docs/reference/prometheus.md")).Select(File.ReadAllText));
        string[] names = [.. All.Select(family => family.Name), "ha_cluster_exporter", "ocf_replicator"];
        Assert.All(
            Regex.Matches(rules + manual, @"\b(ocf|ha_cluster)_[a-z_]+"),
            used => Assert.Contains(Regex.Replace(used.Value, "(?<=seconds)_(sum|count|bucket)$", ""), names));
        Assert.Equal(Alerts(rules), Alerts(manual));

        static string[] Alerts(string text) =>
            [.. Regex.Matches(text, @"\bOcf[A-Z]\w+").Select(match => match.Value).Distinct().Order()];
    }

    [Fact]
    public void The_reference_lists_every_metric()
    {
        var rows = All.OrderBy(family => family.Name.StartsWith("ha_"))
            .Select(family => $"| `{family.Name}` | {string.Join(", ", family.Labels)} | {family.Help} |");
        GeneratedFile.AssertCurrent(
            $"""
            # Metrics

            What `ocf monitor` serves to [Prometheus](../operate/prometheus.md), generated from its help texts.
            A name that ends in `_total` is a counter. "Whether" means 1 or 0.

            | metric | labels | value |
            |---|---|---|
            {string.Join('\n', rows)}
            """,
            Path.Combine(Scrape.Root, "docs/reference/metrics.md"));
    }
}
