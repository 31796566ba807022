namespace Ocf.Monitor;

/// <summary>
/// Detects that the node's view may be outdated. A node that resumes after a freeze keeps its view and quorum for up to
/// a token, and does not count its own pause as silence of its peers. Only the peers' heartbeats show that they have
/// dropped it.
/// </summary>
internal static class OutdatedViews
{
    /// <summary>
    /// Whether members with at least half of the view's votes report that they receive nothing from this node.
    /// </summary>
    public static bool MayBeOutdated(this Snapshot snapshot)
    {
        var votesByMember =
            snapshot.Status.Nodes.Where(node => node is { IsMember: true, IsRemote: false }).ToDictionary(
                node => node.Name,
                node => snapshot.Quorum?.Nodes.FirstOrDefault(voter => voter.Name == node.Name)?.Votes ?? 1L);

        // IsOneWay means that this node hears the peer, and the peer reports that it does not hear this node.
        var votesNotHearingThisNode =
            snapshot.Peers.Where(peer => peer.IsOneWay).Sum(peer => votesByMember.GetValueOrDefault(peer.Node));
        return votesNotHearingThisNode > 0 && 2 * votesNotHearingThisNode >= votesByMember.Values.Sum();
    }
}
