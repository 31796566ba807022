using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A node that is fenced from its storage is not off: it can join again, with old copies of what runs elsewhere by now.
/// Taken for instances, these would have their successors stopped or demoted.
/// </summary>
/// <param name="Unaware">
/// Members whose present incarnation is confirmed fenced. They report as if they had their storage, so no report of
/// theirs counts. Each restarts when it is told (the-old-copy-on-a-fenced-node-does-not-stop-its-successor).
/// </param>
/// <param name="Suspected">
/// A later incarnation asks its devices, and reports <see cref="ResourceStatus.MayBeFenced"/> if they do not answer. At
/// a protocol level without that field it is assumed of the youngest member that was ever fenced.
/// </param>
internal readonly record struct FencedMembers(NodeSet Unaware, NodeSet Suspected)
{
    public static FencedMembers In(View view, IReadOnlyList<OffFact> facts, ClusterConfiguration cluster)
    {
        var (unaware, youngest) = (NodeSet.Empty, NodeSet.Empty);
        for (var i = 0; i < facts.Count; i++)
        {
            var (node, incarnation, reason) = facts[i];
            if (reason != OffReason.Fenced || !view.Contains(node) || !MayRunOn(node, cluster)) continue;
            if (incarnation >= view.LastLifeOf(node)) unaware += node;
            if (youngest.IsEmpty || view.PlaceOf(node) > view.PlaceOf(youngest.Lowest)) youngest = NodeSet.Of(node);
        }

        return new FencedMembers(unaware, view.Level < FeatureLevel.StorageRestarts ? youngest : NodeSet.Empty);
    }

    private static bool MayRunOn(NodeId node, ClusterConfiguration cluster) =>
        cluster.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node));
}
