namespace Ocf.Scenarios;

/// <summary>S14: a copy of a database that is promoted has every write that a primary has acknowledged.</summary>
internal sealed class LostWrites(IServiceTruth truth) : IChecker
{
    public static Exemption AsynchronousLag { get; } = new(
        "asynchronous-lag",
        "With `rep_mode: async` or `replication: async` a promotion loses the writes that had not reached a standby "
        + "which still counted as streaming, or as within `max_lag`.");

    public static Exemption ForcedPromotion { get; } = new(
        "forced-promotion", "An operator has forced the promotion of a copy, and so has given up what it lacks.");

    private readonly HashSet<int> _forced = [];

    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyPromoted.Count; i++)
        {
            var promotion = truth.NewlyPromoted[i];
            if (promotion.IsForced) _forced.Add(promotion.Resource);
            IsExercised |= promotion.Acknowledged > 0;
            if (promotion.Kept == promotion.Acknowledged || truth.Exempts(FindExemption(promotion))) continue;
            return $"{truth.Cluster.NameOf(promotion.Node)} promotes {truth.Cluster.Resources[promotion.Resource].Id} "
                + $"without {promotion.Acknowledged - promotion.Kept} of {promotion.Acknowledged} acknowledged writes";
        }

        return null;
    }

    private Exemption? FindExemption(DataPromotion promotion) =>
        promotion.Kept >= promotion.Protected ? AsynchronousLag
        : promotion.IsForced ? ForcedPromotion
        : truth.MayHaveLostState ? SharedExemptions.StateLost
        : promotion.IsStatusGivenUp || IsLoneWriterGivenUp(promotion.Resource) ? SharedExemptions.SurvivorGivenUp
        : null;

    /// <summary>
    /// Nodes that serve alone by turns cannot know that the other has marked their copies as outdated. Ocf's own agent
    /// is not excused, because it trusts no such mark from before a recovery or a takeover. But the node that a
    /// takeover gave up may return alone, and cannot know that an operator has forced its peer's copy.
    /// </summary>
    private bool IsLoneWriterGivenUp(int resource)
    {
        var quorums = truth.Exemptions.Quorums;
        if (quorums.IsSurvivorGivenUp && truth.Cluster.Quorum.TwoNode)
            return truth.Database(resource) is null || _forced.Contains(resource);
        return quorums.IsRevived && quorums.IsSurvivorGivenUp && truth.Database(resource) is null;
    }
}
