using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts runs in which all disks that held a commit were replaced, so that the commit may be lost.</summary>
internal static class ReplicatedStateLostExemption
{
    public static Exemption Definition { get; } = new(
        "replicated-state-lost",
        "All disks that had a commit are replaced before another one has caught up: those of a majority, of the "
        + "winners by a rule, or of one node that worked alone. Ends when all nodes have been at rest and nothing is "
        + "lost. For L1 it covers only the parameters on a node whose cluster file is not the one applied last.");

    /// <summary>
    /// This exemption as an entry of <see cref="UndetectableFaults.All"/>, triggered by a change of disk.
    /// </summary>
    public static Excuse AfterNewDisks =>
        new(Definition.Reason, verb =>
            verb is DiskFault { IsDiskReplacement: true }, UndetectableFaults.DependsOnReplicatedState)
        {
            Name = Definition.Name,
            AppliesWhen = truth => truth.Exemptions.Quorums.HasLostWriteQuorum(truth.Cluster),
        };

    /// <summary>Excuses any violation while the replicated state may have lost a commit.</summary>
    /// <param name="invariant">The id of the invariant; needed only if the caller is not a checker.</param>
    public static bool Excuses(ITruth truth, string? invariant = null) =>
        truth is IServiceTruth { MayHaveLostState: true } && truth.Exempts(Definition, invariant);

    /// <summary>
    /// For invariant L1 (converges): returns the nodes whose cluster file differs from the ground truth. The ground
    /// truth includes the last change that any node applied, and that change may have been lost with the stores.
    /// </summary>
    public static NodeSet FindExemptNodes(ITruth truth, NodeSet nodes) =>
        truth is IServiceTruth { MayHaveLostState: true } exact
            ? nodes.Where(node => exact.FileOn(node).Agreed != truth.Cluster.Agreed)
            : NodeSet.Empty;
}
