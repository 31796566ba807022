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
    private bool _isTwoNode;

    /// <inheritdoc cref="PairRecord.Required"/>
    public NodeSet Required { get; private set; }

    /// <summary>
    /// A file that was edited by hand counts at once: that is how an administrator goes on without a dead node.
    /// </summary>
    public void Restore(Started started, ClusterConfiguration configuration)
    {
        _stored = started.Records.OfType<PairRecord>().SingleOrDefault() ?? _stored;
        _isTwoNode = configuration.Quorum.TwoNode;
        if (started.Level < Level || configuration.Agreed.Text == "") _pair = PairOf(configuration);
        else (_pair, Required) = _stored;

        // A generation begins in the same way: any of its founders may have the longest log.
        if (started.Generation is { Role: GenerationRole.Founder } generation
            && (started.Recovering() is not null || started.History is { IsNew: true }))
            (_pair, Required) = (PairOf(configuration), generation.Founders);
    }

    /// <summary>This node has promised a view by the votes of that configuration.</summary>
    public void OnPromised(ClusterConfiguration votes, int level, Effects effects)
    {
        if (level < Level) return;
        if (PairOf(votes) != _pair || votes.Quorum.TwoNode != _isTwoNode) Required |= _pair | PairOf(votes);
        (_pair, _isTwoNode, Required) = (PairOf(votes), votes.Quorum.TwoNode, Required & votes.MemberNodes);
        Store(effects);
    }

    public void Complete(Effects effects)
    {
        Required = NodeSet.Empty;
        Store(effects);
    }

    /// <summary>Also without <c>two-node</c>: a view does not show whether the peer has that switched on.</summary>
    private static NodeSet PairOf(ClusterConfiguration cluster) =>
        cluster.MemberNodes.Count == 2 && cluster.Nodes.Count(node => node.Votes == 1) == 2
            ? cluster.MemberNodes
            : NodeSet.Empty;

    private void Store(Effects effects)
    {
        if (_pair != _stored.Pair || Required != _stored.Required) effects.Write(_stored = new(_pair, Required));
    }
}

/// <summary>Whether this node last promised a view by the votes of a pair. Absent if it never has.</summary>
/// <param name="Pair">The two nodes; empty for other votes.</param>
/// <param name="Required">The nodes without which no view of this node has quorum.</param>
[Wire(3, 34), Since(PairTransition.Level)]
internal sealed partial record PairRecord(NodeSet Pair, NodeSet Required) : Record;
