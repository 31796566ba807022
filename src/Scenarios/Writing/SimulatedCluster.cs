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
        return YamlWriter.Write(new MappingBuilder().Add("cluster", Tree(plain, devices)).Mapping);
    }

    internal static YamlMapping Tree(ClusterConfiguration cluster, DeviceModels? devices = null)
    {
        var scenario = ScenarioReader.Read("ocf: 1\nname: a\ncluster: {nodes: [n]}\nsteps: [{at: 1s, stop: {}}]\n"
            + "expect: {always: [{that: stable}]}\n", "").Value;
        if (scenario is null) throw new InvalidOperationException("the smallest scenario cannot be read");
        var simulated = scenario with
        {
            Cluster = cluster,
            Devices = [.. cluster.Fencing.Select(device => devices?.Of(device.Agent) ?? FencingReader.UsualModel)],
            Clocks = [.. cluster.Nodes.Select(_ => ClockModel.Right)],
        };
        return new ClusterWriter(simulated).Write();
    }

    private static ResourceGroup WithoutParameters(ResourceGroup group) => group with
    {
        Members = [.. group.Members.Select(member => member with { Parameters = [] })],
    };
}
