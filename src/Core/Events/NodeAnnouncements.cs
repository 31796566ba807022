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
    private long? _quorumLostAt;

    /// <summary>Records the condition of a peer.</summary>
    /// <returns>True if the peer's condition has changed; false if the event changes only other details.</returns>
    public bool UpdateCondition(PeerJudged judged)
    {
        Invariant.That(judged.Peer != node.Self);
        NodeSet.Of(judged.Peer).MakeRoomIn(ref _conditions);
        var previous = _conditions[judged.Peer.Index];
        _conditions[judged.Peer.Index] = judged.Evidence.Condition;
        return previous != judged.Evidence.Condition;
    }

    public PeerCondition ConditionOf(NodeId peer) =>
        peer == node.Self ? PeerCondition.Alive : _conditions.ElementAtOrDefault(peer.Index);

    /// <summary>Builds the line for the liveness topic that states the current condition of a node.</summary>
    public Announcement CreateLivenessAnnouncement(NodeId peer)
    {
        Invariant.That(node.Knows(peer));
        var conditionName = ConditionOf(peer).ToString().ToLowerInvariant();
        return new Announcement(
            Topics.Liveness, conditionName, $"node={node.Configuration.NameOf(peer)} condition={conditionName}");
    }

    /// <summary>
    /// Returns a line when this node regains quorum; else null. The loss is reported only then, because nothing can be
    /// published without quorum.
    /// </summary>
    /// <param name="date">In seconds since 1970.</param>
    public Announcement? TrackQuorum(QuorumDecided decided, long date)
    {
        Invariant.That(!_isQuorate || _quorumLostAt is null);
        if (decided.IsPending) return null;
        if (_isQuorate && !decided.Quorate) _quorumLostAt = date;
        _isQuorate = decided.Quorate;
        if (!_isQuorate || _quorumLostAt is not { } lostAt) return null;
        _quorumLostAt = null;
        return Announcement.CreateFromNode(node, Topics.Quorum, "regained", $"lost={lostAt}");
    }
}
