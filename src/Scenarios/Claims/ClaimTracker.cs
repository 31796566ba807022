namespace Ocf.Scenarios;

/// <summary>The base class of the trackers that evaluate one claim during one run.</summary>
internal abstract class ClaimTracker(Scenario scenario, Claim claim)
{
    /// <summary>How the claim failed, as soon as it has.</summary>
    public ClaimResult? Failure { get; private set; }

    /// <summary>Whether the claim is not waiting for anything.</summary>
    public abstract bool IsDecided { get; }

    /// <summary>The next time at which the claim must be evaluated even if nothing changes; else null.</summary>
    public abstract TimeSpan? NextDeadline { get; }

    /// <summary>Why the verdict rests on less evidence than it suggests; null if it does not.</summary>
    public virtual Remark? Remark => null;

    protected Claim Claim => claim;

    /// <summary>Evaluates the claim against the current facts.</summary>
    public abstract void Observe(TimeSpan now, IFacts facts);

    /// <summary>Called when the scenario's step with that index begins.</summary>
    public abstract void OnStepStarted(int step, TimeSpan now);

    /// <summary>Called when the scenario's step with that index has finished.</summary>
    public abstract void OnStepFinished(int step, TimeSpan now);

    /// <summary>Returns the result at the end of the run. Called only if the claim has not failed.</summary>
    public abstract ClaimResult Finish(TimeSpan now);

    protected void Fail(TimeSpan at, FailureKind kind, string explanation) =>
        Failure = new ClaimResult(claim, Verdict.Failed, kind, at, explanation, Seen: false);

    /// <summary>
    /// Creates the result of a claim that has held. <paramref name="seen"/> matters only for a claim that must be true
    /// in some run, and says whether it was true in this one.
    /// </summary>
    protected ClaimResult CreateHeldResult(TimeSpan at, string explanation, bool seen = true) =>
        new(claim, Verdict.Held, Kind: null, at, explanation, seen);

    protected ClaimResult CreateUndecidedResult(TimeSpan at, string explanation) =>
        new(claim, Verdict.Undecided, Kind: null, at, explanation, Seen: false);

    /// <summary>Formats a time for a message, rounded down to milliseconds.</summary>
    protected static string FormatTime(TimeSpan span) =>
        TimeText.Write(new TimeSpan(span.Ticks / TimeSpan.TicksPerMillisecond * TimeSpan.TicksPerMillisecond));

    /// <summary>Returns the name of the event from which the claim's time is measured.</summary>
    protected string DescribeStart()
    {
        // After is the index of a step, or negative if the claim counts from the start of the run.
        return claim.After < 0 ? "the start" : DescribeStep(claim.After);
    }

    protected string DescribeStep(int step)
    {
        var scenarioStep = scenario.Steps[step];
        return scenarioStep.Id == "" ? $"the step in line {scenarioStep.Line}" : $"step '{scenarioStep.Id}'";
    }
}
