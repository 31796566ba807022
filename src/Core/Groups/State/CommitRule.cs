using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// How many members must hold something before it is agreed on, and how many must be asked so that nothing agreed on is
/// missed. Both are most votes, so that they share a member. Of two nodes one may go on alone (two-node), if it has
/// the <see cref="Mandate"/>: whatever was agreed on without the other one is on the disk of the one that goes on.
/// A view with electorates counts by those instead.
/// </summary>
internal sealed class CommitRule(ClusterConfiguration configuration, Mandate mandate)
{
    private MajorityRule _majority = new(configuration.Nodes);

    /// <summary>That of the view, if it has electorates.</summary>
    public ViewQuorum? Quorum { get; set; }

    /// <summary>Whether one of two nodes may go on alone.</summary>
    public bool IsTwoNode => configuration.Quorum.TwoNode;

    public void Take(ClusterConfiguration next)
    {
        // Else one node of a pair would commit alone, and the other could still go on without it.
        Invariant.That(!next.Quorum.TwoNode || next.Nodes.All(node => node.Votes <= 1), next.Nodes.Count);
        (configuration, _majority) = (next, new MajorityRule(next.Nodes));
    }

    /// <summary>Whether what these members of a view hold is agreed on.</summary>
    public bool IsAgreed(NodeSet holders, View view)
    {
        Invariant.That(view.Nodes.Contains(holders), view.Nodes, holders);
        if (Quorum is not null) return Quorum.IsWriteQuorum(holders);
        return _majority.IsQuorate(holders) || (IsTwoNode && holders == view.Nodes && mandate.IsHeld);
    }

    /// <summary>Whether one of these members knows everything that was agreed on in earlier views.</summary>
    /// <param name="behind">
    /// Those of them that may lack something. If no node is missing, there is no more to know.
    /// </param>
    public bool KnowsPast(NodeSet asked, NodeSet behind, View view)
    {
        Invariant.That(view.Nodes.Contains(asked) && asked.Contains(behind), view.Nodes, asked, behind);
        if (!asked.Contains(view.Required)) return false;
        if (Quorum is not null) return Quorum.IsReadQuorum(asked, behind);
        return asked == configuration.MemberNodes || _majority.IsQuorate(asked - behind)
            || (IsTwoNode && asked == view.Nodes && behind.IsEmpty && mandate.IsHeld);
    }
}
