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
    private NodeSet[] _troubled = [];

    /// <summary>The ends of the links that have been broken for too long.</summary>
    public NodeSet GivenUp { get; private set; }

    /// <summary>The ends of the links that may yet heal.</summary>
    public NodeSet Open { get; private set; }

    /// <summary>
    /// The other ends of the links of a member that were bad or broken at some time since a link broke
    /// (a-lossy-coordinator-displaces-no-well-member). One look is not enough, because a lossy link seems good now and
    /// then (a-link-that-heals-still-tells-which-node-is-lossy).
    /// </summary>
    public NodeSet TroubledLinksOf(NodeId node) => node.Index < _troubled.Length ? _troubled[node.Index] : default;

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

        if (_breaks.Count > 0) Gather(picture, members, contacts);
        else Array.Clear(_troubled);
        GivenUp = FindGivenUp(now, timing);
        Open = NodeSet.Empty;
        foreach (var (one, other, _) in _breaks)
        {
            // A node that has lost one member is not waited for by the next.
            if (GivenUp.Contains(one) || GivenUp.Contains(other)) continue;
            Open = Open + one + other;
            contacts[one.Index] += other;
            contacts[other.Index] += one;
        }

        Invariant.That(members.Contains(Open | GivenUp) && !Open.Overlaps(GivenUp));
    }

    private void Gather(Connectivity picture, NodeSet members, NodeSet[] contacts)
    {
        Invariant.That(members.Count > 1);
        members.MakeRoomIn(ref _troubled);
        foreach (var node in members)
            _troubled[node.Index] |= (members - contacts[node.Index] - node)
                | picture.BadLinksOf(node, members, members & picture.Reachable);
    }

    /// <summary>What was lost at the same time, but noticed with different heartbeats, is given up together.</summary>
    private NodeSet FindGivenUp(Instant now, TimingOptions timing)
    {
        var patience = timing.Patience;
        foreach (var broken in _breaks)
            if (now - broken.Since >= timing.Patience)
                patience = timing.Patience - timing.Heartbeat - timing.Heartbeat;
        var ends = NodeSet.Empty;
        foreach (var broken in _breaks)
            if (now - broken.Since >= patience)
                ends = ends + broken.One + broken.Other;
        Invariant.That(ends.Count != 1);
        return ends;
    }

    private Instant? SinceOf(NodeId one, NodeId other)
    {
        Invariant.That(one.Index < other.Index);
        foreach (var broken in _earlier)
            if (broken.One == one && broken.Other == other)
                return broken.Since;
        return null;
    }

    private readonly record struct Break(NodeId One, NodeId Other, Instant Since);
}
