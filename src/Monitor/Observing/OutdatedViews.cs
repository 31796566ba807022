namespace Ocf.Monitor;

/// <summary>
/// A thawed node keeps its view and quorum for up to a token, and leaves its own pause out of its peers' silence. Only
/// their heartbeats show that they have given it up.
/// </summary>
internal static class OutdatedViews
{
    /// <summary>Members with at least half of the view's votes say that they do not hear this node.</summary>
    public static bool MayBeOutdated(this Snapshot snapshot)
    {
        var members = snapshot.Status.Nodes.Where(node => node is { IsMember: true, IsRemote: false }).ToDictionary(
            node => node.Name,
            node => snapshot.Quorum?.Nodes.FirstOrDefault(one => one.Name == node.Name)?.Votes ?? 1L);
        var against = snapshot.Peers.Where(peer => peer.IsOneWay).Sum(peer => members.GetValueOrDefault(peer.Node));
        return against > 0 && 2 * against >= members.Values.Sum();
    }
}
