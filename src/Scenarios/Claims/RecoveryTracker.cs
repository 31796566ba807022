namespace Ocf.Scenarios;

/// <summary>
/// Evaluates a <c>recovers</c> claim. Its condition (<c>Claim.That</c>) must be true at the deadline, and stay true
/// until the run ends, or until the claim's <c>until</c> time or step closes its window. What happens before the
/// deadline does not count, so the claim cannot be fulfilled before its fault has taken effect. Each run of the
/// <c>after</c> step sets a new deadline.
/// </summary>
internal sealed class RecoveryTracker(Scenario scenario, Claim claim) : ClaimTracker(scenario, claim)
{
    // Claim.After is the index of the step from which the time is counted, or negative to count from the start of the
    // run. The deadline is null until that step has started.
    private TimeSpan? _deadline = claim.After < 0 ? claim.Within : null;

    // Whether the condition has been evaluated at or after the current deadline.
    private bool _hasReachedDeadline;

    private bool _isWindowClosed;
    private TimeSpan _lastObserved;

    // The text that explains the condition's values, from the last time that the condition could not be evaluated; null
    // if it always could. That happens when the environment (the simulator or the lab) lacks a fact.
    private string? _unknownConditionText;

    public override bool IsDecided =>
        Failure is not null || _isWindowClosed || (_hasReachedDeadline && Claim.Window.Until is null);

    public override TimeSpan? NextDeadline
    {
        get
        {
            if (Failure is not null || _isWindowClosed) return null;
            if (_deadline is not { } deadline || _hasReachedDeadline) return ClosingTime;
            // Return the earlier of the deadline and the closing time. A null closing time compares as false.
            return ClosingTime < deadline ? ClosingTime : deadline;
        }
    }

    /// <summary>
    /// The time at which the window closes; null if it has no end, or if a step ends it. <c>Until</c> holds either the
    /// index of a step, or a negative index and a time.
    /// </summary>
    private TimeSpan? ClosingTime => Claim.Window.Until is { Step: < 0 } until ? until.Time : null;

    public override void OnStepStarted(int step, TimeSpan now)
    {
        // The step that ends the window counts only after the claim has got a deadline.
        if (_deadline is not null && step == Claim.Window.Until?.Step) _isWindowClosed = true;
        if (_isWindowClosed || step != Claim.After) return;
        _deadline = now + Claim.Within;
        _hasReachedDeadline = false;
    }

    public override void OnStepFinished(int step, TimeSpan now)
    {
    }

    public override void Observe(TimeSpan now, IFacts facts)
    {
        if (ClosingTime is { } closingTime && now >= closingTime) _isWindowClosed = true;
        if (_isWindowClosed || _deadline is not { } deadline || now < deadline) return;
        var isTrue = Claim.That.Judge(facts);
        if (isTrue is null) _unknownConditionText = Claim.That.Explain(facts);
        if (isTrue == false) Fail(now, FailureKind.Liveness, $"{DescribeFailure()}: {Claim.That.Explain(facts)}");
        _hasReachedDeadline = true;
        _lastObserved = now;
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        if (_deadline is not { } deadline)
            return CreateUndecidedResult(now, $"{DescribeStart()}, after which it is due, never ran");
        if (!_hasReachedDeadline)
        {
            var ended = _isWindowClosed ? "its window closed" : "the run ended";
            return CreateUndecidedResult(now, $"{ended} before its deadline at {FormatTime(deadline)}");
        }

        if (_unknownConditionText is not null)
            return CreateUndecidedResult(now, $"not known in this world: {_unknownConditionText}");
        return CreateHeldResult(deadline, $"true from {FormatTime(deadline)} to {FormatTime(_lastObserved)}");
    }

    private string DescribeFailure()
    {
        var deadlineText = $"{TimeText.Write(Claim.Within)} after {DescribeStart()}";
        return _hasReachedDeadline ? $"true {deadlineText}, but it did not stay so" : $"not true {deadlineText}";
    }
}
