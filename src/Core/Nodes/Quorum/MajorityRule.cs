using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The rule that quorum takes more than half of the expected votes (paper 4.2.4), which no two disjoint partitions can
/// have.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MajorityRule(IReadOnlyList<NodeConfiguration> nodes) : IQuorumRule
{
    private readonly Votes _votes = new(nodes);

    /// <summary>The votes that a partition needs.</summary>
    public int Needed => _votes.Total / 2 + 1;

    public bool IsQuorate(NodeSet members)
    {
        var votes = _votes.SumOf(members);
        Invariant.That(votes < 2 * Needed, votes, Needed); // Else two disjoint sets could each have enough.
        return votes >= Needed;
    }
}
