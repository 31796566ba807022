using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, for <see cref="AttachedNodes"/>, which half of a split two-node cluster a remote node works for (paper
/// 4.2.3). A half attaches a remote node by including the node in its view.
/// </summary>
/// <remarks>
/// If n1 and n2 lose each other, both have quorum, and both may still reach a remote node r1. A remote node always
/// accepts the newest view, so n1 and n2 would take r1 from each other in turns. The half that wins would then fence r1
/// for not having accepted its view. To prevent this, each half leaves r1 with the other half until one of them has the
/// <see cref="Authority"/>, which it gains by fencing its peer. See the scenario
/// <c>a-remote-node-stays-with-one-half-until-the-other-is-fenced</c>.
/// </remarks>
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
    /// Whether a remote node has accepted a view of the other half that is newer than this half's view. Such a node is
    /// not to blame for not accepting this half's view. Always false if the quorum rule allows no rival half.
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
