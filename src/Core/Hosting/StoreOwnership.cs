using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Checks for <see cref="NodeHost"/> whether a node may use a store (its data directory), and builds the boot record,
/// which says which node owns the store and which nodes it knew. The store remembers protocol promises and fenced nodes
/// by node number, so a number must not pass to another node while the store still knows the previous owner.
/// </summary>
internal static class StoreOwnership
{
    /// <summary>Builds the boot record of an incarnation, from the previous record if the store has one.</summary>
    public static BootRecord CreateBootRecord(
        BootRecord? lastBoot, ulong incarnation, int level, NodeId self, ClusterConfiguration configuration)
    {
        var firstIncarnation = FindFirstIncarnation(lastBoot, incarnation, level);
        string[] names = [.. configuration.Nodes.Select(node => node.Name)];
        var hadOtherNodes = lastBoot is not null && (lastBoot.HadOtherNodes || !lastBoot.Members.SequenceEqual(names));
        return new(incarnation, self, names, hadOtherNodes, firstIncarnation);
    }

    /// <summary>
    /// Builds the start event from a boot record. The event identifies the store by a number: the store's first
    /// incarnation (<c>FirstLife</c>) minus one. So the common case is 0, which needs no bytes in a message.
    /// </summary>
    public static Started CreateStartedEvent(BootRecord boot) =>
        new(boot.Incarnation, Records: []) { HadOtherNodes = boot.HadOtherNodes, Store = boot.FirstLife - 1 };

    /// <summary>
    /// Returns the updated boot record after a reconfiguration that changes the nodes; null if they are the same.
    /// </summary>
    public static BootRecord? UpdateBootRecord(BootRecord? lastBoot, ClusterConfiguration? next)
    {
        if (lastBoot is null || next is null) return null;
        var boot = CreateBootRecord(lastBoot, lastBoot.Incarnation, FeatureLevel.StoreNumbers, lastBoot.Self, next);
        return boot != lastBoot ? boot : null;
    }

    /// <summary>
    /// Returns a sentence that says why the node may not use the store and what to do; empty if it may.
    /// </summary>
    /// <param name="lastBoot">The store's boot record; null if the store is empty.</param>
    /// <param name="level">The protocol level of the store.</param>
    /// <param name="supportedLevels">The protocol levels that the starting program supports.</param>
    public static string FindRefusalReason(
        BootRecord? lastBoot, int level, LevelRange supportedLevels, NodeId self, ClusterConfiguration configuration)
    {
        if (!supportedLevels.Contains(level))
            return $"this store is at protocol level {level}, and this program speaks {supportedLevels}: run "
                + (level > supportedLevels.Newest
                    ? "the newer release again, without --max-protocol-level"
                    : "the releases between first");
        if (lastBoot is null) return "";
        if (lastBoot.Self != self && lastBoot.Self.Index < lastBoot.Members.Count)
            return $"this store belongs to node {lastBoot.Members[lastBoot.Self.Index]}, not to "
                + $"{configuration.NameOf(self)}: "
                + "give each node a data directory of its own";

        // Refuse the store if a node number has passed to a node with another name.
        foreach (var node in configuration.AllNodes)
        {
            var name = configuration.NameOf(node);
            if (node.Index >= lastBoot.Members.Count) continue;
            var previousName = lastBoot.Members[node.Index];
            if (previousName != "" && previousName != name)
                return $"number {node.Index} was that of node {previousName} and is now that of {name}: give {name} "
                    + $"another "
                    + "'number' in the cluster file, or start this node once with a file in which no node has it";
        }

        return "";
    }

    /// <summary>Returns the value for <see cref="BootRecord.FirstLife"/>.</summary>
    private static ulong FindFirstIncarnation(BootRecord? lastBoot, ulong incarnation, int level)
    {
        if (lastBoot is null || level < FeatureLevel.StoreNumbers) return incarnation;

        // FirstLife is zero if the last incarnation started below the level StoreNumbers, where it could not write the
        // field. That incarnation then counts as the first.
        return lastBoot.FirstLife > 0 ? lastBoot.FirstLife : lastBoot.Incarnation;
    }
}
