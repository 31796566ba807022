using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The fencing features that the swarm can add to a generated cluster. A run that gets no kind of fencing from here
/// keeps its generated power switches.
/// </summary>
/// <remarks>
/// A feature's callback edits the draft, which is the scenario that is being generated. A feature is added to one in
/// <c>OneIn</c> of the runs for which <c>Fits</c> is true, and never together with a feature that its <c>Excludes</c>
/// names. Some of those names, such as "a pair", belong to features in other files. A feature with <c>IsLate</c> is
/// added after the others. A pair is a two-node cluster. After a split its nodes race to fence each other, and a
/// fencing delay decides which one wins.
/// </remarks>
internal static class FencingFeatures
{
    /// <summary>The names of the features that cannot work without fencing.</summary>
    private static readonly string[] FeaturesNeedingFencing =
        ["on-fail", "a ticket", "no-quorum-policy", "remote nodes"];

    /// <summary>The features with which a node can drop out of the view while its resources keep running.</summary>
    private static readonly string[] FeaturesLosingLiveNodes =
    [
        "a restart of all nodes", "an upgrade", "a noisy network", "a pulled cable", "operators' commands",
        "a burst of faults", "a firewall that rejects", "a node that cannot follow a change",
    ];

    /// <summary>The kinds of fencing, of which a run gets at most one. The first must be "no fencing".</summary>
    private static readonly Feature[] FencingKinds =
    [
        new("no fencing", OneIn: 20, draft =>
        {
            // Without fencing most resources could run on two nodes at once, so stop all of them. The two features that
            // use CreateUnfencedFeature start resources again, in setups where that cannot happen.
            draft.SetProperty("stop-all-resources", "true");
            draft.SetProperty("fencing-enabled", "false");
            draft.SetProperty("startup-fencing", "false");
        })
        {
            // A cluster with all kinds of objects has options that may need fencing.
            Fits = draft => !draft.HasAdvancedObjects,
            Excludes = FeaturesNeedingFencing,
        },
        new("storage fencing", OneIn: 8, draft => ReplaceDevices(draft, "id: san, agent: fence_scsi")),
        new("an agent that asks for unfencing", OneIn: 20, draft =>
            ReplaceDevices(draft, "id: lun, agent: 'sim:unfencing'")),
        new("network fencing", OneIn: 16, draft =>
            ReplaceDevices(draft, "id: port, agent: fence_ifmib, cuts: network")),
        new("a poison pill", OneIn: 8, draft =>
            ReplaceDevices(draft, $"id: pill, agent: fence_poison_pill, timeout: {DeviceTimeout(draft)}")),
        new("watchdogs", OneIn: 4, draft =>
            ReplaceDevices(draft, $"id: dog, agent: fence_watchdog, timeout: {DeviceTimeout(draft)}"))
        {
            Fits = draft => !draft.IsTwoNode,
            Excludes = ["a pair"],
        },
        // Not for a pair. Its fencing delay decides a race only if both nodes use the same kind of device.
        new("mixed kinds of fencing", OneIn: 4, MixDeviceKinds)
        {
            Fits = draft => !draft.IsTwoNode,
            Excludes = ["a pair"],
        },
        new("fencing levels", OneIn: 8, draft =>
        {
            ReplaceDevices(draft, [.. "board left right".Split().Select(id => $"id: {id}, agent: 'sim:power-switch'")]);
            draft.Set("fencing-topology", "{all: [board, [left, right]]}");
        }),
        new("a fenced path", OneIn: 16, draft =>
        {
            draft.Add("resources", "id: share, agent: 'ocf:heartbeat:Dummy', meta: {requires: unfencing}");
            ReplaceDevices(
                draft, "id: export, agent: 'sim:storage', resources: [share]", "id: san, agent: 'sim:storage'");
            draft.Set("fencing-topology", "{all: [[export, san]]}");
        }),
        new("fencing by reboot", OneIn: 3, draft =>
        {
            draft.SetOnEach("fencing", "action", "reboot");
            var requires = draft.ChooseOneOf("network", "fencing");
            draft.Add("resources", $"id: strict, agent: 'ocf:heartbeat:Dummy', meta: {{requires: {requires}}}");
        }),
        new("unreliable switches", OneIn: 8, draft =>
        {
            draft.SetOnEach("fencing", "status-takes", "100ms..1s");
            draft.SetOnEach("fencing", "fails", "20%");
        })
        {
            // Not for a pair, where one node's retry could coincide with the other's first attempt.
            Fits = draft => !draft.IsTwoNode,
            Excludes = ["a pair"],
        },
        new("kdump", OneIn: 8, draft =>
        {
            ReplaceDevices(draft, "id: dump, agent: fence_kdump, timeout: 5s", "id: pdu, agent: 'sim:power-switch'");
            draft.Set("fencing-topology", "{all: [dump, pdu]}");
        }),
        new("a fencing heuristic", OneIn: 16, draft =>
        {
            var agent = draft.ChooseOneOf("'sim:power-switch'", "fence_scsi");
            ReplaceDevices(draft, $"id: main, agent: {agent}", "id: ping, agent: fence_heuristics_ping");
            draft.Set("fencing-topology", "{all: [[main, ping]]}");
        }),
    ];

