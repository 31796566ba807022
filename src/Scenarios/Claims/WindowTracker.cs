namespace Ocf.Scenarios;

/// <summary>
/// Evaluates an <c>always</c>, <c>never</c> or <c>sometimes</c> claim during its window, the part of the run to which
/// it applies. The result says what was actually covered, because a window that never opened proves nothing.
/// </summary>
/// <remarks>
/// A window lasts from <c>From</c> to <c>Until</c>, while its <c>During</c> step runs and its <c>Outside</c> step does
/// not. A negative step index means that no step is named; <c>From</c> and <c>Until</c> then give a time.
/// </remarks>
internal sealed class WindowTracker : ClaimTracker
{
    private bool _fromReached;
    private bool _untilReached;
    private bool _inDuring;
    private bool _inOutside;
    private bool _wasOpen;
    private long _observations;
    private TimeSpan _openedAt;
    private TimeSpan _lastAt;

    // When the condition of a "sometimes" claim was first true, and its values then.
    private TimeSpan? _seenAt;
    private string _seen = "";

    // The condition's values when this world last could not evaluate it; empty if it always could.
    private string _unknown = "";

    public WindowTracker(Scenario scenario, Claim claim)
        : base(scenario, claim)
    {
        _fromReached = claim.Window.From is null or { Step: < 0, Time.Ticks: 0 };
    }

    /// <summary>
    /// False while the claim waits for its window to open or, if the window has an end, to close. A <c>sometimes</c>
    /// claim does not keep the run going once its condition has had a chance to be seen.
    /// </summary>
    public override bool IsDecided
    {
        get
        {
            if (Failure is not null || _seenAt is not null || _untilReached) return true;
            var awaitsEnd = Claim.Window.Until is not null || (Claim.Window.During >= 0 && _inDuring);
            return _wasOpen && !awaitsEnd;
        }
    }

    public override TimeSpan? NextDeadline
    {
        get
        {
            if (Failure is not null) return null;
            if (!_fromReached && Claim.Window.From is { Step: < 0 } from) return from.Time;
            if (!_untilReached && Claim.Window.Until is { Step: < 0 } until) return until.Time;
            return null;
        }
    }

    private bool IsOpen =>
        _fromReached && !_untilReached && (Claim.Window.During < 0 || _inDuring) && !_inOutside;

    public override void StepRan(int step, TimeSpan now)
    {
        if (Claim.Window.From?.Step == step) _fromReached = true;
        if (Claim.Window.Until?.Step == step && _fromReached) _untilReached = true;
        if (Claim.Window.During == step) _inDuring = true;
        if (Claim.Window.Outside == step) _inOutside = true;
    }

    public override void StepDone(int step, TimeSpan now)
    {
        if (Claim.Window.During == step) _inDuring = false;
        if (Claim.Window.Outside == step) _inOutside = false;
    }

    public override void Observe(TimeSpan now, IFacts facts)
    {
        if (!_fromReached && Claim.Window.From is { Step: < 0 } from && now >= from.Time) _fromReached = true;
        if (!_untilReached && Claim.Window.Until is { Step: < 0 } until && now >= until.Time) _untilReached = true;
        if (!IsOpen || _seenAt is not null) return;
        if (!_wasOpen) _openedAt = now;
        _wasOpen = true;
        _lastAt = now;
        _observations++;
        var holds = Claim.That.Judge(facts);
        if (holds is null) _unknown = Claim.That.Explain(facts);
        switch (Claim.Kind)
        {
            case ClaimKind.Always when holds == false:
                Fail(now, FailureKind.Safety, $"not true: {Claim.That.Explain(facts)}");
                break;
            case ClaimKind.Never when holds == true:
                Fail(now, FailureKind.Safety, $"true: {Claim.That.Explain(facts)}");
                break;
            case ClaimKind.Sometimes when holds == true:
                _seenAt = now;
                _seen = Claim.That.Explain(facts);
                break;
        }
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        if (!_wasOpen) return Undecided(now, WhyNeverOpen());
        if (_unknown != "" && _seenAt is null) return Undecided(now, $"not known in this world: {_unknown}");
        if (Claim.Kind != ClaimKind.Sometimes) return Held(now, Coverage());
        return _seenAt is { } at ? Held(at, $"seen: {_seen}") : Undecided(now, $"not seen in this run; {Coverage()}");
    }

    private string Coverage()
    {
        var times = _observations == 1 ? "once" : $"{_observations} times";
        var text = $"looked at {times} from {TimeText.Write(_openedAt)} to {TimeText.Write(_lastAt)}";
        var stillOpen = Claim.Window.Until is not null && !_untilReached;
        return stillOpen ? $"{text}; the run ended before the end of its window" : text;
    }

    private string WhyNeverOpen()
    {
        if (!_fromReached && Claim.Window.From is { } from)
            return from.Step < 0
                ? $"its window never opened: the run ended before {TimeText.Write(from.Time)}"
                : $"its window never opened: {NameOf(from.Step)} never ran";
        return Claim.Window.During >= 0
            ? $"its window never opened: nothing was observed during {NameOf(Claim.Window.During)}"
            : "nothing was observed in its window";
    }
}
