using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Whether a store may be used by a node. The store remembers promises and fenced nodes by the numbers of the nodes, so
/// a number must not pass to another node while the store knows its former one.
/// </summary>
internal static class StoreOwner
{
    public static BootRecord Note(
        BootRecord? last, ulong incarnation, int level, NodeId self, ClusterConfiguration configuration)
    {
        // An incarnation that starts below that level cannot write the field, so the next incarnation does.
        var first = last is null || level < FeatureLevel.StoreNumbers ? incarnation
            : last.FirstLife > 0 ? last.FirstLife
            : last.Incarnation;
        string[] names = [.. configuration.Nodes.Select(node => node.Name)];
        var hadOthers = last is not null && (last.HadOtherNodes || !last.Members.SequenceEqual(names));
        return new(incarnation, self, names, hadOthers, first);
    }

    /// <summary>A store that began with incarnation 1 has number 0, which takes no bytes in a message.</summary>
    public static Started StartOf(BootRecord boot) =>
        new(boot.Incarnation, []) { HadOtherNodes = boot.HadOtherNodes, Store = boot.FirstLife - 1 };

    /// <summary>The record of an incarnation that goes on with other nodes; null if the nodes are the same.</summary>
    public static BootRecord? Renew(BootRecord? last, ClusterConfiguration? next) =>
        last is not null && next is not null
        && Note(last, last.Incarnation, FeatureLevel.StoreNumbers, last.Self, next) is var boot && boot != last
            ? boot
            : null;

    /// <summary>What forbids it and what to do, in a sentence; empty if nothing does.</summary>
    /// <param name="last">The last start that the store knows of.</param>
    /// <param name="level">The protocol level of the store.</param>
    /// <param name="speaks">The protocol levels of the program that starts on it.</param>
    public static string Objection(
        BootRecord? last, int level, LevelRange speaks, NodeId self, ClusterConfiguration configuration)
    {
        if (!speaks.Contains(level))
            return $"this store is at protocol level {level}, and this program speaks {speaks}: run "
                + (level > speaks.Newest
                    ? "the newer release again, without --max-protocol-level"
                    : "the releases between first");
        if (last is null) return "";
        if (last.Self != self && last.Self.Index < last.Members.Count)
            return $"this store belongs to node {last.Members[last.Self.Index]}, not to {configuration.NameOf(self)}: "
                + "give each node a data directory of its own";
        foreach (var node in configuration.AllNodes)
        {
            var name = configuration.NameOf(node);
            if (node.Index >= last.Members.Count || last.Members[node.Index] is var former && former == "") continue;
            if (former != name)
                return $"number {node.Index} was that of node {former} and is now that of {name}: give {name} another "
                    + "'number' in the cluster file, or start this node once with a file in which no node has it";
        }

        return "";
    }
}
