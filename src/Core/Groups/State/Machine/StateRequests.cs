using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client writes to the replicated state, or to the keys under <c>local/</c> of this node.</summary>
/// <param name="Conditions">What must be so, or nothing is written.</param>
/// <param name="Once">See <see cref="StateCommand"/>.</param>
/// <param name="Patience">The time within which it is answered, at most an hour.</param>
[Wire(10, 16), Since(2), ReleasedAt(2)]
public sealed partial record ChangeState(
    [Max(StateLimits.Parts)] IReadOnlyList<StateCondition> Conditions,
    [Max(StateLimits.Parts)] IReadOnlyList<StateWrite> Writes,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    [Since(3)] SessionSequence? Session = null) : ClientRequest, IAuthored
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    /// <summary>It does not travel, so no client can choose it: the local socket fills it in.</summary>
    public StateAuthor? Author { get; init; }

    public override ClientAccess Needs =>
        Writes.Any(write => ClusterEntry.IsMeant(write.Key)) ? ClientAccess.Administer : ClientAccess.Use;

    /// <summary>It has no actions if the writes make no sense.</summary>
    public StateCommand ToCommand()
    {
        StateAction[] actions = [.. Writes.Select(StateValue.ActionOf).OfType<StateAction>()];
        var isSound = actions.Length == Writes.Count
            && Writes.All(write => !write.IsAdded || Writes.Count(other => other.Key == write.Key) == 1);
        return new StateCommand(Conditions, isSound ? actions : [], Once, Author, Session: Session);
    }

    ClientRequest IAuthored.SignedBy(StateAuthor author) => this with { Author = author };
}

/// <summary>Gives an entry a text, bytes or an integer. Without any of them it removes the entry.</summary>
/// <param name="IsAdded">The integer is added to that of the entry, or to zero if there is no entry.</param>
[Wire]
public readonly partial record struct StateWrite(
    [Max(StateLimits.Key)] string Key,
    [Max(StateLimits.Value)] string? Value,
    [Max(StateLimits.Bytes)] Payload? Bytes = null,
    long? Integer = null,
    bool IsAdded = false);

/// <summary>What became of a <see cref="ChangeState"/>.</summary>
[Wire(10, 17), Since(2)]
public sealed partial record StateChanged(StateResult Result) : ClientAnswer
{
    internal override string Audited => Worded(Result.Outcome);

    /// <summary>A commit rests on a write quorum, and not on what this node has yet to sync of its log.</summary>
    internal override bool Overtakes => true;
}

/// <summary>A client reads the replicated state.</summary>
/// <param name="IsPrefix">
/// All entries whose keys begin with the key, and not that of the key alone. The entries of the cluster itself are
/// among them only if the key names their prefix.
/// </param>
/// <param name="IsNewest">
/// Everything that was written before the request is in the answer. Otherwise the answer is what this node knows, which
/// may be old, and comes without quorum too.
/// </param>
/// <param name="IsWatch">The client is notified of each change from then on.</param>
/// <param name="After">
/// Of a watch: the revision that the client knows. It is told what came later. If this node does not have those
/// changes any more, it tells everything, and <see cref="StateTold.IsWhole"/> marks the gap. An answer
/// without changes only advances the revision that the client knows.
/// </param>
[Wire(10, 18), Since(2)]
public sealed partial record ReadState(
    [Max(StateLimits.Key)] string Key, bool IsPrefix, bool IsNewest, bool IsWatch, ulong After) : ClientRequest
{
    /// <summary>Makes the answer instead. It does not travel.</summary>
    internal IStateQuery? Query { get; init; }

    public override ClientAccess Needs => ClusterEntry.IsMeant(Key) ? ClientAccess.Administer : ClientAccess.Read;
}

/// <summary>What the state holds, or what has changed in it.</summary>
/// <param name="Revision">Of the whole state. It grows with each change of any entry.</param>
/// <param name="IsWhole">What the client knew before is void.</param>
/// <param name="IsMore">More of the same revision follows.</param>
[Wire(10, 19), Since(2)]
public sealed partial record StateTold(
    ulong Revision,
    bool IsWhole,
    bool IsMore,
    [Max(StatePiece.MaxParts)] IReadOnlyList<EntryTold> Entries,
    [Max(StatePiece.MaxParts)] IReadOnlyList<EntryGone> Gone) : ClientAnswer;

/// <summary>One entry as clients see it.</summary>
/// <param name="Value">A text, or the digits of an integer; empty for bytes.</param>
/// <param name="Created">The revision that made it: the fencing token of the client that holds it.</param>
/// <param name="Changed">The revision that changed it last, for the condition of a later change.</param>
/// <param name="Node">The node whose client holds it; empty if none does.</param>
[Wire]
public readonly partial record struct EntryTold(
    [Max(StateLimits.Key)] string Key,
    [Max(StateLimits.Value)] string Value,
    ulong Created,
    ulong Changed,
    [Max(255)] string Node,
    StateType Type = StateType.Text,
    [Max(StateLimits.Bytes)] Payload Bytes = default,
    long Integer = 0);

/// <summary>An entry that is there no more, and why.</summary>
[Wire]
public readonly partial record struct EntryGone([Max(StateLimits.Key)] string Key, StateChangeReason Reason);

/// <summary>
/// A client holds an entry for as long as this request lasts. It ends with the client, with its node, or when the
/// client wants no more answers.
/// </summary>
/// <param name="IsExclusive">
/// One client at a time holds the entry, and the others wait. If its node is lost, the next one gets it only when that
/// node is known to be off. Otherwise nobody waits, and the entry goes as soon as its node has left the view.
/// </param>
[Wire(10, 20), Since(2)]
public sealed partial record HoldEntry(
    [Max(StateLimits.Key)] string Key, [Max(StateLimits.Value)] string Value, bool IsExclusive) : ClientRequest
{
    /// <summary>Of the place of a <see cref="HoldPermit"/>: its limit. It does not travel.</summary>
    internal int? Permits { get; init; }

    public override ClientAccess Needs => ClusterEntry.IsMeant(Key) ? ClientAccess.Administer : ClientAccess.Use;
}

/// <summary>How it stands with a <see cref="HoldEntry"/>.</summary>
public enum HoldState
{
    /// <summary>Others hold the entry first.</summary>
    Waiting,

    Held,

    /// <summary>The request is over: the entry was taken away, or cannot be held.</summary>
    Ended,
}

/// <param name="Token">
/// Greater than that of every earlier holder of the entry: storage that has seen a greater one can refuse what comes
/// with this one.
/// </param>
/// <param name="Outcome">Why the request is over.</param>
[Wire(10, 21), Since(2)]
public sealed partial record HoldTold(HoldState State, ulong Token, StateOutcome Outcome) : ClientAnswer
{
    internal override bool IsRevocation => Outcome == StateOutcome.Unavailable;
}
