using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>
/// Tracks the liveness of peers and this node's quorum, and builds the lines for the corresponding topics (paper
/// 4.8.3).
/// </summary>
internal sealed class NodeAnnouncements(ComponentContext node)
{
    private PeerCondition[] _conditions = new PeerCondition[node.Configuration.AllNodes.IndexLimit];
    private bool _isQuorate;

    // The date at which this node lost quorum, in seconds since 1970; null if no loss remains to be reported.
    private long? _lostAt;

    /// <summary>Records the condition of a peer.</summary>
    /// <returns>True if the peer's condition has changed; false if the event changes only other details.</returns>
    public bool Apply(PeerJudged judged)
    {
        Invariant.That(judged.Peer != node.Self);
        NodeSet.Of(judged.Peer).MakeRoomIn(ref _conditions);
        var before = _conditions[judged.Peer.Index];
        _conditions[judged.Peer.Index] = judged.Evidence.Condition;
        return before != judged.Evidence.Condition;
    }

    public PeerCondition ConditionOf(NodeId peer) =>
        peer == node.Self ? PeerCondition.Alive : _conditions.ElementAtOrDefault(peer.Index);

    /// <summary>Builds the line for the liveness topic that states the current condition of a node.</summary>
    public Announcement JudgementOf(NodeId peer)
    {
        Invariant.That(node.Knows(peer));
        var word = ConditionOf(peer).ToString().ToLowerInvariant();
        return new Announcement(Topics.Liveness, word, $"node={node.Configuration.NameOf(peer)} condition={word}");
    }

    /// <summary>
    /// Returns a line when this node regains quorum; else null. The loss is reported only then, because nothing can be
    /// published without quorum.
    /// </summary>
    /// <param name="date">In seconds since 1970.</param>
    public Announcement? Of(QuorumDecided decided, long date)
    {
        Invariant.That(!_isQuorate || _lostAt is null);
        if (decided.IsPending) return null;
        if (_isQuorate && !decided.Quorate) _lostAt = date;
        _isQuorate = decided.Quorate;
        if (!_isQuorate || _lostAt is not { } lostAt) return null;
        _lostAt = null;
        return Announcement.By(node, Topics.Quorum, "regained", $"lost={lostAt}");
    }
}
