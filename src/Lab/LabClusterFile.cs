using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>Writes the cluster of a scenario as the <c>cluster.yaml</c> that its nodes in the lab read.</summary>
/// <remarks>
/// The scenario's resource agents are replaced by agents that only keep a state file. If the run is "recording", to
/// compare Ocf with Pacemaker, every resource gets the recorder instead: an agent that logs each call.
/// </remarks>
internal static class LabClusterFile
{
    public static string NameOf(ClusterConfiguration cluster) => cluster.Name == "" ? "lab" : cluster.Name;

    public static string Write(ClusterConfiguration deployed) => ClusterFileWriter.Write(deployed, keyFile: "key");

    /// <summary>
    /// Returns the configuration that the lab's nodes run: <paramref name="edited"/> with <paramref name="change"/>
    /// applied, and with the addresses and agents of the lab.
    /// </summary>
    /// <param name="isRecording">Whether every resource gets the recorder as its agent.</param>
    public static ClusterConfiguration Deploy(ClusterConfiguration edited, ClusterChange change, bool isRecording)
    {
        var cluster = change.AppliedTo(edited with
        {
            Groups = [.. edited.Groups
                .Select(group => isRecording ? WithRecorderAgents(group, edited) : WithLabAgents(group))],
        });
        return cluster with
        {
            Name = NameOf(cluster),
            Nodes = [.. cluster.Nodes.Select((node, i) => node with
            {
                Address = LabNetwork.AddressOf(new NodeId((byte)i), network: 0),
                FurtherAddresses =
                [
                    .. Enumerable.Range(1, cluster.NetworkCount - 1)
                        .Select(network => LabNetwork.AddressOf(new NodeId((byte)i), network)),
                ],
                Port = NodeConfiguration.DefaultPort,
            })],
            Fencing = [.. cluster.Fencing.Select(device => device with
            {
                Agent = "fence_ocf_lab",
                Parameters = [KeyValuePair.Create("device", device.Id)],
            })],
        };
    }

    private static ResourceGroup WithRecorderAgents(ResourceGroup group, ClusterConfiguration cluster) => group with
    {
        Members = [.. group.Members.Select(member => member with
        {
            Agent = LabAgents.GetAgentName(member, isRecording: true),
            Process = ProcessOptions.None,
            Parameters = [.. GetRecorderParameters(member, cluster)],
        })],
    };

    private static IEnumerable<KeyValuePair<string, string>> GetRecorderParameters(
        Resource resource, ClusterConfiguration cluster)
    {
        yield return new("state", LabAgents.GetStateFilePath(resource, isRecording: true));
        if (resource.Parameters.Any(LabAgents.IsReloadable))
            yield return new("reloadable", string.Concat(resource.Parameters.Where(LabAgents.IsReloadable)));
        if (!resource.IsPromotable) yield break;
        // The promotion scores are written as ",n1:3000,n2:2000". Without a configured score, earlier nodes get more.
        var configuredScore = resource.Parameters.FirstOrDefault(each => each.Key == "promotion_score").Value;
        string GetPromotionScore(int index) => configuredScore ?? $"{1000 * (cluster.Nodes.Count - index)}";
        yield return new("scores", string.Concat(cluster.Names.Select((node, i) => $",{node}:{GetPromotionScore(i)}")));
    }

    /// <summary>
    /// Substitutes the lab's agents in a group. If the group is an instance of a unique clone, substitutes them in the
    /// clone's pattern instead. The cluster file holds only that pattern, from which a node creates the numbered
    /// instances.
    /// </summary>
    private static ResourceGroup WithLabAgents(ResourceGroup group)
    {
        if (group.Instance is not { Owner: var clone } instance) return WithLabAgents(group, suffix: "");
        var labInstance =
            instance with { Owner = clone with { Pattern = WithLabAgents(clone.Pattern, "-${instance}") } };
        return group with { Members = [.. group.Members.Select(member => member with { Instance = labInstance })] };
    }

    private static ResourceGroup WithLabAgents(ResourceGroup group, string suffix) =>
        group with { Members = [.. group.Members.Select(member => WithLabAgents(member, suffix))] };

    private static Resource WithLabAgents(Resource resource, string suffix)
    {
        // The suffix gives each instance of a unique clone its own state file.
        var stateOwner = suffix == "" ? resource : resource with { Id = resource.Id + suffix, Parameters = [] };
        return resource with
        {
            Agent = LabAgents.GetAgentName(resource),
            Process = ProcessOptions.None,
            Parameters = [KeyValuePair.Create("state", LabAgents.GetStateFilePath(stateOwner, isRecording: false))],
        };
    }
}
