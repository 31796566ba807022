namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that add tie-breakers and other quorum rules, and the faults that target those rules.
/// </summary>
/// <remarks>
/// Each feature is drawn for one in <c>OneIn</c> scenarios that it fits, and is never combined with the features that
/// it excludes by name. Steps from 120 s on run after the swarm's random faults. <c>ChooseOneOf</c> draws at random, so
/// an item that is listed twice is twice as likely.
/// </remarks>
internal static class QuorumRuleFeatures
{
    private static readonly string[] FeaturesIncompatibleWithRules =
        [.. Feature.PairFeatureNames, "an upgrade", "an upgrade by clean restarts"];

    private static readonly string[] ZoneFeatures =
        ["zones", "quorum scopes", "a site is cut off", "a change of zones", "a change of scope"];

    // The features that decide how a run ends.
    private static readonly string[] FinalFaultFeatures =
    [
        "a lost majority", "a restore", "failover without fencing", "a node stays degraded", "a core returns",
        "a last split", "successive losses",
    ];

    // Each rule becomes a feature of the same name. The algorithms of an arbiter are named as in Corosync: ffsplit is
    // "fifty-fifty split", and lms is "last man standing".
    private static readonly Rule[] Rules =
    [
        new("last-man-standing", OneIn: 5, DrawLastManStanding, [.. ZoneFeatures, "unequal votes", "a replaced disk"],
            SuitsLastManStanding),
        new("auto-tie-breaker", OneIn: 15, DrawAutoTieBreaker, Excludes: [], _ => true),
        new("an arbiter with ffsplit", OneIn: 14, draft => DrawArbiter(draft, "ffsplit"), Excludes: [], _ => true),
        new("an arbiter with lms", OneIn: 15, draft => DrawArbiter(draft, "lms"), ZoneFeatures, draft =>
            !HasZones(draft)),
        new("a quorum disk", OneIn: 14, DrawQuorumDisk, Excludes: [], _ => true),
    ];

    public static IReadOnlyList<Feature> All { get; } =
    [
        .. Rules.Select(
            rule => new Feature(rule.Name, rule.OneIn, draft => draft.Set("quorum", FormatQuorumSection(draft, rule)))
            {
                Fits = draft => draft.Members.Length > 1 && rule.Fits(draft),
                Excludes = [.. FeaturesIncompatibleWithRules, .. rule.Excludes, .. Rules.Select(each => each.Name)],
            }),
        new("an added quorum rule", OneIn: 25, AddRuleChange)
        {
            IsLate = true,
            Fits = draft => draft.Members.Length > 1,
            Excludes = [.. Rules.Select(each => each.Name)],
        },
        CreateRuleFault("a change of quorum rules", oneIn: 4, AddRuleChange),
        CreateRuleFault("alternating halves", oneIn: 3, AddAlternatingHalves, "failover without fencing"),
        CreateRuleFault("a last split", oneIn: 4, AddLastSplit, FinalFaultFeatures),
        CreateRuleFault("successive losses", oneIn: 4, AddSuccessiveLosses, FinalFaultFeatures),
        CreateWitnessFault("a replaced witness", oneIn: 4, AddNewWitness),
        CreateWitnessFault("a change of witness after a loss", oneIn: 3, AddChangeOfWitness),
        CreateWitnessFault("a reinstalled cluster", oneIn: 5, AddReinstallation),
        CreateWitnessFault("a copy at the witness", oneIn: 4, AddClusterCopy, "an arbitrated ticket"),
        CreateRuleFault("a planned reboot of each half", oneIn: 4, AddReboots),
    ];

    /// <summary>Whether the draft has a quorum rule. The rules are the first entries of <see cref="All"/>.</summary>
    public static bool HasRule(ScenarioDraft draft) => All.Take(Rules.Length).Any(draft.Has);

    /// <summary>Creates a feature whose faults apply only to a draft that has a quorum rule.</summary>
    private static Feature CreateRuleFault(
        string name, int oneIn, Action<ScenarioDraft> add, params string[] excludes) =>
        new(name, oneIn, add)
        {
            IsLate = true,
            Fits = draft => HasRule(draft) && draft.MayChooseFaults,
            Excludes = [.. FeaturesIncompatibleWithRules, "an added quorum rule", .. excludes],
        };

