using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a lack of quorum while newly started nodes wait for all others, as configured.</summary>
/// <remarks>The core is the set of healthy nodes that should form the cluster.</remarks>
internal static class WaitsForAllExemption
{
    public static Exemption Definition { get; } = new(
        "waits-for-all",
        "With `wait-for-all` or `two-node`, nodes that have started lack quorum while another is missing or "
        + "degraded. A restarted daemon then stops its resources.")
    { AwaitsOperator = true };

    /// <summary>
    /// For invariant L1 (<c>converges</c>): excuses a core that lacks a member and in which no node is quorate. One
    /// quorate node ends the exemption, because it has seen all nodes or knows the others to be off, and passes that
    /// on.
    /// </summary>
    public static bool Excuses(ITruth truth, NodeSet core)
    {
        var waitsForAll = truth.Cluster.Quorum.WaitForAll || truth.Cluster.Quorum.TwoNode;
        var isMemberMissing = core != truth.Cluster.MemberNodes;
        return waitsForAll && isMemberMissing && core.Where(truth.Quorate).IsEmpty && truth.Exempts(Definition);
    }

    /// <summary>
    /// For invariant L2 (<c>no-needless-fencing</c>): returns whether <c>wait-for-all</c> explains why a restarted node
    /// lacks quorum.
    /// </summary>
    /// <param name="hasRestarted">The node has not had quorum in its present incarnation.</param>
    public static bool CoversLostQuorum(ITruth truth, bool hasRestarted, NodeSet healthy) =>
        truth.Cluster.Quorum.WaitForAll && hasRestarted && !healthy.Contains(truth.Cluster.MemberNodes);
}
