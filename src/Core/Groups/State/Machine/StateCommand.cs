using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One atomic change of the replicated state.</summary>
/// <param name="Conditions">Preconditions. If one fails, nothing is changed.</param>
/// <param name="Once">
/// An idempotency key chosen by the client: a second command with the same key changes nothing and gets the result of
/// the first. Empty if the command is never retried. Keys that begin with <c>cluster/</c> are for components. The state
/// remembers only the latest keys, so a very late retry would be applied again. A <see cref="SessionSequence"/> in
/// <paramref name="Session"/> has no such gap.
/// </param>
/// <param name="Author">For the audit trail; absent if no client has written the command itself.</param>
/// <param name="QuorumOf">
/// The key of a voting group that must have quorum when the command is applied; empty for none.
/// </param>
/// <param name="MaxSessions">
/// For a command with a session, the value of <c>client-sessions</c> on the client's node. The command carries it
/// because members apply a new configuration at different log positions, yet must expire the same sessions.
/// </param>
[Wire, ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StateCommand(
    [Max(StateLimits.Parts)] IReadOnlyList<StateCondition> Conditions,
    [Max(StateLimits.Parts)] IReadOnlyList<StateAction> Actions,
    [Max(StateCommand.MaxOnce)] string Once = "",
    StateAuthor? Author = null,
    [Max(StateLimits.Key)] string QuorumOf = "",
    [Since(3)] SessionSequence? Session = null,
    [Since(3), Max(ClusterProperties.MaxClientSessions)] int MaxSessions = 0)
{
    public const int MaxOnce = 64;

    /// <summary>The empty command, which takes a position in the log but changes nothing.</summary>
    public static StateCommand Nothing { get; } = new(Conditions: [], Actions: []);

    /// <summary>
    /// Whether this stores an operator's command, such as standby. Unlike other changes, such a command is reported to
    /// the components (<see cref="OperatorCommandReporter"/>) before it is committed.
    /// </summary>
    internal bool IsOperatorCommand => Actions.Count > 0 && ClusterEntry.IsOperatorCommandKey(Actions[0].Key);

    /// <summary>Creates a command that has the given actions and no conditions.</summary>
    public static StateCommand Of(params StateAction[] actions) => new(Conditions: [], actions);

    /// <summary>Returns the approximate size of the command in a message, in bytes.</summary>
    public int CountBytes()
    {
        var bytes = StateLimits.Overhead + Once.Length + Encoding.UTF8.GetByteCount(QuorumOf);
        for (var i = 0; i < Conditions.Count; i++)
            bytes += StateLimits.Overhead + Encoding.UTF8.GetByteCount(Conditions[i].Key);
        for (var i = 0; i < Actions.Count; i++) bytes += Actions[i].CountBytes();
        return bytes;
    }
}

/// <summary>Identifies the client that requested a change, for the audit trail.</summary>
/// <param name="User">The client's user and process, as the kernel names them.</param>
/// <param name="At">The time of the request, in seconds since 1970 by the clock of the client's node.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StateAuthor([Max(32)] string User, long At);

/// <summary>A request whose changes are audited. The component that receives it fills in the author.</summary>
internal interface IAuditedRequest
{
    ClientRequest WithAuthor(StateAuthor author);
}

/// <summary>A precondition of a command, which makes it a compare-and-swap.</summary>
/// <param name="Revision">The revision that must have changed the entry last; zero if it must not exist.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StateCondition([Max(StateLimits.Key)] string Key, ulong Revision);

/// <summary>The operation that a <see cref="StateAction"/> performs.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StateActionKind
{
    /// <summary>Sets the value of the entry, creating it if needed.</summary>
    Set,

    /// <summary>Removes the entry. If requests wait for it, the first of them becomes its holder.</summary>
    Remove,

    /// <summary>
    /// Creates the entry with the request as its holder, so that the entry is removed when the request ends. An
    /// exclusive request can instead wait for an exclusive entry that has another holder.
    /// </summary>
    Hold,

    /// <summary>Ends a request's hold on the entry, or its wait.</summary>
    Release,

    /// <summary>A node has left the view. Releases what its clients hold, except exclusive entries.</summary>
    NodeLeft,

    /// <summary>An incarnation of a node has certainly ended. Releases everything that its clients hold.</summary>
    NodeOver,

    /// <summary>A <see cref="Call"/> that adds a text to the topic or queue which is the key.</summary>
    Publish,

    /// <summary>
    /// Sets the entry's value. If that changes the value, it also removes every entry whose key is below this one
    /// (<see cref="StateLimits.Below"/>).
    /// </summary>
    Renew,

    /// <summary>Runs the <see cref="StateProcedure"/> that owns the key. A call is alone in its command.</summary>
    Call,

    /// <summary>
    /// Adds to an integer, or to zero where there is no entry. No other action of the command may have the same key.
    /// </summary>
    Add,

    /// <summary>
    /// Records the entry's remaining time to live, or removes the entry if the action has no data. Does nothing if the
    /// entry has been written again meanwhile.
    /// </summary>
    Age,
}

/// <summary>One action of a command.</summary>
/// <param name="Number">
/// For <c>Release</c>, the number of the caller's own request that ends. For <c>Age</c>, the revision of the entry.
/// </param>
/// <param name="Node">For <c>NodeLeft</c> and <c>NodeOver</c>, the node concerned.</param>
/// <param name="Life">The last incarnation of that node whose clients lose what they hold.</param>
/// <param name="Data">For a call, its arguments. Otherwise the time to live, if there is one.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StateAction(
    StateActionKind Kind,
    [Max(StateLimits.Key)] string Key = "",
    [Max(StateLimits.Value)] string Value = "",
    bool IsExclusive = false,
    ulong Number = 0,
    NodeId Node = default,
    ulong Life = 0,
    [Max(StateLimits.Data)] Payload Data = default,
    StateType Type = StateType.Text)
{
    /// <summary>Whether the action can make the state larger.</summary>
    internal bool CanGrowState =>
        Kind is StateActionKind.Set or StateActionKind.Hold or StateActionKind.Renew or StateActionKind.Add;

    internal bool IsCall => Kind is StateActionKind.Call or StateActionKind.Publish;

    internal int CountBytes() =>
        StateLimits.Overhead + Encoding.UTF8.GetByteCount(Key) + Encoding.UTF8.GetByteCount(Value) + Data.Bytes.Length;
}

