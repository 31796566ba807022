using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Checks for <see cref="NodeHost"/> whether a node may use a store, and builds its boot record. The store remembers
/// protocol promises and fenced nodes by node number, so a number must not pass to another node while the store still
/// knows the previous owner.
/// </summary>
internal static class StoreOwner
{
    /// <summary>Builds the boot record of an incarnation, from the previous record if the store has one.</summary>
    public static BootRecord Note(
        BootRecord? last, ulong incarnation, int level, NodeId self, ClusterConfiguration configuration)
    {
        var first = FindFirstIncarnation(last, incarnation, level);
        string[] names = [.. configuration.Nodes.Select(node => node.Name)];
        var hadOthers = last is not null && (last.HadOtherNodes || !last.Members.SequenceEqual(names));
        return new(incarnation, self, names, hadOthers, first);
    }

    /// <summary>
    /// Builds the start event from a boot record. A store that began with incarnation 1 has number 0, which takes no
    /// bytes in a message.
    /// </summary>
    public static Started StartOf(BootRecord boot) =>
        new(boot.Incarnation, Records: []) { HadOtherNodes = boot.HadOtherNodes, Store = boot.FirstLife - 1 };

    /// <summary>
    /// Returns the updated boot record after a reconfiguration that changes the nodes; null if they are the same.
    /// </summary>
    public static BootRecord? Renew(BootRecord? last, ClusterConfiguration? next)
    {
        if (last is null || next is null) return null;
        var boot = Note(last, last.Incarnation, FeatureLevel.StoreNumbers, last.Self, next);
        return boot != last ? boot : null;
    }

    /// <summary>
    /// Returns a sentence that says why the node may not use the store and what to do; empty if it may.
    /// </summary>
    /// <param name="last">The store's boot record; null if the store is empty.</param>
    /// <param name="level">The protocol level of the store.</param>
    /// <param name="speaks">The protocol levels that the starting program supports.</param>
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
            if (node.Index >= last.Members.Count) continue;
            var previous = last.Members[node.Index];
            if (previous != "" && previous != name)
                return $"number {node.Index} was that of node {previous} and is now that of {name}: give {name} "
                    + $"another "
                    + "'number' in the cluster file, or start this node once with a file in which no node has it";
        }

        return "";
    }

    /// <summary>Returns the value for <see cref="BootRecord.FirstLife"/>.</summary>
    private static ulong FindFirstIncarnation(BootRecord? lastBoot, ulong incarnation, int level)
    {
        if (lastBoot is null || level < FeatureLevel.StoreNumbers) return incarnation;

        // An incarnation that started below that level could not write the field, so this one does it on its behalf.
        return lastBoot.FirstLife > 0 ? lastBoot.FirstLife : lastBoot.Incarnation;
    }
}
