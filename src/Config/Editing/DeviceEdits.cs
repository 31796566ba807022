using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Adds a fence device to a cluster file.</summary>
/// <param name="Words">See <see cref="UpdateDevice"/>.</param>
internal sealed record AddDevice(string Id, string Agent, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if (DeviceTree.Find(file, Id) is not null)
            return new EditFault(
                EditFaultKind.Exists,
                $"there is a fence device '{Id}' already; 'ocf fence device update {Id}' changes it");
        var device = new MappingBuilder().Add("id", Id).Add("agent", Agent).Mapping;
        file = file.PutItems(DeviceTree.Key, [.. file.ItemsOf(DeviceTree.Key), device]);
        return new UpdateDevice(Id, Words).Change(ref file);
    }
}

/// <summary>Changes settings of a fence device. An empty value resets a setting to its default.</summary>
/// <param name="Words">
/// NAME=VALUE words as for <c>pcs stonith</c>: parameters of the agent, and Pacemaker's <c>pcmk_*</c> options. After
/// the word <c>meta</c>, the names are the device's keys in the cluster file.
/// </param>
internal sealed record UpdateDevice(string Id, IReadOnlyList<string> Words) : FileEdit
{
    private static readonly string[] DeviceKeys =
        ["targets", "timeout", "delay", "target-delay", "delay-max", "action", "cuts", "resources"];

    internal override EditFault? Change(ref YamlMapping file)
    {
        if (DeviceTree.Find(file, Id) is not { } previous) return DeviceTree.CreateUnknownDeviceFault(file, Id);
        var device = previous;
        var isAfterMetaWord = false;
        // The value of pcmk_delay_base; null if the words do not give it.
        var delay = default(string);
        foreach (var word in Words)
        {
            if (word == "meta")
            {
                isAfterMetaWord = true;
                continue;
            }

            if (word == "op") return EditFault.Misread("the nodes monitor a device by themselves; omit 'op ...'");
            if (word.Split('=', 2) is not [{ Length: > 0 } name, var value])
                return EditFault.Misread($"'{word}' is no setting; write NAME=VALUE");
            var key = isAfterMetaWord ? name : ToDeviceKey(name);
            // The delay is applied after the loop, because it depends on the final targets.
            if (name == "pcmk_delay_base") delay = value;
            else if (key is null) device = device.Put("params", name, value);
            else if (DeviceKeys.Contains(key)) device = device.Put(key, ParseValue(key, value));
            else return EditFault.Misread($"a device has no '{key}'.{Suggestion.Hint(key, DeviceKeys, "settings")}");
        }

        var nodes = DeviceTree.NodesOf(file);
        // The targets may have to follow a changed host map, which maps node names to plugs.
        device = MappedTargets.DeriveTargetsAfterUpdate(previous, device, nodes);
        var delayError = delay is null ? null : PutDelay(ref device, delay, nodes);
        if (delayError is not null) return EditFault.Misread(delayError);
        file = DeviceTree.Replace(file, previous, [device]);
        return null;
    }

    /// <summary>Maps a name of <c>pcs</c> to the device's key. Returns null for a parameter of the agent.</summary>
    private static string? ToDeviceKey(string name) => name switch
    {
        "pcmk_host_list" or "targets" => "targets",
        "pcmk_off_timeout" or "pcmk_reboot_timeout" => "timeout",
        "pcmk_delay_max" => "delay-max",
        "action" => name,
        _ => null,
    };

    private static YamlNode? ParseValue(string key, string value) => key switch
    {
        _ when value == "" => null,
        "targets" or "resources" when value != "all" =>
            MappingBuilder.CreateSequence(value.Split([' ', ',', ';'], StringSplitOptions.RemoveEmptyEntries)),
        "delay" or "target-delay" => BuildDelayMapping(HostMap.Read(value)),
        "timeout" or "delay-max" => MappingBuilder.CreateScalar(ResourceSettingsParser.WithUnit(value)),
        _ => MappingBuilder.CreateScalar(value),
    };

    private static YamlMapping BuildDelayMapping(IEnumerable<(string Node, string Time)> delays)
    {
        var builder = new MappingBuilder();
        foreach (var (node, time) in delays) builder.Add(node, ResourceSettingsParser.WithUnit(time));
        return builder.Mapping;
    }

