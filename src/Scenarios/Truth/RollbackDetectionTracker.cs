using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks which peers can certainly detect that a node was rolled back to its disk snapshot. Such a peer has shared a
/// view with a voting incarnation of the node that began after the snapshot, has had one token timeout to persist that,
/// and still has the same disk.
/// </summary>
internal sealed class RollbackDetectionTracker
{
    // For each node with a snapshot, its incarnation at the time of the snapshot. Null until the next check.
    private readonly Dictionary<NodeId, int?> _snapshotIncarnations = [];
    private readonly List<SharedView> _sharedViews = [];

    // For each node, the peers that have been in its views since its snapshot. Only views whose protocol level is at
    // least FeatureLevel.NewDisks count.
    private readonly Dictionary<NodeId, NodeSet> _peersSinceSnapshot = [];

    public void OnSnapshot(NodeId node)
    {
        _snapshotIncarnations[node] = null;
        _peersSinceSnapshot[node] = NodeSet.Empty;
        _sharedViews.RemoveAll(each => each.Node == node);
    }

    public void OnNewDisk(NodeId node) => _sharedViews.RemoveAll(each => each.Peer == node);

    /// <summary>
    /// Returns whether a member of the view can certainly detect the node's rollback. That takes a peer that has
    /// persisted a view shared with the node. The node's incarnation number must also be higher than in every shared
    /// view, because a peer cannot tell a reused number from the incarnation that the rollback made the node forget.
    /// </summary>
    public bool IsDetectionCertain(View view, NodeId node) =>
        _sharedViews.Exists(each => each.Node == node && each.IsPersisted && view.Contains(each.Peer))
        && !_sharedViews.Exists(each => each.Node == node && each.Incarnation >= view.IncarnationOf(node));

    /// <summary>
    /// Returns whether the view has a peer that the node has met since its snapshot. Only such a peer can remember
    /// something about the node that the snapshot lacks.
    /// </summary>
    public bool IsDetectionPossible(View view, NodeId node) =>
        _peersSinceSnapshot.GetValueOrDefault(node).Overlaps(view.Nodes);

    /// <summary>Records the views that nodes with a snapshot share with their peers.</summary>
    /// <param name="rolledBack">
    /// The nodes that are already rolled back. What their peers learn from now on proves nothing.
    /// </param>
    public void Update(IExactTruth truth, NodeSet rolledBack)
    {
        if (_snapshotIncarnations.Count == 0) return;
        // A peer has persisted a shared view once it has stayed free of faults for a token timeout.
        foreach (var sharedView in _sharedViews)
        {
            sharedView.IsPersisted |= truth.Now - sharedView.HealthySince > truth.Cluster.Timing.Token.Ticks;
            var hasHadFault = truth.SoundSince(sharedView.Peer) is not { } since || since > sharedView.HealthySince;
            if (hasHadFault) sharedView.HealthySince = null;
        }

        foreach (var node in truth.Cluster.MemberNodes - rolledBack)
        {
            if (!_snapshotIncarnations.TryGetValue(node, out var incarnation)) continue;
            if (truth.ViewOf(node) is { Level: >= FeatureLevel.NewDisks } view)
                _peersSinceSnapshot[node] |= view.Nodes - node;

            // The first check after a snapshot notes the node's incarnation. Only later incarnations' views count.
            if (incarnation is null) _snapshotIncarnations[node] = truth.LifeOf(node);
            else if (truth.LifeOf(node) > incarnation) RecordSharedViews(truth, node);
        }
    }

    private void RecordSharedViews(IExactTruth truth, NodeId node)
    {
        // A newcomer, which is a member with an empty or rolled-back store, does not vote.
        if (truth.ViewOf(node) is not { Level: >= FeatureLevel.NewDisks } view || view.Newcomers.Contains(node)) return;
        var incarnation = view.IncarnationOf(node);
        foreach (var peer in view.Nodes - node)
            if (truth.ViewOf(peer)?.Id == view.Id
                && !_sharedViews.Exists(each => (each.Node, each.Incarnation, each.Peer) == (node, incarnation, peer)))
                _sharedViews.Add(new SharedView(node, incarnation, peer) { HealthySince = truth.Now });
    }

    /// <summary>Records that a peer has shared a view with that incarnation of the node.</summary>
    private sealed record SharedView(NodeId Node, ulong Incarnation, NodeId Peer)
    {
        /// <summary>When the view was first shared, or null once the peer has had a fault.</summary>
        public long? HealthySince { get; set; }

        /// <summary>Whether the peer has certainly written the shared view to its disk.</summary>
        public bool IsPersisted { get; set; }
    }
}
