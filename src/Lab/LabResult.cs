using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>The result of running a scenario in the lab.</summary>
/// <param name="Promises">The standing invariants that the scenario expects.</param>
/// <param name="Named">
/// The invariants that the scenario names explicitly. If one of them cannot be judged, the run is undecided.
/// </param>
/// <param name="Values">What was measured, by the name of the metric: microseconds or counts.</param>
/// <param name="Story">The timeline of the run.</param>
/// <param name="Replaced">The resources for which another agent ran, as <c>vip (ocf:heartbeat:IPaddr2)</c>.</param>
public sealed record LabResult(
    ulong Seed,
    IReadOnlyList<ClaimResult> Claims,
    IReadOnlyList<LimitResult> Limits,
    IReadOnlyList<PromiseResult> Promises,
    IReadOnlyList<Promise> Named,
    IReadOnlyDictionary<string, IReadOnlyList<long>> Values,
    IReadOnlyList<KeyEvent> Story,
    IReadOnlyList<string> Replaced,
    TimeSpan Took)
{
    /// <summary>The evidence that the run lacks.</summary>
    internal IReadOnlyList<Remark> Remarks { get; init; } = [];

    /// <summary>
    /// The verdict of this single run. <c>sometimes</c> claims are ignored, because another seed may satisfy them.
    /// </summary>
    public Verdict Verdict
    {
        get
        {
            var verdicts = Claims.Where(claim => claim.Claim.Kind != ClaimKind.Sometimes).Select(claim => claim.Verdict)
                .Concat(Limits.Where(limit => limit.Actual is not null).Select(limit => limit.Verdict)).ToList();
            if (Promises.Any(invariant => invariant.Verdict == Verdict.Failed)) return Verdict.Failed;
            if (verdicts.Contains(Verdict.Failed)) return Verdict.Failed;
            var hasUndecidedInvariant = Promises.Any(
                each => each.Pending is not null || (each.IsUnknown && Named.Contains(each.Promise)));
            return hasUndecidedInvariant || verdicts.Contains(Verdict.Undecided) ? Verdict.Undecided : Verdict.Held;
        }
    }
}
