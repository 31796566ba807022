namespace Ocf.Scenarios;

/// <summary>
/// The swarm features that vary networks and failure detectors. Each feature edits the draft of a generated scenario,
/// with a chance of one in <c>OneIn</c>.
/// </summary>
internal static class LivenessFeatures
{
    public static IReadOnlyList<Feature> All { get; } =
    [
        new("several networks", OneIn: 8, draft =>
            draft.Set("networks", draft.ChooseOneOf("[lan, backup]", "[a, b, c]"))),
        new("the adaptive detector", OneIn: 8, draft => draft.Set("components", "{liveness: adaptive}")),
        new("a noisy network", OneIn: 3, draft =>
            draft.SetIfAbsent("network", "{default: {latency: 200us..3ms, loss: 1%, duplicate: 1%, reorder: 2%}}")),
        new("a pulled cable", OneIn: 10, draft => draft.AddStep("at: 5s..25s, for: 100ms..10s, unplug: any")),
        new("a firewall that rejects", OneIn: 10, draft => draft.AddStep("at: 5s..25s, for: 100ms..10s, reject: any")),
        new("fast-detection", OneIn: 4, draft =>
            draft.SetTiming("fast-detection", draft.ChooseOneOf("true", "true", "false"))),
        new("routers", OneIn: 12, draft =>
        {
            draft.SetProperty("routers", "[192.0.2.1]");
            draft.Add("constraints", "location: g1 if routers gt 0, score: 1000");
            draft.AddStep($"at: 5s..25s, for: 1s..10s, lose-route: {draft.ChooseOneOf("any", "all")}");
        }),
        // In one of 12 scenarios, sets this cluster property to one of the two values.
        Feature.ForProperty("sick-node-handover", 12, "3s", "10s"),
    ];
}
