using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Checks that a cluster's fencing is strong enough for the kernel's DLM (paper 4.8.2). A kernel cannot be notified
/// that it has lost its locks, so they are freed only by stopping that kernel.
/// </summary>
/// <remarks>
/// This folder connects fencing to the kernel's DLM. <c>KernelDlm</c> checks the configuration, and
/// <c>AskDlmRecovery</c> is the request by which a client learns whether the DLM may recover from a node.
/// </remarks>
internal static class KernelDlm
{
    /// <summary>The agent that starts <c>dlm_controld</c>.</summary>
    public const string Agent = "ocf:pacemaker:controld";

    public static bool IsController(Resource resource) => resource.Agent == Agent;

    public static bool IsUsedBy(ClusterConfiguration cluster) => cluster.Resources.Any(IsController);

    /// <summary>
    /// Returns why the fencing is too weak for the DLM. Returns null if it is strong enough, or if no resource runs the
    /// DLM.
    /// </summary>
    public static string? ExplainWeakFencing(ClusterConfiguration cluster)
    {
        if (cluster.Resources.FirstOrDefault(IsController) is not { } resource) return null;
        if (FindFencingWeaknesses(cluster).FirstOrDefault() is not { } why) return null;
        return $"'{resource.Id}' runs the kernel's DLM, which needs a lost node to be off, but {why}";
    }

    private static IEnumerable<string> FindFencingWeaknesses(ClusterConfiguration cluster)
    {
        const string remedy = "use a power switch, a watchdog or a poison pill";
        if (!cluster.Properties.FencingEnabled) yield return "fencing is disabled; remove 'fencing-enabled: false'";
        if (!cluster.Properties.StartupFencing)
            yield return "an unseen node is not fenced; remove 'startup-fencing: false'";
        foreach (var node in cluster.MemberNodes)
        {
            // A level is a set of devices that fence the node together. Any level may be the one that succeeds.
            var levels = cluster.LevelsOf(node);
            if (levels.Count == 0) yield return $"no device fences {cluster.NameOf(node)}; {remedy}";
            foreach (var level in levels.Where(each => each.FencingSwitches.All(LeavesNodeRunning)))
                yield return $"'{level.Id}' leaves {cluster.NameOf(node)} running; {remedy} in each level";
        }
    }

    /// <summary>
    /// Whether the device only cuts the node off from its storage or network, and leaves its power on.
    /// </summary>
    private static bool LeavesNodeRunning(FencingDevice device) =>
        device.LeavesPower || new FenceAgent(device, FenceAbilities.Unknown).IsFabric;
}
