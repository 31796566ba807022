using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates "device is busy" failures of storage resources. MODEL: a resource holds storage open if it is ordered
/// after that storage and must run on the same node. A stop or demotion of the storage then fails. Other resources,
/// such as an address, can be stopped while their dependents run; only invariant S17 (constraints-hold) detects that.
/// </summary>
internal static class BusyStorage
{
    private static readonly string[] StorageAgents =
        ["Filesystem", "drbd", "LVM", "LVM-activate", "Raid1", "mdraid", "ZFS"];

    /// <summary>
    /// Returns a resource on the node that makes the call fail as busy. Returns null if there is none, or if the call
    /// is no stop or demotion of a storage resource.
    /// </summary>
    public static Resource? FindUser(World world, AgentCall call, NodeId node)
    {
        var cluster = world.Configuration;
        if (call.Action is not (AgentAction.Stop or AgentAction.Demote)) return null;
        var agentType = cluster.Resources[call.Resource].Agent.Split(':')[^1];
        if (!StorageAgents.Contains(agentType)) return null;
        // In each dependency, First is the storage and Then is its user. Only users of the promoted role block a
        // demotion.
        return PlacementRequirements.ForCluster(cluster).DependentsByResource[call.Resource]
            .Where(dependency => dependency.IsLocal && (dependency.First.IsPromoted || call.Action == AgentAction.Stop)
                && IsPresentOnNode(dependency.First) && IsPresentOnNode(dependency.Then))
            .Select(dependency => cluster.Resources[dependency.Then.Resource]).FirstOrDefault();

        bool IsPresentOnNode(ResourceInRole each) =>
            (each.IsPromoted ? world.Truth.Promotion(each.Resource) : world.Truth.Resource(each.Resource))
            .PresentOn.Contains(node);
    }
}
