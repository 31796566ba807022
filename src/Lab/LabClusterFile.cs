using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>Writes the cluster of a scenario as the <c>cluster.yaml</c> that its nodes in the lab read.</summary>
internal static class LabClusterFile
{
    public static string Write(ClusterConfiguration cluster)
    {
        var real = cluster with
        {
            Name = cluster.Name == "" ? "lab" : cluster.Name,
            Nodes = [.. cluster.Nodes.Select((node, i) => node with
            {
                Address = LabNetwork.AddressOf(new NodeId((byte)i)),
                Port = NodeConfiguration.DefaultPort,
            })],
            Fencing = [.. cluster.Fencing.Select(device => device with
            {
                Agent = "fence_ocf_lab",
                Parameters = [KeyValuePair.Create("device", device.Id)],
            })],
            Groups = [.. cluster.Groups.Select(group => group with { Members = [.. group.Members.Select(Real)] })],
        };
        return ClusterFileWriter.Write(real, "key");
    }

    private static Resource Real(Resource resource) => resource with
    {
        Agent = LabAgents.RealOf(resource),
        Process = ProcessOptions.None,
        Parameters = [KeyValuePair.Create("state", LabAgents.StateFile(resource))],
    };
}