    /// <summary>Creates a feature whose faults apply only to a draft that has an arbiter or a quorum disk.</summary>
    private static Feature CreateWitnessFault(
        string name, int oneIn, Action<ScenarioDraft> add, params string[] excludes) =>
        CreateRuleFault(name, oneIn, add,
            [.. FinalFaultFeatures, .. SwarmEndings.All, "a change of quorum rules", .. excludes]) with
        {
            Fits = draft => draft.MayChooseFaults && HasRule(draft) && FindWitnessSection(draft) is not null,
        };

    private static YamlMapping? FindWitnessSection(ScenarioDraft draft) =>
        draft.Cluster.Find("quorum") is YamlMapping quorum
            ? (quorum.Find("device") ?? quorum.Find("disk")) as YamlMapping
            : null;

    private static bool HasZones(ScenarioDraft draft) => draft.GetNodeSetting(draft.Members[0], "zone") != "";

    /// <summary>
    /// Returns whether the cluster suits <c>last-man-standing</c>: it has more than two members, no zones, and no
    /// member with more than the default single vote.
    /// </summary>
    private static bool SuitsLastManStanding(ScenarioDraft draft) => draft.Members.Length > 2 && !HasZones(draft)
        // The setting is empty for the default of one vote.
        && draft.Members.All(node => draft.GetNodeSetting(node, "votes") is "" or "0");

    /// <summary>Draws a <c>quorum</c> section for the rule, and keeps the draft's <c>wait-for-all</c>.</summary>
    private static string FormatQuorumSection(ScenarioDraft draft, Rule rule) =>
        "{" + rule.DrawKeys(draft)
        + (draft.GetSetting("quorum", "wait-for-all") == "true" ? ", wait-for-all: true" : "") + "}";

    private static string DrawAutoTieBreaker(ScenarioDraft draft) => "auto-tie-breaker: true, auto-tie-breaker-node: "
        + draft.ChooseOneOf("lowest", "highest", $"[{string.Join(", ", ShuffleMembers(draft).Take(2))}]");

    private static string DrawLastManStanding(ScenarioDraft draft) =>
        $"last-man-standing: true, last-man-standing-window: {draft.ChooseOneOf("200ms", "2s", "10s")}"
        + draft.ChooseOneOf("", $", {DrawAutoTieBreaker(draft)}");

    private static string DrawArbiter(ScenarioDraft draft, string algorithm) =>
        $"device: {{host: {draft.ChooseOneOf("judge", "judge", "umpire")}, algorithm: {algorithm}, "
        + $"{DrawWitnessOptions(draft)}}}";

    private static string DrawQuorumDisk(ScenarioDraft draft) =>
        $"disk: {{device: {draft.ChooseOneOf("/dev/qa", "/dev/qb", "[/dev/qa, /dev/qb, /dev/qc]")}, "
        + $"{DrawWitnessOptions(draft)}}}";

    private static string DrawWitnessOptions(ScenarioDraft draft) =>
        $"tie-breaker: {draft.ChooseOneOf("lowest", "highest", draft.ChooseOneOf(draft.Members))}, "
        + $"timeout: {draft.ChooseOneOf("2s", "10s")}" + draft.ChooseOneOf(
            "",
            $", heuristics: {{mode: {draft.ChooseOneOf("on", "sync", "off")}, timeout: 1s, interval: 5s, "
            + "exec: {uplink: /bin/true}}");

    /// <summary>
    /// Adds a step that switches to a random quorum rule. A cluster that has a rule may also switch to a plain
    /// majority, or to <c>two-node</c>.
    /// </summary>
    private static void AddRuleChange(ScenarioDraft draft)
    {
        var canBecomePair =
            draft.Members.Length == 2 && draft.Members.All(node => draft.GetNodeSetting(node, "votes") == "")
            && draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>().All(IsFitForPair);
        // "{}" is an empty quorum section, which means a plain majority.
        var drawnRuleSection =
            draft.ChooseOneOf(
                [.. Rules.Where(rule => rule.Fits(draft)).Select(rule => FormatQuorumSection(draft, rule))]);
        var nextQuorumSection = HasRule(draft)
            ? draft.ChooseOneOf(drawnRuleSection, "{}", canBecomePair ? "{two-node: true}" : drawnRuleSection)
            : drawnRuleSection;
        draft.AddStep(
            $"at: 3s..25s, {draft.ChooseOneOf("for: 1s..15s, ", "")}reconfigure: {{quorum: {nextQuorumSection}}}");
    }

