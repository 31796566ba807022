namespace Ocf.Scenarios;

/// <summary>
/// A property of group communication (paper 4.3.3), following the survey of Chockler, Keidar and Vitenberg.
/// <c>GroupJudge</c> passes each event of a history to the matching callback before it applies the event. The callback
/// returns a sentence that describes the violation, or null if the rule holds.
/// </summary>
/// <param name="Id">The name of the rule in reports and commands.</param>
/// <param name="Sentence">What the rule demands, in words.</param>
public sealed record GroupRule(string Id, string Sentence)
{
    internal Func<TrackedProcess, TrackedView, GroupViewEntry, string?> OnView { get; init; } = (_, _, _) => null;

    internal Func<TrackedProcess, string?> OnSent { get; init; } = _ => null;

    internal Func<TrackedProcess, TrackedMessage, string?> OnDelivered { get; init; } = (_, _) => null;

    /// <summary>
    /// Called when a member of the view installs a later view, whether or not it ever installed this one.
    /// </summary>
    internal Func<TrackedProcess, TrackedView, string?> OnViewLeft { get; init; } = (_, _) => null;

    /// <summary>Called when no more events can occur in the view.</summary>
    internal Func<TrackedView, string?> OnViewFinished { get; init; } = _ => null;

    public override string ToString() => Id;
}
