using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a cluster that has lost every store and must not be created again
/// (scenario <c>an-existing-cluster-that-loses-every-disk-is-not-founded-again</c>). The simulated operator cannot end
/// this wait, because that operator has no backup and edits no file by hand.
/// </summary>
internal static class NoStoreLeftExemption
{
    public static Exemption Definition { get; } = new(
        "no-store-left",
        "Every member has a new, empty disk, and `initial-cluster-state: existing` forbids them to create a cluster.");

    /// <summary>Excuses members that have formed one view but have no quorum.</summary>
    public static bool Excuses(ITruth truth, NodeSet members)
    {
        var areAllPresent = members == truth.Cluster.MemberNodes - truth.RemovedNodes;
        return areAllPresent && members.Where(node => WaitsWithEmptyDisk(truth, node)) == members
            && truth.Exempts(Definition);
    }

    private static bool WaitsWithEmptyDisk(ITruth truth, NodeId node)
    {
        if (truth.Quorate(node) || truth.ViewOf(node) is not { } view) return false;
        var hasEmptyDisk = view.Newcomers.Contains(node) && truth.DiskOf(node, view.IncarnationOf(node)) != 0;
        return hasEmptyDisk && truth is IExactTruth exactTruth && exactTruth.FileOn(node).Properties.IsFounded;
    }
}
