using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads the <c>quorum</c> section, and rejects combinations of rules that contradict each other.</summary>
/// <param name="members">The nodes that are not remote.</param>
/// <param name="isReal">False for a simulated cluster, whose arbiter needs no fingerprint.</param>
internal sealed class QuorumReader(ValueReader values, IReadOnlyList<NodeEntry> members, bool isReal)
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
        var flag = quorum.Get("two-node");
        var twoNode = values.Flag(flag, "'two-node'", otherwise: false);
        var waitForAll = values.Flag(quorum.Get("wait-for-all"), "'wait-for-all'", twoNode);
        if (twoNode && flag is not null && (members.Count != 2 || members.Any(each => each.Votes != 1)))
            Error(flag, Codes.BadCluster,
                $"'two-node' needs exactly two nodes with one vote each; there are {members.Count}");
        var options = QuorumOptions.Exactly(twoNode, waitForAll) with
        {
            AutoTieBreaker = ReadAutoTieBreaker(quorum),
            LastManStanding = ReadLastManStanding(quorum),
            Device = ReadDevice(quorum.Get("device")),
            Disk = ReadDisk(quorum.Get("disk")),
        };
        quorum.MarkUnsupported("expected-votes", "allow-downscale");
        quorum.Finish();
        if (ConflictIn(options) is var (key, reason))
            Error(quorum.Get(key) ?? quorum.Mapping, Codes.Contradiction, $"'{key}' {reason}");
        return options;
    }

    /// <summary>Returns the first conflict between rules, as the key to report and the rest of the message.</summary>
    private (string Key, string Reason)? ConflictIn(QuorumOptions options)
    {
        var witness = options.Device is null ? "'disk'" : "'device'";
        var ruleWithoutWitness = options.AutoTieBreaker is null ? "'last-man-standing'" : "'auto-tie-breaker'";
        var rule = options.Witness is not null ? witness : ruleWithoutWitness;
        return options switch
        {
            { TwoNode: true, HasRules: true } => ("two-node",
                $"gives quorum to both nodes of a split pair, whatever {rule} decides; remove one of the two"),
            { Device: not null, Disk: not null } =>
                ("disk", "and 'device' could each choose another half; remove one of the two"),
            { Witness: not null, AutoTieBreaker: not null } => ("auto-tie-breaker",
                $"and {witness} could each choose another half; remove it, and set 'tie-breaker' under {witness}"),
            { Witness: not null, LastManStanding: not null } => ("last-man-standing",
                $"changes the votes that {witness} counts on; remove one of the two, or use only a 'device' with "
                + "'algorithm: lms'"),
            { LastManStanding: not null } when members.FirstOrDefault(each => each.Votes > 1) is { } heavy =>
                ("last-man-standing", $"counts nodes, but {heavy.Name} has {heavy.Votes} votes; give it one"),
            _ => null,
        };
    }

    /// <summary>
    /// Returns whether a rule is enabled. Reports an error if the rule's parameter is given without the rule, because
    /// it would have no effect.
    /// </summary>
    private bool IsOn(MappingReader quorum, string rule, string parameter, out YamlNode? given)
    {
        var isOn = values.Flag(quorum.Get(rule), $"'{rule}'", otherwise: false);
        given = quorum.Get(parameter);
        if (given is not null && !isOn)
            Error(given, Codes.Contradiction, $"'{parameter}' needs '{rule}: true'; add that, or remove it");
        return isOn;
    }

    private AutoTieBreakerOptions? ReadAutoTieBreaker(MappingReader quorum)
    {
        const string Key = "auto-tie-breaker-node";
        if (!IsOn(quorum, "auto-tie-breaker", Key, out var given)) return null;
        if (given is null) return AutoTieBreakerOptions.Lowest;
        var items = OneOrMore(given, Key, members.Count);
        return new AutoTieBreakerOptions([.. items.Select(each => ReadTieBreaker(each, Key, items.Count == 1))]);
    }

    private LastManStandingOptions? ReadLastManStanding(MappingReader quorum) =>
        IsOn(quorum, "last-man-standing", "last-man-standing-window", out _)
            ? new(ReadTime(quorum, "last-man-standing-window", LastManStandingOptions.Default.Window))
            : null;

    private QuorumDeviceOptions? ReadDevice(YamlNode? node)
    {
        if (values.Mapping(node, "'device'") is not { } device) return null;
        var algorithm = values.Word(
            device.Get("algorithm"), "'algorithm'", DeviceAlgorithm.FfSplit,
            ("ffsplit", DeviceAlgorithm.FfSplit), ("lms", DeviceAlgorithm.Lms));
        return ReadWitness(device, new QuorumDeviceOptions(ArbiterText.Read(values, device, isReal), algorithm));
    }

    private QuorumDiskOptions? ReadDisk(YamlNode? node)
    {
        if (values.Mapping(node, "'disk'") is not { } disk) return null;
        var paths = disk.Require("device") is { } given ? OneOrMore(given, "device", QuorumDiskOptions.MaxDevices) : [];
        foreach (var path in paths.Where(each => !each.Value.StartsWith('/') || each.Value.Any(char.IsControl)))
            Error(path, Codes.BadName, "a quorum disk is an absolute path, such as /dev/disk/by-id/wwn-0x6001");
        return ReadWitness(disk, new QuorumDiskOptions([.. paths.Select(each => each.Value)]));
    }

    /// <summary>Adds the settings that an arbiter and a quorum disk have in common.</summary>
    private T ReadWitness<T>(MappingReader given, T witness)
        where T : WitnessOptions
    {
        witness = witness with
        {
            TieBreaker = ReadTieBreaker(given.Get("tie-breaker"), "tie-breaker", isAlone: true),
            Timeout = ReadTime(given, "timeout", witness.Timeout),
            Heuristics = ReadHeuristics(given.Get("heuristics")),
        };
        given.Finish();
        return witness;
    }

    private HeuristicsOptions ReadHeuristics(YamlNode? node)
    {
        var defaults = new HeuristicsOptions();
        if (values.Mapping(node, "'heuristics'") is not { } given) return defaults;
        var mode = values.Word(
            given.Get("mode"), "'mode'", HeuristicsMode.On,
            ("on", HeuristicsMode.On), ("sync", HeuristicsMode.Sync), ("off", HeuristicsMode.Off));
        var entries = values.Mapping(given.Get("exec"), "'exec'")?.Mapping.Entries ?? [];
        if (entries.Count > MaxHeuristics || (entries.Count == 0 && mode != HeuristicsMode.Off))
            Error(given.Mapping, Codes.OutOfBounds,
                $"'heuristics' needs 1 to {MaxHeuristics} commands, as in 'exec: {{router: /bin/ping -c1 10.0.0.1}}'");
        var heuristics = new HeuristicsOptions(mode)
        {
            Timeout = ReadTime(given, "timeout", defaults.Timeout),
            Interval = ReadTime(given, "interval", defaults.Interval),
            Commands = [.. entries.Select(ReadCommand)],
        };
        given.Finish();
        return heuristics;
    }

    private KeyValuePair<string, string> ReadCommand(YamlEntry entry)
    {
        if (Names.Check(entry.Key.Value, "heuristic's name") is { } wrong) Error(entry.Key, Codes.BadName, wrong);
        var line = values.Scalar(entry.Value, $"'{entry.Key.Value}'")?.Value;
        if (line is not null && (line.Trim() == "" || line.Length > MaxCommandLength || line.Any(char.IsControl)))
            Error(entry.Value, Codes.OutOfBounds, $"a command is one line of 1 to {MaxCommandLength} characters");
        return KeyValuePair.Create(entry.Key.Value, line ?? "");
    }

    /// <summary>
    /// Reads the name of the node that wins a tie. If <paramref name="isAlone"/>, the value is not one of several, and
    /// may also be <c>lowest</c> or <c>highest</c>.
    /// </summary>
    private string ReadTieBreaker(YamlNode? node, string key, bool isAlone)
    {
        string[] ends = isAlone ? [WitnessOptions.Lowest, WitnessOptions.Highest] : [];
        var words = ends.Concat(members.Select(each => each.Name));
        if (node is YamlScalar given) node = given with { Value = NodeName.AsIn(words, given.Value) };
        return values.Word(node, $"'{key}'", WitnessOptions.Lowest, [.. words.Select(word => (word, word))]);
    }

    /// <summary>Reads either a single value or a list of distinct values.</summary>
    private List<YamlScalar> OneOrMore(YamlNode node, string key, int most)
    {
        var given = node is YamlSequence list ? list.Items : [node];
        var items = given.Select(each => values.Scalar(each, $"'{key}'")).OfType<YamlScalar>().ToList();
        if (given.Count == 0 || given.Count > most || items.DistinctBy(each => each.Value).Count() < items.Count)
            Error(node, Codes.OutOfBounds, $"'{key}' takes 1 to {most} values, each once");
        return items;
    }

    private TimeSpan ReadTime(MappingReader given, string key, TimeSpan otherwise)
    {
        if (given.Get(key) is not { } node) return otherwise;
        var time = values.Time(node, $"'{key}'", otherwise);
        if (time < TimeSpan.FromMilliseconds(100) || time > TimeSpan.FromHours(1))
            Error(node, Codes.OutOfBounds, $"'{key}' must be from 100ms to 1h");
        return time;
    }

    private void Error(YamlNode node, string code, string text) => values.Diagnostics.Error(node.Place, code, text);
}
