namespace Ocf.Scenarios;

/// <summary>
/// Evaluates an <c>always</c>, <c>never</c> or <c>sometimes</c> claim during its window, the part of the run to which
/// it applies. The result says what was actually covered, because a window that never opened proves nothing.
/// </summary>
/// <remarks>
/// A window lasts from <c>From</c> to <c>Until</c>, while its <c>During</c> step runs and its <c>Outside</c> step does
/// not. Steps are given by their index in the scenario, and a negative index means that no step is named. So a
/// <c>From</c> or <c>Until</c> that matches <c>{ Step: &lt; 0 }</c> is a time, and any other is the start of a step.
/// </remarks>
internal sealed class WindowTracker : ClaimTracker
{
    private bool _isStartReached;
    private bool _isEndReached;
    private bool _isDuringStepRunning;
    private bool _isOutsideStepRunning;
    private bool _wasOpen;
    private long _observationCount;
    private TimeSpan _openedAt;
    private TimeSpan _lastObservedAt;

    // When the condition of a "sometimes" claim was first true, and its values then.
    private TimeSpan? _seenAt;
    private string _seenValues = "";

    // The condition's values when this world (the simulator or the lab) last could not evaluate it; empty if it always
    // could.
    private string _unknownValues = "";

    public WindowTracker(Scenario scenario, Claim claim)
        : base(scenario, claim)
    {
        // A window without a start, or with the start time zero, begins at once.
        _isStartReached = claim.Window.From is null or { Step: < 0, Time.Ticks: 0 };
    }

    /// <summary>
    /// Whether the run may end as far as this claim is concerned. That is so once the claim has failed, a
    /// <c>sometimes</c> condition was seen, or the window has closed. A window without an end only has to have opened.
    /// </summary>
    public override bool IsDecided
    {
        get
        {
            if (Failure is not null || _seenAt is not null || _isEndReached) return true;
            var awaitsEnd = Claim.Window.Until is not null || (Claim.Window.During >= 0 && _isDuringStepRunning);
            return _wasOpen && !awaitsEnd;
        }
    }

    public override TimeSpan? NextDeadline
    {
        get
        {
            if (Failure is not null) return null;
            if (!_isStartReached && Claim.Window.From is { Step: < 0 } from) return from.Time;
            if (!_isEndReached && Claim.Window.Until is { Step: < 0 } until) return until.Time;
            return null;
        }
    }

    private bool IsOpen
    {
        get
        {
            var hasDuringStep = Claim.Window.During >= 0;
            if (hasDuringStep && !_isDuringStepRunning) return false;
            return _isStartReached && !_isEndReached && !_isOutsideStepRunning;
        }
    }

    public override void OnStepStarted(int step, TimeSpan now)
    {
        if (Claim.Window.From?.Step == step) _isStartReached = true;
        if (Claim.Window.Until?.Step == step && _isStartReached) _isEndReached = true;
        if (Claim.Window.During == step) _isDuringStepRunning = true;
        if (Claim.Window.Outside == step) _isOutsideStepRunning = true;
    }

    public override void OnStepFinished(int step, TimeSpan now)
    {
        if (Claim.Window.During == step) _isDuringStepRunning = false;
        if (Claim.Window.Outside == step) _isOutsideStepRunning = false;
    }

    public override void Observe(TimeSpan now, IFacts facts)
    {
        if (!_isStartReached && Claim.Window.From is { Step: < 0 } from && now >= from.Time) _isStartReached = true;
        if (!_isEndReached && Claim.Window.Until is { Step: < 0 } until && now >= until.Time) _isEndReached = true;
        if (!IsOpen || _seenAt is not null) return;
        if (!_wasOpen) _openedAt = now;
        _wasOpen = true;
        _lastObservedAt = now;
        _observationCount++;
        // Null means that the condition cannot be evaluated in this world.
        var isTrue = Claim.That.Judge(facts);
        if (isTrue is null) _unknownValues = Claim.That.Explain(facts);
        switch (Claim.Kind)
        {
            case ClaimKind.Always when isTrue == false:
                Fail(now, FailureKind.Safety, $"not true: {Claim.That.Explain(facts)}");
                break;
            case ClaimKind.Never when isTrue == true:
                Fail(now, FailureKind.Safety, $"true: {Claim.That.Explain(facts)}");
                break;
            case ClaimKind.Sometimes when isTrue == true:
                _seenAt = now;
                _seenValues = Claim.That.Explain(facts);
                break;
        }
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        if (!_wasOpen) return CreateUndecidedResult(now, ExplainUnopenedWindow());
        if (_unknownValues != "" && _seenAt is null)
            return CreateUndecidedResult(now, $"not known in this world: {_unknownValues}");
        if (Claim.Kind != ClaimKind.Sometimes) return CreateHeldResult(now, DescribeCoverage());
        return _seenAt is { } at
            ? CreateHeldResult(at, $"seen: {_seenValues}")
            : CreateUndecidedResult(now, $"not seen in this run; {DescribeCoverage()}");
    }

    private string DescribeCoverage()
    {
        var times = _observationCount == 1 ? "once" : $"{_observationCount} times";
        var text = $"looked at {times} from {TimeText.Write(_openedAt)} to {TimeText.Write(_lastObservedAt)}";
        var stillOpen = Claim.Window.Until is not null && !_isEndReached;
        return stillOpen ? $"{text}; the run ended before the end of its window" : text;
    }

    private string ExplainUnopenedWindow()
    {
        if (!_isStartReached && Claim.Window.From is { } from)
            return from.Step < 0
                ? $"its window never opened: the run ended before {TimeText.Write(from.Time)}"
                : $"its window never opened: {DescribeStep(from.Step)} never ran";
        return Claim.Window.During >= 0
            ? $"its window never opened: nothing was observed during {DescribeStep(Claim.Window.During)}"
            : "nothing was observed in its window";
    }
}
