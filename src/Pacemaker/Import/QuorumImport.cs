using System.Globalization;
using System.Text.RegularExpressions;
using Ocf.Configuration;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates the <c>quorum</c> section of corosync.conf, following votequorum(5) and corosync-qdevice(8).
/// <see cref="ImportLedger"/> reports each key that is not consumed here.
/// </summary>
/// <remarks>
/// To "consume" a key is to read it and mark it as handled. The quorum device is configured in the subsections
/// <c>device</c>, <c>net</c> and <c>heuristics</c>, and becomes an arbiter in Ocf. Its algorithm is <c>ffsplit</c>
/// (fifty-fifty split) or <c>lms</c> (last man standing).
/// </remarks>
/// <param name="file">The corosync.conf.</param>
/// <param name="members">The members. The nodes of Corosync's node list come first, in its order.</param>
/// <param name="ledger">Receives the remarks.</param>
internal sealed partial class QuorumImport(
    CorosyncFile file, IReadOnlyList<NodeConfiguration> members, ImportLedger ledger)
{
    private readonly CorosyncSection _quorum = GetSectionOrEmpty(file, "quorum");
    private readonly CorosyncSection _device = GetSectionOrEmpty(file, "device");
    private readonly CorosyncSection _net = GetSectionOrEmpty(file, "net");
    private readonly CorosyncSection _heuristics = GetSectionOrEmpty(file, "heuristics");

    /// <summary>The nodes of Corosync's node list, each with its <c>nodeid</c>, or null if it has none.</summary>
    private readonly (long? Id, string Name)[] _listedNodes =
        [.. file.Nodes.Zip(members, (section, node) => (ParseNumber(section["nodeid"]), node.Name))];

    private int TotalVotes => members.Sum(node => node.Votes);

    public QuorumOptions Translate()
    {
        var tieBreaker = ImportAutoTieBreaker();
        var lastManStanding = ImportLastManStanding();
        var device = ImportDevice(isDisabled: tieBreaker is not null || lastManStanding is not null);
        var twoNode = ConsumeFlag("two_node");
        var hasOtherTieBreaker = tieBreaker is not null || device is not null;
        if (twoNode && (members.Count != 2 || hasOtherTieBreaker))
        {
            OmitIfSet(
                _quorum, "two_node", members.Count == 2 ? "the tie-breaker takes its place" : "it needs two nodes");
            twoNode = false;
        }

        if (twoNode && lastManStanding is not null)
            OmitIfSet(_quorum, "last_man_standing", "two_node lets one node continue");
        OmitUnlessSupported(
            _quorum, "expected_votes", $"Ocf expects the {TotalVotes} votes of the nodes", $"{TotalVotes}");
        OmitUnlessSupported(_quorum, "allow_downscale", "remove a node from the file, or use last-man-standing", "0");
        OmitUnlessSupported(_quorum, "expected_votes_tracking", "Ocf always stores the votes", "0", "1");
        OmitUnlessSupported(_quorum, "provider", "Ocf always counts votes", "corosync_votequorum");
        // In Corosync, two_node turns wait_for_all on unless that is set explicitly.
        var waitForAll = _quorum["wait_for_all"] is null ? twoNode : ConsumeFlag("wait_for_all");
        return QuorumOptions.Exactly(twoNode, waitForAll) with
        {
            AutoTieBreaker = tieBreaker,
            LastManStanding = twoNode ? null : lastManStanding,
            Device = device,
        };
    }

    private static CorosyncSection GetSectionOrEmpty(CorosyncFile file, string name) =>
        file.FindSection(name) ?? new(file.Name, name, Line: 0);

    private static long? ParseNumber(string? text) =>
        uint.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>
    /// Requotes a heuristics command for a shell. Corosync interprets only backslashes and double quotes, whereas Ocf
    /// passes the line to a shell.
    /// </summary>
    public static string RequoteForShell(string line)
    {
        var words = CommandWordPattern().Matches(line)
            .Select(word => string.Concat(word.Groups["c"].Captures.Select(each => each.Value)));
        return string.Join(' ', words.Select(QuoteIfNeeded));
    }

    private static string QuoteIfNeeded(string word)
    {
        var isSafe = word != "" && word.All(each => char.IsAsciiLetterOrDigit(each) || "/._-:,@+".Contains(each));
        return isSafe ? word : $"'{word.Replace("'", @"'\''")}'";
    }

    private AutoTieBreakerOptions? ImportAutoTieBreaker()
    {
        const string Key = "auto_tie_breaker_node";
        if (ConsumeFlag("auto_tie_breaker")) return new AutoTieBreakerOptions(ImportPreferredNodes(_quorum, Key));
        OmitIfSet(_quorum, Key, "auto_tie_breaker is off");
        return null;
    }

    private LastManStandingOptions? ImportLastManStanding()
    {
        const string Key = "last_man_standing_window";
        if (ConsumeFlag("last_man_standing"))
            return new(ConsumeMilliseconds(_quorum, Key, LastManStandingOptions.Default.Window));
        OmitIfSet(_quorum, Key, "last_man_standing is off");
        return null;
    }

    /// <summary>
    /// Translates the quorum device. Returns null if there is none, or if <paramref name="isDisabled"/> says that
    /// another option overrides it.
    /// </summary>
    private QuorumDeviceOptions? ImportDevice(bool isDisabled)
    {
        if (isDisabled || _device.Consume("model") != "net" || _net.Consume("host") is not { } host)
        {
            foreach (var section in new[] { _device, _net, _heuristics })
            foreach (var key in section.Values.Keys)
                OmitIfSet(section, key, isDisabled
                    ? "auto_tie_breaker and last_man_standing disable the device, in Corosync too"
                    : "a device needs the model net and a host");
            return null;
        }

        AddRemark(_net, "host", $"Ocf cannot use corosync-qnetd: run 'ocf arbiter run' on {host}, let it admit this "
            + "cluster, and replace the zeros of 'fingerprint'");
        var isLms = _net["algorithm"] is "lms" or "2nodelms";
        OmitUnlessSupported(_net, "algorithm", "ffsplit takes its place", "ffsplit", "lms", "2nodelms");
        // Only the number of votes that goes with the algorithm is supported.
        var impliedVotes = isLms ? TotalVotes - 1 : 1;
        OmitUnlessSupported(_device, "votes", "the algorithm alone says what the arbiter decides", $"{impliedVotes}");
        OmitUnlessSupported(_net, "tls", "the arbiter always uses TLS", "on", "required");
        OmitUnlessSupported(
            _net, "keep_active_partition_tie_breaker", "the arbiter always prefers that partition", "on");
        OmitIfSet(_net, "port", $"it is that of corosync-qnetd; the arbiter listens on {ArbiterAddress.DefaultPort}");
        OmitIfSet(_net, "connect_timeout", "the device's 'timeout' covers connecting");
        foreach (var section in new[] { _device, _heuristics })
            OmitIfSet(section, "sync_timeout", "'timeout' applies to changes of membership too");
        var timeout = ConsumeMilliseconds(_device, "timeout", WitnessOptions.DefaultTimeout);

        // The arbiter's certificate is not known yet, so its fingerprint is a placeholder of 64 zeros.
        return new QuorumDeviceOptions(
            new ArbiterAddress(host, Fingerprint: new string('0', 64)),
            isLms ? DeviceAlgorithm.Lms : DeviceAlgorithm.FfSplit)
        {
            TieBreaker = ImportPreferredNodes(_net, "tie_breaker")[0],
            Timeout = timeout,
            Heuristics = ImportHeuristics(timeout),
        };
    }

    private HeuristicsOptions ImportHeuristics(TimeSpan deviceTimeout)
    {
        var commands = new List<KeyValuePair<string, string>>();
        foreach (var key in _heuristics.Values.Keys.Where(key => key.StartsWith("exec_", StringComparison.Ordinal)))
            commands.Add(new(
                NameSanitizer.Sanitize(key["exec_".Length..].ToLowerInvariant()),
                RequoteForShell(_heuristics.Consume(key) ?? "")));
        if (commands.Count == 0)
        {
            foreach (var key in _heuristics.Values.Keys) OmitIfSet(_heuristics, key, "there is no command");
            return new HeuristicsOptions();
        }

        OmitUnlessSupported(_heuristics, "mode", "it is on, sync or off", "on", "sync", "off");
        return new HeuristicsOptions
        {
            Mode = _heuristics["mode"] switch
            {
                "on" => HeuristicsMode.On,
                "sync" => HeuristicsMode.Sync,
                _ => HeuristicsMode.Off,
            },
            // These defaults are those of corosync-qdevice.
            Timeout = ConsumeMilliseconds(_heuristics, "timeout", deviceTimeout / 2),
            Interval = ConsumeMilliseconds(_heuristics, "interval", deviceTimeout * 3),
            Commands = commands,
        };
    }

    /// <summary>
    /// Translates the preferred nodes of a tie-breaker. Ocf numbers nodes in list order, so 'lowest' or 'highest'
    /// becomes a list of names if the Corosync ids are in another order.
    /// </summary>
    private string[] ImportPreferredNodes(CorosyncSection section, string key)
    {
        var text = section.Consume(key) ?? WitnessOptions.Lowest;
        if (text is WitnessOptions.Lowest or WitnessOptions.Highest)
        {
            var byId = _listedNodes.OrderBy(node => node.Id);
            var areIdsInListOrder = byId.SequenceEqual(_listedNodes);
            if (areIdsInListOrder) return [text];
            var mostPreferredFirst = text == WitnessOptions.Lowest ? byId : byId.Reverse();
            return [.. mostPreferredFirst.Select(node => node.Name)];
        }

        // Otherwise the value is a list of node ids. For an unknown id, Find returns a pair whose name is null.
        var names = new List<string>();
        foreach (var id in text.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries).Distinct())
            if (Array.Find(_listedNodes, node => $"{node.Id}" == id).Name is { } name) names.Add(name);
            else AddRemark(section, key, $"'{id}' in {key} is left out: no node has that nodeid");
        return [.. names.DefaultIfEmpty(WitnessOptions.Lowest)];
    }

    private bool ConsumeFlag(string key)
    {
        OmitUnlessSupported(_quorum, key, "it is 0 or 1", "0", "1");
        return _quorum[key] == "1";
    }

    private TimeSpan ConsumeMilliseconds(CorosyncSection section, string key, TimeSpan defaultValue)
    {
        if (ParseNumber(section.Consume(key)) is { } number) return TimeSpan.FromMilliseconds(number);
        OmitIfSet(section, key, "it is no number of milliseconds");
        return defaultValue;
    }

    /// <summary>Consumes a key, and reports it as left out unless it has one of the supported values.</summary>
    private void OmitUnlessSupported(
        CorosyncSection section, string key, string reason, params string[] supportedValues)
    {
        if (section.Consume(key) is { } value && !supportedValues.Contains(value)) OmitIfSet(section, key, reason);
    }

    /// <summary>Consumes a key, and reports it as left out if it is set.</summary>
    private void OmitIfSet(CorosyncSection section, string key, string reason)
    {
        if (section.Consume(key) is not null)
            AddRemark(section, key, $"{key} of '{section.Name}' is left out: {reason}");
    }

    private void AddRemark(CorosyncSection section, string key, string message) =>
        ledger.AddRemark(section, key, ImportImpact.Quorum, message);

    /// <summary>
    /// Matches one word of a command as Corosync splits it. The group <c>c</c> captures the word's characters, without
    /// quotes and escaping backslashes.
    /// </summary>
    [GeneratedRegex("""(?:\\(?<c>.)|"(?>\\(?<c>["\\])|(?<c>[^"]))*"|(?<c>\S))+""")]
    private static partial Regex CommandWordPattern();
}
