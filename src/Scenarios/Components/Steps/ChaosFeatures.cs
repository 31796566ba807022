namespace Ocf.Scenarios;

/// <summary>The swarm features that vary how frequent faults are, and which of them remain at the end.</summary>
internal static class ChaosFeatures
{
    private static readonly string[] Ends =
        ["failover without fencing", "a node stays degraded", "all nodes return", "a core returns"];

    public static IReadOnlyList<Feature> All { get; } =
    [
        new("a burst of faults", OneIn: 12, draft => draft.AddStep(
            "at: 8s..30s, for: 8s, chaos: {mean-gap: 400ms, mix: [kill, fast-reboot, pause, move], then: nothing}")),
        End("a node stays degraded", oneIn: 20, "sick-node") with
        {
            Fits = draft => draft.ChoosesFaults && draft.Members.Length > 2, Excludes = [.. Ends, "a pair"],
        },
        End("all nodes return", oneIn: 12, "heal-all"),
        End("a core returns", oneIn: 1, "heal-core"),
    ];

    /// <summary>
    /// Creates a feature that sets the <c>then</c> option of the chaos step, which decides the faults that remain.
    /// </summary>
    private static Feature End(string name, int oneIn, string then) =>
        new(name, oneIn, draft => draft.SuggestToChaos("then", then))
        {
            IsLate = true, Fits = draft => draft.ChoosesFaults, Excludes = Ends,
        };
}
