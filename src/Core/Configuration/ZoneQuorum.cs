using System.Runtime.CompilerServices;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Configuration;

/// <summary>
/// Decides whether a partition has quorum within a zone (paper 4.2.4). A resource depends on a zone's quorum if it
/// names the zone as its <c>quorum-scope</c>.
/// </summary>
internal sealed class ZoneQuorum
{
    private static readonly ConditionalWeakTable<ClusterConfiguration, ZoneQuorum> Cache = [];

    private readonly SortedDictionary<string, NodeSet> _nodesByZone = new(StringComparer.Ordinal);
    private readonly IReadOnlyList<NodeSet> _zones;
    private readonly Func<NodeSet, int> _votesOf;

    private ZoneQuorum(ClusterConfiguration cluster)
    {
        _zones = ZoneTree.GetZoneNodeSets(cluster.Nodes);
        _votesOf = new Votes(cluster.Nodes).SumOf;
        _nodesByZone[""] = cluster.AllNodes;
        foreach (var path in ZoneTree.GetZonePaths(cluster.Nodes))
            _nodesByZone[path] = ZoneTree.NodesIn(path, cluster.Nodes);
        ScopedGroups = [.. cluster.Groups.Where(group => group.IsScoped)];
    }

    /// <summary>The resource groups whose quorum scope is a zone.</summary>
    public ResourceGroup[] ScopedGroups { get; }

    /// <summary>Returns the instance for a configuration, which is created on first use and then cached.</summary>
    public static ZoneQuorum GetOrCreate(ClusterConfiguration cluster) =>
        Cache.GetValue(cluster, static configuration => new ZoneQuorum(configuration));

    /// <summary>Returns the nodes in a zone. The empty name means the whole cluster.</summary>
    public NodeSet NodesIn(string zone) => _nodesByZone.GetValueOrDefault(zone);

    /// <summary>
    /// Whether the members have quorum in a zone. They must have the zone's majority, or have exactly half of the zone
    /// and also the cluster's quorum. This tie-break lets a zone of two nodes survive the loss of one.
    /// </summary>
    public bool IsQuorate(string zone, NodeSet members, bool hasClusterQuorum)
    {
        if (zone == "") return hasClusterQuorum;
        // Weigh returns 1 for a majority, 0 for a tie, and -1 for a minority.
        return ZoneTree.Weigh(_zones, NodesIn(zone), members, _votesOf) >= (hasClusterQuorum ? 0 : 1);
    }

    /// <summary>Whether the group may run on the node: the node is in the group's zone, which has quorum.</summary>
    public bool AllowsGroupOn(ResourceGroup group, NodeId node, NodeSet members, bool hasClusterQuorum) =>
        NodesIn(group.QuorumScope).Contains(node) && IsQuorate(group.QuorumScope, members, hasClusterQuorum);
}
