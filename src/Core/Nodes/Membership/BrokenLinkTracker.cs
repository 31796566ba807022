using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks broken links: pairs of members that do not hear each other although others hear both (paper 4.2.3). Each link
/// gets a grace period to heal, because a view without one of its ends would get a healthy node fenced for a brief
/// disturbance. The period is also used to gather evidence of which end is at fault.
/// </summary>
/// <remarks>
/// If n1 and n2 stop hearing each other while n3 hears both, membership at first treats n1 and n2 as still in contact.
/// If the link is still broken when its grace period expires, both nodes appear in <see cref="ExpiredEnds"/>.
/// </remarks>
internal sealed class BrokenLinkTracker
{
    // The broken links of this update and of the previous one. The two lists are swapped to avoid allocations.
    private List<BrokenLink> _brokenLinks = [];
    private List<BrokenLink> _previousBrokenLinks = [];

    // By node index: the peers to which that node's links have been lossy or broken since the first link broke.
    private NodeSet[] _troubledPeers = [];

    // The time from which IsOverdue is true: two heartbeats after a grace period first expired. Null while none has.
    private Instant? _overdueAt;

    /// <summary>The nodes at the ends of the broken links whose grace period has expired.</summary>
    public NodeSet ExpiredEnds { get; private set; }

    /// <summary>Whether a link's grace period expired two heartbeats ago or more, and both ends are members.</summary>
    public bool IsOverdue { get; private set; }

    /// <summary>The ends of the links that are still in their grace period, and may yet heal.</summary>
    public NodeSet EndsInGracePeriod { get; private set; }

    /// <summary>
    /// The member that is to blame for the broken links; empty unless exactly one qualifies. It is an end of every
    /// broken link, and has had lossy or broken links to several peers since the first link broke (scenario
    /// <c>a-lossy-coordinator-displaces-no-well-member</c>). Evidence is accumulated because a lossy link looks good
    /// now and then (scenario <c>a-link-that-heals-still-tells-which-node-is-lossy</c>).
    /// </summary>
    public NodeSet FaultyNode { get; private set; }

    /// <summary>Updates the broken links from a connectivity snapshot.</summary>
    /// <param name="contacts">
    /// Each node's contacts, by node index. Updated so that the ends of a link that may still heal count as in contact.
    /// </param>
    public void Update(
        Instant now,
        Connectivity connectivity,
        NodeSet members,
        NodeSet[] contacts,
        TimingOptions timing,
        Effects effects)
    {
        RecordBrokenLinks(now, members, contacts, timing, effects);
        if (_brokenLinks.Count == 0) Array.Clear(_troubledPeers);
        FaultyNode = _brokenLinks.Count == 0 ? NodeSet.Empty : FindFaultyNode(connectivity, members, contacts);
        ExpiredEnds = FindExpiredEnds(now, timing);
        UpdateOverdue(now, timing, effects);
        EndsInGracePeriod = NodeSet.Empty;
        foreach (var (first, second, _) in _brokenLinks)
        {
            // Once the grace period of one of a node's links has expired, its other broken links get no more time.
            if (ExpiredEnds.Contains(first) || ExpiredEnds.Contains(second)) continue;
            EndsInGracePeriod = EndsInGracePeriod + first + second;
            contacts[first.Index] += second;
            contacts[second.Index] += first;
        }

        Invariant.That(members.Contains(EndsInGracePeriod | ExpiredEnds) && !EndsInGracePeriod.Overlaps(ExpiredEnds),
            members, EndsInGracePeriod, ExpiredEnds);
    }

    private void UpdateOverdue(Instant now, TimingOptions timing, Effects effects)
    {
        var twoHeartbeats = timing.Heartbeat + timing.Heartbeat;
        if (ExpiredEnds.IsEmpty)
        {
            _overdueAt = null;
        }
        else if (_overdueAt is null)
        {
            // LookDue is the timer that makes membership call Update again.
            effects.After(twoHeartbeats, LookDue.Instance);
            _overdueAt = now + twoHeartbeats;
        }

        IsOverdue = _overdueAt <= now;
    }

    /// <summary>Rebuilds the list of broken links, and starts the grace period of each new one.</summary>
    private void RecordBrokenLinks(
        Instant now, NodeSet members, NodeSet[] contacts, TimingOptions timing, Effects effects)
    {
        (_brokenLinks, _previousBrokenLinks) = (_previousBrokenLinks, _brokenLinks);
        _brokenLinks.Clear();
        foreach (var first in members)
        {
            foreach (var second in members - contacts[first.Index] - first)
            {
                if (second.Index < first.Index) continue; // Record each pair only once.
                var since = FindBreakTime(first, second) ?? now;
                var isNewBreak = since == now;
                var gracePeriod = timing.Patience;
                if (isNewBreak) effects.After(gracePeriod, LookDue.Instance);
                _brokenLinks.Add(new BrokenLink(first, second, since));
            }
        }
    }

    private NodeSet FindFaultyNode(Connectivity connectivity, NodeSet members, NodeSet[] contacts)
    {
        Invariant.That(members.Count > 1, members);
        members.MakeRoomIn(ref _troubledPeers);
        var suspects = NodeSet.Empty;
        foreach (var node in members)
        {
            var brokenPeers = members - contacts[node.Index] - node;
            var lossyPeers = connectivity.BadLinksOf(node, members, members & connectivity.Reachable);
            _troubledPeers[node.Index] |= brokenPeers | lossyPeers;
            if ((_troubledPeers[node.Index] & members).Count > 1) suspects += node;
        }

        // Suspect only a node that is an end of every broken link, because excluding any other would leave broken links
        // (scenario several-cuts-leave-the-group-with-most-votes).
        foreach (var link in _brokenLinks) suspects &= NodeSet.Of(link.First) + link.Second;
        return suspects.Count == 1 ? suspects : NodeSet.Empty;
    }

    /// <summary>
    /// Returns the ends of the links whose grace period has expired. Links that broke at the same time may have been
    /// noticed up to two heartbeats apart. So once one link has expired, the period of the others is that much shorter.
    /// </summary>
    private NodeSet FindExpiredEnds(Instant now, TimingOptions timing)
    {
        var gracePeriod = timing.Patience;
        var timeout = gracePeriod;
        foreach (var link in _brokenLinks)
            if (now - link.Since >= gracePeriod)
                timeout = gracePeriod - timing.Heartbeat - timing.Heartbeat;
        var ends = NodeSet.Empty;
        foreach (var link in _brokenLinks)
            if (now - link.Since >= timeout)
                ends = ends + link.First + link.Second;
        Invariant.That(ends.Count != 1, ends);
        return ends;
    }

    /// <summary>Returns when a link broke; null if it was not broken at the previous update.</summary>
    private Instant? FindBreakTime(NodeId first, NodeId second)
    {
        Invariant.That(first.Index < second.Index, first, second);
        foreach (var link in _previousBrokenLinks)
            if (link.First == first && link.Second == second)
                return link.Since;
        return null;
    }

    private readonly record struct BrokenLink(NodeId First, NodeId Second, Instant Since);
}
