using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// A plug-in's rule in the quorum chain (paper 4.2.4). It is asked about an exact tie, after the majority and before
/// <c>auto-tie-breaker</c> or a witness.
/// </summary>
/// <remarks>
/// The answer must depend on the arguments alone, and be the same on every node. It is asked about both halves, and the
/// better answer wins, so no such rule can give quorum to both.
/// </remarks>
public interface ITieBreaker
{
    /// <param name="half">Voters with exactly half of the votes.</param>
    /// <param name="others">The remaining voters.</param>
    QuorumAnswer Decide(NodeSet half, NodeSet others);
}

/// <summary>The answer of one rule in the quorum chain, from the worst to the best.</summary>
public enum QuorumAnswer
{
    No,

    /// <summary>The next rule decides. After the last one it means no.</summary>
    Tie,

    Yes,
}
