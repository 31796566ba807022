using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides, for <see cref="ContactGraph"/>, which end of a broken link is left out of the next view (paper 4.2.3). If
/// n1 and n2 lose contact, one of them must go. If n2 also loses heartbeats on its other links, then n2 is chosen.
/// </summary>
/// <remarks>
/// A bad link loses heartbeats, and a broken link has lost contact altogether. A lossy node has bad links to several
/// peers. The newest evidence that tells the two ends apart decides: first the current bad links, then the bad links
/// since the break, and then those shortly before the break.
/// </remarks>
internal sealed class LossyNodeSelector(BrokenLinkTracker brokenLinks)
{
    // How many token timeouts a suspect must be without a bad link to be cleared. A longer memory would blame a node
    // that is healthy again (scenario `losses-that-are-over-decide-no-cut`).
    private const int TokensToClear = 12;

    // Nodes that have recently been lossy.
    private NodeSet _suspects;

    // The members that had not restarted at the last call, and so have seen the same evidence as this node.
    private NodeSet _observers;

    // By node index: when a suspect is cleared; null while it has a bad link.
    private Instant?[] _suspicionEndsAt = [];

    /// <summary>Returns the nodes to leave out first.</summary>
    /// <param name="members">The members of a view with a majority; empty if there is no such view.</param>
    /// <param name="observers">The members of this node's view that have not restarted.</param>
    public NodeSet SelectNodesToDrop(
        Instant now, BadLinkAnalyzer links, NodeSet members, NodeSet observers, TimeSpan token)
    {
        Invariant.That(brokenLinks.FaultyNode.Count <= 1, brokenLinks.FaultyNode);
        var lossy = links.FindLossyNodes(members);

        // Forget the suspects when a member joins. The new member has not seen the earlier losses, and all members must
        // choose the same end.
        var hasNewObserver = !_observers.Contains(observers);
        if (hasNewObserver) _suspects = NodeSet.Empty;
        _observers = observers;
        UpdateSuspects(now, lossy, links.BadLinkEnds, token);

        // The nodes at the ends of the links that have stayed broken beyond their grace period.
        var brokenEnds = brokenLinks.ExpiredEnds;

        // First evidence: one end is lossy right now.
        if (lossy.Overlaps(brokenEnds)) return lossy;

        // Second evidence: FaultyNode is an end of every broken link, and has had several bad links since the break.
        // Without such a node, blame the end that hears fewer of the nodes outside the view.
        var blamed = brokenLinks.FaultyNode.IsEmpty ? links.FindWorseEnd(brokenEnds, members) : brokenLinks.FaultyNode;

        // Third evidence: the two ends have equal votes, and only one was lossy before the break. This is needed
        // because the bad links of a node may seem good throughout a break
        // (scenario `earlier-losses-tell-which-end-is-lossy`).
        var areAllEndsSuspects = _suspects.Contains(brokenEnds);
        if (blamed.IsEmpty && links.AreEqualPair(brokenEnds) && !areAllEndsSuspects) blamed = _suspects & brokenEnds;

        // Drop the blamed node too, unless the remaining nodes would lose quorum.
        return !blamed.IsEmpty && links.HasQuorumWithout(lossy | blamed) ? lossy | blamed : lossy;
    }

    /// <summary>Makes the lossy nodes suspects, and clears each suspect that has long had no bad link.</summary>
    private void UpdateSuspects(Instant now, NodeSet lossy, NodeSet withBadLinks, TimeSpan token)
    {
        Invariant.That(withBadLinks.Contains(lossy), withBadLinks, lossy);
        lossy.MakeRoomIn(ref _suspicionEndsAt);
        foreach (var node in _suspects | lossy)
        {
            ref var suspicionEndsAt = ref _suspicionEndsAt[node.Index];
            if (suspicionEndsAt <= now) _suspects -= node;
            if (withBadLinks.Contains(node)) suspicionEndsAt = null;
            else suspicionEndsAt ??= now + TokensToClear * token;
        }

        _suspects |= lossy;
    }
}
