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
/// <param name="tell">Gives the node a command before its next step.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeRemoval(Stack stack, Action<Event> tell)
{
    // The nodes that were last announced in NodesDismissed, which no view may admit any more.
    private NodeSet _dismissed;

    private View? View => stack.Context.IsRemote ? stack.Of<RemoteAttachment>().View : stack.Of<IMembership>().View;

    /// <summary>
    /// Returns whether the change may be applied. Call it between steps until it returns true, and only then write the
    /// file.
    /// </summary>
    /// <param name="runs">
    /// The last revision that the node has stored. Components are notified only of revisions that differ.
    /// </param>
    public bool TryPrepare(ClusterConfiguration next, ulong runs)
    {
        var removed = stack.Context.Configuration.AllNodes - next.AllNodes;
        var isRemovalSafe = removed.IsEmpty || AreKnownOff(removed) || AreAbsentFromLaterRevision(removed, runs);
        var dismissed = isRemovalSafe ? removed : NodeSet.Empty;

        // A remote node agrees to no view. It waits only because the members would keep it out if it went ahead.
        if (dismissed != _dismissed && !stack.Context.IsRemote)
        {
            _dismissed = dismissed;
            tell(new NodesDismissed(dismissed));
        }
        return removed.IsEmpty || (dismissed == removed && !HasMemberAmong(removed));
    }

    private bool HasMemberAmong(NodeSet nodes) => View?.Nodes.Overlaps(nodes) == true;

    private bool AreKnownOff(NodeSet nodes) => stack.Context.Configuration.Properties.FencingEnabled
        ? stack.Of<IFencing>().KnownOff.Contains(nodes)
        : !HasMemberAmong(nodes);

    /// <summary>
    /// Whether a later, settled revision already lacks these nodes. A node that was away cannot learn which nodes are
    /// off, because the others keep it out until it applies the change. A report from one node that has applied it is
    /// not enough, because the removed node may have had quorum with this node since.
    /// </summary>
    private bool AreAbsentFromLaterRevision(NodeSet nodes, ulong storedRevision) =>
        stack.Of<ConfigurationChanges>().Settled is var (settledRevision, settledNodes)
            && settledRevision > storedRevision && !settledNodes.Overlaps(nodes);
}
