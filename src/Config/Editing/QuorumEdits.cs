using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Sets options under <c>quorum</c>, such as <c>device.timeout=5s</c>. An empty value removes one.</summary>
internal sealed record UpdateQuorum(IReadOnlyList<string> Words) : FileEdit
{
    /// <summary>
    /// The most parts that an option's path has, as in <c>device.heuristics.exec.NAME</c>. The last part may contain
    /// dots.
    /// </summary>
    private const int MaxDepth = 4;

    internal override EditFault? Change(ref YamlMapping file)
    {
        foreach (var word in Words)
        {
            if (word.Split('=', 2) is not [var name, var text] || name.Split('.').Contains(""))
                return EditFault.Misread($"'{word}' is no option; write NAME=VALUE, such as auto-tie-breaker=true");
            var isList = name is "auto-tie-breaker-node" or "disk.device";
            var value = text == "" ? null : QuorumWriter.ScalarOrList(isList ? text.Split(',') : [text]);
            file = PutAtPath(file, ["quorum", .. name.Split('.', MaxDepth)], value);
        }

        return null;
    }

    /// <summary>
    /// Sets the value at a path of keys, or removes it if it is null. Mappings on the path are created as needed, and
    /// removed once they are empty.
    /// </summary>
    private static YamlMapping PutAtPath(YamlMapping mapping, string[] path, YamlNode? value)
    {
        if (path is [var key]) return mapping.Put(key, value);
        var found = mapping.Find(path[0]) as YamlMapping;
        if (found is null && value is null) return mapping;
        var inner = PutAtPath(found ?? new YamlMapping(Place: default, Entries: []), path[1..], value);
        return mapping.Put(path[0], inner.Entries.Count == 0 ? null : inner);
    }
}

/// <summary>Adds an arbiter or a quorum disk, which takes the place of <c>two-node</c>.</summary>
/// <param name="Key"><c>device</c> or <c>disk</c>.</param>
/// <param name="Words">Its options, each NAME=VALUE.</param>
internal sealed record AddWitness(string Key, IReadOnlyList<string> Words) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if ((file.Find("quorum") as YamlMapping)?.Find(Key) is not null)
            return new EditFault(
                EditFaultKind.Exists,
                $"there is a quorum {Key} already; change it by 'ocf quorum update {Key}.NAME=VALUE'");
        var witnessOptions = Words.Select(word => $"{Key}.{word}");
        // The empty value removes 'two-node'.
        return new UpdateQuorum([.. witnessOptions, "two-node="]).Change(ref file);
    }
}

/// <summary>
/// Removes an arbiter or a quorum disk. A pair of nodes returns to <c>two-node</c> if fencing makes that safe.
/// </summary>
internal sealed record RemoveWitness(string Key) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        if ((file.Find("quorum") as YamlMapping)?.Find(Key) is null)
            return new EditFault(EditFaultKind.Unknown, $"there is no quorum {Key}; see 'ocf quorum'");
        file = file.Put("quorum", Key, ""); // The empty value removes the key.
        // Fencing is on unless the file turns it off.
        var hasFencing = (file.Find("properties") as YamlMapping)?.FlagOf("fencing-enabled") != false;
        if (TwoNodeOption.IsApplicable(file) && hasFencing) file = file.Put("quorum", "two-node", "true");
        return null;
    }
}

/// <summary>Decides whether a command may set <c>two-node</c> automatically.</summary>
internal static class TwoNodeOption
{
    /// <summary>
    /// Returns whether the cluster has exactly two members, each with one vote and no zone, and has neither another way
    /// to keep a quorum nor a watchdog device. A watchdog cannot fence in a two-node cluster, because each node would
    /// have quorum alone.
    /// </summary>
    public static bool IsApplicable(YamlMapping file)
    {
        var nodeEntries = (file.Find("nodes") as YamlMapping)?.Entries ?? [];
        var members = nodeEntries.Select(each => each.Value).OfType<YamlMapping>()
            .Where(each => each.FlagOf("remote") != true).ToList();
        if (file.Find("quorum") is YamlMapping quorum)
        {
            var hasWitness = (quorum.Find("device") ?? quorum.Find("disk")) is not null;
            var hasOtherRule = quorum.FlagOf("auto-tie-breaker") == true || quorum.FlagOf("last-man-standing") == true;
            if (hasWitness || hasOtherRule) return false;
        }

        var isEqualPair = members.Count == 2
            && members.All(each => each.TextOf("votes") is "" or "1" && each.TextOf("zone") == "");
        var devices = file.ItemsOf(DeviceTree.Key).OfType<YamlMapping>();
        return isEqualPair && devices.All(each => each.TextOf("agent") != FencingDevice.WatchdogAgent);
    }
}
