using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>quorum</c> section, and rejects combinations of rules that contradict each other.</summary>
/// <param name="members">The nodes that are not remote.</param>
/// <param name="isRealCluster">False for a simulated cluster, whose arbiter needs no fingerprint.</param>
internal sealed class QuorumReader(ValueReader values, IReadOnlyList<NodeEntry> members, bool isRealCluster)
{
    private const int MaxHeuristics = 32;
    private const int MaxCommandLength = 1000;

    /// <summary>
    /// Reads the section. As in votequorum(5), <c>two-node</c> turns <c>wait-for-all</c> on unless that is explicitly
    /// turned off.
    /// </summary>
    public QuorumOptions Read(YamlNode? node)
    {
        if (values.Mapping(node, "'quorum'") is not { } quorum) return new QuorumOptions();
        var twoNodeSetting = quorum.Get("two-node");
        var twoNode = values.Flag(twoNodeSetting, "'two-node'", otherwise: false);
        var waitForAll = values.Flag(quorum.Get("wait-for-all"), "'wait-for-all'", twoNode);
        var isEqualPair = members.Count == 2 && members.All(each => each.Votes == 1);
        if (twoNode && twoNodeSetting is not null && !isEqualPair)
            ReportError(twoNodeSetting, Codes.BadCluster,
                $"'two-node' needs exactly two nodes with one vote each; there are {members.Count}");
        var options = QuorumOptions.Exactly(twoNode, waitForAll) with
        {
            AutoTieBreaker = ReadAutoTieBreaker(quorum),
            LastManStanding = ReadLastManStanding(quorum),
            Device = ReadDevice(quorum.Get("device")),
            Disk = ReadDisk(quorum.Get("disk")),
        };
        quorum.MarkUnsupported("expected-votes", "allow-downscale");
        quorum.Finish(); // Reports any unknown keys.
        if (FindConflict(options) is var (key, reason))
            ReportError(quorum.Get(key) ?? quorum.Mapping, Codes.Contradiction, $"'{key}' {reason}");
        return options;
    }

    /// <summary>Returns the first conflict between rules, as the key to report and the rest of the message.</summary>
    private (string Key, string Reason)? FindConflict(QuorumOptions options)
    {
        // A "rule" (see HasRules) is a witness, the automatic tie-breaker or last-man-standing. The messages below name
        // the configured witness or rule by its key. A message uses a key only if that setting exists.
        var witnessKey = options.Device is null ? "'disk'" : "'device'";
        var ruleWithoutWitness = options.AutoTieBreaker is null ? "'last-man-standing'" : "'auto-tie-breaker'";
        var ruleKey = options.Witness is not null ? witnessKey : ruleWithoutWitness;
        return options switch
        {
            { TwoNode: true, HasRules: true } => ("two-node",
                $"gives quorum to both nodes of a split pair, whatever {ruleKey} decides; remove one of the two"),
            { Device: not null, Disk: not null } =>
                ("disk", "and 'device' could each choose another half; remove one of the two"),
            { Witness: not null, AutoTieBreaker: not null } => ("auto-tie-breaker",
                $"and {witnessKey} could each choose another half; remove it, and set 'tie-breaker' under "
                + $"{witnessKey}"),
            { Witness: not null, LastManStanding: not null } => ("last-man-standing",
                $"changes the votes that {witnessKey} counts on; remove one of the two, or use only a 'device' with "
                + "'algorithm: lms'"),
            { LastManStanding: not null } when members.FirstOrDefault(each => each.Votes > 1) is { } multiVoteNode =>
                ("last-man-standing",
                    $"counts nodes, but {multiVoteNode.Name} has {multiVoteNode.Votes} votes; give it one"),
            _ => null,
        };
    }

    /// <summary>
    /// Returns whether a rule is enabled. Reports an error if the rule's parameter is given without the rule, because
    /// it would have no effect.
    /// </summary>
    private bool ReadIsRuleEnabled(MappingReader quorum, string rule, string parameter, out YamlNode? parameterNode)
    {
        var isOn = values.Flag(quorum.Get(rule), $"'{rule}'", otherwise: false);
        parameterNode = quorum.Get(parameter);
        if (parameterNode is not null && !isOn)
            ReportError(
                parameterNode, Codes.Contradiction, $"'{parameter}' needs '{rule}: true'; add that, or remove it");
        return isOn;
    }

    private AutoTieBreakerOptions? ReadAutoTieBreaker(MappingReader quorum)
    {
        const string Key = "auto-tie-breaker-node";
        if (!ReadIsRuleEnabled(quorum, "auto-tie-breaker", Key, out var parameterNode)) return null;
        if (parameterNode is null) return AutoTieBreakerOptions.Lowest;
        var items = ReadOneOrMore(parameterNode, Key, members.Count);
        return new AutoTieBreakerOptions([.. items.Select(each => ReadTieBreaker(each, Key, items.Count == 1))]);
    }

    private LastManStandingOptions? ReadLastManStanding(MappingReader quorum) =>
        ReadIsRuleEnabled(quorum, "last-man-standing", "last-man-standing-window", out _)
            ? new(ReadTime(quorum, "last-man-standing-window", LastManStandingOptions.Default.Window))
            : null;

    /// <summary>Reads <c>device</c>, which is Corosync's word for an arbiter. Returns null if there is none.</summary>
    private QuorumDeviceOptions? ReadDevice(YamlNode? node)
    {
        if (values.Mapping(node, "'device'") is not { } device) return null;
        var algorithm = values.Word(
            device.Get("algorithm"), "'algorithm'", DeviceAlgorithm.FfSplit,
            ("ffsplit", DeviceAlgorithm.FfSplit), ("lms", DeviceAlgorithm.Lms));
        return ReadWitness(device, new QuorumDeviceOptions(ArbiterText.Read(values, device, isRealCluster), algorithm));
    }

