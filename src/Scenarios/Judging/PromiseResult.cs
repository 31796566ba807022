namespace Ocf.Scenarios;

/// <summary>How one standing promise came out.</summary>
/// <param name="IsUnknown">The world cannot know whether it held.</param>
public sealed record PromiseResult(Promise Promise, Violation? Violation, bool IsUnknown = false)
{
    /// <summary>What had yet to come about when the run reached its limit, as a sentence; else null.</summary>
    public string? Pending { get; init; }

    public Verdict Verdict => Violation is { IsBeyondBudget: false } ? Verdict.Failed
        : IsUnknown || Pending is not null ? Verdict.Undecided
        : Verdict.Held;
}

/// <summary>A promise that was broken: when, and what broke it.</summary>
/// <param name="IsBeyondBudget">A fault of the run had made it impossible to keep (<see cref="Excuse"/>), so this
/// is no failure.</param>
public sealed record Violation(FailureKind Kind, TimeSpan At, string Explanation, bool IsBeyondBudget = false);
