namespace Ocf.Scenarios;

/// <summary>The base class of the trackers that evaluate one claim during one run.</summary>
internal abstract class ClaimTracker(Scenario scenario, Claim claim)
{
    /// <summary>How the claim failed, as soon as it has.</summary>
    public ClaimResult? Failure { get; private set; }

    /// <summary>Whether the claim is not waiting for anything.</summary>
    public abstract bool IsDecided { get; }

    public abstract TimeSpan? NextDeadline { get; }

    /// <summary>Why the verdict rests on less evidence than it suggests; null if it does not.</summary>
    public virtual Remark? Remark => null;

    protected Claim Claim => claim;

    public abstract void Observe(TimeSpan now, IFacts facts);

    public abstract void StepRan(int step, TimeSpan now);

    public abstract void StepDone(int step, TimeSpan now);

    public abstract ClaimResult Finish(TimeSpan now);

    protected void Fail(TimeSpan at, FailureKind kind, string explanation) =>
        Failure = new ClaimResult(claim, Verdict.Failed, kind, at, explanation, Seen: false);

    protected ClaimResult Held(TimeSpan at, string explanation, bool seen = true) =>
        new(claim, Verdict.Held, Kind: null, at, explanation, seen);

    protected ClaimResult Undecided(TimeSpan at, string explanation) =>
        new(claim, Verdict.Undecided, Kind: null, at, explanation, Seen: false);

    /// <summary>Formats a time for a message, rounded down to milliseconds.</summary>
    protected static string InMilliseconds(TimeSpan span) =>
        TimeText.Write(new TimeSpan(span.Ticks / TimeSpan.TicksPerMillisecond * TimeSpan.TicksPerMillisecond));

    /// <summary>Returns the name of the event from which the claim's time is measured.</summary>
    protected string NameOfStart() => claim.After < 0 ? "the start" : NameOf(claim.After);

    protected string NameOf(int step)
    {
        var found = scenario.Steps[step];
        return found.Id == "" ? $"the step in line {found.Line}" : $"step '{found.Id}'";
    }
}
