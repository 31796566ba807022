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

    /// <summary>Null if only a complaint about the peer has changed.</summary>
    public Announcement? Of(PeerJudged judged)
    {
        Invariant.That(judged.Peer != node.Self);
        NodeSet.Of(judged.Peer).MakeRoomIn(ref _conditions);
        var condition = judged.Evidence.Condition;
        if (_conditions[judged.Peer.Index] == condition) return null;
        _conditions[judged.Peer.Index] = condition;
        var word = condition.ToString().ToLowerInvariant();
        return new Announcement(Topics.Liveness, word, $"node={judged.Evidence.Node} condition={word}");
    }

    /// <summary>Null unless this node has quorum again: without quorum it can publish nothing.</summary>
    /// <param name="date">In seconds since 1970.</param>
    public Announcement? Of(QuorumDecided decided, long date)
    {
        Invariant.That(!_isQuorate || _lostAt is null);
        if (_isQuorate && !decided.Quorate) _lostAt = date;
        _isQuorate = decided.Quorate;
        if (!_isQuorate || _lostAt is not { } lostAt) return null;
        _lostAt = null;
        var name = node.Configuration.NameOf(node.Self);
        return new Announcement(Topics.Quorum, "regained", $"node={name} lost={lostAt}");
    }
}
