using System.Text;
using Ocf.Configuration;

namespace Ocf.Native;

/// <summary>The values of <c>cmap_value_types_t</c> that are in use. <c>Other</c> stands for all the rest.</summary>
internal enum CmapType
{
    Other = 0,
    UInt8 = 2,
    UInt32 = 6,
    String = 11,
}

/// <summary>A key, and its value as C stores it.</summary>
internal sealed record CmapEntry(string Key, CmapType Type, byte[] Value);

/// <summary>Builds the entries of cmap_keys(7) that have an equivalent in Ocf.</summary>
internal static class CmapKeys
{
    /// <summary>Returns the entries that come from the node's status.</summary>
    public static IEnumerable<CmapEntry> CreateEntries(NodeList nodes)
    {
        yield return StringEntry("totem.cluster_name", nodes.Details.Cluster);
        // Programs ask this to learn whether libvotequorum answers.
        yield return StringEntry("quorum.provider", "corosync_votequorum");
        yield return UInt32Entry("runtime.votequorum.this_node_id", NodeList.ToCorosyncId(nodes.Self.Number));
        foreach (var (position, node) in nodes.All.Index())
        {
            var id = NodeList.ToCorosyncId(node.Number);
            if (node == nodes.Self) yield return UInt32Entry("nodelist.local_node_pos", position);
            yield return StringEntry($"nodelist.node.{position}.name", node.Name);
            yield return UInt32Entry($"nodelist.node.{position}.nodeid", id);
            yield return StringEntry($"runtime.members.{id}.status", node.IsMember ? "joined" : "left");
        }
    }

    /// <summary>Returns the entries that come from the cluster file.</summary>
    public static IEnumerable<CmapEntry> CreateEntries(ClusterConfiguration cluster, NodeList nodes)
    {
        yield return UInt32Entry("runtime.config.totem.token", (long)cluster.Timing.Token.TotalMilliseconds);
        yield return UInt32Entry("runtime.config.totem.consensus", (long)cluster.Timing.Consensus.TotalMilliseconds);
        // dlm_controld chooses SCTP by this key. Without SCTP the kernel cannot use several addresses.
        yield return StringEntry(
            "totem.rrp_mode", cluster.Nodes[nodes.Self.Number].Addresses.Count > 1 ? "passive" : "none");
        yield return BooleanEntry("quorum.two_node", cluster.Quorum.TwoNode);
        yield return BooleanEntry("quorum.wait_for_all", cluster.Quorum.Waits);
        foreach (var (position, node) in cluster.MemberNodes.Select(id => cluster.Nodes[id.Index]).Index())
        {
            yield return UInt32Entry($"nodelist.node.{position}.quorum_votes", node.Votes);
            foreach (var (ring, address) in node.Addresses.Index())
            {
                yield return StringEntry($"nodelist.node.{position}.ring{ring}_addr", address);
                if (node.Name == nodes.Self.Name)
                    yield return StringEntry($"totem.interface.{ring}.bindnetaddr", address);
            }
        }
    }

    private static CmapEntry StringEntry(string key, string value) =>
        new(key, CmapType.String, Encoding.UTF8.GetBytes(value + '\0'));

    private static CmapEntry UInt32Entry(string key, long value) =>
        new(key, CmapType.UInt32, BitConverter.GetBytes((uint)value));

    private static CmapEntry BooleanEntry(string key, bool value) => new(key, CmapType.UInt8, [Convert.ToByte(value)]);
}
