using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Rejects zones that do not form a tree, and any <c>quorum-scope</c> that the cluster could not obey.
/// </summary>
/// <remarks>
/// A resource's <c>quorum-scope</c> names a zone. The resource runs in that zone, and needs only that zone's quorum, so
/// it keeps running when the rest of the cluster is lost.
/// </remarks>
internal static class ZoneCheck
{
    private const int MaxPathLength = 100;

    /// <summary>Reads a node's <c>zone</c>, a path such as <c>east/rack1</c>. Returns "" if there is none.</summary>
    public static string Read(ValueReader values, YamlNode? node)
    {
        if (values.Scalar(node, "'zone'") is not { } zone) return "";
        var nameError = zone.Value.Length > MaxPathLength
            ? $"'zone' has at most {MaxPathLength} characters"
            : zone.Value.Split(ZoneTree.Separator).Select(part => Names.Check(part, "zone's name"))
                .FirstOrDefault(each => each is not null);
        if (nameError is not null)
            values.Diagnostics
                .Error(zone.Place, Codes.BadName, $"{nameError}; write a path such as east or east/rack1");
        return zone.Value;
    }

    public static void Check(
        ClusterConfiguration cluster, IReadOnlyList<NodeEntry> nodes, YamlMapping file, Diagnostics diagnostics)
    {
        if (diagnostics.HasErrors) return;
        var zones = ZoneTree.GetZonePaths(cluster.Nodes);
        if (zones.Count > 0)
        {
            foreach (var node in nodes)
                if (FindZoneError(node, zones) is { } error)
                    diagnostics.Error(node.Place, Codes.BadCluster, error);
        }

        if (zones.Count > ZoneTree.MaxZones)
            diagnostics.Error(
                nodes[0].Place, Codes.BadCluster,
                $"{zones.Count} zones of all levels are more than the {ZoneTree.MaxZones} that a cluster can have");
        if (zones.Count > 0 && FindNodeCountingOption(cluster.Quorum) is { } option)
            diagnostics.Error(
                (file.Find("quorum") ?? file).Place, Codes.Contradiction,
                $"{option} counts nodes and ignores zones; remove it, or each 'zone'");
        if (cluster.Groups.Any(each => each.IsScoped)) CheckScopes(cluster, zones, file, diagnostics);
    }

    /// <summary>Returns the quoted name of a quorum option that counts nodes and ignores zones, or null.</summary>
    public static string? FindNodeCountingOption(QuorumOptions quorum) => quorum switch
    {
        { TwoNode: true } => "'two-node'",
        { LastManStanding: not null } => "'last-man-standing'",
        { Device.Algorithm: DeviceAlgorithm.Lms } => "'algorithm: lms'",
        _ => null,
    };

    /// <summary>Reports the first error of each resource that has a <c>quorum-scope</c>.</summary>
    private static void CheckScopes(
        ClusterConfiguration cluster, IReadOnlyList<string> zones, YamlMapping file, Diagnostics diagnostics)
    {
        var conflictsById = FindConstraintConflicts(cluster).ToLookup(each => IdInFile(each.Group), each => each.Fault);
        var entriesById = file.ItemsOf("resources").OfType<YamlMapping>().ToLookup(each => each.TextOf("id"));
        // The instances of a globally unique clone are separate groups, but share one entry in the file. So only the
        // first instance is checked.
        foreach (var group in cluster.Groups.Where(each => each is { IsScoped: true, Instance: null or { Number: 0 } }))
        {
            var id = IdInFile(group);
            var errors = FindScopeErrors(group, cluster, zones).Concat(conflictsById[id]);
            if (errors.FirstOrDefault() is not { } error) continue;
            var resource = entriesById[id].FirstOrDefault();
            var scopeYaml = (resource?.Find("meta") as YamlMapping)?.Find("quorum-scope") ?? resource ?? file;
            diagnostics.Error(scopeYaml.Place, Codes.Contradiction, $"'quorum-scope' of '{id}' {error}");
        }

        static string IdInFile(ResourceGroup group) => group.Instance?.Owner.Id ?? group.Id;
    }

