using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>What a run broke first: a claim, a standard invariant, or Ocf itself.</summary>
/// <param name="Id">Of the claim or the invariant; <c>bug</c> for a broken assertion of our own.</param>
/// <param name="Promise">For a standing invariant; null else.</param>
/// <param name="Claim">For a claim of the scenario; null else.</param>
/// <param name="Explanation">For people; of a bug, the assertion.</param>
public sealed record Failure(
    string Id, FailureKind Kind, Promise? Promise, Claim? Claim, TimeSpan At, string Explanation)
{
    private const string Bug = "bug";

    /// <summary>See <see cref="Sim.Symptom"/>. A claim has one condition, and so fails in one way.</summary>
    internal string Symptom { get; private init; } = "";

    /// <summary>Null if nothing failed in the run.</summary>
    public static Failure? FirstOf(RunResult run) => AllOf(run).FirstOrDefault();

    /// <summary>True if the run breaks the same in the same way, whatever else it breaks.</summary>
    public bool IsIn(RunResult run) =>
        AllOf(run).Any(other => other.Id == Id && other.Kind == Kind && (Symptom == "" || other.Symptom == Symptom));

    /// <summary>The earliest first. After a bug nothing else that a run says means anything.</summary>
    internal static IEnumerable<Failure> AllOf(RunResult run)
    {
        if (run.Verdict != Verdict.Failed) return [];
        var names = Sim.Symptom.NamesIn(run.Files);
        var all = run.Bug == ""
            ? Broken(run).OrderBy(failure => failure.At).ToArray()
            : [new Failure(Bug, FailureKind.Safety, null, null, run.VirtualTime, run.Bug.Split('\n')[0])];
        return all.Select(
            each => each.Claim is null ? each with { Symptom = Sim.Symptom.Of(each.Explanation, names) } : each);
    }

    private static IEnumerable<Failure> Broken(RunResult run)
    {
        foreach (var result in run.Promises)
            if (result.Violation is { IsBeyondBudget: false } broken)
                yield return new Failure(
                    result.Promise.Id, broken.Kind, result.Promise, null, broken.At, broken.Explanation);
        foreach (var result in run.Claims)
            if (result is { Verdict: Verdict.Failed, Kind: { } kind })
                yield return new Failure(
                    result.Claim.Id, kind, null, result.Claim, result.At, result.Explanation);
    }
}
