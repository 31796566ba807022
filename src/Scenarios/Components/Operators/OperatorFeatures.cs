namespace Ocf.Scenarios;

/// <summary>What operators do in the one swarm, beside its faults.</summary>
internal static class OperatorFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        new("operators' commands", 3, draft =>
            draft.AddStep("at: 4s, for: 30s, chaos: {mean-gap: 4s, mix: operators, then: nothing}")),
        new("commands that are taken back", 12, draft =>
        {
            var node = draft.OneOf(draft.Members);
            draft.AddStep($"at: 4s..15s, standby: {node}");
            draft.AddStep($"at: 4s..15s, move: {{resource: g1, to: {draft.OneOf(draft.Members)}}}");
            draft.AddStep($"at: 15s..35s, unstandby: {node}");
            draft.AddStep("at: 15s..35s, unmove: g1");
            draft.AddStep("at: 15s..35s, heal: all");
        }),
        new("configuration changes", 5, draft =>
            draft.AddStep("at: 4s, for: 30s, chaos: {mean-gap: 6s, mix: [reconfigure], then: nothing}")),
        new("a removed node", 8, draft => draft.AddStep(
            $"at: 3s..15s, for: 5s..20s, reconfigure: {{without: [{draft.OneOf(draft.Members.AsSpan(1))}]}}"))
        {
            Fits = draft => draft.Members.Length > 2
                && !draft.Cluster.ItemsOf("constraints").Any(each => (each as YamlMapping)?.Find("location") != null),
            Excludes = ["a pair", "routers", "an opt-in cluster"],
        },
    ];
}
