using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The cluster of a <c>cluster.yaml</c> as scenarios have it: simulated machines, fence devices and agents.
/// </summary>
public static class SimulatedCluster
{
    /// <summary>
    /// The mapping <c>cluster</c> of a scenario file. Parameters of agents stay behind: no simulated one needs them,
    /// and among them are passwords.
    /// </summary>
    /// <param name="devices">Null if all fence devices take the usual time.</param>
    public static string Write(ClusterConfiguration cluster, DeviceModels? devices = null)
    {
        var plain = cluster with
        {
            Fencing = [.. cluster.Fencing.Select(device => device with { Parameters = [] })],
            Groups = [.. cluster.Groups.Select(WithoutParameters)],
        };
        return YamlWriter.Write(new MappingBuilder().Add("cluster", ClusterWriter.Tree(plain, devices)).Mapping);
    }

    private static ResourceGroup WithoutParameters(ResourceGroup group) => group with
    {
        Members = [.. group.Members.Select(member => member with { Parameters = [] })],
    };
}
