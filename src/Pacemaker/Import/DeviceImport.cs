using Ocf.Configuration;
using Ocf.Kernel;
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
        var map = parameters.Rest.FirstOrDefault(each => each.Key == "pcmk_host_map").Value;
        var names = (list ?? map ?? "").Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries)
            .Select(each => PlainName.Of(each.Split(':')[0])).ToList();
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
}
