namespace Ocf.Scenarios;

/// <summary>
/// Evaluates an <c>eventually</c> claim. Each run of its <c>after</c> step opens an obligation: the condition must
/// become true before the deadline, and stay true for the <c>hold</c> time. Whatever fulfils one obligation fulfils all
/// open ones, so only the oldest open one is remembered.
/// </summary>
internal sealed class EventuallyTracker(Scenario scenario, Claim claim) : ClaimTracker(scenario, claim)
{
    private readonly DelayedEffectWatch _delayedEffect = new(claim);

    // When the oldest open obligation began; null if none is open. A negative After means the start of the run.
    private TimeSpan? _openSince = claim.After < 0 ? TimeSpan.Zero : null;
    private TimeSpan? _trueSince;
    private TimeSpan _metAt;
    private bool _met;

    // The condition's values when it was last not true, and their digest, which avoids formatting them again.
    private string _last = "nothing was observed";
    private ulong? _lastDigest;

    // Whether this world could not evaluate the condition in the last observation, and its values if so at a deadline.
    private bool _isUnknown;
    private string _unknown = "";

    // Whether the condition was not true in some observation since _openSince.
    private bool _wasAffected;

    // The last time since _openSince that the condition became false before its hold was over.
    private (TimeSpan At, TimeSpan Lasted, string Values)? _break;

    public override bool IsDecided => Failure is not null || ((_met || _unknown != "") && _openSince is null);

    public override TimeSpan? NextDeadline
    {
        get
        {
            if (Failure is not null || _openSince is not { } since) return null;
            return _trueSince is { } trueSince ? Later(trueSince, since) + Claim.Hold : since + Claim.Within;
        }
    }

    public override Remark? Remark => _delayedEffect.FalseSince is { } since
        ? new Remark(
            RemarkKind.HeldBeforeFault, Claim.Id, Claim.Line,
            $"claim '{Claim.Id}' held only before {NameOfStart()} took effect: it was false from "
            + $"{InMilliseconds(since)} on, and not true again in time; use 'recovers' in place of 'eventually'")
        : null;

    public override void StepRan(int step, TimeSpan now)
    {
        _delayedEffect.StepRan(now);
        if (step != Claim.After || _openSince is not null) return;
        _openSince = now;
        _break = null;
        _wasAffected = false;

        // The condition is not evaluated between two obligations, so it may have been false since it was last seen
        // true.
        _trueSince = null;
    }

    public override void StepDone(int step, TimeSpan now)
    {
    }

    public override void Observe(TimeSpan now, IFacts facts)
    {
        _delayedEffect.Observe(now, facts);
        if (_openSince is not { } since) return;
        var deadline = since + Claim.Within;
        // The hold may have been completed since the previous observation, whatever the condition's value is now.
        if (_trueSince is { } trueSince && Fulfilled(trueSince, since, now)) return;
        var holds = Claim.That.Judge(facts);
        _isUnknown = holds is null;
        if (holds != true)
        {
            if (_trueSince is { } from && from < now) _break = (now, now - from, Claim.That.Explain(facts));
            _trueSince = null;
            _wasAffected = true;
            if (now >= deadline)
            {
                Miss(deadline, Claim.That.Explain(facts));
                return;
            }

            var digest = Claim.That.HashExplanation(facts);
            if (digest == _lastDigest) return;
            _last = Claim.That.Explain(facts);
            _lastDigest = digest;
            return;
        }

        _trueSince ??= now;
        if (Later(_trueSince.Value, since) > deadline) Miss(deadline, _last);
        else Fulfilled(_trueSince.Value, since, now);
    }

    public override ClaimResult Finish(TimeSpan now)
    {
        if (_unknown != "") return Undecided(now, $"not known in this world: {_unknown}");
        if (_openSince is not { } since)
        {
            return _met
                ? Held(_metAt, $"true {InMilliseconds(_metAt)} after the start")
                : Undecided(now, $"{NameOf(Claim.After)}, after which it is due, never ran");
        }

        if (_trueSince is { } trueSince && Fulfilled(trueSince, since, now))
            return Held(_metAt, $"true {InMilliseconds(_metAt)} after the start");
        var deadline = since + Claim.Within;
        if (_trueSince is null && now >= deadline)
        {
            Miss(deadline, _last);
            return Failure ?? Undecided(now, $"not known in this world: {_unknown}");
        }

        return Undecided(
            now,
            _trueSince is null
                ? $"the run ended {InMilliseconds(deadline - now)} before its deadline; {_last}"
                : $"the run ended before it had been true for {TimeText.Write(Claim.Hold)}");
    }

    /// <summary>
    /// Closes the open obligation and returns true if the condition has held long enough. A condition that was already
    /// true counts from the time when the obligation was opened.
    /// </summary>
    private bool Fulfilled(TimeSpan trueSince, TimeSpan since, TimeSpan now)
    {
        var from = Later(trueSince, since);
        if (now - from < Claim.Hold) return false;
        _met = true;
        _metAt = from;
        _openSince = null;
        if (!_wasAffected && Claim.After >= 0) _delayedEffect.Begin(since);
        return true;
    }

    /// <summary>
    /// Fails the claim because its deadline has passed, unless this world cannot evaluate the condition.
    /// </summary>
    private void Miss(TimeSpan deadline, string values)
    {
        if (_isUnknown)
        {
            _unknown = values;
            _openSince = null;
            return;
        }

        var missed = $"not true {TimeText.Write(Claim.Within)} after {NameOfStart()}: {values}";
        if (_break is not var (at, lasted, then))
        {
            Fail(deadline, FailureKind.Liveness, missed);
            return;
        }

        var broken = $"true for only {InMilliseconds(lasted)} of {TimeText.Write(Claim.Hold)}: {then}";
        Fail(at, FailureKind.Liveness, at < deadline ? $"{broken}; still {missed}" : broken);
    }

    private static TimeSpan Later(TimeSpan left, TimeSpan right) => left > right ? left : right;
}
