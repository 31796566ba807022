using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds a resource that keeps a storage resource busy. MODEL: storage is held open by any resource that is ordered
/// after it and bound to its node, and its stop or demotion then fails as busy. An address or a process can be stopped
/// while its dependents run, which only S17 detects.
/// </summary>
internal static class BusyStorage
{
    private static readonly string[] StorageAgents =
        ["Filesystem", "drbd", "LVM", "LVM-activate", "Raid1", "mdraid", "ZFS"];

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
