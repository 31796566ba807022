namespace Ocf.Scenarios;

/// <summary>
/// Follows the condition of an <c>eventually</c> claim that was fulfilled at once, because it was true already when
/// its step ran. A partition takes seconds to stop a resource, so the claim may have held only before that. The watch
/// lasts until the claim's deadline, and beyond it until the next step runs, which could be the cause of what follows.
/// </summary>
internal sealed class DelayedEffectWatch(Claim claim)
{
    private TimeSpan? _deadline;
    private bool _hasNextStepRun;
    private bool _isMissed;

    /// <summary>When the condition became false without being true again in time; null if it did not.</summary>
    public TimeSpan? FalseSince { get; private set; }

    public void Begin(TimeSpan deadline)
    {
        if (_isMissed) return;
        _deadline = deadline;
        _hasNextStepRun = false;
    }

    public void StepRan() => _hasNextStepRun = true;

    public void Observe(TimeSpan now, IFacts facts)
    {
        if (_deadline is not { } deadline) return;
        if (now > deadline && (FalseSince is not null || _hasNextStepRun))
        {
            _isMissed = FalseSince is not null;
            _deadline = null;
            return;
        }

        if (claim.That.Judge(facts) == false) FalseSince ??= now;
        else FalseSince = null;
    }
}
