using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Plugins;

/// <summary>
/// Decides when a node may apply a configuration that removes other nodes. Deprecated, and kept for hosts that deliver
/// <see cref="Reconfigured"/> themselves; Ocf's own nodes decide this in <see cref="Changes.RemovalGuard"/>.
/// </summary>
/// <remarks>
/// A removal has three steps. It waits until it is safe, which normally means that the removed nodes are known off.
/// Those nodes are then dismissed: membership is told to admit them to no view. The change may be applied once the
/// current view contains none of them.
/// </remarks>
/// <param name="stack">The components of the node.</param>
/// <param name="tell">A callback that delivers an event to the node before its next step.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeRemoval(Stack stack, Action<Event> tell)
{
    // The nodes that were last announced in NodesDismissed, which no view may admit any more.
    private NodeSet _dismissed;

    private View? View => stack.Context.IsRemote ? stack.Of<RemoteAttachment>().View : stack.Of<IMembership>().View;

    /// <summary>
    /// Returns whether the change may be applied. Call this between the node's steps until it returns true, and only
    /// then write the new cluster file.
    /// </summary>
    /// <param name="next">The configuration that the node is about to apply.</param>
    /// <param name="runs">
    /// The number of the last revision of the cluster file that the node has stored.
    /// </param>
    public bool TryPrepare(ClusterConfiguration next, ulong runs)
    {
        var storedRevision = runs;
        var removed = stack.Context.Configuration.AllNodes - next.AllNodes;
        var isRemovalSafe =
            removed.IsEmpty || AreKnownOff(removed) || AreAbsentFromLaterRevision(removed, storedRevision);
        var dismissed = isRemovalSafe ? removed : NodeSet.Empty;

        // A remote node has no part in agreeing on views, so it dismisses no node. It still waits below, because the
        // members would keep it out if it applied the change before them.
        if (dismissed != _dismissed && !stack.Context.IsRemote)
        {
            _dismissed = dismissed;
            tell(new NodesDismissed(dismissed));
        }
        if (removed.IsEmpty) return true;
        var areAllDismissed = dismissed == removed;
        return areAllDismissed && !HasMemberAmong(removed);
    }

    private bool HasMemberAmong(NodeSet nodes) => View?.Nodes.Overlaps(nodes) == true;

    /// <summary>Whether the nodes are known off. Without fencing, it suffices that none is in the view.</summary>
    private bool AreKnownOff(NodeSet nodes) => stack.Context.Configuration.Properties.FencingEnabled
        ? stack.Of<IFencing>().KnownOff.Contains(nodes)
        : !HasMemberAmong(nodes);

    /// <summary>
    /// Whether a settled revision that is later than the stored one already lacks these nodes. A revision is settled
    /// once a majority of its nodes has formed a view under it, and therefore knew the removed nodes to be off.
    /// </summary>
    /// <remarks>
    /// This lets a node that was away catch up. Such a node cannot learn which nodes are off, because the members keep
    /// it out until it applies the change. The revision must be settled, and not merely applied by one node. Otherwise
    /// a removed node may since have formed a quorum with the node that is catching up.
    /// </remarks>
    private bool AreAbsentFromLaterRevision(NodeSet nodes, ulong storedRevision) =>
        stack.Of<ConfigurationChanges>().Settled is var (settledRevision, settledNodes)
            && settledRevision > storedRevision && !settledNodes.Overlaps(nodes);
}
