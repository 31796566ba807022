using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Detects a resource that moves away from a node and back again after a single change in the cluster.
/// The exemption <c>weighed-placement</c> excuses a stop after a change, because no checker can predict which node gets
/// the best total score. But a single change alters the scores only once, so it justifies one move. A move back
/// interrupts the service a second time for nothing.
/// </summary>
internal sealed class RoundTripDetector(SettlingTracker settling)
{
    private const long Never = -1;

    // The recent stops that the exemption has excused.
    private readonly List<(int Resource, NodeId Node, long At)> _excusedStops = [];

    // The times of the last two changes in the cluster.
    private (long Former, long Last) _changedAt = (Never, Never);

    public void RecordChange(long at)
    {
        if (at > _changedAt.Last) _changedAt = (_changedAt.Last, at);
    }

    public void RecordExcusedStop(int resource, NodeId node, long at)
    {
        _excusedStops.RemoveAll(each => !settling.IsRecent(each.At));
        _excusedStops.Add((resource, node, at));
    }

    /// <summary>
    /// Returns whether starting the resource on the node completes a needless round trip. That is so if only one change
    /// is recent, the resource has been stopped more often since that change than one move needs, and one of those
    /// stops was on this node.
    /// </summary>
    /// <param name="instances">How many instances the resource may have. One move may stop each of them once.</param>
    public bool CompletesRoundTrip(int resource, NodeId node, int instances)
    {
        if (_excusedStops.Count <= instances) return false;
        var hasSeveralRecentChanges = settling.IsRecent(_changedAt.Former);
        if (hasSeveralRecentChanges) return false;
        var stopsSinceChange = _excusedStops.FindAll(each => each.Resource == resource && each.At >= _changedAt.Last);
        return stopsSinceChange.Count > instances && stopsSinceChange.Exists(each => each.Node == node);
    }
}
