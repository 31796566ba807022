using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>An attempt to put an electorate in force.</summary>
/// <param name="View">The quorate view that made the attempt, as one number.</param>
/// <param name="Number">The sequence number of the attempt within that view.</param>
[Wire, Since(FeatureLevel.Electorates)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ElectorateAttempt(ulong View, uint Number, Electorate Electorate)
{
    internal (ulong, uint) SortKey => (View, Number);
}

/// <summary>
/// The electorates under all of which a view must win to have quorum (dynamic voting). The first is established, which
/// means that every member of its view has stored it. Any of the later attempts may be established too, without this
/// node knowing.
/// </summary>
/// <param name="Informed">
/// The nodes known to have stored an electorate with rules. Any other may still count a plain majority by its file.
/// </param>
[Wire, Since(FeatureLevel.Electorates)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ElectorateHistory(
    [Max(ElectorateHistory.MaxAttempts)] IReadOnlyList<ElectorateAttempt> Attempts, NodeSet Informed) : IWireChecked
{
    internal const int MaxAttempts = 4;

    /// <summary>The history of a node that has stored no electorate: one placeholder without rules.</summary>
    internal static ElectorateHistory Initial { get; } = new(
        [new(View: 0, Number: 0, new(NodeSet.Empty, Votes: [], Zones: []))], NodeSet.Empty);

    internal Electorate Newest => Attempts[^1].Electorate;

    internal bool HasMajorityOnlyElectorate => Attempts.Any(attempt => attempt.Electorate.IsMajorityOnly);

    public bool IsWellFormed() => Attempts.Count > 0;

    /// <summary>
    /// Merges two histories: takes the later established electorate, and the attempts after it from the history with
    /// the newest attempt. The view of that attempt had quorum, so it knew every earlier attempt that all members had
    /// stored. Attempts that appear only in the other history were therefore never established.
    /// </summary>
    internal ElectorateHistory Merge(ElectorateHistory other)
    {
        var withLaterEstablished = Attempts[0].SortKey.CompareTo(other.Attempts[0].SortKey) >= 0 ? this : other;
        var withNewestAttempt = Attempts[^1].SortKey.CompareTo(other.Attempts[^1].SortKey) >= 0 ? this : other;
        var established = withLaterEstablished.Attempts[0];
        return new([established, .. withNewestAttempt.Attempts
            .Where(attempt => attempt.SortKey.CompareTo(established.SortKey) > 0)], withLaterEstablished.Informed);
    }

    /// <summary>
    /// Returns the electorate to attempt next. A full history accepts no new electorate until its newest is
    /// established.
    /// </summary>
    /// <returns>Null if the wanted electorate is already the only one in force.</returns>
    internal Electorate? ChooseNextAttempt(Electorate target)
    {
        if (Attempts.Count == MaxAttempts) return Newest;
        var isAlreadyInForce = Attempts.Count == 1 && Newest == target;
        return isAlreadyInForce ? null : target;
    }

    /// <summary>Appends an attempt, and drops any earlier unestablished attempt at the same electorate.</summary>
    internal ElectorateHistory WithAttempt(ElectorateAttempt attempt)
    {
        ElectorateAttempt[] attempts =
            [Attempts[0], .. Attempts.Skip(1).Where(earlier => earlier.Electorate != attempt.Electorate), attempt];
        Invariant.That(attempts.Length <= MaxAttempts, attempts.Length);
        return this with { Attempts = attempts };
    }

    /// <summary>
    /// Returns the history in which the newest attempt is established, because all these members have stored it.
    /// </summary>
    internal ElectorateHistory MarkEstablished(NodeSet members) =>
        new([Attempts[^1]], Newest.IsMajorityOnly ? NodeSet.Empty : Informed | members);
}
