using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The write and read quorums of the replicated log: which members must hold an entry for it to be committed, and which
/// must report their logs so that a new leader misses no committed entry. Both are majorities, so that they overlap.
/// </summary>
/// <remarks>
/// There are two exceptions.
/// <list type="bullet">
/// <item>In a two-node cluster, one node may continue alone while it holds the <see cref="Authority"/>, which is the
/// right to commit without its peer. Whatever was committed without the peer is then on that node's own disk.</item>
/// <item>If the view has electorates, their rules (<see cref="Quorum"/>) replace both the majority rule and the
/// two-node rule.</item>
/// </list>
/// </remarks>
internal sealed class CommitRule(Authority authority)
{
    /// <summary>
    /// The quorums of the view's electorates, including any electorate that is established during the view; null if the
    /// view has no electorates.
    /// </summary>
    public ViewQuorum? Quorum { get; set; }

    /// <summary>Whether one of two nodes may go on alone.</summary>
    public bool CanSurvivorCommitAlone => PairRules.SurvivorCommitsAlone(authority.VotesConfiguration);

    /// <summary>Whether an entry that these members of a view hold is committed.</summary>
    public bool IsWriteQuorum(NodeSet holders, View view)
    {
        Invariant.That(view.Nodes.Contains(holders), view.Nodes, holders);
        if (Quorum is not null) return Quorum.IsWriteQuorum(holders);
        return authority.IsMajority(holders) || (CanSurvivorCommitAlone && holders == view.Nodes && authority.IsHeld);
    }

    /// <summary>
    /// Whether enough members have reported their logs that one of them must have every entry committed earlier.
    /// </summary>
    /// <param name="behind">
    /// The members that have reported, but may lack committed entries. They do not matter if all nodes have reported,
    /// because no other log exists then.
    /// </param>
    public bool IsReadQuorum(NodeSet reported, NodeSet behind, View view)
    {
        Invariant.That(view.Nodes.Contains(reported) && reported.Contains(behind), view.Nodes, reported, behind);
        // While the option 'two-node' changes, the view names nodes that must report in any case.
        if (!reported.Contains(view.Required)) return false;
        if (Quorum is not null) return Quorum.IsReadQuorum(reported, behind);
        if (reported == authority.VotesConfiguration.MemberNodes) return true;
        if (authority.IsMajority(reported - behind)) return true;
        var isWholeViewCurrent = reported == view.Nodes && behind.IsEmpty;
        return CanSurvivorCommitAlone && isWholeViewCurrent && authority.IsHeld;
    }
}
