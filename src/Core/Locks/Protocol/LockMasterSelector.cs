using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>Chooses the master of a lock name (paper 4.5), from the name and the view alone.</summary>
internal static class LockMasterSelector
{
    private const uint FnvOffsetBasis = 2166136261u;
    private const uint FnvPrime = 16777619u;

    /// <summary>
    /// Spreads the names by their hash (FNV-1a) over the members that their lockspace names, or else over all members.
    /// </summary>
    public static NodeId MasterOf(string name, View view)
    {
        var hash = FnvOffsetBasis;
        foreach (var character in name) hash = unchecked((hash ^ character) * FnvPrime);

        // Each character stands for a master that the lockspace names. Only those in the view count.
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