    public static IReadOnlyList<Feature> All { get; } =
    [
        // The kinds of fencing exclude each other.
        .. FencingKinds.Select(
            kind => kind with { Excludes = [.. kind.Excludes, .. FencingKinds.Select(each => each.Name)] }),
        Feature.ForProperty("priority-fencing-delay", oneIn: 12, "10s"),
        Feature.ForProperty("fence-loop-window", oneIn: 16, "0s", "10s"),
        Feature.ForProperty("impaired-node-waits", oneIn: 16, "false"),
        Feature.ForProperty("startup-fencing", oneIn: 8, "false") with
        {
            Fits = draft => draft.GetSetting("properties", "no-quorum-policy") != "ignore",
            Excludes = ["no fencing"],
        },
        new("random fencing delays", OneIn: 8, draft =>
        {
            draft.SetOnEach("fencing", "delay-max", draft.ChooseOneOf("1s", "3s"));
            draft.SetOnEach("fencing", "target-delay", $"{{{draft.ChooseOneOf(draft.Members)}: 2s}}");
        })
        {
            // Not for a pair, whose nodes could both pick the same delay.
            Fits = draft => !draft.IsTwoNode,
            Excludes = ["a pair"],
        },
        new("a pair without a fencing delay", OneIn: 4, draft => draft.SetOnEach("fencing", "delay", "{}"))
        {
            IsLate = true, Fits = draft => draft.IsTwoNode,
            Excludes = ["watchdogs", "mixed kinds of fencing", "random fencing delays"],
        },
        new("links that stay lossy", OneIn: 24, draft => draft.AddStep(
            $"at: 20s, for: 60s..100s, link: {{from: {draft.ChooseOneOf(draft.Members)}, both-ways: true, loss: 35%}}"))
        {
            IsLate = true, Fits = draft => draft.MayChooseFaults && draft.Members.Length > 1 && !IsUnfenced(draft),
            Excludes = ["no fencing", "a cluster at rest"],
        },
        new("a leave beside a node that returns", OneIn: 12, draft =>
        {
            var first = draft.ChooseOneOf(draft.Members);
            var second = draft.ChooseOneOf([.. draft.Members.Except([first])]);
            draft.AddStep($"at: 8s, restart: {{node: {first}, down-for: 3s, join-timeout: 20s}}");
            draft.AddStep($"at: 10s..13s, restart: {{node: {second}, down-for: 1s..10s, join-timeout: 20s}}");
        })
        {
            IsLate = true, Fits = draft => draft.MayChooseFaults && draft.Members.Length > 1,
            Excludes = ["a node that never starts"],
        },
        new("changes of fence devices", OneIn: 5, AddDeviceChange),
        new("a node that an agent terminates", OneIn: 16, draft =>
            draft.AddStep($"at: 5s..25s, for: 5s..10s, terminate: {draft.ChooseOneOf(draft.Nodes)}"))
        {
            Excludes = ["no fencing", "an upgrade", "an upgrade by clean restarts"],
        },
        // A node's resources stop when it loses power. So even without fencing, these faults cannot break the
        // invariants S1 (no resource is active on two nodes) and S2 (nothing is recovered from a node that may run it).
        CreateUnfencedFeature("failover without fencing", FeaturesLosingLiveNodes, draft => draft.SetOnChaosIfAbsent(
            "mix", "[blackout, fast-reboot, crash, power-off, restart, standby, move, resource-die]")) with
        {
            Fits = draft => IsUnfenced(draft) && draft.MayChooseFaults,
        },
        // No fault can break S1 and S2 for a resource pinned to one node, or for a clone that runs on all nodes.
        CreateUnfencedFeature("pinned resources without fencing", ["failover without fencing"], draft =>
        {
            var others = string.Join(", ", draft.Nodes.Skip(1).Select(node => $"{node}: INFINITY"));
            draft.SetOnEach("resources", "avoid", $"{{{others}}}");
            draft.Add("resources", "id: everywhere, agent: 'ocf:heartbeat:Dummy', monitor: 3s, clone: {}");
        }),
        // Covers a node that rejoins while its clients' earlier requests are still open. That needs a cluster without
        // fencing, because a fenced node restarts and so loses its clients.
        new("elections without fencing", OneIn: 1, draft =>
        {
            draft.AddWorkload(
                $"id: candidates, kind: state-holder, clients: 9, keys: 2, think: 500ms..3s, until: "
                + $"{ScenarioDraft.WorkloadEnd}");
            foreach (var at in (string[])["3s..5s", "15s..17s", "27s..29s"])
                draft.AddStep($"at: {at}, for: 5s..10s, unplug: {draft.ChooseOneOf(draft.Members)}");
        })
        {
            IsLate = true,
            Fits = draft => IsUnfenced(draft) && draft.Members.Length > 2,
            Excludes = ["failover without fencing", "a pair", .. FeaturesIncompatibleWithNoFencing],
        },
    ];

