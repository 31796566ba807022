using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S3 for two separately founded clusters with the same name. Their nodes must never share a quorate
/// view, because one cluster's log would then replace the other's. An exemption allows the second cluster to be
/// founded, but none allows the two to merge.
/// </summary>
internal sealed class SeparateHistoriesChecker(IServiceTruth truth)
{
    // By node: the id of the cluster to which its store belongs (zero if unknown), its incarnation, and since when both
    // have been unchanged.
    private readonly (ulong Cluster, int Incarnation, long Since)[] _stores =
        new (ulong, int, long)[truth.Cluster.Nodes.Count];

    /// <summary>Returns a description of a violation, or null if there is none.</summary>
    public string? Check()
    {
        var nodesToCompare = NodeSet.Empty;
        foreach (var node in truth.Cluster.MemberNodes)
        {
            ref var store = ref _stores[node.Index];
            var clusterId = truth.GetClusterId(node);
            var incarnation = truth.LifeOf(node);
            if ((store.Cluster, store.Incarnation) != (clusterId, incarnation))
                store = (clusterId, incarnation, truth.Now);
            if (clusterId != 0 && truth.Quorate(node) && IsKnownToPeers(node)) nodesToCompare += node;
        }

        foreach (var node in nodesToCompare)
        foreach (var other in nodesToCompare)
        {
            if (_stores[node.Index].Cluster == _stores[other.Index].Cluster) continue;
            var shareView =
                truth.ViewOf(node) is { } view && view.Contains(other) && truth.ViewOf(other)?.Id == view.Id;
            if (shareView)
                return $"{truth.Cluster.NameOf(node)} and {truth.Cluster.NameOf(other)} have quorum in one view, "
                    + "although their stores are of two clusters";
        }

        return null;
    }

    /// <summary>
    /// Returns whether the node's peers have had time to learn which cluster its store belongs to. Until then a shared
    /// view is no violation, because it may have formed from heartbeats that were sent without the cluster id.
    /// </summary>
    private bool IsKnownToPeers(NodeId node)
    {
        var timing = truth.GetTiming(node);
        if (truth.SoundSince(node) is not { } healthySince) return false;
        var elapsedTicks = truth.Now - Math.Max(healthySince, _stores[node.Index].Since);
        // Allow a multiple of the time that forming a view takes.
        return elapsedTicks > (timing.Token + timing.Consensus).Ticks * SettlingTracker.DecisionWindowFactor;
    }
}
