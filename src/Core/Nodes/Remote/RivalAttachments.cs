using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, for <see cref="AttachedNodes"/>, which half of a split two-node cluster a remote node works for (paper
/// 4.2.3). A remote node accepts the newest view, so two competing halves would attach it alternately, and the winner
/// would fence it for a view that it has not accepted. It therefore stays where it is until one half has the
/// <see cref="Authority"/> (scenario a-remote-node-stays-with-one-half-until-the-other-is-fenced).
/// </summary>
internal sealed class RivalAttachments(ClusterConfiguration configuration)
{
    private readonly Authority _authority = new(configuration);

    public void Handle(Event @event) => _authority.Handle(@event);

    /// <summary>Returns the remote nodes that this half must leave to the other half.</summary>
    public NodeSet FindAttachedToRival(NodeSet remotes, Connectivity connectivity, View view)
    {
        if (!_authority.IsContested) return NodeSet.Empty;
        var attachedToRival = NodeSet.Empty;
        foreach (var node in remotes)
        {
            // Said holds each node's last heartbeat. Its Beacon is the id of the node's view, with the flag Spent set
            // if the node wants a new view. Such a node is free for either half to attach.
            var heartbeat = connectivity.Said[node.Index];
            var wantsNewView = (heartbeat.Beacon & ViewId.Spent) != 0;
            var worksForRival = !wantsNewView && IsInRivalView(heartbeat, view);

            // A node that is in this view and reports an older one is about to accept this view.
            var isAboutToAccept = view.Remotes.Contains(node) && !HasNewerRivalView(heartbeat, view);
            if (worksForRival && !isAboutToAccept) attachedToRival += node;
        }

        return attachedToRival;
    }

    /// <summary>
    /// Whether a remote node has accepted a later view of the other half, so that it is not at fault for missing this
    /// one.
    /// </summary>
    public bool HasNewerRivalView(Heartbeat heartbeat, View view) =>
        !_authority.ExcludesRivals && IsInRivalView(heartbeat, view)
            && ViewId.FromPacked(heartbeat.Beacon).CompareTo(view.Id) > 0;

    /// <summary>
    /// Whether the heartbeat reports a view that was proposed by a node outside the given view. Epoch zero means that
    /// the sender has no view.
    /// </summary>
    private static bool IsInRivalView(Heartbeat heartbeat, View view) =>
        ViewId.FromPacked(heartbeat.Beacon) is { Epoch: > 0, Founder: var founder } && !view.Contains(founder);
}
