namespace Ocf.Scenarios;

/// <summary>The exemptions of L2.</summary>
internal static class ThriftExemptions
{
    public static Exemption LossyLink { get; } = new(
        "lossy-link",
        "Loss is measured by a sample. If only a loss below 50 % tells the two ends of a broken link apart, either "
        + "end may be fenced, but only one.");

    public static Exemption DegradedMember { get; } = new(
        "degraded-member",
        "A healthy node is fenced while a member of the fencing view has just stalled or restarted, which can keep "
        + "another node out of that view.");

    public static Exemption FencedOnceMore { get; } = new(
        "fenced-once-more",
        "A node that is confirmed off is fenced once more: the proof is void when a member knows of a later "
        + "incarnation.");

    public static Exemption EndOfBrokenLink { get; } = new(
        "end-of-broken-link",
        "A healthy node loses quorum and stops resources just after its link to a degraded node was broken.");

    public static Exemption RestartWaitsForAll { get; } = new(
        "restart-waits-for-all",
        "With `wait-for-all`, a restarted daemon stops its resources while another node is degraded.");

    public static Exemption OldVotes { get; } = new(
        "old-votes", "A healthy node loses quorum and stops resources in a view that counts by the previous votes.");

    public static Exemption WeighedPlacement { get; } = new(
        "weighed-placement",
        "A healthy resource moves whose node follows from a sum of scores: by a `placement-strategy`, a rule, or a "
        + "colocation that is optional, negative, or joins clones or resources with locations.");

    public static IReadOnlyList<Exemption> All { get; } =
        [LossyLink, DegradedMember, FencedOnceMore, EndOfBrokenLink, RestartWaitsForAll, OldVotes, WeighedPlacement];
}
