using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The first failure of a run: a broken claim, a broken standard invariant, or a bug in Ocf itself.</summary>
/// <param name="Id">The id of the claim or invariant; <c>bug</c> for a failed internal assertion.</param>
/// <param name="Promise">The invariant that failed, or null.</param>
/// <param name="Claim">The claim that failed, or null.</param>
/// <param name="Explanation">A human-readable explanation; for a bug, the assertion.</param>
public sealed record Failure(
    string Id, FailureKind Kind, Promise? Promise, Claim? Claim, TimeSpan At, string Explanation)
{
    private const string BugId = "bug";

    /// <summary>
    /// The explanation with all names and numbers blanked out, which tells apart the ways in which one invariant can
    /// fail (see <see cref="Sim.Symptom"/>). Empty for a claim, which has one condition and so fails in only one way.
    /// </summary>
    internal string Symptom { get; private init; } = "";

    /// <summary>Returns the earliest failure of the run, or null if nothing failed.</summary>
    public static Failure? FirstOf(RunResult run) => FindAll(run).FirstOrDefault();

    /// <summary>Whether the run has this same failure, regardless of any others.</summary>
    public bool IsIn(RunResult run) =>
        FindAll(run).Any(other => other.Id == Id && other.Kind == Kind && (Symptom == "" || other.Symptom == Symptom));

    /// <summary>
    /// Returns all failures of a run, earliest first. A bug is returned alone, because it makes the other results
    /// meaningless.
    /// </summary>
    internal static IEnumerable<Failure> FindAll(RunResult run)
    {
        if (run.Verdict != Verdict.Failed) return [];
        var namesToBlankOut = Sim.Symptom.CollectNames(run.Files);
        var failures = run.Bug == ""
            ? FindViolations(run).OrderBy(failure => failure.At).ToArray()
            : [new Failure(
                BugId, FailureKind.Safety, Promise: null, Claim: null, run.VirtualTime, run.Bug.Split('\n')[0])];
        return failures.Select(
            each =>
                each.Claim is null
                    ? each with { Symptom = Sim.Symptom.FromMessage(each.Explanation, namesToBlankOut) }
                    : each);
    }

    private static IEnumerable<Failure> FindViolations(RunResult run)
    {
        // A violation is "beyond budget", and no failure, if the run's faults made the invariant impossible to keep.
        foreach (var result in run.Promises)
            if (result.Violation is { IsBeyondBudget: false } violation)
                yield return new Failure(
                    result.Promise.Id, violation.Kind, result.Promise, Claim: null, violation.At,
                    violation.Explanation);
        foreach (var result in run.Claims)
            if (result is { Verdict: Verdict.Failed, Kind: { } kind })
                yield return new Failure(
                    result.Claim.Id, kind, Promise: null, result.Claim, result.At, result.Explanation);
    }
}
