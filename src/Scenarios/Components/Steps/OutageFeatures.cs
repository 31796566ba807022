namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that add long or correlated faults. The swarm's own faults are mostly short and independent, so
/// they rarely make a node miss much, or hit the other nodes just when it returns.
/// </summary>
/// <remarks>
/// Each feature is drawn for one in <c>OneIn</c> of the generated scenarios that it <c>Fits</c>, and adds steps,
/// written in YAML, to the scenario's draft. <c>IsLate</c> adds it after the other features, and <c>Excludes</c> names
/// the features with which it is never combined. <c>ChooseOneOf</c> draws at random, so an item listed twice is twice
/// as likely.
/// </remarks>
internal static class OutageFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        new("an outage", OneIn: 5, AddOutage)
        {
            IsLate = true, Fits = draft => draft.Members.Length > 1, Excludes = ["failover without fencing"],
        },
        // Only for two members. In a larger cluster the swarm may replace a disk too, and the two lost disks could
        // then be those of a majority.
        new("a replaced disk", OneIn: 8, AddDiskReplacement)
        {
            IsLate = true,
            Fits = draft => draft.IsTwoNode || HasTwoEqualMembersAndQuorumRule(draft),
            Excludes =
            [
                "failover without fencing", "a node that never starts", "unequal votes", "watchdogs",
                "unreliable switches", "a removed node", "a node stays degraded", "mixed kinds of fencing",
            ],
        },
        new("out of memory", OneIn: 10, AddOutOfMemory) { IsLate = true, Excludes = ["failover without fencing"] },
        DisasterFeatures.CreateDisaster(
            "a primary that restarts without its address", oneIn: 8,
            draft => draft.Members.Length > 1 && draft.HasResource("vip"), AddRestartOfPrimary),
        new("slow monitors of clones", OneIn: 5, AddSlowMonitors) { IsLate = true },
    ];

    private static bool HasTwoEqualMembersAndQuorumRule(ScenarioDraft draft) =>
        QuorumRuleFeatures.HasRule(draft) && draft.Members is [_, _]
        // An empty setting means that the node has the default number of votes.
        && draft.Members.All(node => draft.GetNodeSetting(node, "votes") == "");

    /// <summary>
    /// Chooses a member, preferring the first, which breaks ties and is the likeliest coordinator and primary.
    /// </summary>
    private static string DrawVictim(ScenarioDraft draft) =>
        draft.ChooseOneOf(draft.Members[0], draft.ChooseOneOf(draft.Members));

    private static void FailPowerSwitches(ScenarioDraft draft, string timing)
    {
        foreach (var device in draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>())
            if (device.TextOf("agent") == "sim:power-switch")
                draft.AddStep($"{timing}, fail-device: {{device: {device.TextOf("id")}}}");
    }

    /// <summary>
    /// Replaces a node's disk early in the run, so that the node is back while clients are still working, even if it is
    /// fenced.
    /// </summary>
    private static void AddDiskReplacement(ScenarioDraft draft)
    {
        var node = DrawVictim(draft);
        draft.AddStep($"at: 2s..10s, disk: {{node: {node}, how: replaced, takes: 2s}}");
        draft.AddStep($"at: 15s, power-on: {node}");
    }


    /// <summary>
    /// Unplugs one node for a long time. Its disk, the other nodes' links or the power switches may fail meanwhile, and
    /// the other nodes may restart just as it returns.
    /// </summary>
    private static void AddOutage(ScenarioDraft draft)
    {
        var node = DrawVictim(draft);
        var otherNodesYaml = $"[{string.Join(", ", draft.Members.Where(each => each != node))}]";
        var (beginSecond, endSecond) = draft.ChooseOneOf("long", "short") == "long" ? (10, 34) : (16, 24);
        var timing = $"at: {beginSecond}s, for: {endSecond - beginSecond}s";
        draft.AddStep($"{timing}, unplug: {node}");
        if (draft.ChooseOneOf("works", "works", "stalls") == "stalls")
            draft.AddStep(
                $"at: {beginSecond - 3}s..{beginSecond}s, for: {endSecond - beginSecond}s, disk: {{node: {node}, "
                + $"how: stall}}");
        switch (draft.ChooseOneOf("alone", "cascade", "devices"))
        {
            case "cascade":
                draft.AddStep($"at: {beginSecond + 2}s..{beginSecond + 8}s, for: 5s..15s, unplug: {otherNodesYaml}");
                break;
            case "devices":
                FailPowerSwitches(draft, timing);
                break;
        }

        draft.AddStep($"at: {endSecond}s, power-on: {node}");
        var faultOnOthers = draft.ChooseOneOf("", "kill", "crash");
        if (faultOnOthers != "")
            draft.AddStep($"at: {endSecond - 1}s, {faultOnOthers}: {{node: {otherNodesYaml}, down-for: 1s..5s}}");
    }

    /// <summary>
    /// Kills a node's daemon together with its non-clone resources. The daemon restarts before the node is fenced.
    /// </summary>
    private static void AddOutOfMemory(ScenarioDraft draft)
    {
        var node = DrawVictim(draft);
        var at = draft.ChooseOneOf("5s", "12s", "25s");
        draft.AddStep($"at: {at}, kill: {{node: {node}, down-for: 100ms..1s}}");
        foreach (var resource in draft.Cluster.ItemsOf("resources").OfType<YamlMapping>())
            if (resource.Find("agent") is not null && resource.Find("clone") is null)
                draft.AddStep($"at: {at}, fail-resource: {{id: {resource.TextOf("id")}, how: die, node: {node}}}");
    }

    /// <summary>
    /// Kills the daemon on the primary of the database <c>db</c>, and the primary's IP address <c>vip</c>. This happens
    /// late, once the cluster has settled, because invariant L5 (no-needless-demotion) accepts most demotions until
    /// then. The power switches fail, so the node is back before it can be fenced. The probe of <c>db</c> is slowed, so
    /// that the node has rejoined before it reports a promotion score that could keep the primary in place.
    /// </summary>
    private static void AddRestartOfPrimary(ScenarioDraft draft)
    {
        FailPowerSwitches(draft, "at: 160s, for: 5s");
        draft.AddStep("at: 159s, for: 8s, fail-resource: {id: db, node: all, action: monitor, how: slow, takes: 1s}");
        draft.AddStep("at: 160s, fail-resource: {id: vip, how: die}");
        draft.AddStep("at: 160100ms, kill: {node: primary(db), down-for: 100ms..1s}");
    }

    /// <summary>
    /// Slows down the monitors of clones, so that other actions wait behind them while the cluster may change.
    /// </summary>
    private static void AddSlowMonitors(ScenarioDraft draft)
    {
        var monitored = draft.Cluster.ItemsOf("resources").OfType<YamlMapping>()
            .Where(each => each.Find("monitor") is not null && each.Find("clone") is not null);
        foreach (var resource in monitored)
            draft.AddStep(
                "at: 4s..10s, for: 30s, "
                + $"fail-resource: {{id: {resource.TextOf("id")}, action: monitor, how: slow, takes: 3s..12s}}");
    }
}
