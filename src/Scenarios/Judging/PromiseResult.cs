namespace Ocf.Scenarios;

/// <summary>The result of one standing invariant in a run.</summary>
/// <param name="IsUnknown">True if the test environment cannot tell whether the invariant held.</param>
public sealed record PromiseResult(Promise Promise, Violation? Violation, bool IsUnknown = false)
{
    /// <summary>A sentence about what was still missing when the run reached its time limit, or null.</summary>
    public string? Pending { get; init; }

    /// <inheritdoc cref="IChecker.IsExercised"/>
    public bool IsExercised { get; init; } = true;

    /// <summary>The names of the exemptions without which a check would have failed.</summary>
    public IReadOnlyList<string> Exemptions { get; init; } = [];

    /// <summary>The parts of the invariant that the test environment lacks the facts to check.</summary>
    internal IReadOnlyList<string> UnjudgedParts { get; init; } = [];

    /// <summary>
    /// The result as reports show it. Unlike <c>Verdict</c>, it does not count an invariant as held if an exemption was
    /// needed, a part could not be checked, or the run never put the invariant to the test.
    /// </summary>
    public Judgement Judgement
    {
        get
        {
            if (Verdict == Verdict.Failed) return Judgement.Failed;
            if (Verdict == Verdict.Undecided || Exemptions.Count > 0 || UnjudgedParts.Count > 0)
                return Judgement.NotJudged;
            return IsExercised ? Judgement.Held : Judgement.NotExercised;
        }
    }

    /// <summary>
    /// The verdict that decides whether the run passes: held, unless the invariant failed or is undecided.
    /// </summary>
    public Verdict Verdict
    {
        get
        {
            if (Violation is { IsBeyondBudget: false }) return Verdict.Failed;
            return IsUnknown || Pending is not null ? Verdict.Undecided : Verdict.Held;
        }
    }
}

/// <summary>A violation of an invariant, with its time and explanation.</summary>
/// <param name="IsBeyondBudget">
/// True if a fault of the run made the invariant impossible to keep (<see cref="Excuse"/>), so that this does not count
/// as a failure.
/// </param>
public sealed record Violation(FailureKind Kind, TimeSpan At, string Explanation, bool IsBeyondBudget = false)
{
    /// <summary>
    /// The name of the exemption that would have covered the violation, if the scenario disallows exemptions for this
    /// invariant.
    /// </summary>
    internal string? RefusedExemption { get; init; }
}
