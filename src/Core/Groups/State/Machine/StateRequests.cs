using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>A client writes to the replicated state, or to the keys under <c>local/</c> of this node.</summary>
/// <param name="Conditions">Preconditions. If one fails, nothing is written.</param>
/// <param name="Once">An idempotency key, which makes a repeated request take effect only once; empty for none.</param>
/// <param name="Patience">The timeout within which the request is answered, at most an hour.</param>
/// <param name="Session">
/// An alternative to <paramref name="Once"/>: identifies the change by its number in a client session.
/// </param>
[Wire(10, 16), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ChangeState(
    [Max(StateLimits.Parts)] IReadOnlyList<StateCondition> Conditions,
    [Max(StateLimits.Parts)] IReadOnlyList<StateWrite> Writes,
    [Max(StateCommand.MaxOnce)] string Once,
    TimeSpan Patience,
    [Since(3)] SessionSequence? Session = null) : ClientRequest, IAuditedRequest
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    /// <summary>
    /// The author for the audit trail. The local socket fills it in; it is not serialized, so no client can choose it.
    /// </summary>
    public StateAuthor? Author { get; init; }

    /// <summary>Only an administrator may write the cluster's internal entries (keys under <c>cluster/</c>).</summary>
    public override ClientAccess Needs =>
        Writes.Any(write => ClusterEntry.IsMeant(write.Key)) ? ClientAccess.Administer : ClientAccess.Use;

    /// <summary>Converts the request to a command, which has no actions if the writes are invalid.</summary>
    public StateCommand ToCommand()
    {
        StateAction[] actions = [.. Writes.Select(StateValue.ToAction).OfType<StateAction>()];

        // Every write must convert to an action, and an addition must be the only write to its key.
        var areWritesValid = actions.Length == Writes.Count
            && Writes.All(write => !write.IsAdded || Writes.Count(other => other.Key == write.Key) == 1);
        return new StateCommand(Conditions, areWritesValid ? actions : [], Once, Author, Session: Session);
    }

    ClientRequest IAuditedRequest.WithAuthor(StateAuthor author) => this with { Author = author };
}

/// <summary>
/// One write of a <see cref="ChangeState"/>. It sets an entry to a text, bytes or an integer, or removes the entry if
/// all three are null.
/// </summary>
/// <param name="IsAdded">
/// If true, the write is an increment: <paramref name="Integer"/> is added to the entry's value. A missing entry counts
/// as zero.
/// </param>
[Wire]
public readonly partial record struct StateWrite(
    [Max(StateLimits.Key)] string Key,
    [Max(StateLimits.Value)] string? Value,
    [Max(StateLimits.Bytes)] Payload? Bytes = null,
    long? Integer = null,
    bool IsAdded = false);

