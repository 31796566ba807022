using Ocf.Kernel;

namespace Ocf.Groups;

// A session is a client's connection to a procedure of the replicated state, such as a barrier or a queue. A component
// raises SessionRequest for the client, and the node submits it to the log as a SessionCall. The procedure executes the
// committed call, and instructs the client's node with a SessionNotice.

/// <summary>
/// Raised by a component to open a client's session with a <see cref="StateProcedure"/>, such as that of barriers or
/// queues, or to make a request in that session.
/// </summary>
/// <param name="Key">
/// For a new session, the key of the barrier or group. Otherwise the prefix that the session's key must have.
/// </param>
/// <param name="Session">
/// The client's own number for the call that opened its session; null to open one. It differs from
/// <see cref="SessionCall.Session"/>, which the node assigns.
/// </param>
public sealed record SessionRequest(ClientCall Call, string Key, ulong? Session, Payload Data) : Event
{
    /// <summary>
    /// Whether the procedure accepts a <see cref="SessionStep.Cancel"/> even after it has answered the request.
    /// </summary>
    internal bool CanUndo { get; init; }
}

/// <summary>Asks to undo a session's last undoable request, because the client never saw the answer.</summary>
internal sealed record SessionUndo(ClientCall Call) : Event;

/// <summary>A client withdraws a request of its session, but still waits for the final answer.</summary>
/// <param name="Key">What the key of the session must begin with.</param>
public sealed record SessionWithdrawal(ClientCall Call, string Key) : Event;

/// <summary>One step of a session, in the form in which the node submits it to the replicated log.</summary>
/// <param name="Session">
/// The number that the node gave the command that opened the session; zero in that command itself.
/// </param>
/// <param name="About">
/// Depends on the step: the number of the cancelled request, the revision that set the timer, or the bit set of the
/// lost nodes.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SessionCall(
    SessionStep Step, ulong Session, ulong About = 0, [Max(StateLimits.Data)] Payload Data = default);

/// <summary>The kinds of event in a session.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum SessionStep
{
    /// <summary>The client opens the session.</summary>
    Open,

    /// <summary>The client makes a request in its open session.</summary>
    Act,

    /// <summary>The client has stopped waiting for the answer to a request.</summary>
    Cancel,

    /// <summary>The client has closed the session.</summary>
    Leave,

    /// <summary>The client has died, or its node can no longer serve the session.</summary>
    Die,

    /// <summary>The timer of the session has run out.</summary>
    Overdue,

    /// <summary>The nodes that the session waits for are known to be off.</summary>
    NodesOff,

    /// <summary>Nodes that the session watches are absent from the view in which this log entry was added.</summary>
    NodesLost,
}

/// <summary>The last answer to a request that is not carried out, or to a session that is lost.</summary>
/// <param name="Why">A human-readable clause that gives the reason.</param>
[Wire(10, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ProgramRefused(RefusalReason Reason, [Max(1000)] string Why) : ClientAnswer
{
    internal override string AuditOutcome => $"refused: {Why}";
}

/// <summary>The reason why a client's request was refused, as reported in a <see cref="ProgramRefused"/>.</summary>
public enum RefusalReason
{
    /// <summary>The request is malformed, or breaks a rule.</summary>
    Invalid,

    /// <summary>Nothing was done. The node has no quorum, or too many requests under way.</summary>
    TryAgain,

    /// <summary>The session is over, and it is unknown whether its open requests took effect.</summary>
    Lost,

    /// <summary>There is no room for another session.</summary>
    Full,

    /// <summary>The barrier or voting group exists with other rules.</summary>
    OtherRules,

    /// <summary>The client has entered the barrier already, or the group is voting on another proposal.</summary>
    Busy,

    /// <summary>The vote is late, is a second one, or comes from a client that was not asked.</summary>
    NotAsked,

    /// <summary>The voters have less weight than the proposal needs, or lack the quorum of their group.</summary>
    TooFewVoters,

    /// <summary>The group has voted to expel the client.</summary>
    Expelled,

    /// <summary>The group has voted not to admit the client.</summary>
    NotAdmitted,
}

/// <summary>An instruction from a procedure to the node of a client.</summary>
internal abstract record SessionNotice(ProgramCall To);

/// <summary>The node is to pass this answer to its client.</summary>
internal sealed record SessionAnswer(ProgramCall To, ClientAnswer Answer, bool IsLast) : SessionNotice(To);

/// <summary>Replaces the timer of a session. Only the node of the session measures the time.</summary>
/// <param name="Revision">The revision that set the timer; zero stops it.</param>
/// <param name="UntilOff">The timer ends early when all these nodes are known to be off.</param>
internal sealed record SessionTimer(ProgramCall To, ulong Revision, TimeSpan Delay, NodeSet UntilOff)
    : SessionNotice(To);

/// <summary>The node of the session is to report each view that has lost some of these nodes.</summary>
internal sealed record SessionWatch(ProgramCall To, NodeSet Nodes) : SessionNotice(To);

/// <summary>The timer of a session, which the given revision has set.</summary>
internal sealed record SessionDue(ulong Session, ulong Revision) : Alarm;
