namespace Ocf.Scenarios;

/// <summary>
/// Disasters and their commands. They follow the swarm, on whatever it has left: the operator vouches that the lost
/// nodes are off, which a swarm that switches machines on would make a lie.
/// </summary>
internal static class DisasterFeatures
{
    private static readonly string[] Others =
    [
        "a blackout of a pair", "a lost majority", "a restore", "failover without fencing", "a node stays degraded",
        "a core returns", "a node that never starts", "a removed node",
    ];

    public static IReadOnlyList<Feature> All { get; } =
    [
        Disaster("a blackout of a pair", 20, draft => draft.IsPair, AddBlackout),
        Disaster("a lost majority", 25, draft => draft.Members.Length > 1, AddRecovery),
        Disaster("a restore", 50, _ => true, draft =>
        {
            draft.AddStep("at: 160s, backup: all");
            draft.AddStep("at: 162s, restore: all");
        }),
    ];

    private static Feature Disaster(string name, int oneIn, Func<Draft, bool> fits, Action<Draft> add) =>
        new(name, oneIn, add) { IsLate = true, Fits = draft => draft.ChoosesFaults && fits(draft), Excludes = Others };

    private static void AddBlackout(Draft draft)
    {
        var survivor = draft.OneOf(draft.Members);
        var peer = draft.Members.First(each => each != survivor);
        if (draft.OneOf("waits", "fences") == "fences") draft.AddStep("at: 150s, reconfigure: {wait-for-all: false}");
        draft.AddStep("at: 160s, power-off: all");
        draft.AddStep($"at: 161s, power-on: {survivor}");
        draft.AddStep($"at: 180s, fence-confirm: {{node: {peer}, without-quorum: true}}");
        draft.AddStep("at: 181s..200s, power-on: all");
    }

    private static void AddRecovery(Draft draft)
    {
        var survivor = draft.OneOf(draft.Members);
        var others = draft.Members.Where(each => each != survivor).Take(draft.Members.Length / 2 + 1);
        var lost = $"[{string.Join(", ", others)}]";
        draft.AddStep("at: 160s, power-off: all");
        draft.AddStep($"at: 161s, power-on: [{string.Join(", ", draft.Nodes.Except(others))}]");
        draft.AddStep($"at: 190s, for: 30s, recover: {survivor}");
        draft.AddStep($"at: 191s..220s, power-on: {lost}");
        draft.AddStep("at: 245s, for: 15s, chaos: {mean-gap: 4s, mix: [crash, kill, partition, pause]}");
    }
}
