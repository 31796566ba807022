using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// A change whose client has stopped retrying. The client then reads the entries, and raises a <c>ProgramTalked</c>
/// event that carries this record together with the result of the read.
/// </summary>
/// <param name="Key">
/// The key of an entry that only this change writes, and that counts how often it took effect.
/// </param>
/// <param name="Outcome">What the client has concluded.</param>
internal sealed record ConcludedChange(string Key, StateOutcome Outcome);

/// <summary>
/// Checks invariant S13 (at-most-once): a change takes effect exactly once if it was reported as done, never if it was
/// refused, and at most once if its outcome is unknown. Each change increments a counter in an entry of its own, so an
/// entry that exists must have the value 1. Each read also shows the entries of earlier changes, which a delayed
/// attempt may have modified since.
/// </summary>
internal sealed class AtMostOnceChecker(IProgramTruth truth) : IChecker
{
    // The outcomes of the refused changes, by key. Their entries must never appear.
    private readonly Dictionary<string, StateOutcome> _refused = [];

    public Aspect Judges => Aspect.Raised;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        for (var i = 0; i < truth.NewlyRaised.Count; i++)
            if (truth.NewlyRaised[i] is (_, ProgramTalked(ConcludedChange change, StateTold read))
                && CheckEntries(change, read.Entries) is { } violation)
                return violation;
        return null;
    }

    private string? CheckEntries(ConcludedChange change, IReadOnlyList<EntryTold> entries)
    {
        IsExercised = true;
        if (change.Outcome is not (StateOutcome.Done or StateOutcome.Unknown)) _refused[change.Key] = change.Outcome;
        foreach (var entry in entries)
        {
            if (entry.Value != "1") return $"the change of '{entry.Key}' has taken effect {entry.Value} times";
            if (_refused.TryGetValue(entry.Key, out var outcome))
                return $"the change of '{entry.Key}' has taken effect, and its client was told '{outcome}'";
        }

        return change.Outcome == StateOutcome.Done && entries.All(entry => entry.Key != change.Key)
            ? $"the change of '{change.Key}' has not taken effect, and its client was told that it has"
            : null;
    }
}