    /// <summary>
    /// Returns whether a fence device suits a two-node cluster. It must be reliable, and have the delay that decides a
    /// fencing race: <see cref="FencingGenerator"/> gives node n2 of a pair a delay of 3 s.
    /// </summary>
    private static bool IsFitForPair(YamlMapping device) =>
        device.Find("fails") is null && (device.Find("delay") as YamlMapping)?.TextOf("n2") == "3s";

    /// <summary>
    /// Takes the first half away, so that the second works alone. Then fails the second half at about the time when the
    /// first returns, so that the first may not have received the second's writes.
    /// </summary>
    private static void AddAlternatingHalves(ScenarioDraft draft)
    {
        var (first, second) = DrawHalves(draft);
        draft.AddStep(
            "at: 6s..9s, for: 10s, "
                + draft.ChooseOneOf(FormatPartition(draft, first), $"power-off: {FormatList(first)}"));
        draft.AddStep($"at: 16s..19s, power-on: {FormatList(first)}");
        draft.AddStep("at: 16s..26s, for: 3s..12s, " + draft.ChooseOneOf(
            $"power-off: {FormatList(second)}", $"unplug: {FormatList(second)}",
            FormatPartition(draft, DrawHalves(draft).First)));
        draft.AddStep("at: 38s, power-on: all");
    }

    /// <summary>
    /// Restarts each half in turn during the swarm's faults, so that each must hand over the deciding vote.
    /// </summary>
    private static void AddReboots(ScenarioDraft draft)
    {
        var (first, second) = DrawHalves(draft);
        draft.AddStep($"at: 4s..12s, restart: {{node: {FormatList(first)}, down-for: 1s..8s}}");
        draft.AddStep($"at: 14s..28s, restart: {{node: {FormatList(second)}, down-for: 1s..8s}}");
    }

    /// <summary>
    /// Splits the cluster after it has settled from the swarm's faults. Only then can the checker of L1 (converges)
    /// predict which half must continue.
    /// </summary>
    private static void AddLastSplit(ScenarioDraft draft)
    {
        var half = DrawHalves(draft).First;
        draft.AddStep(
            "at: 140s, " + draft.ChooseOneOf(
                FormatPartition(draft, half), $"power-off: {FormatList(half)}", $"unplug: {FormatList(half)}"));
        var witnessFault = draft.ChooseOneOf("", "", "down", "crash-on-write");
        if (witnessFault != "") draft.AddStep($"at: 140s..143s, for: 1s..5s, fail-witness: {{how: {witnessFault}}}");
    }

    /// <summary>
    /// Wipes the witness and later powers off one half. The other half needs the witness's vote, so the cluster must
    /// have enrolled the empty witness by then, even if one of three quorum disks is dead.
    /// </summary>
    private static void AddNewWitness(ScenarioDraft draft)
    {
        draft.AddStep("at: 120s, power-on: all");
        // Three devices mean three quorum disks, of which the third is failed.
        if (FindWitnessSection(draft)?.ItemsOf("device") is [_, _, YamlScalar third])
            draft.AddStep($"at: 129s, fail-witness: {{name: {third.Value}}}");
        draft.AddStep("at: 130s, fail-witness: {how: wipe}");
        draft.AddStep($"at: 200s, power-off: {FormatList(DrawHalves(draft).First)}");
    }

    /// <summary>
    /// Changes the witness after the loss of a node, and restarts a survivor during the change, when the previous
    /// witness may still be needed.
    /// </summary>
    private static void AddChangeOfWitness(ScenarioDraft draft)
    {
        var nodes = ShuffleMembers(draft);
        var nextWitness = draft.ChooseOneOf("disk: {device: /dev/qd}", "device: {host: referee}");
        draft.AddStep("at: 120s, power-on: all");
        if (nodes.Length > 2) draft.AddStep($"at: 170s, power-off: {nodes[0]}");
        draft.AddStep($"at: 220s, reconfigure: {{quorum: {{{nextWitness}}}}}");
        draft.AddStep(
            $"when: 'at_change({nodes[^1]})', from: 220s, until: 225s, after: 0ms..25ms, "
            + $"kill: {{node: {nodes[^1]}, down-for: 100ms..1s}}");
    }

