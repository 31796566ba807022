using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>Exempts runs in which nodes with empty disks have founded a second cluster.</summary>
internal static class FoundedAnewExemption
{
    public static Exemption Definition { get; } = new(
        "founded-anew",
        "Nodes with empty disks have founded a new cluster, which keeps the nodes with data out and fences them. "
        + "Either they are a majority that has no evidence of the old cluster, in or beside its cluster files, and no "
        + "contact with a node that has data. Or all nodes have empty disks, and a removed node with data is added "
        + "again.");

    /// <summary>
    /// This exemption as an entry of <see cref="UndetectableFaults.All"/>. It applies to a scenario that replaces a
    /// disk, if the cluster was then founded again. It excuses the invariants that depend on the replicated state, and
    /// also L1 (converges) and L2 (no-needless-fencing).
    /// </summary>
    public static Excuse AfterNewDisks => new(
        Definition.Reason,
        verb => verb is DiskFault { IsDiskReplacement: true },
        invariant => UndetectableFaults.DependsOnReplicatedState(invariant) || invariant.Id is "L1" or "L2")
    {
        Name = Definition.Name,
        AppliesWhen = truth => truth.Exemptions.Quorums.WasFoundedAgain,
    };

    /// <summary>Whether the cluster was founded again in this run, and this exemption may be applied.</summary>
    public static bool Excuses(ITruth truth) => truth.Exemptions.Quorums.WasFoundedAgain && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant S4 (view-agreement), a view whose protocol level is too new for the node
    /// <paramref name="absentNode"/>, which is outside the view. Founders with empty disks begin at their newest level,
    /// because they learn of an older node only when a node with data joins them (scenario
    /// <c>a-majority-on-new-disks-founds-a-cluster-at-its-own-level</c>).
    /// </summary>
    /// <remarks><paramref name="founding"/> has the protocol level and the founders of the last founding.</remarks>
    public static bool ExcusesUnsupportedLevel(
        ITruth truth, View view, NodeId absentNode, (int Level, NodeSet By) founding) =>
        view.Level == founding.Level && !founding.By.Contains(absentNode) && Excuses(truth);
}
