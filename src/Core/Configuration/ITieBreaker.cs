using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// A plug-in's rule in the quorum chain (paper 4.2.4). It is asked about an exact tie, after the majority and before
/// <c>auto-tie-breaker</c> or a witness.
/// </summary>
/// <remarks>
/// The answer must depend on the arguments alone, and be the same on every node. The rule is asked about both halves,
/// and the half with the better answer wins, so a rule cannot give quorum to both.
/// </remarks>
public interface ITieBreaker
{
    /// <summary>Answers whether that half of an exact tie should have quorum.</summary>
    /// <param name="half">Voters with exactly half of the votes.</param>
    /// <param name="others">The remaining voters.</param>
    QuorumAnswer Decide(NodeSet half, NodeSet others);
}

/// <summary>The answer of one rule in the quorum chain, from the worst to the best.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum QuorumAnswer
{
    No,

    /// <summary>The next rule decides. If there is no next rule, the half has no quorum.</summary>
    Tie,

    Yes,
}