    /// <summary>
    /// Reinstalls all nodes, and later powers off one half. The new cluster then needs the vote of a witness that still
    /// remembers the previous cluster of the same name.
    /// </summary>
    private static void AddReinstallation(ScenarioDraft draft)
    {
        draft.AddStep("at: 120s, power-on: all");
        draft.AddStep(
            $"at: 160s, disk: {{node: all, how: {draft.ChooseOneOf("replaced", "reinstalled")}, takes: 10s}}");
        draft.AddStep($"at: 250s, power-off: {FormatList(DrawHalves(draft).First)}");
    }

    /// <summary>
    /// Starts a second, copied cluster once the original is calm. The copy asks the witness to vote for its first node.
    /// Then powers off the half of the original that has the first node, so that the other half needs that vote.
    /// </summary>
    private static void AddClusterCopy(ScenarioDraft draft)
    {
        // Only an arbiter has a host. With a quorum disk, the copy is always restored from a backup.
        var copyMethod =
            FindWitnessSection(draft)?.Find("host") is null
                ? "restored"
                : draft.ChooseOneOf("cloned", "cloned", "restored");
        draft.AddStep("at: 120s, power-on: all");
        draft.AddStep($"at: 180s, for: 60s, copy-cluster: {copyMethod}");
        draft.AddStep($"at: 200s..215s, power-off: {FormatList(draft.Members[..(draft.Members.Length / 2)])}");
    }

    /// <summary>
    /// Fails nodes one after another. The nodes that were lost first may then come back without the last survivors.
    /// </summary>
    private static void AddSuccessiveLosses(ScenarioDraft draft)
    {
        var nodes = ShuffleMembers(draft);
        var gapSeconds = draft.ChooseOneOf("slow", "slow", "fast") == "slow" ? 20 : 3;
        var survivorCount = nodes.Length > 2 && draft.ChooseOneOf("one", "two") == "two" ? 2 : 1;
        var lost = nodes[..^survivorCount];
        foreach (var (i, node) in lost.Index())
            draft.AddStep($"at: {140 + i * gapSeconds}s, {draft.ChooseOneOf("power-off", "kill", "leave")}: {node}");
        if (draft.ChooseOneOf("stay", "stay", "return") == "stay") return;
        var endSecond = 140 + lost.Length * gapSeconds;
        // The lost nodes are rebooted while they are cut off from the survivors, so they meet only each other.
        draft.AddStep($"at: {endSecond}s, for: 30s, {FormatPartition(draft, lost)}");
        draft.AddStep($"at: {endSecond}s, power-off: {FormatList(lost)}");
        draft.AddStep($"at: {endSecond + 1}s, power-on: all");
    }

    private static string FormatPartition(ScenarioDraft draft, string[] side) =>
        $"partition: [{FormatList(side)}, {FormatList(draft.Nodes.Except(side))}]";

    private static string FormatList(IEnumerable<string> nodes) => $"[{string.Join(", ", nodes)}]";

    private static (string[] First, string[] Second) DrawHalves(ScenarioDraft draft)
    {
        var nodes = ShuffleMembers(draft);
        return (nodes[..(nodes.Length / 2)], nodes[(nodes.Length / 2)..]);
    }

    private static string[] ShuffleMembers(ScenarioDraft draft)
    {
        var nodes = new List<string>();
        while (nodes.Count < draft.Members.Length) nodes.Add(draft.ChooseOneOf([.. draft.Members.Except(nodes)]));
        return [.. nodes];
    }

    /// <summary>A quorum rule that the swarm can choose.</summary>
    /// <param name="DrawKeys">Generates the rule's keys under <c>quorum</c>.</param>
    private sealed record Rule(
        string Name, int OneIn, Func<ScenarioDraft, string> DrawKeys, string[] Excludes,
        Func<ScenarioDraft, bool> Fits);
}
