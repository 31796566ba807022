using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, for <see cref="Contacts"/>, which end of a broken link is left out of the next view (paper 4.2.3). It
/// prefers to drop a node whose other links lose heartbeats, and uses the newest evidence that tells the two ends
/// apart: first the current bad links, then those since the link broke, then those shortly before.
/// </summary>
internal sealed class LossyNodes(BrokenLinks broken)
{
    // How many token timeouts a suspect must be without a bad link to be cleared. A longer memory would blame a node
    // that is healthy again (scenario losses-that-are-over-decide-no-cut).
    private const int TokensToClear = 12;

    // Nodes that have had several bad links at once.
    private NodeSet _suspects;

    // The members that had not restarted at the last call, and so have seen the same evidence as this node.
    private NodeSet _witnesses;

    // By node index: when a suspect is cleared; null while it has a bad link.
    private Instant?[] _clearedAt = [];

    /// <summary>Returns the nodes to leave out first.</summary>
    /// <param name="members">The members of a view with a majority; empty if there is no such view.</param>
    /// <param name="witnesses">The members of this node's view that have not restarted.</param>
    public NodeSet Find(Instant now, BadLinks links, NodeSet members, NodeSet witnesses, TimeSpan token)
    {
        Invariant.That(broken.AtFault.Count <= 1, broken.AtFault);
        var lossy = links.Lossy(members);

        // Forget the suspects when a member joins, because it has not seen the past and would choose the other end.
        if (!_witnesses.Contains(witnesses)) _suspects = NodeSet.Empty;
        _witnesses = witnesses;
        Remember(now, lossy, links.Ends, token);
        if (lossy.Overlaps(broken.GivenUp)) return lossy;

        var blamed = broken.AtFault.IsEmpty ? links.WorseOf(broken.GivenUp, members) : broken.AtFault;

        // Fall back on earlier evidence if it blames only one end, because the lossy links of a node may seem good
        // throughout a break (scenario earlier-losses-tell-which-end-is-lossy).
        if (blamed.IsEmpty && links.AreEqualPair(broken.GivenUp) && !_suspects.Contains(broken.GivenUp))
            blamed = _suspects & broken.GivenUp;
        return !blamed.IsEmpty && links.MayLeaveOut(lossy | blamed) ? lossy | blamed : lossy;
    }

    private void Remember(Instant now, NodeSet lossy, NodeSet withBadLinks, TimeSpan token)
    {
        Invariant.That(withBadLinks.Contains(lossy), withBadLinks, lossy);
        lossy.MakeRoomIn(ref _clearedAt);
        foreach (var node in _suspects | lossy)
        {
            ref var clearedAt = ref _clearedAt[node.Index];
            if (clearedAt <= now) _suspects -= node;
            if (withBadLinks.Contains(node)) clearedAt = null;
            else clearedAt ??= now + TokensToClear * token;
        }

        _suspects |= lossy;
    }
}
