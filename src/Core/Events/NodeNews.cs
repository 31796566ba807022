using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>What the topics of the cluster say of liveness and quorum (paper 4.8.3).</summary>
internal sealed class NodeNews(ComponentContext node)
{
    private PeerCondition[] _conditions = new PeerCondition[node.Configuration.AllNodes.IndexLimit];
    private bool _isQuorate;
    private long? _lostAt;

    /// <returns>False if only a complaint about the peer has changed.</returns>
    public bool Take(PeerJudged judged)
    {
        Invariant.That(judged.Peer != node.Self);
        NodeSet.Of(judged.Peer).MakeRoomIn(ref _conditions);
        var before = _conditions[judged.Peer.Index];
        _conditions[judged.Peer.Index] = judged.Evidence.Condition;
        return before != judged.Evidence.Condition;
    }

    public PeerCondition ConditionOf(NodeId peer) =>
        peer == node.Self ? PeerCondition.Alive : _conditions.ElementAtOrDefault(peer.Index);

    public Announcement JudgementOf(NodeId peer)
    {
        Invariant.That(node.Knows(peer));
        var word = ConditionOf(peer).ToString().ToLowerInvariant();
        return new Announcement(Topics.Liveness, word, $"node={node.Configuration.NameOf(peer)} condition={word}");
    }

    /// <summary>Null unless this node has quorum again: without quorum it can publish nothing.</summary>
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
