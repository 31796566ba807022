namespace Ocf.Scenarios;

/// <summary>
/// Detects an <c>eventually</c> claim that has held only because its fault had not yet taken effect. For example, a
/// partition takes seconds to stop a resource, so "the resource runs" is still true right after the step. The
/// <c>EventuallyTracker</c> then has this class keep watching the condition, and adds a remark if it becomes false and
/// is not true again by the claim's deadline.
/// </summary>
internal sealed class DelayedEffectDetector(Claim claim)
{
    // When the claim's step ran; null while nothing is watched.
    private TimeSpan? _stepRanAt;

    /// <summary>When the condition became false without being true again in time; null if it did not.</summary>
    public TimeSpan? FalseSince { get; private set; }

    /// <summary>Starts to watch, unless an earlier watch has already found the condition false.</summary>
    public void Begin(TimeSpan stepRanAt)
    {
        if (FalseSince is null) _stepRanAt = stepRanAt;
    }

    /// <summary>Ends the watch if the condition is still true, because the new step could cause what follows.</summary>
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

        // That is the claim's condition. Judge returns null if the facts of this run cannot tell.
        if (claim.That.Judge(facts) == false) FalseSince ??= now;
        else FalseSince = null;
    }
}
