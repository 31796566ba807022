using System.Text.Json;
using Ocf.Monitor;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class ExporterMetricsTests
{
    private static readonly Snapshot Cluster = Samples.Snapshot().LosingLastNode().HavingNetworkDown()
        .Having(
            Samples.Resource("ip", "node1") with { Group = "site", MigrationThreshold = 0 },
            Samples.Resource("web", "node1") with
            {
                Group = "site",
                Instances =
                    [new("node1", ResourceState.Failed, 1, ""), new("node2", ResourceState.Stopped, 1_000_000, "")],
            },
            Samples.Resource("idle", "node1") with { Instances = [], IsDisabled = true },
            SampleFaults.Database(ResourceState.Promoted))
        .EditDevice(device => device with { Agent = "fence_poison_pill" })
        .WithDetails(details => details with
        {
            ChangedAt = 1_798_545_600,
            Bans = [new("cli-ban-site-on-node2", "site", "node2", Score.MinusInfinity)],
            Moves = [new("l2", "site", "node1", 100)],
        }) with { Preferences = [new("l", "db-clone", "node1", 100, IsPromotedOnly: true)] };

    [Fact]
    public async Task The_series_are_those_of_the_exporter_for_the_same_cluster()
    {
        var recorded = Scrape.Parse(await File.ReadAllTextAsync(Scrape.Beside("exporter.txt")));
        var ours =
            from series in await Scrape.OfAsync(Cluster)
            let name = series.Key
            where name.StartsWith("ha_cluster_pacemaker") && !name.Contains("'pdu'")
            where name != "ha_cluster_pacemaker_maintenance_mode_enabled" // Later versions have it.
            where series.Value != 0 || !name.Contains("_resources{") || name.Contains("'active'")
            select $"{series}";
        Assert.Equal(recorded.Select(series => $"{series}").Order(), ours.Order());
    }

    /// <summary>What the panels of the exporter's two Grafana dashboards select and group by.</summary>
    [Fact, Needs(Need.Prometheus)]
    public async Task The_panels_of_its_dashboards_have_their_values()
    {
        const string Nodes = "ha_cluster_pacemaker_nodes", Resources = "ha_cluster_pacemaker_resources";
        (string Query, double Value)[] panels =
        [
            ($"count({Nodes}{{status='online'}} == 1) / count(count by (node) ({Nodes}))", 2.0 / 3),
            ($"{Nodes}{{status='dc',node='node1'}}", 1),
            ($"{Nodes}{{status='unclean',type='member'}}", 0),
            ($"count({Resources}{{status='active'}} == 1) / count(count by (resource, node) ({Resources}))", 5.0 / 7),
            ($"count(sum by (status) ({Resources}))", 5),
            ("ha_cluster_pacemaker_fail_count{resource='web',node='node1'}", 1),
            ("ha_cluster_pacemaker_migration_threshold{resource='web',node='node1'}", 3),
            ("min(clamp_min(ha_cluster_pacemaker_location_constraints, -1000000))", -1_000_000),
            ("ha_cluster_pacemaker_config_last_change * 1000", 1_798_545_600_000),
            ("ha_cluster_corosync_quorum_votes{type=~'expected_votes|highest_expected'}", 3 + 3),
            ("ha_cluster_corosync_quorum_votes{type=~'total_votes|quorum'}", 2 + 2),
            ("ha_cluster_corosync_quorate", 1),
            ("ha_cluster_corosync_ring_errors", 1),
            ("count by (device) (ha_cluster_sbd_devices{status='healthy'})", 1),
        ];
        var test = new
        {
            interval = "1m",
            input_series = (await Scrape.OfAsync(Cluster)).Select(
                each => new { series = each.Key, values = $"{each.Value}".Replace("Infinity", "Inf") }),
            promql_expr_test = panels.Select(
                each => new { expr = $"sum({each.Query})", exp_samples = new[] { new { value = each.Value } } }),
        };
        var file = JsonSerializer.Serialize(new { tests = new[] { test } });
        var result = await Scrape.PromtoolAsync(file, "test", "rules", "/dev/stdin");
        Assert.True(result.EndsWith("SUCCESS"), result);
    }

    [Fact]
    public async Task A_pair_needs_one_vote()
    {
        var pair = Samples.Snapshot(2).EditInventory(i => i with { Components = [new("quorum", "two-node", false)] });
        Assert.Equal(1, (await Scrape.OfAsync(pair))["ha_cluster_corosync_quorum_votes{type='quorum'}"]);
    }
}