    /// <summary>
    /// Stores <c>pcmk_delay_base</c> as <c>target-delay</c>, and removes any <c>delay</c>. Like Pacemaker's option,
    /// <c>target-delay</c> names the node whose fencing is delayed. <c>delay</c> names the nodes that wait instead, and
    /// would go out of date when a node is added or removed. Returns the error, or null on success.
    /// </summary>
    private static string? PutDelay(ref YamlMapping device, string value, string[] nodes)
    {
        // The value is either one time for all targets, or NODE:TIME pairs in the syntax of a host map. In the second
        // case, the field 'Plug' of each pair holds the time.
        var delays = value.Contains(':')
            ? HostMap.Read(value)
            : [.. DeviceTree.TargetsOf(device).Select(node => (node, value))];
        if (IsZero(value))
        {
            device = device.Put("delay", null).Put("target-delay", null);
            return null;
        }

        // Exactly one node may be delayed: that node wins a race in which two nodes try to fence each other.
        var nonZeroDelays = delays.Where(each => !IsZero(each.Plug)).ToList();
        if (nonZeroDelays is [var (name, time)])
        {
            var target = NodeName.AsIn(nodes, name);
            if (nodes.Contains(target))
            {
                device = device.Put("delay", null).Put("target-delay", BuildDelayMapping([(target, time)]));
                return null;
            }
        }

        return $"pcmk_delay_base lets one node win a fence race; name it, as in pcmk_delay_base={nodes[0]}:5s";

        static bool IsZero(string time) => time is "" or "0" or "0s";
    }
}

/// <summary>Removes a fence device from a cluster file.</summary>
internal sealed record DeleteDevice(string Id) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if (DeviceTree.Find(file, Id) is not { } device) return DeviceTree.CreateUnknownDeviceFault(file, Id);
        // Refuse to delete a device that a fencing level uses, and do not just drop it from the level. If the level
        // cuts two power supplies, the remaining device would confirm the fencing of a node that still runs.
        if (file.Find("fencing-topology") is YamlMapping levels
            && levels.Entries.Any(each => MentionsDevice(each.Value)))
            return EditFault.Misread($"'fencing-topology' uses '{Id}'; change both with 'ocf config apply'");
        file = DeviceTree.Replace(file, device, replacements: []);
        return null;
    }

    private bool MentionsDevice(YamlNode node) =>
        node is YamlSequence list ? list.Items.Any(MentionsDevice) : (node as YamlScalar)?.Value == Id;
}

/// <summary>Finds and replaces fence devices in the YAML tree of a cluster file.</summary>
internal static class DeviceTree
{
    public const string Key = "fencing";

    public static YamlMapping? Find(YamlMapping file, string id) =>
        file.ItemsOf(Key).OfType<YamlMapping>().FirstOrDefault(each => each.TextOf("id") == id);

    public static string[] NodesOf(YamlMapping file) =>
        [.. (file.Find("nodes") as YamlMapping)?.Entries.Select(each => each.Key.Value) ?? []];

    public static IReadOnlyList<(string Node, string Plug)> HostMapOf(YamlMapping device) =>
        HostMap.Read((device.Find("params") as YamlMapping)?.TextOf(HostMap.Parameter) ?? "");

    public static string[] TargetsOf(YamlMapping device) => device.Find("targets") is YamlScalar singleTarget
        ? [singleTarget.Value]
        : [.. device.ItemsOf("targets").OfType<YamlScalar>().Select(each => each.Value)];

    public static EditFault CreateUnknownDeviceFault(YamlMapping file, string id)
    {
        var known = file.ItemsOf(Key).OfType<YamlMapping>().Select(each => each.TextOf("id"));
        return new(EditFaultKind.Unknown, $"there is no fence device '{id}'.{Suggestion.Hint(id, known, "devices")}");
    }

    /// <summary>Returns the file with a device replaced by others. An empty array removes the device.</summary>
    public static YamlMapping Replace(YamlMapping file, YamlMapping device, YamlNode[] replacements) =>
        file.PutItems(
            Key, [.. file.ItemsOf(Key).SelectMany(each => ReferenceEquals(each, device) ? replacements : [each])]);
}
