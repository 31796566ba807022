using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a lack of quorum while newly started nodes wait for all others, as configured.</summary>
internal static class WaitsForAllExemption
{
    public static Exemption Definition { get; } = new(
        "waits-for-all",
        "With `wait-for-all` or `two-node`, nodes that have started lack quorum while another is missing or "
        + "degraded. A restarted daemon then stops its resources.")
    { AwaitsOperator = true };

    /// <summary>
    /// Excuses, for L1, an incomplete core in which no node is quorate. One quorate node ends the exemption, because it
    /// has seen all nodes or knows the others to be off, and passes that on.
    /// </summary>
    public static bool Excuses(ITruth truth, NodeSet core) =>
        (truth.Cluster.Quorum.WaitForAll || truth.Cluster.Quorum.TwoNode) && core != truth.Cluster.MemberNodes
        && core.Where(truth.Quorate).IsEmpty && truth.Exempts(Definition);

    /// <summary>For L2: returns whether <c>wait-for-all</c> explains why a restarted node lacks quorum.</summary>
    /// <param name="hasRestarted">The node has not had quorum in its present incarnation.</param>
    public static bool CoversLostQuorum(ITruth truth, bool hasRestarted, NodeSet healthy) =>
        truth.Cluster.Quorum.WaitForAll && hasRestarted && !healthy.Contains(truth.Cluster.MemberNodes);
}
