using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>The result of running a scenario in the lab.</summary>
/// <param name="Promises">The results of the invariants that were checked throughout the run.</param>
/// <param name="Named">
/// The invariants that the scenario names explicitly. If one of them cannot be judged, the run is undecided.
/// </param>
/// <param name="Values">What was measured, by the name of the metric: microseconds or counts.</param>
/// <param name="Story">The timeline of the run.</param>
/// <param name="Replaced">
/// The resources whose agent the lab replaced with another, each in the form <c>vip (ocf:heartbeat:IPaddr2)</c>.
/// </param>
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
    /// <summary>Remarks on the evidence that the lab could not collect in this run.</summary>
    internal IReadOnlyList<Remark> Remarks { get; init; } = [];

    /// <summary>
    /// The verdict of this single run. <c>sometimes</c> claims are ignored, because another seed may satisfy them.
    /// </summary>
    public Verdict Verdict
    {
        get
        {
            var claimVerdicts =
                Claims.Where(claim => claim.Claim.Kind != ClaimKind.Sometimes).Select(claim => claim.Verdict);
            var measuredLimitVerdicts = Limits.Where(limit => limit.Actual is not null).Select(limit => limit.Verdict);
            var verdicts = claimVerdicts.Concat(measuredLimitVerdicts).ToList();
            if (Promises.Any(invariant => invariant.Verdict == Verdict.Failed)) return Verdict.Failed;
            if (verdicts.Contains(Verdict.Failed)) return Verdict.Failed;
            // An invariant is pending if something that it demands had not happened yet at the run's time limit.
            var hasUndecidedInvariant = Promises.Any(
                each => each.Pending is not null || (each.IsUnknown && Named.Contains(each.Promise)));
            return hasUndecidedInvariant || verdicts.Contains(Verdict.Undecided) ? Verdict.Undecided : Verdict.Held;
        }
    }
}