    private QuorumDiskOptions? ReadDisk(YamlNode? node)
    {
        if (values.Mapping(node, "'disk'") is not { } disk) return null;
        var paths = disk.Require("device") is { } deviceNode
            ? ReadOneOrMore(deviceNode, "device", QuorumDiskOptions.MaxDevices)
            : [];
        foreach (var path in paths.Where(each => !each.Value.StartsWith('/') || each.Value.Any(char.IsControl)))
            ReportError(path, Codes.BadName, "a quorum disk is an absolute path, such as /dev/disk/by-id/wwn-0x6001");
        return ReadWitness(disk, new QuorumDiskOptions([.. paths.Select(each => each.Value)]));
    }

    /// <summary>Adds the settings that an arbiter and a quorum disk have in common.</summary>
    private T ReadWitness<T>(MappingReader mapping, T witness)
        where T : WitnessOptions
    {
        witness = witness with
        {
            TieBreaker = ReadTieBreaker(mapping.Get("tie-breaker"), "tie-breaker", isOnlyValue: true),
            Timeout = ReadTime(mapping, "timeout", witness.Timeout),
            Heuristics = ReadHeuristics(mapping.Get("heuristics")),
        };
        mapping.Finish();
        return witness;
    }

    private HeuristicsOptions ReadHeuristics(YamlNode? node)
    {
        var defaults = new HeuristicsOptions();
        if (values.Mapping(node, "'heuristics'") is not { } mapping) return defaults;
        var mode = values.Word(
            mapping.Get("mode"), "'mode'", HeuristicsMode.On,
            ("on", HeuristicsMode.On), ("sync", HeuristicsMode.Sync), ("off", HeuristicsMode.Off));
        var entries = values.Mapping(mapping.Get("exec"), "'exec'")?.Mapping.Entries ?? [];
        if (entries.Count > MaxHeuristics || (entries.Count == 0 && mode != HeuristicsMode.Off))
            ReportError(mapping.Mapping, Codes.OutOfBounds,
                $"'heuristics' needs 1 to {MaxHeuristics} commands, as in 'exec: {{router: /bin/ping -c1 10.0.0.1}}'");
        var heuristics = new HeuristicsOptions(mode)
        {
            Timeout = ReadTime(mapping, "timeout", defaults.Timeout),
            Interval = ReadTime(mapping, "interval", defaults.Interval),
            Commands = [.. entries.Select(ReadCommand)],
        };
        mapping.Finish();
        return heuristics;
    }

    private KeyValuePair<string, string> ReadCommand(YamlEntry entry)
    {
        if (Names.Check(entry.Key.Value, "heuristic's name") is { } nameError)
            ReportError(entry.Key, Codes.BadName, nameError);
        var line = values.Scalar(entry.Value, $"'{entry.Key.Value}'")?.Value;
        if (line is not null && (line.Trim() == "" || line.Length > MaxCommandLength || line.Any(char.IsControl)))
            ReportError(entry.Value, Codes.OutOfBounds, $"a command is one line of 1 to {MaxCommandLength} characters");
        return KeyValuePair.Create(entry.Key.Value, line ?? "");
    }

    /// <summary>
    /// Reads the name of the node that wins a tie. If <paramref name="isOnlyValue"/>, the value is not one of several,
    /// and may also be <c>lowest</c> or <c>highest</c>.
    /// </summary>
    private string ReadTieBreaker(YamlNode? node, string key, bool isOnlyValue)
    {
        string[] keywords = isOnlyValue ? [WitnessOptions.Lowest, WitnessOptions.Highest] : [];
        var choices = keywords.Concat(members.Select(each => each.Name));
        // Node names may be spelt in several ways. Replace the name by its spelling in the list of nodes.
        if (node is YamlScalar scalar) node = scalar with { Value = NodeName.AsIn(choices, scalar.Value) };
        return values.Word(node, $"'{key}'", WitnessOptions.Lowest, [.. choices.Select(word => (word, word))]);
    }

    /// <summary>Reads either a single value or a list of distinct values.</summary>
    private List<YamlScalar> ReadOneOrMore(YamlNode node, string key, int maxCount)
    {
        var itemNodes = node is YamlSequence list ? list.Items : [node];
        var items = itemNodes.Select(each => values.Scalar(each, $"'{key}'")).OfType<YamlScalar>().ToList();
        var hasDuplicates = items.DistinctBy(each => each.Value).Count() < items.Count;
        if (itemNodes.Count == 0 || itemNodes.Count > maxCount || hasDuplicates)
            ReportError(node, Codes.OutOfBounds, $"'{key}' takes 1 to {maxCount} values, each once");
        return items;
    }

    private TimeSpan ReadTime(MappingReader mapping, string key, TimeSpan otherwise)
    {
        if (mapping.Get(key) is not { } node) return otherwise;
        var time = values.Time(node, $"'{key}'", otherwise);
        if (time < TimeSpan.FromMilliseconds(100) || time > TimeSpan.FromHours(1))
            ReportError(node, Codes.OutOfBounds, $"'{key}' must be from 100ms to 1h");
        return time;
    }

    private void ReportError(YamlNode node, string code, string message) =>
        values.Diagnostics.Error(node.Place, code, message);
}
