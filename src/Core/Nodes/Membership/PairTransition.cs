using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The joint phase of a change to or from <c>two-node</c> (paper 4.2.4). One node of a pair is a quorum, and need not
/// share a member with a majority by other votes. So after such a change a node takes part in a quorum only together
/// with both nodes of the pair, until its log has caught up in such a view. By then both have the new votes on disk,
/// and this node has all that either has committed alone.
/// </summary>
internal sealed class PairTransition
{
    public const int Level = 3;

    private PairRecord _stored = new(NodeSet.Empty, NodeSet.Empty);
    private NodeSet _pair;

    /// <inheritdoc cref="PairRecord.Required"/>
    public NodeSet Required { get; private set; }

    /// <summary>
    /// A file that was edited by hand counts at once: that is how an administrator goes on without a dead node.
    /// </summary>
    public void Restore(Started started, ClusterConfiguration configuration)
    {
        _stored = started.Records.OfType<PairRecord>().SingleOrDefault() ?? _stored;
        if (started.Level < Level || configuration.Agreed.Text == "") _pair = PairOf(configuration);
        else (_pair, Required) = _stored;
    }

    /// <summary>This node has promised a view by the votes of that configuration.</summary>
    public void OnPromised(ClusterConfiguration votes, int level, Effects effects)
    {
        if (level < Level) return;
        if (PairOf(votes) != _pair) Required |= _pair | PairOf(votes);
        (_pair, Required) = (PairOf(votes), Required & votes.MemberNodes);
        Store(effects);
    }

    public void Complete(Effects effects)
    {
        Required = NodeSet.Empty;
        Store(effects);
    }

    private static NodeSet PairOf(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode ? cluster.MemberNodes : NodeSet.Empty;

    private void Store(Effects effects)
    {
        if (_pair != _stored.Pair || Required != _stored.Required) effects.Write(_stored = new(_pair, Required));
    }
}

/// <summary>By which quorum rule this node last promised a view. Absent if that was always a majority.</summary>
/// <param name="Pair">The two nodes; empty for a majority.</param>
/// <param name="Required">The nodes without which no view of this node has quorum.</param>
[Wire(3, 34), Since(PairTransition.Level)]
internal sealed partial record PairRecord(NodeSet Pair, NodeSet Required) : Record;

/// <summary>The log of this node has all that the <see cref="Nodes.View.Required"/> nodes had committed.</summary>
internal sealed record PairCaughtUp(ViewId View) : Event;
