using Ocf.Client;
using Ocf.Configuration;
using Ocf.Resources;
using static Ocf.Monitor.Metric;

namespace Ocf.Monitor;

/// <summary>
/// Metrics with the names, labels and values that ha_cluster_exporter reports for a Pacemaker 2.1 cluster.
/// </summary>
/// <remarks>
/// Each entry has a name, its label names if any, a help text, and a function that reads the value or the samples from
/// a <see cref="Snapshot"/> <c>s</c>. A sample is a value followed by its label values. "Ring" is Corosync's word for
/// one of the cluster's networks.
/// </remarks>
internal static class ExporterMetrics
{
    private static readonly string[] Collectors = ["corosync", "pacemaker"];

    public static IReadOnlyList<Metric> All { get; } =
    [
        new("ha_cluster_pacemaker_nodes", ["node", "status", "type"], "Whether the node has that status.",
            s => s.Status.Nodes.SelectMany(node => StatusSamples(node, s.Status.Coordinator))),
        new("ha_cluster_pacemaker_resources",
            ["agent", "clone", "group", "managed", "node", "resource", "role", "status"],
            "Whether the instance or fence device has that status.",
            s => Rows(s).SelectMany(row => row.StatusSamples())),
        new("ha_cluster_pacemaker_fail_count", ["node", "resource"], "The fail count.", s =>
            from resource in s.Status.Resources
            from instance in resource.Instances
            select new Sample(ScoreToDouble(instance.FailCount), instance.Node, resource.Id)),
        new("ha_cluster_pacemaker_migration_threshold", ["node", "resource"], "The fail count at which it leaves.", s =>
            from resource in s.Status.Resources
            from instance in resource.Instances
            select new Sample(GetMigrationThreshold(resource), instance.Node, resource.Id)),
        new("ha_cluster_pacemaker_location_constraints", ["constraint", "node", "resource", "role"],
            "The score of a location constraint, ban or move.", s =>
            from each in s.Status.Details.Bans.Concat(s.Status.Details.Moves).Concat(s.Preferences)
            select new Sample(ScoreToDouble(each.Score), each.Id, each.Node, each.Resource, RoleOf(each))),
        Number("ha_cluster_pacemaker_config_last_change", "When the configuration was changed, in Unix time.",
            s => s.Status.Details.ChangedAt is > 0 and var changedAt ? changedAt : null),
        Flag("ha_cluster_pacemaker_stonith_enabled", "Whether fencing is enabled.", s => s.Inventory?.IsFencingEnabled),
        Flag("ha_cluster_pacemaker_maintenance_mode_enabled", "Whether the whole cluster is in maintenance.",
            s => s.Inventory?.IsInMaintenance),
        Flag("ha_cluster_corosync_quorate", "Whether this partition has quorum.", s => s.Status.Details.IsQuorate),
        new("ha_cluster_corosync_quorum_votes", ["type"], "The votes that are expected, present and needed.",
            VoteSamples),
        new("ha_cluster_corosync_member_votes", ["local", "node", "node_id"], "The votes of each member.", s =>
            from voter in s.Quorum?.Nodes ?? []
            join node in s.Status.Nodes on voter.Name equals node.Name
            where voter.IsMember
            select new Sample(
                voter.Votes, FormatFlag(node.Name == s.Status.Details.Node), node.Name, CorosyncIdOf(node))),
        new("ha_cluster_corosync_rings", ["node_id", "number", "ring_id"], "Whether a network has no impaired link.",
            s =>
            from node in s.Status.Nodes
            where node.Name == s.Status.Details.Node
            from ring in GetRingHealth(s).Index()
            select new Sample(ring.Item, CorosyncIdOf(node), $"{ring.Index}", s.Status.ViewName)),
        Number("ha_cluster_corosync_ring_errors", "The networks with an impaired link.",
            s => GetRingHealth(s) is [_, ..] rings ? rings.Count(isHealthy => !isHealthy) : null),
        new("ha_cluster_sbd_devices", ["device", "status"], "1 for each checked poison-pill device.", s =>
            from device in s.Status.Details.Devices
            where device.Agent is FencingDevice.PoisonPillAgent or "fence_sbd"
            where device.IsUsable is not null
            select new Sample(1, device.Id, device.Problem == "" ? "healthy" : "unhealthy")),
    ];

    /// <summary>Returns the metrics that describe the scrape itself.</summary>
    public static IReadOnlyList<Metric> ForScrape(TimeSpan duration) =>
    [
        new("ha_cluster_scrape_success", ["collector"], "Whether the local node answers.",
            s => Collectors.Select(name => new Sample(s.IsAnswering, name))),
        new("ha_cluster_scrape_duration_seconds", ["collector"], "The time to ask the node and render its answer.",
            _ => Collectors.Select(name => new Sample(duration.TotalSeconds, name))),
    ];

    /// <summary>Returns the resource's migration threshold, or Pacemaker's INFINITY if it has none.</summary>
    private static int GetMigrationThreshold(ResourceSummary resource) =>
        resource.MigrationThreshold is > 0 and var threshold ? threshold : Score.Infinity;

    /// <summary>Corosync's ids begin at 1.</summary>
    private static string CorosyncIdOf(NodeSummary node) => $"{node.Number + 1}";

    private static string FormatFlag(bool flag) => flag ? "true" : "false";

