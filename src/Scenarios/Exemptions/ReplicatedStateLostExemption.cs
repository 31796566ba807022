using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts runs in which all disks that held a commit were replaced, so that the commit may be lost.</summary>
/// <remarks>
/// For example, n1 and n2 commit a change while n3 is down, and then both get empty disks before n3 has caught up. No
/// node has the change any more. The same happens to any other set of nodes that could commit: a partition that won
/// quorum by a tie-breaking rule, or a single node that worked alone. The exemption ends once all nodes have settled
/// and nothing has proved to be lost.
/// </remarks>
internal static class ReplicatedStateLostExemption
{
    public static Exemption Definition { get; } = new(
        "replicated-state-lost",
        "All disks that had a commit are replaced before another one has caught up: those of a majority, of the "
        + "winners by a rule, or of one node that worked alone. Ends when all nodes have been at rest and nothing is "
        + "lost. For L1 it covers only the parameters on a node whose cluster file is not the one applied last.");

    /// <summary>
    /// This exemption as an entry of <see cref="UndetectableFaults.All"/>. It covers the invariants that depend on the
    /// replicated state, once the scenario has replaced the disks of a set of nodes that could commit.
    /// </summary>
    public static Excuse AfterNewDisks =>
        new(
            Definition.Reason,
            verb => verb is DiskFault { IsDiskReplacement: true },
            UndetectableFaults.DependsOnReplicatedState)
        {
            Name = Definition.Name,
            AppliesWhen = truth => truth.Exemptions.Quorums.HasLostWriteQuorum(truth.Cluster),
        };

    /// <summary>Returns whether a violation is exempt, because the replicated state may have lost a commit.</summary>
    /// <param name="invariant">The id of the violated invariant. An invariant's own checker may omit it.</param>
    public static bool Excuses(ITruth truth, string? invariant = null) =>
        truth is IServiceTruth { MayHaveLostState: true } && truth.Exempts(Definition, invariant);

    /// <summary>
    /// Returns the nodes that are exempt from invariant L1 (converges) because they run another revision of the cluster
    /// file than the last one that any node applied. That last revision may have been lost with the disks, so these
    /// nodes may never get it. <c>Agreed</c> is the revision of a cluster file.
    /// </summary>
    public static NodeSet FindExemptNodes(ITruth truth, NodeSet nodes) =>
        truth is IServiceTruth { MayHaveLostState: true } serviceTruth
            ? nodes.Where(node => serviceTruth.FileOn(node).Agreed != truth.Cluster.Agreed)
            : NodeSet.Empty;
}
