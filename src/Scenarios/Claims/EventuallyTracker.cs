namespace Ocf.Scenarios;

/// <summary>
/// Evaluates an <c>eventually</c> claim. Each run of its <c>after</c> step opens an obligation: the condition must
/// become true before the deadline, and stay true for the <c>hold</c> time. Whatever fulfils one obligation fulfils all
/// open ones, so only the oldest open one is remembered.
/// </summary>
/// <remarks>
/// <para>
/// For example, take a claim with a deadline (<c>Within</c>) of 10 s and a hold of 2 s, whose step starts at 5 s. The
/// condition (<c>Claim.That</c>) must become true by 15 s, and then stay true for 2 s.
/// </para>
/// <para>
/// The condition's "values" are a text for messages, which shows the facts that the condition depends on. A "world" is
/// where the scenario runs: the simulator or the lab. If the world cannot observe a fact, the condition evaluates to
/// null. A deadline that is missed for that reason leaves the claim undecided.
/// </para>
/// </remarks>
internal sealed class EventuallyTracker(Scenario scenario, Claim claim) : ClaimTracker(scenario, claim)
{
    // Detects a condition that passed only because it was observed before the step took effect, and then turned false.
    private readonly DelayedEffectDetector _delayedEffect = new(claim);

    // When the oldest open obligation began; null if none is open. Claim.After is the index of the 'after' step. It is
    // negative if the claim has no such step, and the obligation then opens at the start of the run.
    private TimeSpan? _openSince = claim.After < 0 ? TimeSpan.Zero : null;

    // Since when the condition has been true without a break; null while it is not.
    private TimeSpan? _trueSince;

    // Whether any obligation has been fulfilled, and when the hold of the last such obligation began.
    private TimeSpan _fulfilledAt;
    private bool _isFulfilled;

    // The condition's values when it was last not true, and their digest, which avoids formatting them again.
    private string _lastUntrueValues = "nothing was observed";
    private ulong? _lastDigest;

    // Whether the condition could not be evaluated in the last observation.
    private bool _isConditionUnknown;

    // The condition's values at a deadline at which it could not be evaluated; empty if there was no such deadline.
    private string _valuesAtUnknownDeadline = "";

    // Whether the condition was not true in some observation since _openSince.
    private bool _wasEverUntrue;

    // The last time since _openSince that the condition became false before its hold was over.
    private (TimeSpan At, TimeSpan Lasted, string Values)? _interruptedHold;

    public override bool IsDecided
    {
        get
        {
            if (Failure is not null) return true;
            var hasClosedObligation = _isFulfilled || _valuesAtUnknownDeadline != "";
            return hasClosedObligation && _openSince is null;
        }
    }

    public override TimeSpan? NextDeadline
    {
        get
        {
            if (Failure is not null || _openSince is not { } openedAt) return null;
            if (_trueSince is not { } trueSince) return openedAt + Claim.Within;
            var holdStart = Max(trueSince, openedAt);
            return holdStart + Claim.Hold;
        }
    }

    public override Remark? Remark => _delayedEffect.FalseSince is { } since
        ? new Remark(
            RemarkKind.HeldBeforeFault, Claim.Id, Claim.Line,
            $"claim '{Claim.Id}' held only before {DescribeStart()} took effect: it was false from "
            + $"{FormatTime(since)} on, and not true again in time; use 'recovers' in place of 'eventually'")
        : null;

    public override void OnStepStarted(int step, TimeSpan now)
    {
        _delayedEffect.OnStepStarted(now);
        if (step != Claim.After || _openSince is not null) return;
        _openSince = now;
        _interruptedHold = null;
        _wasEverUntrue = false;

        // The condition is not evaluated between two obligations, so it may have been false since it was last seen
        // true.
        _trueSince = null;
    }

    public override void OnStepFinished(int step, TimeSpan now)
    {
    }

