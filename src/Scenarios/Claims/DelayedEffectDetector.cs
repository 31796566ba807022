namespace Ocf.Scenarios;

/// <summary>
/// Keeps watching the condition of an <c>eventually</c> claim that was fulfilled immediately, because it was already
/// true when its step ran. A partition takes seconds to stop a resource, so the claim may have held only because the
/// fault had not yet taken effect. The watch ends if a later step runs while the condition is true, because that step
/// could be the cause of what follows.
/// </summary>
internal sealed class DelayedEffectDetector(Claim claim)
{
    // When the claim's step ran; null while nothing is watched.
    private TimeSpan? _stepRanAt;

    /// <summary>When the condition became false without being true again in time; null if it did not.</summary>
    public TimeSpan? FalseSince { get; private set; }

    public void Begin(TimeSpan stepRanAt)
    {
        if (FalseSince is null) _stepRanAt = stepRanAt;
    }

    public void OnStepStarted(TimeSpan now)
    {
        if (FalseSince is null && now > _stepRanAt) _stepRanAt = null;
    }

    public void Observe(TimeSpan now, IFacts facts)
    {
        if (_stepRanAt is not { } since) return;
        if (FalseSince is not null && now > since + claim.Within) _stepRanAt = null;
        // Judge evaluates the claim's condition. It returns null if this world cannot tell.
        else if (claim.That.Judge(facts) == false) FalseSince ??= now;
        else FalseSince = null;
    }
}
