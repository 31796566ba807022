using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Events;

/// <summary>What the topics of the cluster say of liveness and quorum (paper 4.8.3).</summary>
internal sealed class NodeNews(NodeId self, ClusterConfiguration configuration)
{
    private readonly PeerCondition[] _conditions = new PeerCondition[configuration.AllNodes.IndexLimit];
    private bool _isQuorate;
    private long? _lostAt;

    /// <summary>Null if only a complaint about the peer has changed.</summary>
    public Announcement? Of(PeerJudged judged)
    {
        Invariant.That(judged.Peer != self && configuration.AllNodes.Contains(judged.Peer));
        var condition = judged.Evidence.Condition;
        if (_conditions[judged.Peer.Index] == condition) return null;
        _conditions[judged.Peer.Index] = condition;
        var word = condition.ToString().ToLowerInvariant();
        return new Announcement(Topics.Liveness, word, $"node={configuration.NameOf(judged.Peer)} condition={word}");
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
        return new Announcement(Topics.Quorum, "regained", $"node={configuration.NameOf(self)} lost={lostAt}");
    }
}
