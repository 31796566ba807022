using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>How the nodes of the one swarm start, restart and are upgraded.</summary>
internal static class HostingFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        // The swarm would switch a node without power on again. With a full disk it sends not even a heartbeat.
        new("a node that never starts", 10, draft =>
            draft.AddStep($"at: 0s, disk: {{node: {draft.OneOf(draft.Nodes)}, how: full}}")),
        new("a late node", 10, draft =>
        {
            var node = draft.OneOf(draft.Nodes);
            draft.AddStep($"at: 0s, power-off: {node}");
            draft.AddStep($"at: 5s..35s, power-on: {node}");
        }),
        new("a restart of all nodes", 5, draft => draft.AddStep(
            $"at: 8s..30s, {draft.OneOf("kill", "crash")}: {{node: all, down-for: 100ms..4s}}")),
        new("an upgrade", 12, draft =>
        {
            draft.Suggest("protocol-levels", $"{{from: {ProtocolLevel.Newest - 1}, to: {ProtocolLevel.Newest}}}");
            draft.AddStep(
                "at: 5s..15s, rolling: {nodes: all, each: [{upgrade: $node}, "
                + "{kill: {node: $node, down-for: 100ms..2s}}]}");
        }),
        new("a wrong clock", 8, draft =>
            draft.SetOnNode(draft.OneOf(draft.Nodes), "clock", $"{{offset: {draft.OneOf("-20s", "1h")}}}")),
    ];
}
