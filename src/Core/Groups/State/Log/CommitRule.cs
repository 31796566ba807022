using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// How many members must hold something before it is agreed on, and how many must be asked so that nothing agreed on is
/// missed. Both are majorities, so that they share a member. Of two nodes one may go on alone (two-node), if it has
/// the <see cref="Authority"/>: whatever was agreed on without the other one is on the disk of the one that goes on.
/// A view with electorates counts by those instead.
/// </summary>
internal sealed class CommitRule(Authority authority)
{
    /// <summary>The view's electorates. Unlike the authority's, they follow what the view establishes.</summary>
    public ViewQuorum? Quorum { get; set; }

    /// <summary>Whether one of two nodes may go on alone.</summary>
    public bool CommitsAlone => PairRules.SurvivorCommitsAlone(authority.Votes);

    /// <summary>Whether what these members of a view hold is agreed on.</summary>
    public bool IsWriteQuorum(NodeSet holders, View view)
    {
        Invariant.That(view.Nodes.Contains(holders), view.Nodes, holders);
        if (Quorum is not null) return Quorum.IsWriteQuorum(holders);
        return authority.IsMajority(holders) || (CommitsAlone && holders == view.Nodes && authority.IsHeld);
    }

    /// <summary>Whether one of these members knows everything that was agreed on in earlier views.</summary>
    /// <param name="behind">
    /// Those of them that may lack something. If no node is missing, there is no more to know.
    /// </param>
    public bool IsReadQuorum(NodeSet asked, NodeSet behind, View view)
    {
        Invariant.That(view.Nodes.Contains(asked) && asked.Contains(behind), view.Nodes, asked, behind);
        if (!asked.Contains(view.Required)) return false;
        if (Quorum is not null) return Quorum.IsReadQuorum(asked, behind);
        return asked == authority.Votes.MemberNodes || authority.IsMajority(asked - behind)
            || (CommitsAlone && asked == view.Nodes && behind.IsEmpty && authority.IsHeld);
    }
}
