using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S3 for two clusters with the same name: their stores must never share a quorate view, in which one log would
/// replace the other. An exemption allows the second cluster to be founded, but none allows the two to merge.
/// </summary>
internal sealed class SeparateHistoriesChecker(IServiceTruth truth)
{
    // By node: the id of the cluster to which its store belongs (zero if unknown), its incarnation, and since when both
    // have been unchanged.
    private readonly (ulong Cluster, int Incarnation, long Since)[] _stores =
        new (ulong, int, long)[truth.Cluster.Nodes.Count];

    public string? Check()
    {
        var settledNodes = NodeSet.Empty;
        foreach (var node in truth.Cluster.MemberNodes)
        {
            ref var store = ref _stores[node.Index];
            var clusterId = truth.GetClusterId(node);
            var incarnation = truth.LifeOf(node);
            if ((store.Cluster, store.Incarnation) != (clusterId, incarnation))
                store = (clusterId, incarnation, truth.Now);
            if (clusterId != 0 && truth.Quorate(node) && IsKnownToPeers(node)) settledNodes += node;
        }

        foreach (var node in settledNodes)
        foreach (var other in settledNodes)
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
    /// Returns whether the node's peers have had time to learn its cluster. A view may form from heartbeats that were
    /// sent before the store knew its cluster.
    /// </summary>
    private bool IsKnownToPeers(NodeId node)
    {
        var timing = truth.GetTiming(node);
        if (truth.SoundSince(node) is not { } healthySince) return false;
        var elapsedTicks = truth.Now - Math.Max(healthySince, _stores[node.Index].Since);
        return elapsedTicks > (timing.Token + timing.Consensus).Ticks * SettlingTracker.DecisionWindowFactor;
    }
}