    /// <summary>The names of the features that need fencing, or configure a kind of it.</summary>
    private static string[] FeaturesIncompatibleWithNoFencing =>
        // Skip(1) leaves out "no fencing".
        [.. FeaturesNeedingFencing, "startup-fencing", .. FencingKinds.Skip(1).Select(each => each.Name)];

    private static bool IsUnfenced(ScenarioDraft draft) => draft.GetSetting("properties", "fencing-enabled") == "false";

    /// <summary>Creates a feature that runs resources in a cluster without fencing.</summary>
    private static Feature CreateUnfencedFeature(string name, string[] excludes, Action<ScenarioDraft> add) =>
        new(name, OneIn: 1, draft =>
        {
            draft.SetProperty("stop-all-resources", "false");
            add(draft);
        })
        {
            IsLate = true,
            Fits = IsUnfenced,
            Excludes = [.. excludes, .. FeaturesIncompatibleWithNoFencing, "a cluster at rest"],
        };

    /// <summary>
    /// Configures two kinds of device: one as the other's fallback, both in one level, or each for some of the nodes.
    /// </summary>
    private static void MixDeviceKinds(ScenarioDraft draft)
    {
        string[] externalAgents = ["'sim:power-switch'", "fence_scsi", "fence_ifmib, cuts: network"];
        string[] selfResetAgents =
            [$"fence_watchdog, timeout: {DeviceTimeout(draft)}", $"fence_poison_pill, timeout: {DeviceTimeout(draft)}"];
        // "fallback" is listed repeatedly to make it more likely. "by node" needs at least two nodes.
        var layout =
            draft.ChooseOneOf("fallback", "fallback", "together", draft.Nodes.Length > 1 ? "by node" : "fallback");
        var first = draft.ChooseOneOf(externalAgents);
        // A device by which a node resets itself never shares a level with another device.
        var second =
            draft.ChooseOneOf([.. externalAgents.Except([first]), .. layout == "together" ? [] : selfResetAgents]);
        if (layout == "by node")
        {
            var singledOutNode = draft.ChooseOneOf(draft.Nodes);
            var usesFirstAgentForOneNode = draft.ChooseOneOf("one", "most") == "one";
            var (singledOutAgent, otherAgent) = usesFirstAgentForOneNode ? (first, second) : (second, first);
            ReplaceDevices(
                draft, $"id: first, agent: {singledOutAgent}, targets: [{singledOutNode}]",
                $"id: second, agent: {otherAgent}, targets: "
                + $"[{string.Join(", ", draft.Nodes.Except([singledOutNode]))}]");
            return;
        }

        ReplaceDevices(draft, $"id: first, agent: {first}", $"id: second, agent: {second}");
        draft.Set("fencing-topology", layout == "together" ? "{all: [[first, second]]}" : "{all: [first, second]}");
        if (layout == "fallback") draft.AddStep("at: 0s..20s, for: 10s..20s, fail-device: {device: first}");
    }

    /// <summary>
    /// Adds a step that changes a device's timeout. If a spare power switch is added, the step may change the device's
    /// targets instead.
    /// </summary>
    private static void AddDeviceChange(ScenarioDraft draft)
    {
        var devices = draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>().ToArray();
        if (devices is not [.., var lastDevice]) return;
        // A device's minimum timeout grows with the token, so a long token needs a longer timeout.
        var change = $"timeout: {(draft.GetSetting("timing", "token") == "5s" ? 80 : 40)}s";
        // "dog" and "pill" are the ids that the features above give a watchdog and a poison pill. A pair gets no spare,
        // because its fencing delay decides a race only if both nodes use the same kind of device.
        if (devices.Length == 1 && !draft.IsTwoNode && lastDevice.TextOf("id") is "dog" or "pill")
        {
            draft.Add("fencing", "id: spare, agent: 'sim:power-switch'");
            change = draft.ChooseOneOf(
                change, "targets: []", "targets: []", $"targets: [{draft.ChooseOneOf(draft.Members)}]");
        }

        var step = $"reconfigure: {{fencing: [{{id: {lastDevice.TextOf("id")}, {change}}}]}}";
        draft.AddStep($"at: {draft.ChooseOneOf("0s", "3s..20s", "3s..20s")}, for: 5s..20s, {step}");
    }

    /// <summary>
    /// Returns a device timeout that is long enough for the cluster's token, and for the longest token that a generated
    /// change can set.
    /// </summary>
    private static string DeviceTimeout(ScenarioDraft draft)
    {
        var longestTokenSeconds = draft.GetSetting("timing", "token") == "5s" ? 5 : 2;
        return $"{WatchdogTimes.LeastTokens * longestTokenSeconds}s";
    }

    /// <summary>Replaces all fence devices. In a pair one node gets a delay, which decides a fencing race.</summary>
    private static void ReplaceDevices(ScenarioDraft draft, params string[] devices)
    {
        draft.Set("fencing", "[]");
        foreach (var device in devices) draft.Add("fencing", device);
        if (draft.IsTwoNode) draft.SetOnEach("fencing", "delay", $"{{{draft.ChooseOneOf(draft.Members)}: 6s}}");
    }
}