    /// <summary>
    /// Returns the error in a node's zone, or null. A member must be in a zone that has no zones inside it. Otherwise
    /// that single node would have as much weight as a whole inner zone, for example if its <c>zone</c> was forgotten.
    /// </summary>
    private static string? FindZoneError(NodeEntry node, IReadOnlyList<string> zones)
    {
        if (node.IsRemote)
            return node.Zone == ""
                ? null
                : $"the remote node '{node.Name}' works only with the cluster's quorum; remove its 'zone'";
        // The empty zone is the whole cluster, so every other zone lies inside it.
        if (zones.FirstOrDefault(zone => zone != node.Zone && ZoneTree.IsWithin(zone, node.Zone)) is not { } innerZone)
            return null;
        return node.Zone == ""
            ? $"node '{node.Name}' lacks a 'zone', which the other members have; give it one, such as {zones[^1]}"
            : $"the zone {node.Zone} has both nodes and zones; put '{node.Name}' into one of those, such "
                + $"as {innerZone}";
    }

    /// <summary>Returns the reasons why the cluster could not obey the group's <c>quorum-scope</c>.</summary>
    private static IEnumerable<string> FindScopeErrors(
        ResourceGroup group, ClusterConfiguration cluster, IReadOnlyList<string> zones)
    {
        var zone = group.QuorumScope;
        if (zones.Count == 0) yield return "needs zones; give each node a 'zone'";
        if (!zones.Contains(zone)) yield return $"is the unknown zone '{zone}'.{Suggestion.Hint(zone, zones, "zones")}";
        if (cluster.Properties.NoQuorumPolicy is NoQuorumPolicy.Fence or NoQuorumPolicy.Ignore)
            yield return "cannot be obeyed by nodes that ignore quorum or switch themselves off; set "
                + "'no-quorum-policy' to stop, freeze or demote";
        foreach (var node in ZoneTree.NodesIn(zone, cluster.Nodes))
            if (cluster.FindWatchdog(node) is { } watchdog)
                yield return $"cannot be obeyed, because '{watchdog.Id}' resets {cluster.NameOf(node)} when it is cut "
                    + "off from the cluster; fence that zone by power or storage, or use a location constraint";
    }

    /// <summary>
    /// Returns the constraints that would conflict with a group's <c>quorum-scope</c>. The result also covers groups
    /// without a scope, which the caller ignores.
    /// </summary>
    private static IEnumerable<(ResourceGroup Group, string Fault)> FindConstraintConflicts(
        ClusterConfiguration cluster)
    {
        foreach (var each in cluster.Tickets)
            yield return (
                FindGroupContaining(each.Resource),
                $"would keep it running after the ticket {each.Ticket} is revoked; remove one of the two");
        foreach (var (dependent, needed) in ListDependencies(cluster))
            if (FindGroupContaining(needed).QuorumScope != FindGroupContaining(dependent).QuorumScope)
                yield return (
                    FindGroupContaining(dependent),
                    $"would keep it running without '{needed}', which it needs; give both the same scope");

        ResourceGroup FindGroupContaining(string id) => cluster.Groups[cluster.FindGroupWith(id)];
    }

    /// <summary>
    /// Returns the pairs in which one resource cannot run without the other, because of a mandatory colocation or
    /// order. In an order of stops, the dependent resource comes first. In an order of starts, it comes last.
    /// </summary>
    private static IEnumerable<(string Dependent, string Needed)> ListDependencies(ClusterConfiguration cluster)
    {
        List<(string Dependent, string Needed)> dependencies = [];
        foreach (var each in cluster.Colocations)
            if (each.Score >= Score.Infinity)
                dependencies.Add((each.Dependent, each.Primary));

        foreach (var order in cluster.Orders.Where(each => each.Kind == OrderKind.Mandatory))
        {
            var isOrderOfStops = IsStopOrDemote(order.FirstAction);
            // A mixed order, such as "stop a then start b", makes neither resource need the other.
            if (isOrderOfStops != IsStopOrDemote(order.ThenAction)) continue;
            foreach (var first in order.Firsts)
                dependencies.Add(isOrderOfStops ? (first, order.Then) : (order.Then, first));
        }

        return dependencies;
    }

    private static bool IsStopOrDemote(string action) => action is "stop" or "demote";
}
