namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that inject faults into a node's own files, drivers and child processes. No <c>chaos</c> step
/// generates these faults.
/// </summary>
/// <remarks>
/// A <see cref="Feature"/> is added to one in <c>OneIn</c> of the generated scenarios for which <c>Fits</c> is true,
/// and is never combined with the features that <c>Excludes</c> names. It adds steps, written in YAML, to the draft of
/// the scenario. A feature with <c>IsLate</c> is added after the others, because it depends on them.
/// </remarks>
internal static class LocalFaultFeatures
{
    private const string WatchdogAgent = "fence_watchdog";
    private const string PoisonPillAgent = "fence_poison_pill";

    public static IReadOnlyList<Feature> All { get; } =
    [
        new("a disk without inodes", OneIn: 16, draft => draft.AddStep(
            $"at: 1s..25s, for: 2s..20s, disk: {{node: {draft.ChooseOneOf(draft.Nodes)}, how: no-inodes"
            + $"{draft.ChooseOneOf("", ", takes: 100ms..4s")}}}"))
        {
            Excludes = ["a node that never starts"],
        },
        new("a change while all disks are full", OneIn: 24, draft =>
        {
            draft.AddStep(
                $"at: 4s, for: 10s..25s, disk: {{node: all, how: "
                + $"no-space{draft.ChooseOneOf("", ", takes: 100ms..8s")}}}");
            draft.AddStep("at: 5s..12s, edit: property set batch-limit=5");
        })
        {
            Excludes = ["a node that never starts"], IsLate = true,
        },
        new("a cluster file that hangs or fails", OneIn: 8, draft => draft.AddStep(
            $"at: {draft.ChooseOneOf("0s", "2s..20s", "2s..20s")}, for: 2s..20s, "
            + $"disk: {{node: {PickFaultyNodes(draft)}, how: {draft.ChooseOneOf("config-stall", "config-error")}}}"))
        {
            Excludes = ["a node that never starts"],
        },
        new("a node that cannot follow a change", OneIn: 16, draft =>
        {
            draft.AddStep(
                $"at: 6s, for: 10s..30s, disk: {{node: {draft.ChooseOneOf(draft.Nodes)}, how: config-stall}}");
            // Change a setting that the stalled node can do without (batch-limit), or one that all nodes must share
            // (node-health-strategy). The latter is changed only where it was unset, so that no resource moves.
            var hasHealthStrategy =
                (draft.Cluster.Find("properties") as YamlMapping)?.Find("node-health-strategy") is not null;
            var setting = hasHealthStrategy
                ? "batch-limit=4"
                : draft.ChooseOneOf("batch-limit=4", "node-health-strategy=migrate-on-red");
            draft.AddStep($"at: 7s..9s, edit: property set {setting}");
        })
        {
            Excludes = ["a node that never starts"], IsLate = true,
        },
        new("an agent that cannot be started", OneIn: 10, AddUnstartableAgent) { IsLate = true },
        new("a fence agent that acts and fails", OneIn: 8, draft =>
            AddDeviceFaults(draft, targetsWatchdogs: false, "at: 3s..25s, for: 5s..20s", "partial, count: 1"))
        {
            IsLate = true,
        },
        new("a fence agent without meta-data", OneIn: 6, draft => AddDeviceFaults(
            draft, targetsWatchdogs: false, $"at: {draft.ChooseOneOf("0s", "3s..15s")}, for: 5s..25s",
            $"no-meta-data{draft.ChooseOneOf("", ", takes: 10s")}"))
        {
            IsLate = true,

            // The meta-data tells a node that its agent needs unfencing. Without it, the node must learn this from its
            // peers, which takes protocol level 4. So skip runs that both set protocol levels and have such an agent.
            Fits = draft => draft.File.Find("protocol-levels") is null || !HasUnfencingAgent(draft),
        },
        new("a node that starts without the disk of its pill", OneIn: 3, draft =>
        {
            var node = draft.ChooseOneOf(draft.Members);
            draft.AddStep($"at: 5s, for: 10s..25s, fail-device: {{device: pill, from: {node}}}");
            draft.AddStep($"at: 6s, restart: {{node: {node}, join-timeout: 10s}}");
        })
        {
            IsLate = true, Excludes = ["a node that never starts", "storage fencing", "fencing by reboot"],
            // Another feature gives its poison pill device the id "pill".
            Fits = draft => draft.Cluster.ItemsOf("fencing").Any(each => (each as YamlMapping)?.TextOf("id") == "pill"),
        },
        new("a faulty driver of a watchdog", OneIn: 3, draft => AddDeviceFaults(
            draft, targetsWatchdogs: true, $"at: {draft.ChooseOneOf("0s", "3s..25s", "3s..25s")}, for: 1s..15s",
            draft.ChooseOneOf("driver-error", "driver-slow, takes: 20ms..2s", "driver-slow, takes: 1s..8s")))
        {
            IsLate = true,
        },
    ];

    private static bool HasUnfencingAgent(ScenarioDraft draft) => draft.Cluster.ItemsOf("fencing")
        .Any(device => (device as YamlMapping)?.TextOf("agent") == SimulatedCluster.UnfencingAgent);

    /// <summary>Picks where a fault applies: any one node, one member, or all nodes.</summary>
    private static string PickFaultyNodes(ScenarioDraft draft) =>
        draft.ChooseOneOf(draft.ChooseOneOf(draft.Nodes), draft.ChooseOneOf(draft.Members), "all");

    /// <summary>Adds a fault to each fence device that uses a watchdog, or to each that does not.</summary>
    private static void AddDeviceFaults(ScenarioDraft draft, bool targetsWatchdogs, string timing, string fault)
    {
        var from = PickFaultyNodes(draft);
        foreach (var device in draft.Cluster.ItemsOf("fencing").OfType<YamlMapping>())
        {
            var usesWatchdog = device.TextOf("agent") is WatchdogAgent or PoisonPillAgent;
            if (usesWatchdog == targetsWatchdogs)
                draft.AddStep($"{timing}, fail-device: {{device: {device.TextOf("id")}, from: {from}, how: {fault}}}");
        }
    }

    /// <summary>
    /// Adds a period in which an agent cannot be started. Often several actions fail together, as on a node that is out
    /// of memory.
    /// </summary>
    private static void AddUnstartableAgent(ScenarioDraft draft)
    {
        // The ids of single resources and of group members, except those in clones and bundles.
        string[] resources =
        [
            .. from resource in draft.Cluster.ItemsOf("resources").OfType<YamlMapping>()
               from member in resource.ItemsOf("group").OfType<YamlMapping>().Append(resource)
               where member.Find("agent") is not null && (resource.Find("clone") ?? resource.Find("bundle")) is null
               select member.TextOf("id"),
        ];
        if (resources.Length == 0) return;
        var id = draft.ChooseOneOf(resources);
        var node = draft.ChooseOneOf(draft.Nodes);
        var timing = $"at: {draft.ChooseOneOf("1s", "5s", "12s", "20s")}, for: {draft.ChooseOneOf("2s", "6s", "15s")}";
        foreach (var action in draft.ChooseOneOf("monitor", "start", "monitor start stop").Split(' '))
            draft.AddStep($"{timing}, fail-resource: {{id: {id}, node: {node}, action: {action}, how: cannot-run}}");
    }
}
