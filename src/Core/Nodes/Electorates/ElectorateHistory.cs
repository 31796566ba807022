using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An attempt to put an electorate in force. It becomes "established" once every member of its view has stored it.
/// </summary>
/// <param name="View">The quorate view that made the attempt, as one number.</param>
/// <param name="Number">The sequence number of the attempt within that view.</param>
[Wire, Since(FeatureLevel.Electorates)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ElectorateAttempt(ulong View, uint Number, Electorate Electorate)
{
    internal (ulong, uint) SortKey => (View, Number);
}

/// <summary>
/// The electorates that may be in force (dynamic voting). A view has quorum only if it wins under every one of them.
/// The first attempt in the list is established: every member of the view that made it has stored it. The later
/// attempts are in doubt: any of them may have been established without this node knowing.
/// </summary>
/// <param name="Informed">
/// The nodes that are known to have stored an electorate with rules beyond the majority, such as a tie-breaker. Any
/// other node may still decide quorum by a plain majority of the votes in its own cluster file.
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
    /// Merges the histories of two nodes. The result starts with the later of the two established attempts. The
    /// attempts after it come only from the history that has the newest attempt. That is safe because the view that
    /// made the newest attempt had quorum, and so knew of every attempt established before. An attempt that appears
    /// only in the other history was therefore never established.
    /// </summary>
    internal ElectorateHistory Merge(ElectorateHistory other)
    {
        var withLaterEstablished = Attempts[0].SortKey.CompareTo(other.Attempts[0].SortKey) >= 0 ? this : other;
        var withNewestAttempt = Attempts[^1].SortKey.CompareTo(other.Attempts[^1].SortKey) >= 0 ? this : other;
        var established = withLaterEstablished.Attempts[0];
        var laterAttempts =
            withNewestAttempt.Attempts.Where(attempt => attempt.SortKey.CompareTo(established.SortKey) > 0);
        return new([established, .. laterAttempts], withLaterEstablished.Informed);
    }

    /// <summary>
    /// Returns the electorate to attempt next, which is normally <paramref name="target"/>. A full history has no room
    /// for another electorate, so its newest one is attempted again until that is established.
    /// </summary>
    /// <returns>Null if <paramref name="target"/> is already the only electorate in force.</returns>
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
