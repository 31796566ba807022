using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The swarm features that vary how nodes start, restart and are upgraded.</summary>
/// <remarks>
/// A feature adds steps, written in YAML, to the draft of a generated scenario. It is applied to one in <c>OneIn</c> of
/// the drafts that pass its <c>Fits</c> test, and never together with a feature that its <c>Excludes</c> names.
/// <c>draft.ChooseOneOf</c> picks at random. In a <c>rolling</c> step, <c>$node</c> stands for each node in turn.
/// </remarks>
internal static class HostingFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        // A full disk keeps the node from sending even a heartbeat. Powering the node off would not keep it away,
        // because the swarm powers nodes on again.
        new("a node that never starts", OneIn: 10, draft =>
            draft.AddStep($"at: 0s, disk: {{node: {draft.ChooseOneOf(draft.Nodes)}, how: full}}")),
        new("a late node", OneIn: 10, draft =>
        {
            var node = draft.ChooseOneOf(draft.Nodes);
            draft.AddStep($"at: 0s, power-off: {node}");
            draft.AddStep($"at: 5s..35s, power-on: {node}");
        }),
        new("a restart of all nodes", OneIn: 5, draft => draft.AddStep(
            $"at: 8s..30s, {draft.ChooseOneOf("kill", "crash")}: {{node: all, down-for: 100ms..4s}}")),
        // A kill step completes immediately. So without the pause ("after") all nodes restart together, and with it
        // the old and the new release run side by side for a while.
        new("an upgrade", OneIn: 12, draft =>
            AddUpgrade(draft, draft.ChooseOneOf("", "after: 1s..4s, ") + "kill: {node: $node, down-for: 100ms..2s}")),
        new("a clean restart of all nodes", OneIn: 16, draft =>
            draft.AddStep($"at: 8s..30s, {FormatCleanRestart("all")}")),
        new("a rolling restart", OneIn: 20, draft =>
            draft.AddStep($"at: 5s..15s, rolling: {{each: [{{{FormatCleanRestart("$node")}}}]}}")),
        new("an upgrade by clean restarts", OneIn: 20, draft => AddUpgrade(draft, FormatCleanRestart("$node")))
        {
            Excludes = ["an upgrade", "a rolling restart"],
        },
        // No peer can supply the replicated state, so the node becomes coordinator while it is still reading its log.
        new("a single node that restarts on a slow disk", OneIn: 3, draft =>
        {
            var node = draft.Nodes[0];
            var at = draft.ChooseOneOf("6s", "12s", "24s");
            draft.AddStep($"at: {at}, for: 5s, disk: {{node: {node}, how: slow, takes: 200ms}}");
            draft.AddStep($"at: {at}, kill: {{node: {node}, down-for: 100ms..1s}}");
        })
        {
            Fits = draft => draft.Nodes.Length == 1,
            Excludes = ["a pair", "remote nodes", "an outage"],
        },
        new("a wrong clock", OneIn: 8, draft =>
            draft.SetOnNode(draft.ChooseOneOf(draft.Nodes), "clock", $"{{offset: {draft.ChooseOneOf("-20s", "1h")}}}")),
        new("a disk that fills", OneIn: 10, draft =>
        {
            var node = draft.ChooseOneOf(draft.ChooseOneOf(draft.Nodes), "all");
            draft.AddStep($"at: 0s..3s, disk: {{node: {node}, how: low-space}}");
            draft.AddStep($"at: 3s..25s, for: 2s..20s, disk: {{node: {node}, how: no-space}}");
        })
        {
            Excludes = ["a node that never starts"],
        },
        new("a disk whose reserve runs out", OneIn: 16, draft => draft.AddStep(
            $"at: 1s..25s, for: 5s..20s, disk: {{node: {draft.ChooseOneOf(draft.Nodes)}, how: no-space, takes: "
            + $"100ms..4s}}"))
        {
            Excludes = ["a node that never starts", "a disk that fills"],
        },
    ];

    /// <summary>
    /// Returns a restart step. The step waits only briefly for the node to rejoin, because faults may keep the node
    /// away until the run ends. The liveness invariant L1 checks separately whether the node should be back.
    /// </summary>
    private static string FormatCleanRestart(string node) =>
        $"restart: {{node: {node}, down-for: 100ms..3s, join-timeout: 5s}}";

    private static void AddUpgrade(ScenarioDraft draft, string restart)
    {
        // The upgrade starts from a random release that supports rolling upgrades, given by its protocol level.
        draft.SetIfAbsent(
            "protocol-levels", $"{{from: {draft.ChooseOneOf("2", "3", "4", "5")}, to: {ProtocolLevel.Newest}}}");
        draft.AddStep($"at: 5s..15s, rolling: {{nodes: all, each: [{{upgrade: $node}}, {{{restart}}}]}}");
    }
}
