using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Plugins;

/// <summary>
/// Deprecated, and kept for hosts that deliver <see cref="Reconfigured"/> themselves: when a node may apply a
/// configuration that lacks other nodes. Nodes of Ocf decide that in <see cref="Changes.RemovalGuard"/>.
/// </summary>
/// <param name="tell">Gives the node a command before its next step.</param>
public sealed class NodeRemoval(Stack stack, Action<Event> tell)
{
    private NodeSet _dismissed;

    private View? View => stack.Context.IsRemote ? stack.Of<RemoteAttachment>().View : stack.Of<IMembership>().View;

    /// <summary>Called between two steps for each change, until it is true. Only then the file is written.</summary>
    /// <param name="runs">The last change that the node has kept. Components hear only of those that differ.</param>
    public bool TryPrepare(ClusterConfiguration next, ulong runs)
    {
        var removed = stack.Context.Configuration.AllNodes - next.AllNodes;
        var dismissed = removed.IsEmpty || AreOff(removed) || AreForgotten(removed, runs) ? removed : NodeSet.Empty;
        // A remote node agrees to no view. It waits only because the members would keep it out if it went ahead.
        if (dismissed != _dismissed && !stack.Context.IsRemote) tell(new NodesDismissed(_dismissed = dismissed));
        return removed.IsEmpty || (dismissed == removed && !HasMemberAmong(removed));
    }

    private bool HasMemberAmong(NodeSet nodes) => View?.Nodes.Overlaps(nodes) == true;

    private bool AreOff(NodeSet nodes) => stack.Context.Configuration.Properties.FencingEnabled
        ? stack.Of<IFencing>().KnownOff.Contains(nodes)
        : !HasMemberAmong(nodes);

    /// <summary>
    /// A node that was away cannot learn what is off, because the others keep it out until it follows. The word of one
    /// node that has followed is not enough: the removed node may have had quorum with this node since.
    /// </summary>
    private bool AreForgotten(NodeSet nodes, ulong runs) =>
        stack.Of<ConfigurationChanges>().Settled is var (number, rest) && number > runs && !rest.Overlaps(nodes);
}
