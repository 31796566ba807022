namespace Ocf.Scenarios;

/// <summary>The swarm features that vary how frequent faults are, and which of them remain at the end.</summary>
/// <remarks>
/// A feature is an option that the scenario generator adds to one in <c>OneIn</c> of the draft scenarios that it fits.
/// An ending feature decides what is repaired after the scenario's <c>chaos</c> step, which injects the random faults.
/// </remarks>
internal static class ChaosFeatures
{
    // These features exclude each other, because a scenario has one ending. The first is defined in another class.
    private static readonly string[] EndingFeatures =
        ["failover without fencing", "a node stays degraded", "all nodes return", "a core returns"];

    public static IReadOnlyList<Feature> All { get; } =
    [
        new("a burst of faults", OneIn: 12, draft => draft.AddStep(
            "at: 8s..30s, for: 8s, chaos: {mean-gap: 400ms, mix: [kill, fast-reboot, pause, move], then: nothing}")),
        // One node is not repaired. The others need quorum without it, so a two-node cluster ("a pair") does not fit.
        CreateEnding("a node stays degraded", oneIn: 20, "sick-node") with
        {
            Fits = draft => draft.MayChooseFaults && draft.Members.Length > 2,
            Excludes = [.. EndingFeatures, "a pair"],
        },
        CreateEnding("all nodes return", oneIn: 12, "heal-all"),
        // The ending if no other was chosen. Only the core is repaired: a random set of nodes that should have quorum.
        CreateEnding("a core returns", oneIn: 1, "heal-core"),
    ];

    /// <summary>
    /// Creates a feature that sets the <c>then</c> option of the chaos step, which decides the faults that remain.
    /// </summary>
    private static Feature CreateEnding(string name, int oneIn, string then) =>
        new(name, oneIn, draft => draft.SetOnChaosIfAbsent("then", then))
        {
            IsLate = true, // Added after the other features.
            Fits = draft => draft.MayChooseFaults,
            Excludes = EndingFeatures,
        };
}
