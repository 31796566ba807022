using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The members that are, or may be, fenced from their storage. Such a node is not off: it can rejoin with stale copies
/// of resources that now run elsewhere. If those copies were counted as instances, their successors would be stopped or
/// demoted.
/// </summary>
/// <param name="Unaware">
/// Members whose current incarnation is confirmed fenced. They report as if they still had their storage, so their
/// reports are ignored. Each restarts when it is notified
/// (scenario <c>the-old-copy-on-a-fenced-node-does-not-stop-its-successor</c>).
/// </param>
/// <param name="Suspected">
/// Members that are assumed to be fenced. This is empty from the protocol level <c>StorageRestarts</c> on, where a
/// restarted node queries its devices itself, and reports <see cref="ResourceStatus.MayBeFenced"/> if they do not
/// answer. Older levels lack that report. So at those levels, of all members that were ever fenced, the one that joined
/// last is suspected.
/// </param>
internal readonly record struct FencedMembers(NodeSet Unaware, NodeSet Suspected)
{
    public static FencedMembers FromFacts(View view, IReadOnlyList<OffFact> facts, ClusterConfiguration cluster)
    {
        var unaware = NodeSet.Empty;
        // Empty, or the one fenced member that joined last.
        var lastJoined = NodeSet.Empty;
        for (var i = 0; i < facts.Count; i++)
        {
            var (node, incarnation, reason) = facts[i];
            if (reason != OffReason.Fenced || !view.Contains(node) || !MayRunAfterFencing(node, cluster)) continue;
            var isCurrentIncarnationFenced = incarnation >= view.LastLifeOf(node);
            if (isCurrentIncarnationFenced) unaware += node;
            // A later position in the view means that the member joined later.
            if (lastJoined.IsEmpty || view.PlaceOf(node) > view.PlaceOf(lastJoined.Lowest))
                lastJoined = NodeSet.Of(node);
        }

        return new FencedMembers(unaware, view.Level < FeatureLevel.StorageRestarts ? lastJoined : NodeSet.Empty);
    }

    /// <summary>Whether some device fences the node without cutting its power.</summary>
    private static bool MayRunAfterFencing(NodeId node, ClusterConfiguration cluster) =>
        cluster.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node));
}
