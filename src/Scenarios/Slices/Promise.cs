namespace Ocf.Scenarios;

/// <summary>
/// Something that holds in every run of every scenario, whatever else a scenario claims. Each has a checker that is
/// proved by a planted bug.
/// </summary>
/// <param name="Id">Its number in the design, such as <c>S1</c>: S for safety, L for liveness.</param>
/// <param name="Word">As scenarios name it under <c>invariants</c>.</param>
/// <param name="Sentence">What is promised.</param>
/// <param name="Help">What it means that it is broken, and where to look.</param>
/// <param name="Begin">Makes its checker for one run; null where the world cannot know what the checker needs.</param>
public sealed record Promise(
    string Id, string Word, FailureKind Kind, string Sentence, string Help, Func<ITruth, IChecker?> Begin)
{
    /// <summary>Why the checker cannot be made, in words for the report; empty if it always can.</summary>
    public string WhyUnknown { get; init; } = "";

    /// <summary>All that its checker may ask <see cref="ITruth.Exemptions"/> for.</summary>
    public IReadOnlyList<Exemption> Exemptions { get; init; } = [];

    /// <summary>It is judged only in a scenario that names it.</summary>
    internal bool IsOnRequest { get; init; }

    public override string ToString() => Id;
}
