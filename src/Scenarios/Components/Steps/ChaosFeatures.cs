namespace Ocf.Scenarios;

/// <summary>The swarm features that vary how frequent faults are, and which of them remain at the end.</summary>
internal static class ChaosFeatures
{
    private static readonly string[] EndingFeatures =
        ["failover without fencing", "a node stays degraded", "all nodes return", "a core returns"];

    public static IReadOnlyList<Feature> All { get; } =
    [
        new("a burst of faults", OneIn: 12, draft => draft.AddStep(
            "at: 8s..30s, for: 8s, chaos: {mean-gap: 400ms, mix: [kill, fast-reboot, pause, move], then: nothing}")),
        CreateEnding("a node stays degraded", oneIn: 20, "sick-node") with
        {
            Fits = draft => draft.MayChooseFaults && draft.Members.Length > 2, Excludes = [.. EndingFeatures, "a pair"],
        },
        CreateEnding("all nodes return", oneIn: 12, "heal-all"),
        CreateEnding("a core returns", oneIn: 1, "heal-core"),
    ];

    /// <summary>
    /// Creates a feature that sets the <c>then</c> option of the chaos step, which decides the faults that remain.
    /// </summary>
    private static Feature CreateEnding(string name, int oneIn, string then) =>
        new(name, oneIn, draft => draft.SetOnChaosIfAbsent("then", then))
        {
            IsLate = true, Fits = draft => draft.MayChooseFaults, Excludes = EndingFeatures,
        };
}
