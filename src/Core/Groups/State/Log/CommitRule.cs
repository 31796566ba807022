using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The write and read quorums of the replicated log: which members must hold an entry for it to be committed, and which
/// must be asked so that no committed entry is missed. Both are majorities, so that they overlap. In a two-node cluster
/// one node may continue alone if it holds the <see cref="Authority"/>, since whatever was committed without the other
/// node is on its own disk. A view with electorates uses those instead.
/// </summary>
internal sealed class CommitRule(Authority authority)
{
    /// <summary>
    /// The view's electorates. Unlike those of the authority, they include what is established during the view.
    /// </summary>
    public ViewQuorum? Quorum { get; set; }

    /// <summary>Whether one of two nodes may go on alone.</summary>
    public bool CanSurvivorCommitAlone => PairRules.SurvivorCommitsAlone(authority.Votes);

    /// <summary>Whether an entry that these members of a view hold is committed.</summary>
    public bool IsWriteQuorum(NodeSet holders, View view)
    {
        Invariant.That(view.Nodes.Contains(holders), view.Nodes, holders);
        if (Quorum is not null) return Quorum.IsWriteQuorum(holders);
        return authority.IsMajority(holders) || (CanSurvivorCommitAlone && holders == view.Nodes && authority.IsHeld);
    }

    /// <summary>Whether one of the members that have reported has everything committed in earlier views.</summary>
    /// <param name="behind">
    /// The members that have reported, but may lack committed entries. They do not matter if all nodes have reported,
    /// because no other log exists then.
    /// </param>
    public bool IsReadQuorum(NodeSet reported, NodeSet behind, View view)
    {
        Invariant.That(view.Nodes.Contains(reported) && reported.Contains(behind), view.Nodes, reported, behind);
        if (!reported.Contains(view.Required)) return false;
        if (Quorum is not null) return Quorum.IsReadQuorum(reported, behind);
        if (reported == authority.Votes.MemberNodes) return true;
        if (authority.IsMajority(reported - behind)) return true;
        var isWholeViewCurrent = reported == view.Nodes && behind.IsEmpty;
        return CanSurvivorCommitAlone && isWholeViewCurrent && authority.IsHeld;
    }
}
