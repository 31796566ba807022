using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Converts the cluster of a real <c>cluster.yaml</c> to the form that scenarios use, with simulated machines, fence
/// devices and agents.
/// </summary>
public static class SimulatedCluster
{
    /// <summary>
    /// A fence agent whose meta-data are the only sign that it unfences. No node is registered with it at first.
    /// </summary>
    internal const string UnfencingAgent = "sim:unfencing";

    private static readonly string[] ModelledParameters =
        ["delay", "method", "pcmk_off_action", "pcmk_reboot_action", "pcmk_status_action"];

    /// <summary>
    /// Writes the <c>cluster</c> mapping of a scenario file. Agent parameters and variables, alerts and heuristics
    /// commands are omitted, because they may contain passwords. The exceptions are the parameters that affect fencing
    /// or an election, asynchronous replication, and the type of a cluster file system.
    /// </summary>
    /// <param name="devices">The models of the fence devices, or null if all take the default time.</param>
    public static string Write(ClusterConfiguration cluster, DeviceModels? devices = null) =>
        YamlWriter.Write(new MappingBuilder().Add("cluster", BuildTree(cluster, devices)).Mapping);

    internal static YamlNode BuildTree(ClusterConfiguration cluster, DeviceModels? devices)
    {
        var sanitized = MapGroups(cluster, WithoutParameters) with
        {
            Fencing = [.. cluster.Fencing.Select(WithoutSecrets)],
            Properties = cluster.Properties with { AgentEnvironment = [] },
            Alerts = [],
            Quorum = cluster.Quorum with
            {
                Device = WithoutCommands(cluster.Quorum.Device),
                Disk = WithoutCommands(cluster.Quorum.Disk),
            },
        };
        return ClusterWriter.BuildTree(sanitized, devices);
    }

    /// <summary>Applies a function to each group, and to the patterns from which replicas are written.</summary>
    internal static ClusterConfiguration MapGroups(
        ClusterConfiguration cluster, Func<ResourceGroup, ResourceGroup> change)
    {
        return cluster with { Groups = [.. cluster.Groups.Select(change).Select(WithChangedPattern)] };

        ResourceGroup WithChangedPattern(ResourceGroup group)
        {
            if (group.Instance is not { Owner: var owner } instance) return group;
            var changed = instance with { Owner = owner with { Pattern = change(owner.Pattern) } };
            return group with { Members = [.. group.Members.Select(member => member with { Instance = changed })] };
        }
    }

    /// <summary>
    /// Returns the cluster annotated with what its fence devices really cut, for the test environment and the checkers.
    /// Each node must discover that for itself.
    /// </summary>
    internal static ClusterConfiguration WithActualFenceScopes(ClusterConfiguration cluster) =>
        AgentScopes.ApplyScopes(cluster, running: null, GetFenceAbilities);

    /// <summary>
    /// Returns what a device's agent would declare in its meta-data. MODEL: only <see cref="UnfencingAgent"/> has
    /// meta-data. The abilities of other agents are inferred from their names and parameters.
    /// </summary>
    internal static FenceAbilities GetFenceAbilities(FencingDevice device) =>
        device.Agent == UnfencingAgent ? FenceAbilities.Unknown with { Unfences = true } : FenceAbilities.Unknown;

    private static FencingDevice WithoutSecrets(FencingDevice device) =>
        device with { Parameters = [.. device.Parameters.Where(each => ModelledParameters.Contains(each.Key))] };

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
        Members = [.. group.Members.Select(member => member with { Parameters = [.. GetModelledParameters(member)] })],
    };

    private static IEnumerable<KeyValuePair<string, string>> GetModelledParameters(Resource resource) =>
        resource.Parameters.Where(each => resource.IsDatabase
            ? each.Key is DatabaseSettings.ModeKey or DatabaseSettings.MaxLagKey or DatabaseSettings.NodesKey
                or DatabaseSettings.NeverSyncKey
            : KernelDlmModel.IsClusterFileSystem(each) || each is { Key: "rep_mode", Value: "async" });
}
