using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Two members that do not hear each other, though others hear both, have time to find contact again (paper 4.2.3). A
/// view without one of them would have a healthy node fenced for a brief disturbance. That time also gathers the
/// evidence of which end is at fault.
/// </summary>
internal sealed class BrokenLinks
{
    private List<Break> _breaks = [];
    private List<Break> _earlier = [];

    // By node index: the other ends of its links that were bad or broken.
    private NodeSet[] _troubled = [];
    private Instant? _overdueAt;

    /// <summary>The ends of the links that have been broken for too long.</summary>
    public NodeSet GivenUp { get; private set; }

    /// <summary>A link was given up two heartbeats ago, and both its ends are members still.</summary>
    public bool IsOverdue { get; private set; }

    /// <summary>The ends of the links that may yet heal.</summary>
    public NodeSet Open { get; private set; }

    /// <summary>
    /// The one member that is an end of each broken link, and has had several bad or broken links since the first one
    /// broke (a-lossy-coordinator-displaces-no-well-member); else none. One look is not enough, because a lossy link
    /// seems good now and then (a-link-that-heals-still-tells-which-node-is-lossy).
    /// </summary>
    public NodeSet AtFault { get; private set; }

    /// <param name="contacts">By node index. The ends of a link that may yet heal are added to each other.</param>
    public void See(
        Instant now, Connectivity picture, NodeSet members, NodeSet[] contacts, TimingOptions timing, Effects effects)
    {
        (_breaks, _earlier) = (_earlier, _breaks);
        _breaks.Clear();
        foreach (var one in members)
        {
            foreach (var other in members - contacts[one.Index] - one)
            {
                if (other.Index < one.Index) continue;
                var since = SinceOf(one, other) ?? now;
                if (since == now) effects.After(timing.Patience, LookDue.Instance);
                _breaks.Add(new Break(one, other, since));
            }
        }

        if (_breaks.Count == 0) Array.Clear(_troubled);
        AtFault = _breaks.Count == 0 ? NodeSet.Empty : FindAtFault(picture, members, contacts);
        GivenUp = FindGivenUp(now, timing);
        var twoBeats = timing.Heartbeat + timing.Heartbeat;
        if (!GivenUp.IsEmpty && _overdueAt is null) effects.After(twoBeats, LookDue.Instance);
        _overdueAt = GivenUp.IsEmpty ? null : _overdueAt ?? now + twoBeats;
        (IsOverdue, Open) = (_overdueAt <= now, NodeSet.Empty);
        foreach (var (one, other, _) in _breaks)
        {
            // A node that has lost one member is not waited for by the next.
            if (GivenUp.Contains(one) || GivenUp.Contains(other)) continue;
            Open = Open + one + other;
            contacts[one.Index] += other;
            contacts[other.Index] += one;
        }

        Invariant.That(members.Contains(Open | GivenUp) && !Open.Overlaps(GivenUp), members, Open, GivenUp);
    }

    private NodeSet FindAtFault(Connectivity picture, NodeSet members, NodeSet[] contacts)
    {
        Invariant.That(members.Count > 1, members);
        members.MakeRoomIn(ref _troubled);
        var suspects = NodeSet.Empty;
        foreach (var node in members)
        {
            _troubled[node.Index] |= (members - contacts[node.Index] - node)
                | picture.BadLinksOf(node, members, members & picture.Reachable);
            if ((_troubled[node.Index] & members).Count > 1) suspects += node;
        }

        // Else the others would have broken links left (several-cuts-leave-the-group-with-most-votes).
        foreach (var broken in _breaks) suspects &= NodeSet.Of(broken.One) + broken.Other;
        return suspects.Count == 1 ? suspects : NodeSet.Empty;
    }

    /// <summary>What was lost at the same time, but noticed with different heartbeats, is given up together.</summary>
    private NodeSet FindGivenUp(Instant now, TimingOptions timing)
    {
        var timeout = timing.Patience;
        foreach (var broken in _breaks)
            if (now - broken.Since >= timing.Patience)
                timeout = timing.Patience - timing.Heartbeat - timing.Heartbeat;
        var ends = NodeSet.Empty;
        foreach (var broken in _breaks)
            if (now - broken.Since >= timeout)
                ends = ends + broken.One + broken.Other;
        Invariant.That(ends.Count != 1, ends);
        return ends;
    }

    private Instant? SinceOf(NodeId one, NodeId other)
    {
        Invariant.That(one.Index < other.Index, one, other);
        foreach (var broken in _earlier)
            if (broken.One == one && broken.Other == other)
                return broken.Since;
        return null;
    }

    private readonly record struct Break(NodeId One, NodeId Other, Instant Since);
}
