using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Selects among the exemptions of L2 under which a healthy node may lose its quorum. An exemption is counted only when
/// that loss causes a stop.
/// </summary>
internal sealed class QuorumLossDoubts(IServiceTruth truth)
{
    // By node: when it was last seen at one end of a broken link, whose other end was not healthy.
    private readonly long?[] _cutAt = new long?[truth.Cluster.Nodes.Count];

    // By node: the exemption that covers its last loss of quorum.
    private readonly Exemption?[] _lostQuorumBy = new Exemption?[truth.Cluster.Nodes.Count];

    public void NoteCuts(NodeSet healthy)
    {
        foreach (var other in truth.Cluster.AllNodes - healthy)
        {
            if (!truth.IsUp(other)) continue;
            var cut = NodeSet.Empty;
            foreach (var node in healthy)
                if (!truth.AreInContact(node, other))
                    cut += node;
            // A node that reaches no healthy node is simply cut off, and cannot keep one of them out of the view.
            if (cut == healthy) continue;
            foreach (var node in cut) _cutAt[node.Index] = truth.Now;
        }
    }

    /// <summary>Remembers why that node has lost its quorum.</summary>
    /// <param name="hasRestarted">The node has not had quorum in its present incarnation.</param>
    /// <returns>False if no exemption covers that.</returns>
    public bool TryExplain(NodeId node, bool hasRestarted, NodeSet healthy)
    {
        if (About(node, hasRestarted, healthy).FirstOrDefault(truth.Exemptions.Allows) is not { } why) return false;
        _lostQuorumBy[node.Index] = why;
        return true;
    }

    public bool ExcusesStop(NodeId node) => truth.Exempts(_lostQuorumBy[node.Index]);

    private IEnumerable<Exemption> About(NodeId node, bool hasRestarted, NodeSet healthy)
    {
        if (QuorumMovedExemption.CoversLostQuorum(truth, node)) yield return QuorumMovedExemption.Definition;
        if (MissedChangeExemption.CoversLostQuorum(truth, node)) yield return MissedChangeExemption.Definition;
        if (WaitsForAllExemption.CoversLostQuorum(truth, hasRestarted, healthy))
            yield return WaitsForAllExemption.Definition;
        if (DegradedMemberExemption.CoversLostQuorum(truth, _cutAt[node.Index]))
            yield return DegradedMemberExemption.Definition;
    }
}