    /// <summary>Converts an infinite score to a floating-point infinity of the same sign.</summary>
    private static double ScoreToDouble(int score) =>
        Math.Abs(score) < Score.Infinity ? score : score * double.PositiveInfinity;

    private static string RoleOf(LocationSummary location)
    {
        if (location.IsPromotedOnly) return "promoted";
        // Pacemaker's tools give bans and moves an id with this prefix, and the role Started.
        return location.Id.StartsWith("cli-", StringComparison.Ordinal) ? "started" : "";
    }

    private static IEnumerable<Sample> StatusSamples(NodeSummary node, string coordinator)
    {
        (string Name, bool Holds)[] statuses =
        [
            ("online", node.IsMember), ("standby", node.IsStandby), ("standby_onfail", false),
            ("maintenance", node.IsInMaintenance), ("pending", node.IsPending), ("unclean", node.IsUnclean),
            ("shutdown", false), ("expected_up", node.Condition != NodeCondition.Offline),
            ("dc", node.Name == coordinator),
        ];
        var type = node.IsRemote ? "remote" : "member";
        return statuses.Select(each => new Sample(each.Holds, node.Name, each.Name, type));
    }

    private static IEnumerable<Sample> VoteSamples(Snapshot snapshot)
    {
        if (snapshot.Quorum is not { ExpectedVotes: var expected, PresentVotes: var present }) return [];
        var needed = IsTwoNode(snapshot) ? 1 : expected / 2 + 1;
        return
        [
            new(expected, "expected_votes"), new(expected, "highest_expected"),
            new(present, "total_votes"), new(needed, "quorum"),
        ];
    }

    private static bool IsTwoNode(Snapshot snapshot) =>
        snapshot.Inventory?.Components.Any(each => each is { Role: "quorum", Name: "two-node" }) == true;

    /// <summary>
    /// Returns whether each network is healthy. The result is empty if the node receives heartbeats from no peer.
    /// </summary>
    private static bool[] GetRingHealth(Snapshot snapshot) =>
    [
        // IsImpaired is null for a peer whose heartbeats arrive on no network. Its links do not count against any.
        .. from link in PeerLink.ListLinks(snapshot)
           where link.IsImpaired is not null
           group link by link.Network into ring
           select ring.All(link => link.IsImpaired == false),
    ];

    /// <summary>
    /// Returns a row for each resource instance and fence device. A clone with missing instances gets one extra row, so
    /// that dashboards count them.
    /// </summary>
    private static IEnumerable<Row> Rows(Snapshot snapshot)
    {
        var rows = ResourceRow.ListRows(snapshot.Status).ToLookup(row => row.Resource.Id);
        foreach (var (resource, target) in ResourceMetrics.PairWithConfiguredTargets(snapshot))
        {
            var resourceRows = rows[resource.Id];
            foreach (var row in resourceRows) yield return Row.From(row);
            // The target is the configured size of an anonymous clone, and null for any other resource. A resource that
            // runs nowhere has a row without a node already, and needs no second one.
            var hasMissingInstances = target is not null && resourceRows.Count() < target.Instances;
            var needsExtraRow = hasMissingInstances && resourceRows.First().Node != "";
            // Until all members have reported, instances may only seem to be missing.
            if (needsExtraRow && snapshot.Status.IsComplete)
                yield return Row.From(
                    new ResourceRow(snapshot.Status, resource with { Instances = [] }, activeInstance: null));
        }

        foreach (var device in snapshot.Status.Details.Devices)
            if (device.Agent != FencingDevice.WatchdogAgent)
                yield return Row.From(device);
    }

    /// <summary>One entry of the resources metric. It is exported as one series for each status.</summary>
    /// <remarks>The labels are the values of agent, clone, group, managed, node, resource and role.</remarks>
    private sealed record Row(string[] Labels, bool IsActive, bool IsFailed, bool IsBlocked)
    {
        public static Row From(ResourceRow row) => new(
            [
                row.Resource.Agent, row.Resource.InClone?.Id ?? "", row.Group, FormatFlag(row.IsManaged), row.Node,
                row.Resource.Id, RoleOf(row),
            ],
            IsActive: row.Node != "", row.IsFailed, row.IsBlocked);

        /// <summary>
        /// Presents a fence device as a resource, as Pacemaker does. The node is empty, because Ocf's devices run on no
        /// particular node.
        /// </summary>
        public static Row From(DeviceSummary device) => new(
            [$"stonith:{device.Agent}", "", "", "true", "", device.Id, "started"],
            IsActive: device.IsUsable == true, IsFailed: device.Problem != "", IsBlocked: false);

        public Sample[] StatusSamples() =>
        [
            new(IsActive, [.. Labels, "active"]), new(IsFailed, [.. Labels, "failed"]),
            new(IsBlocked, [.. Labels, "blocked"]), new(false, [.. Labels, "orphaned"]),
            new(false, [.. Labels, "failure_ignored"]),
        ];

        private static string RoleOf(ResourceRow row) => row.State switch
        {
            ResourceState.Started when row.Resource.InClone is { IsPromotable: true } => "unpromoted",
            ResourceState.Expected or ResourceState.Departing or ResourceState.Departed => "migrating",
            var state => state.ToString().ToLowerInvariant(),
        };
    }
}
