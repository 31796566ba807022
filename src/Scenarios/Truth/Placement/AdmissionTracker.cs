using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks the nodes that refuse resources because they cannot be fenced. A refusal counts only if it has a real reason.
/// Otherwise a node could excuse its own bug by refusing resources.
/// </summary>
internal sealed class AdmissionTracker(IServiceTruth truth)
{
    private readonly RecentCauseTracker _unfenceable = new(truth.Exemptions.Settling);

    // When a fence device was last seen faulty; -1 for never.
    private long _deviceFaultyAt = -1;

    /// <summary>The nodes that have refused resources since the cluster last settled.</summary>
    public NodeSet Unfenceable => _unfenceable.ActiveOrRecent;

    /// <summary>Whether a fence device has been faulty since the cluster last settled.</summary>
    public bool WasDeviceFaulty => truth.Exemptions.Settling.IsRecent(_deviceFaultyAt);

    /// <summary>Notes the health of the fence devices. Call it after each change of the run.</summary>
    public void Update()
    {
        if (!truth.AreSwitchesHealthy) _deviceFaultyAt = truth.Now;
    }

    /// <summary>Records a node's verdict, and returns whether it admits a node that was refusing resources.</summary>
    public bool Record(NodeId node, AdmissionChanged verdict)
    {
        var endsRefusal = verdict.IsAdmitted && _unfenceable.Active.Contains(node);

        // The obstacle is the reason why the node is not admitted; empty if there is none.
        if (verdict.Obstacle == "") _unfenceable.SetActive(_unfenceable.Active - node);
        else if (MayBeUnfenceable(node)) _unfenceable.SetActive(_unfenceable.Active + node);
        return endsRefusal;
    }

    private bool MayBeUnfenceable(NodeId node)
    {
        if (WasDeviceFaulty) return true;
        var mayHavePendingFencing = truth.Fencing.Entries.Any(each =>
            each.Kind == FencingKind.Asked
            && each.Target == node
            && truth.Now - each.Time <= truth.Cluster.Properties.FencingTimeout.Ticks);
        if (mayHavePendingFencing) return true;

        // A degraded member may also be the reason.
        var degraded = truth.Cluster.MemberNodes.Where(each => truth.IsUp(each) && truth.WellSince(each) is null);
        return !degraded.IsEmpty;
    }
}
