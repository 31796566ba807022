using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The cluster of a <c>cluster.yaml</c> as scenarios have it: simulated machines, fence devices and agents.
/// </summary>
public static class SimulatedCluster
{
    /// <summary>
    /// The mapping <c>cluster</c> of a scenario file. Parameters of agents and commands of heuristics stay behind:
    /// the simulator does not need them, and among them are passwords.
    /// </summary>
    /// <param name="devices">Null if all fence devices take the usual time.</param>
    public static string Write(ClusterConfiguration cluster, DeviceModels? devices = null)
    {
        var plain = cluster with
        {
            Fencing = [.. cluster.Fencing.Select(device => device with { Parameters = [] })],
            Groups = [.. cluster.Groups.Select(WithoutParameters)],
            Quorum = cluster.Quorum with
            {
                Device = WithoutCommands(cluster.Quorum.Device),
                Disk = WithoutCommands(cluster.Quorum.Disk),
            },
        };
        return YamlWriter.Write(new MappingBuilder().Add("cluster", ClusterWriter.Tree(plain, devices)).Mapping);
    }

    private static T? WithoutCommands<T>(T? witness)
        where T : WitnessOptions => witness is null ? null : witness with
        {
            Heuristics = witness.Heuristics with
            {
                Commands = [.. witness.Heuristics.Commands.Select(each => KeyValuePair.Create(each.Key, "exit 0"))],
            },
        };

    private static ResourceGroup WithoutParameters(ResourceGroup group) => group with
    {
        Members = [.. group.Members.Select(member => member with { Parameters = [] })],
    };
}
