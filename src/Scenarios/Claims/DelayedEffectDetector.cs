namespace Ocf.Scenarios;

/// <summary>
/// Detects an <c>eventually</c> claim that has held only because its fault had not yet taken effect. For example, a
/// partition takes seconds to stop a resource, so "the resource runs" is still true right after the scenario's step.
/// After the claim has held, <c>EventuallyTracker</c> has this class keep watching the claim's condition. The tracker
/// adds a remark to the result if the condition becomes false, and is not true again by the claim's deadline.
/// </summary>
internal sealed class DelayedEffectDetector(Claim claim)
{
    // When the claim's step ran; null while nothing is watched.
    private TimeSpan? _stepRanAt;

    /// <summary>
    /// Since when the condition has been false; null while it is true. The value is final once the deadline has passed.
    /// </summary>
    public TimeSpan? FalseSince { get; private set; }

    /// <summary>Starts to watch, unless an earlier watch has already found the condition false.</summary>
    public void Begin(TimeSpan stepRanAt)
    {
        if (FalseSince is null) _stepRanAt = stepRanAt;
    }

    /// <summary>
    /// Ends the watch when a later step starts while the condition is still true. If the condition became false from
    /// now on, the later step could be the cause.
    /// </summary>
    public void OnStepStarted(TimeSpan now)
    {
        if (FalseSince is null && now > _stepRanAt) _stepRanAt = null;
    }

    public void Observe(TimeSpan now, IFacts facts)
    {
        if (_stepRanAt is not { } stepRanAt) return;
        var isStillFalseAfterDeadline = FalseSince is not null && now > stepRanAt + claim.Within;
        if (isStillFalseAfterDeadline)
        {
            // End the watch, which makes FalseSince final.
            _stepRanAt = null;
            return;
        }

        // Judge returns null if the facts of this run cannot tell, which does not count as false.
        var condition = claim.That;
        if (condition.Judge(facts) == false) FalseSince ??= now;
        else FalseSince = null;
    }
}
