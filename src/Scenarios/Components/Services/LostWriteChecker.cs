namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S14 (no-lost-write): a promoted copy of a database has every write that a primary has acknowledged.
/// </summary>
internal sealed class LostWriteChecker(IServiceTruth truth) : IChecker
{
    private readonly HashSet<int> _resourcesWithForcedPromotion = [];

    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyPromoted.Count; i++)
        {
            var promotion = truth.NewlyPromoted[i];
            if (promotion.IsForced) _resourcesWithForcedPromotion.Add(promotion.Resource);
            IsExercised |= promotion.AcknowledgedWrites > 0;
            if (promotion.RetainedWrites == promotion.AcknowledgedWrites || IsExcused(promotion)) continue;
            return $"{truth.Cluster.NameOf(promotion.Node)} promotes {truth.Cluster.Resources[promotion.Resource].Id} "
                + $"without {promotion.AcknowledgedWrites - promotion.RetainedWrites} of "
                + $"{promotion.AcknowledgedWrites} acknowledged writes";
        }

        return null;
    }

    private bool IsExcused(DataPromotion promotion) =>
        AsynchronousLagExemption.Excuses(truth, promotion) || ForcedPromotionExemption.Excuses(truth, promotion)
        || ReplicatedStateLostExemption.Excuses(truth)
        || SurvivorGivenUpExemption.ExcusesLostWrites(
            truth, promotion, _resourcesWithForcedPromotion.Contains(promotion.Resource));
}
