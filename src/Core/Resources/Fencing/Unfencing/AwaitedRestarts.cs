using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Tracks the peers that have announced a restart because they lost or regained their storage (paper 4.4.3). They must
/// not be fenced for that short absence, or each unfencing would cause the next fencing
/// (scenario <c>a-node-is-not-fenced-for-the-restart-that-unfencing-needs</c>).
/// </summary>
internal sealed class AwaitedRestarts
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    private NodeSet _awaitedNodes;

    // By node index: the last incarnation that has announced its end.
    private ulong[] _announcedIncarnations = [];

    public void OnAnnounced(NodeId node, ulong incarnation, View view, Effects effects)
    {
        NodeSet.Of(node).MakeRoomIn(ref _announcedIncarnations);
        var isAlreadyAnnounced = incarnation <= _announcedIncarnations[node.Index];
        if (isAlreadyAnnounced) return;
        var hasAlreadyRestarted = incarnation < view.LastLifeOf(node);
        if (hasAlreadyRestarted) return;
        _announcedIncarnations[node.Index] = incarnation;
        effects.After(Timeout, new RestartOverdue(node, incarnation));
        SetAwaitedNodes(_awaitedNodes + node, effects);
    }

    /// <summary>Stops waiting for the nodes that are back with a new incarnation.</summary>
    public void OnView(View view, Effects effects)
    {
        Invariant.That(_awaitedNodes.IndexLimit <= _announcedIncarnations.Length);
        foreach (var node in _awaitedNodes)
            if (view.LastLifeOf(node) > _announcedIncarnations[node.Index])
                SetAwaitedNodes(_awaitedNodes - node, effects);
    }

    /// <summary>
    /// Passes the awaited restarts on to the members of a new view. Its coordinator may have been outside the view of
    /// the announcement (scenario <c>a-lossy-node-learns-of-a-restart-that-was-announced-without-it</c>).
    /// </summary>
    public void Relay(NodeId self, View view, Effects effects)
    {
        if (view.Level < FeatureLevel.RelayedRestarts) return;
        foreach (var node in _awaitedNodes)
        {
            var recipients = view.Nodes - view.Remotes - self - node;
            effects.Send(recipients, new RestartRelayed(node, _announcedIncarnations[node.Index]));
        }
    }

    /// <summary>
    /// Infers restarts at an older protocol level, which has no announcements. A node that was fenced from its storage
    /// restarts twice: when it loses the storage, and when it regains it. So each of <paramref name="nodes"/> that has
    /// just restarted is expected to restart again (scenario <c>unfencing-ends-during-an-upgrade</c>).
    /// </summary>
    public void AssumeRestartsAnnounced(NodeSet nodes, View previous, View view, Effects effects)
    {
        if (view.Level >= FeatureLevel.StorageRestarts) return;
        foreach (var node in nodes & (view.Nodes | view.Remotes))
            if (view.LastLifeOf(node) > previous.LastLifeOf(node))
                OnAnnounced(node, view.LastLifeOf(node), view, effects);
    }

    public void OnRestartTimedOut(RestartOverdue overdue, Effects effects)
    {
        // Life is the incarnation for which the timer was set. A later announcement has its own timer.
        Invariant.That(overdue.Life <= _announcedIncarnations[overdue.Node.Index]);
        if (overdue.Life == _announcedIncarnations[overdue.Node.Index])
            SetAwaitedNodes(_awaitedNodes - overdue.Node, effects);
    }

    private void SetAwaitedNodes(NodeSet nodes, Effects effects)
    {
        if (nodes == _awaitedNodes) return;
        _awaitedNodes = nodes;
        effects.Raise(new RestartsAwaited(nodes));
    }
}
