using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Warns of fence device settings that would not have their apparent effect. They are not errors, because a cluster
/// that already runs with such a file must keep running.
/// </summary>
internal static class DeviceCheck
{
    public static void Check(ClusterConfiguration cluster, YamlMapping file, Diagnostics diagnostics)
    {
        foreach (var item in (file.Find("fencing") as YamlSequence)?.Items.OfType<YamlMapping>() ?? [])
        {
            var id = (item.Find("id") as YamlScalar)?.Value;
            if (cluster.Fencing.FirstOrDefault(each => each.Id == id) is not { } device) continue;
            var parameters = new FenceParameters(device);
            foreach (var (key, value) in (item.Find("params") as YamlMapping)?.Entries ?? [])
                if (value is YamlScalar text && parameters.WhyIgnored(key.Value, text.Value) is { } reason)
                    diagnostics.Warning(
                        key.Place, Codes.DeviceSetting, $"the parameter '{key.Value}' of '{id}' is ignored: {reason}");
            FencingLevel[] levels = [.. FindLevelsUsing(device, cluster)];
            string[] nodeNames = [.. levels.Select(level => cluster.NameOf(level.Target)).Distinct()];
            foreach (var warning in CheckPlugs(device, nodeNames).Concat(CheckLevels(device, levels, cluster)))
                diagnostics.Warning(item.Place, Codes.DeviceSetting, $"'{id}' {warning}");
        }
    }

    private static IEnumerable<FencingLevel> FindLevelsUsing(FencingDevice device, ClusterConfiguration cluster)
    {
        foreach (var node in device.Targets)
        {
            foreach (var level in cluster.LevelsOf(node).Where(each => each.Devices.Contains(device)))
                yield return level;
        }
    }

    /// <summary>
    /// Checks how the device finds each node's plug (outlet). A node's plug comes from a host map (node names to
    /// plugs), from one fixed plug parameter, or else is the node's name. The caller puts the device's id before each
    /// warning.
    /// </summary>
    private static IEnumerable<string> CheckPlugs(FencingDevice device, string[] nodeNames)
    {
        var parameters = new FenceParameters(device);
        var unmapped = Array.FindAll(nodeNames, node => parameters.MappedPlugOf(node) is null);
        var unmappedNames = string.Join(", ", unmapped);
        var hasFixedPlug = parameters.FixedPlug is not null;
        var isAnyNodeMapped = unmapped.Length < nodeNames.Length;
        if (!hasFixedPlug)
        {
            if (unmapped.Length > 0 && device.Parameters.Any(each => each.Key == HostMap.Parameter))
                yield return $"has no plug for {unmappedNames} in '{HostMap.Parameter}', so the agent gets "
                    + $"the name of the "
                    + "node; add NODE:PLUG after a ';', or limit 'targets'";
        }
        else if (unmapped.Length > 1)
            yield return $"switches the same plug for {unmappedNames}, and so may fence the wrong node; limit "
                + $"'targets' to "
                + $"one node, or use '{HostMap.Parameter}' instead";
        else if (isAnyNodeMapped)
            yield return $"has both a plug and '{HostMap.Parameter}', and uses the "
                + $"{(device.Targets.Count == 1 ? "plug" : "map")}; remove one of them";
        if (nodeNames.Length > 1 && parameters.ForAgent.Any(each => each.Key == "nodename"))
            yield return "sends the same 'nodename' for several nodes; remove it, or limit 'targets' to one node";
    }

    /// <summary>
    /// Checks that the device can really fence in the levels that use it. A fencing level is a set of devices that must
    /// all succeed to fence a node.
    /// </summary>
    private static IEnumerable<string> CheckLevels(
        FencingDevice device, FencingLevel[] levels, ClusterConfiguration cluster)
    {
        var agent = new FenceAgent(device, FenceAbilities.Unknown);
        // The file says whether the device cuts the power. A fabric agent in fact cuts only storage or the network.
        var claimsToCutPower = !device.LeavesPower;
        if (device.Reboots && claimsToCutPower && agent.IsFabric)
            yield return "cannot reboot a node, because its agent would reconnect one that still runs; remove 'action'";
        if (claimsToCutPower && FencingScopes.Of(device.Agent) != FencingScope.Power)
            yield return
                $"has 'cuts: power', but {device.Agent} leaves a node and its addresses running; remove 'cuts'";
        if (levels.Select(FindConfirmationObstacle).FirstOrDefault(reason => reason is not null) is { } refusal)
            yield return $"confirms no fencing: {refusal}";

        // Returns why the level could never confirm that its node is fenced, or null if it can. The reasons are:
        // - the agent refuses to switch the node off,
        // - the level relies on a watchdog that the node does not arm,
        // - the device is a heuristic, which only tests a condition, and the rest of the level is not enough.
        string? FindConfirmationObstacle(FencingLevel level) =>
            agent.OffStep(level.IsSharedBy(device)).Refusal
            ?? cluster.WhyNoReset(level)
            ?? (device.IsHeuristic ? AgentScopes.ExplainInsufficientLevel(cluster, level) : null);
    }
}
