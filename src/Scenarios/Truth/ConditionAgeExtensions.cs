namespace Ocf.Scenarios;

/// <summary>
/// Tests whether a condition has lasted so long that no decision made before it began can still be in progress.
/// </summary>
internal static class ConditionAgeExtensions
{
    /// <summary>Returns whether the condition that began at that time has lasted long enough; false for null.</summary>
    public static bool HasLastedLongEnough(this ITruth truth, long? since) =>
        truth.HadLastedLongEnough(since, truth.Now);

    /// <summary>Like <see cref="HasLastedLongEnough"/>, but evaluated at the given time.</summary>
    public static bool HadLastedLongEnough(this ITruth truth, long? since, long at)
    {
        var timing = truth.Cluster.Timing;
        return at - since > (timing.Token + timing.Consensus).Ticks * SettlingTracker.DecisionWindowFactor;
    }
}
