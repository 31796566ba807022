using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Selects the exemption of invariant L2 (no-needless-fencing) under which a healthy node may lose its quorum.
/// </summary>
/// <remarks>
/// L2 forbids needless stops, and a node without quorum stops its resources. Its checker uses this class in two steps.
/// When a healthy node loses quorum, <see cref="TryExplain"/> remembers the exemption that covers the loss. Only if the
/// node then stops a resource does <see cref="ExcusesStop"/> grant that exemption, which counts it as used.
/// </remarks>
internal sealed class QuorumLossExemptions(IServiceTruth truth)
{
    // By healthy node: when it was last seen unable to reach a node that is up but not healthy.
    private readonly long?[] _linkBrokenAt = new long?[truth.Cluster.Nodes.Count];

    // By node: the exemption that covers its last loss of quorum.
    private readonly Exemption?[] _exemptionByNode = new Exemption?[truth.Cluster.Nodes.Count];

    /// <summary>
    /// Records the healthy nodes that cannot reach an unhealthy node which other healthy nodes still reach. If n1
    /// cannot reach n3 but n2 can, then n2 and n3 may form a view without n1, and n1 loses its quorum.
    /// </summary>
    public void RecordBrokenLinks(NodeSet healthy)
    {
        foreach (var unhealthyNode in truth.Cluster.AllNodes - healthy)
        {
            if (!truth.IsUp(unhealthyNode)) continue;
            var nodesWithoutContact = NodeSet.Empty;
            foreach (var node in healthy)
                if (!truth.AreInContact(node, unhealthyNode))
                    nodesWithoutContact += node;
            // A node that reaches no healthy node is simply cut off, and cannot keep one of them out of the view.
            if (nodesWithoutContact == healthy) continue;
            foreach (var node in nodesWithoutContact) _linkBrokenAt[node.Index] = truth.Now;
        }
    }

    /// <summary>Finds and remembers the exemption that covers the node's loss of quorum.</summary>
    /// <param name="hasRestarted">Whether the node has had no quorum yet in its present incarnation.</param>
    /// <returns>False if no exemption covers the loss.</returns>
    public bool TryExplain(NodeId node, bool hasRestarted, NodeSet healthy)
    {
        if (FindApplicable(node, hasRestarted, healthy)
            .FirstOrDefault(truth.Exemptions.WouldGrant) is not { } exemption)
            return false;
        _exemptionByNode[node.Index] = exemption;
        return true;
    }

    /// <summary>Grants the remembered exemption for a stop on the node. Returns false if there is none.</summary>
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