/// <summary>The answer to a <see cref="ChangeState"/>.</summary>
[Wire(10, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StateChanged(StateResult Result) : ClientAnswer
{
    internal override string AuditOutcome => FormatOutcome(Result.Outcome);

    /// <summary>
    /// The answer may be sent before this node's own disk write has finished, because a committed change is already on
    /// the disks of a quorum.
    /// </summary>
    internal override bool MayOvertake => true;
}

/// <summary>A client reads the replicated state.</summary>
/// <param name="IsPrefix">
/// Reads all entries whose keys begin with <paramref name="Key"/>. The cluster's internal entries are included only if
/// <paramref name="Key"/> begins with <c>cluster/</c>.
/// </param>
/// <param name="IsNewest">
/// The answer includes everything written before the request. Otherwise the node answers from its own state, which may
/// be stale, and does so even without quorum.
/// </param>
/// <param name="IsWatch">The client is notified of each change from then on.</param>
/// <param name="After">
/// For a watch, the revision that the client already knows; it receives the later changes. If this node no longer has
/// them, it sends the whole state, and <see cref="StateTold.IsWhole"/> marks the gap. An answer without changes only
/// advances the revision that the client knows.
/// </param>
[Wire(10, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReadState(
    [Max(StateLimits.Key)] string Key, bool IsPrefix, bool IsNewest, bool IsWatch, ulong After) : ClientRequest
{
    /// <summary>A query that produces the answer instead of the plain read. It is not serialized.</summary>
    internal IStateQuery? Query { get; init; }

    /// <summary>Only an administrator may read the cluster's internal entries (keys under <c>cluster/</c>).</summary>
    public override ClientAccess Needs => ClusterEntry.IsMeant(Key) ? ClientAccess.Administer : ClientAccess.Read;
}

/// <summary>The answer to a read or watch: entries of the state, or changes to them.</summary>
/// <param name="Revision">The revision of the whole state, which grows with each change of any entry.</param>
/// <param name="IsWhole">The answer replaces everything that the client knew before.</param>
/// <param name="IsMore">Another answer follows with more entries of the same revision.</param>
/// <param name="Gone">The entries that have been removed.</param>
[Wire(10, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StateTold(
    ulong Revision,
    bool IsWhole,
    bool IsMore,
    [Max(StatePiece.MaxParts)] IReadOnlyList<EntryTold> Entries,
    [Max(StatePiece.MaxParts)] IReadOnlyList<EntryGone> Gone) : ClientAnswer;

/// <summary>One entry as clients see it.</summary>
/// <param name="Value">A text, or the digits of an integer; empty for bytes.</param>
/// <param name="Created">The revision that created the entry. For a held entry, it is the fencing token.</param>
/// <param name="Changed">The revision that changed the entry last, for the condition of a later change.</param>
/// <param name="Node">The node whose client holds the entry; empty if none does.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct EntryTold(
    [Max(StateLimits.Key)] string Key,
    [Max(StateLimits.Value)] string Value,
    ulong Created,
    ulong Changed,
    [Max(255)] string Node,
    StateType Type = StateType.Text,
    [Max(StateLimits.Bytes)] Payload Bytes = default,
    long Integer = 0);

/// <summary>An entry that has been removed, and why.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct EntryGone([Max(StateLimits.Key)] string Key, StateChangeReason Reason);

/// <summary>
/// A client's request to hold an entry for as long as the request lasts. The request ends when the client exits or
/// cancels it, or when its node is lost.
/// </summary>
/// <param name="IsExclusive">
/// If true, one client at a time holds the entry and the others wait. If the holder's node is lost, the next client
/// gets the entry only when that node is known to be off. If false, nobody waits, and the entry is removed as soon as
/// the holder's node has left the view.
/// </param>
[Wire(10, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record HoldEntry(
    [Max(StateLimits.Key)] string Key, [Max(StateLimits.Value)] string Value, bool IsExclusive) : ClientRequest
{
    /// <summary>
    /// The number of permits of the semaphore, if the entry represents a client in a semaphore's queue (see
    /// <see cref="HoldPermit"/>); otherwise null. It is not serialized.
    /// </summary>
    internal int? Permits { get; init; }

    /// <summary>Only an administrator may hold the cluster's internal entries (keys under <c>cluster/</c>).</summary>
    public override ClientAccess Needs => ClusterEntry.IsMeant(Key) ? ClientAccess.Administer : ClientAccess.Use;
}

/// <summary>The state of a <see cref="HoldEntry"/> request.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum HoldState
{
    /// <summary>Others hold the entry first.</summary>
    Waiting,

    Held,

    /// <summary>The request is over: the entry was taken away, or cannot be held.</summary>
    Ended,
}

/// <summary>Reports the state of a <c>HoldEntry</c> request to its client.</summary>
/// <param name="Token">
/// The fencing token, which is greater than that of every earlier holder of the entry. Storage that has seen a greater
/// token can reject requests that carry this one.
/// </param>
/// <param name="Outcome">Why the request is over.</param>
[Wire(10, 21), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record HoldTold(HoldState State, ulong Token, StateOutcome Outcome) : ClientAnswer
{
    /// <summary>Whether the answer takes the entry away from its holder.</summary>
    internal override bool IsRevocation => Outcome == StateOutcome.Unavailable;
}