    public override void Observe(TimeSpan now, IFacts facts)
    {
        _delayedEffect.Observe(now, facts);
        if (_openSince is not { } openedAt) return;
        var deadline = openedAt + Claim.Within;
        // The hold may have been completed since the previous observation, whatever the condition's value is now.
        if (_trueSince is { } trueSince && TryFulfill(trueSince, openedAt, now)) return;
        var isTrue = Claim.That.Judge(facts);
        _isConditionUnknown = isTrue is null;
        if (isTrue != true)
        {
            RecordUntrue(now, deadline, facts);
            return;
        }

        _trueSince ??= now;
        // If the condition became true too late, report the values from when it was last not true.
        if (Max(_trueSince.Value, openedAt) > deadline) HandleMissedDeadline(deadline, _lastUntrueValues);
        else TryFulfill(_trueSince.Value, openedAt, now);
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        // An earlier deadline passed while the condition could not be evaluated.
        if (_valuesAtUnknownDeadline != "")
            return CreateUndecidedResult(now, $"not known in this world: {_valuesAtUnknownDeadline}");

        // No obligation is open: either one was fulfilled, or the 'after' step never ran.
        if (_openSince is not { } openedAt)
        {
            return _isFulfilled
                ? CreateHeldResult(_fulfilledAt, $"true {FormatTime(_fulfilledAt)} after the start")
                : CreateUndecidedResult(now, $"{DescribeStep(Claim.After)}, after which it is due, never ran");
        }

        // An obligation is open. It may be fulfilled by now, or have missed its deadline.
        if (_trueSince is { } trueSince && TryFulfill(trueSince, openedAt, now))
            return CreateHeldResult(_fulfilledAt, $"true {FormatTime(_fulfilledAt)} after the start");
        var deadline = openedAt + Claim.Within;
        if (_trueSince is null && now >= deadline)
        {
            HandleMissedDeadline(deadline, _lastUntrueValues);
            return Failure ?? CreateUndecidedResult(now, $"not known in this world: {_valuesAtUnknownDeadline}");
        }

        // The run ended too early to tell.
        return CreateUndecidedResult(
            now,
            _trueSince is null
                ? $"the run ended {FormatTime(deadline - now)} before its deadline; {_lastUntrueValues}"
                : $"the run ended before it had been true for {TimeText.Write(Claim.Hold)}");
    }

    /// <summary>Handles an observation in which the condition is false or unknown.</summary>
    private void RecordUntrue(TimeSpan now, TimeSpan deadline, IFacts facts)
    {
        if (_trueSince is { } holdStart && holdStart < now)
            _interruptedHold = (now, now - holdStart, Claim.That.Explain(facts));
        _trueSince = null;
        _wasEverUntrue = true;
        if (now >= deadline)
        {
            HandleMissedDeadline(deadline, Claim.That.Explain(facts));
            return;
        }

        var digest = Claim.That.HashExplanation(facts);
        if (digest == _lastDigest) return;
        _lastUntrueValues = Claim.That.Explain(facts);
        _lastDigest = digest;
    }

    /// <summary>
    /// Closes the open obligation and returns true if the condition has held long enough. A condition that was already
    /// true counts from the time when the obligation was opened.
    /// </summary>
    private bool TryFulfill(TimeSpan trueSince, TimeSpan openedAt, TimeSpan now)
    {
        var holdStart = Max(trueSince, openedAt);
        if (now - holdStart < Claim.Hold) return false;
        _isFulfilled = true;
        _fulfilledAt = holdStart;
        _openSince = null;
        // A condition that was true all along may only have been seen before the step took effect, so keep watching it.
        if (!_wasEverUntrue && Claim.After >= 0) _delayedEffect.Begin(openedAt);
        return true;
    }

    /// <summary>
    /// Fails the claim because its deadline has passed, unless this world cannot evaluate the condition.
    /// </summary>
    private void HandleMissedDeadline(TimeSpan deadline, string values)
    {
        if (_isConditionUnknown)
        {
            _valuesAtUnknownDeadline = values;
            _openSince = null;
            return;
        }

        var deadlineMessage = $"not true {TimeText.Write(Claim.Within)} after {DescribeStart()}: {values}";
        if (_interruptedHold is not var (at, lasted, valuesAtBreak))
        {
            Fail(deadline, FailureKind.Liveness, deadlineMessage);
            return;
        }

        // The condition was true for a while, but not for the whole hold. Report the failure at that interruption.
        var holdMessage = $"true for only {FormatTime(lasted)} of {TimeText.Write(Claim.Hold)}: {valuesAtBreak}";
        Fail(at, FailureKind.Liveness, at < deadline ? $"{holdMessage}; still {deadlineMessage}" : holdMessage);
    }

    private static TimeSpan Max(TimeSpan left, TimeSpan right) => left > right ? left : right;
}
