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
    /// A simulated fence agent that needs unfencing, which only its meta-data reveal, and not its name or parameters.
    /// At first no node is registered with its device.
    /// </summary>
    internal const string UnfencingAgent = "sim:unfencing";

    /// <summary>The parameters of fence devices that affect the simulation. All others are dropped.</summary>
    private static readonly string[] ModelledFenceParameters =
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
        var sanitized = MapGroups(cluster, WithOnlyModelledParameters) with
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

    /// <summary>
    /// Applies a function to each group. A group that is an instance of a clone also refers to the clone's template
    /// group (<c>Owner.Pattern</c>), from which the file is written, so the function is applied to the template too.
    /// </summary>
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
    /// Returns the cluster annotated with what each fence device really cuts off (its scope). Only the test environment
    /// and the checkers get this version, because the nodes must discover the scopes themselves.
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
        device with { Parameters = [.. device.Parameters.Where(each => ModelledFenceParameters.Contains(each.Key))] };

    /// <summary>Replaces each heuristics command of the witness with one that always succeeds.</summary>
    private static T? WithoutCommands<T>(T? witness)
        where T : WitnessOptions => witness is null ? null : witness with
        {
            Heuristics = witness.Heuristics with
            {
                Commands = [.. witness.Heuristics.Commands.Select(each => KeyValuePair.Create(each.Key, "exit 0"))],
            },
        };

    private static ResourceGroup WithOnlyModelledParameters(ResourceGroup group) => group with
    {
        Members = [.. group.Members.Select(member => member with { Parameters = [.. GetModelledParameters(member)] })],
    };

    /// <summary>Returns the parameters of a resource that affect the simulation.</summary>
    private static IEnumerable<KeyValuePair<string, string>> GetModelledParameters(Resource resource) =>
        resource.Parameters.Where(each => IsModelledParameter(resource, each));

    private static bool IsModelledParameter(Resource resource, KeyValuePair<string, string> parameter)
    {
        if (resource.IsDatabase)
            return parameter.Key is DatabaseSettings.ModeKey or DatabaseSettings.MaxLagKey or DatabaseSettings.NodesKey
                or DatabaseSettings.NeverSyncKey;
        // An agent of a replicated database, such as pgsql, selects asynchronous replication with rep_mode=async.
        var selectsAsyncReplication = parameter is { Key: "rep_mode", Value: "async" };
        return KernelDlmModel.IsClusterFileSystem(parameter) || selectsAsyncReplication;
    }
}
