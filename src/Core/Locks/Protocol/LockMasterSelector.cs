using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Chooses the master of a lock name, which is the member that grants its locks (paper 4.5). The choice depends only on
/// the name and the view, so all members agree on it.
/// </summary>
internal static class LockMasterSelector
{
    private const uint FnvOffsetBasis = 2166136261u;
    private const uint FnvPrime = 16777619u;

    /// <summary>
    /// Picks a node by the name's hash (FNV-1a). The name's lockspace (its namespace) may list the nodes that can be
    /// masters. The candidates are the listed nodes that are in the view, or all members if there is none.
    /// </summary>
    public static NodeId MasterOf(string name, View view)
    {
        var hash = FnvOffsetBasis;
        foreach (var character in name) hash = unchecked((hash ^ character) * FnvPrime);

        // Each character encodes one listed node. Count those in the view, and then walk to the one at hash % count.
        var masters = LockKey.GetMasters(name);
        var presentCount = 0u;
        foreach (var master in masters)
            if (view.Contains(EncodedLockspaceRules.DecodeNode(master)))
                presentCount++;
        var mastersToSkip = presentCount == 0 ? 0 : (int)(hash % presentCount);
        foreach (var master in masters)
        {
            if (!view.Contains(EncodedLockspaceRules.DecodeNode(master))) continue;
            if (mastersToSkip == 0) return EncodedLockspaceRules.DecodeNode(master);
            mastersToSkip--;
        }

        // The lockspace names no master that is in the view, so any member may be the master.
        var membersToSkip = (int)(hash % (uint)view.Nodes.Count);
        foreach (var node in view.Nodes)
        {
            if (membersToSkip == 0) return node;
            membersToSkip--;
        }
        throw new InvariantViolation("a view has members");
    }
}
