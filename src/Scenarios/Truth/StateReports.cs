using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>What the status of a view says about its replicated state.</summary>
internal static class StateReports
{
    /// <summary>
    /// The coordinator warns that only an absent node may have the last commits: in a pair
    /// (the-last-of-two-nodes-waits-for-changes-that-it-lacks), or in a majority that needs a new data directory.
    /// A due winner that has kept its disks has no such excuse.
    /// </summary>
    public static bool WaitsForAbsentState(this ITruth truth, NodeId node) => truth.ViewOf(node) is { } view
        && !view.Nodes.Contains(truth.Cluster.MemberNodes - truth.RemovedNodes)
        && !(truth.Exemptions.Quorums.Winners is { } due && due.Include(due.Keepers(view.Nodes)))
        && truth.StatusOf(view.Coordinator, "state") is { } state
        && state.Warnings.Any(each => each.StartsWith("may lack changes", StringComparison.Ordinal));

    /// <summary>The node is the last of a pair, and warns that it has not caught up since it returned.</summary>
    public static bool StartsNothing(this ITruth truth, NodeId node) => truth.StatusOf(node, "state") is { } state
        && state.Warnings.Any(each => each.Contains("and starts nothing", StringComparison.Ordinal));
}
