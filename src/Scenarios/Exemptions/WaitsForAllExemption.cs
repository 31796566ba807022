using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a lack of quorum while newly started nodes wait for all others, as configured.</summary>
/// <remarks>
/// With <c>wait-for-all</c>, a node that has just started has no quorum until it has seen every other node. If one node
/// stays away, the healthy nodes therefore lack quorum through no fault of the code.
/// </remarks>
internal static class WaitsForAllExemption
{
    public static Exemption Definition { get; } = new(
        "waits-for-all",
        "With `wait-for-all` or `two-node`, nodes that have started lack quorum while another is missing or "
        + "degraded. A restarted daemon then stops its resources.")
    { AwaitsOperator = true };

    /// <summary>
    /// For invariant L1 (<c>converges</c>): excuses the healthy nodes that should form the cluster
    /// (<paramref name="healthyNodes"/>) if a configured member is not among them, and none of them is quorate. A
    /// single quorate node ends the exemption: it has seen all nodes or knows the missing ones to be off, and tells the
    /// rest.
    /// </summary>
    public static bool Excuses(ITruth truth, NodeSet healthyNodes)
    {
        // Nodes that have missed the change which turned the option off still wait.
        var allHaveOption = truth is IExactTruth exact
            && healthyNodes.Where(node => exact.FileOn(node).Quorum.WaitForAll) == healthyNodes;
        var waitsForAll = truth.Cluster.Quorum.WaitForAll || truth.Cluster.Quorum.TwoNode || allHaveOption;
        var isMemberMissing = healthyNodes != truth.Cluster.MemberNodes;
        return waitsForAll && isMemberMissing && healthyNodes.Where(truth.Quorate).IsEmpty && truth.Exempts(Definition);
    }

    /// <summary>
    /// For invariant L2 (<c>no-needless-fencing</c>): returns whether <c>wait-for-all</c> explains why a restarted node
    /// lacks quorum.
    /// </summary>
    /// <param name="lacksQuorumSinceStart">The node has not had quorum in its present incarnation.</param>
    public static bool CoversLostQuorum(ITruth truth, bool lacksQuorumSinceStart, NodeSet healthy) =>
        truth.Cluster.Quorum.WaitForAll && lacksQuorumSinceStart && !healthy.Contains(truth.Cluster.MemberNodes);
}
