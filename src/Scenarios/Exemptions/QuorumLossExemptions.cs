using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Selects among the exemptions of invariant L2 (no-needless-fencing) under which a healthy node may lose its quorum.
/// An exemption is counted only when that loss causes a stop.
/// </summary>
internal sealed class QuorumLossExemptions(IServiceTruth truth)
{
    // By node: when it was last seen at one end of a broken link, whose other end was not healthy.
    private readonly long?[] _linkBrokenAt = new long?[truth.Cluster.Nodes.Count];

    // By node: the exemption that covers its last loss of quorum.
    private readonly Exemption?[] _exemptionByNode = new Exemption?[truth.Cluster.Nodes.Count];

    public void RecordBrokenLinks(NodeSet healthy)
    {
        foreach (var other in truth.Cluster.AllNodes - healthy)
        {
            if (!truth.IsUp(other)) continue;
            var unreachableNodes = NodeSet.Empty;
            foreach (var node in healthy)
                if (!truth.AreInContact(node, other))
                    unreachableNodes += node;
            // A node that reaches no healthy node is simply cut off, and cannot keep one of them out of the view.
            if (unreachableNodes == healthy) continue;
            foreach (var node in unreachableNodes) _linkBrokenAt[node.Index] = truth.Now;
        }
    }

    /// <summary>Remembers why that node has lost its quorum.</summary>
    /// <param name="hasRestarted">The node has not had quorum in its present incarnation.</param>
    /// <returns>False if no exemption covers that.</returns>
    public bool TryExplain(NodeId node, bool hasRestarted, NodeSet healthy)
    {
        if (FindApplicable(node, hasRestarted, healthy).FirstOrDefault(truth.Exemptions.Allows) is not { } exemption)
            return false;
        _exemptionByNode[node.Index] = exemption;
        return true;
    }

    public bool ExcusesStop(NodeId node) => truth.Exempts(_exemptionByNode[node.Index]);

    private IEnumerable<Exemption> FindApplicable(NodeId node, bool hasRestarted, NodeSet healthy)
    {
        if (QuorumMovedExemption.CoversLostQuorum(truth, node)) yield return QuorumMovedExemption.Definition;
        if (MissedChangeExemption.CoversLostQuorum(truth, node)) yield return MissedChangeExemption.Definition;
        if (WaitsForAllExemption.CoversLostQuorum(truth, hasRestarted, healthy))
            yield return WaitsForAllExemption.Definition;
        if (DegradedMemberExemption.CoversLostQuorum(truth, _linkBrokenAt[node.Index]))
            yield return DegradedMemberExemption.Definition;
    }
}