/// <summary>Whether a command was carried out, or the reason why it was not.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StateOutcome
{
    Done,

    /// <summary>A condition was not met.</summary>
    Conflict,

    /// <summary>A client holds the entry.</summary>
    Held,

    /// <summary>The change would exceed a size limit of the state.</summary>
    Full,

    /// <summary>The request is malformed. For example, a key is empty, or it does not fit in a message.</summary>
    Invalid,

    /// <summary>
    /// Nothing was done: the cluster has no quorum, or a node runs a release that does not support the request.
    /// </summary>
    Unavailable,

    /// <summary>Nothing was done: this node has too many requests under way.</summary>
    Busy,

    /// <summary>The command may have been carried out, or may yet be.</summary>
    Unknown,

    /// <summary>Nothing was done: an entry to add to is no integer, or the sum needs more than 64 bits.</summary>
    NoSum,

    /// <summary>Nothing was done: the group that the command names has no quorum.</summary>
    NoGroupQuorum,

    /// <summary>
    /// This attempt did nothing: its session has expired, or has gone on to a later change. What an earlier attempt did
    /// is unknown.
    /// </summary>
    SessionExpired,
}

/// <summary>The outcome of a command, and its revision.</summary>
/// <param name="Revision">
/// The revision that the command created, or at which it was refused. For a topic, the number of an event.
/// </param>
/// <param name="Sum">If the last write of the change is an addition, the entry's new value.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct StateResult(StateOutcome Outcome, ulong Revision, long Sum = 0);
