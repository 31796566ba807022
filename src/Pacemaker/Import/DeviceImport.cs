using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>Translates a resource of the class <c>stonith</c> into a fence device.</summary>
internal static class DeviceImport
{
    public static FencingDevice Of(
        ResourceDefinition definition, int index, IReadOnlyList<NodeConfiguration> nodes, ClusterProperties properties,
        ImportRemarks remarks)
    {
        var parameters = new Attributes(definition.Id, definition.Parameters, remarks);
        var list = parameters.Take("pcmk_host_list");
        // The map goes to the agent too, which needs the outlets.
        var map = parameters.Rest.FirstOrDefault(each => each.Key == HostMap.Parameter).Value;
        var names = (list?.Split([' ', ',', ';', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries)
            ?? HostMap.Read(map ?? "").Select(entry => entry.Node)).Select(PlainName.Of).ToList();
        // A device whose only plug has the name of a node fences no other one.
        if (names.Count == 0)
            names.AddRange(parameters.Rest.Where(each => each.Key is "plug" or "port")
                .Select(each => PlainName.Of(each.Value)).Intersect(nodes.Select(node => node.Name)));
        var targets = NodeSet.Empty;
        for (var i = 0; i < nodes.Count; i++)
            if (names.Count == 0 || names.Contains(nodes[i].Name))
                targets += new NodeId((byte)i);
        var timeout = parameters.Time(
            "pcmk_off_timeout", parameters.Time("pcmk_reboot_timeout", properties.FencingTimeout));
        var delay = parameters.Time("pcmk_delay_base", TimeSpan.Zero);
        foreach (var other in (string[])["pcmk_host_check", "pcmk_delay_max", "pcmk_monitor_timeout"])
            parameters.Take(other);
        var delays = new TimeSpan[nodes.Count];
        for (var i = 0; i < nodes.Count; i++)
            if (!targets.Contains(new NodeId((byte)i)))
                delays[i] = delay;
        var agent = definition.Type;
        if (!agent.StartsWith("fence_", StringComparison.Ordinal))
        {
            agent = "fence_" + agent.Split('/')[^1];
            remarks.Add(
                definition.Id, $"the agent {definition.Type} became {agent}: Ocf runs fence agents of that form only");
        }

        return new FencingDevice(index, PlainName.Of(definition.Id), agent, targets, parameters.Rest, timeout, delays);
    }

    /// <summary>The import renames nodes, but the device still knows them by their former names.</summary>
    /// <param name="formerNames">The names of the nodes in Pacemaker.</param>
    public static FencingDevice WithPlugs(
        FencingDevice device, IReadOnlyList<NodeConfiguration> nodes, IReadOnlyList<string> formerNames)
    {
        var map = HostMap.Read(device.Parameters.FirstOrDefault(each => each.Key == HostMap.Parameter).Value ?? "");
        var entries = map.Select(entry => (Node: PlainName.Of(entry.Node), entry.Plug)).ToList();
        var unmapped = nodes.Where((_, i) => device.Targets.Contains(new NodeId((byte)i))).Select(node => node.Name)
            .Except(entries.Select(entry => entry.Node))
            .Select(node => (Node: node, Plug: formerNames.FirstOrDefault(name => PlainName.Of(name) == node, node)))
            .ToList();
        if (new FenceParameters(device).FixedPlug is null && unmapped.Exists(entry => entry.Node != entry.Plug))
            entries.AddRange(unmapped);
        if (entries.SequenceEqual(map)) return device;
        var others = device.Parameters.Where(each => each.Key != HostMap.Parameter);
        return device with { Parameters = [.. others, new(HostMap.Parameter, HostMap.Write(entries))] };
    }
}
