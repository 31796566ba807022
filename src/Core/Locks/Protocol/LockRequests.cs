using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// A client's request about its own locks. These requests share a connection, so one can refer to another by its call
/// number.
/// </summary>
/// <remarks>
/// The lock manager follows the model of the Linux DLM. A "master" is the node that decides the requests for a name. A
/// "lockspace" is a separate namespace of locks, and a lock may also have a parent lock. A lock carries a small "value"
/// that its holders share. An "orphan" is a persistent lock whose client has ended.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record LockRequest : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;

    /// <summary>Allows one open call for each lock, and another for its conversion.</summary>
    public sealed override int MaxOpen => 2 * LockLimits.OnNode;
}

/// <summary>
/// A client acquires a lock (paper 4.5), and holds it for as long as this request lasts: until the client ends the
/// call, dies, or its node ends. Child locks end with it, except for persistent ones, which become orphans.
/// </summary>
/// <param name="Patience">
/// The timeout. The answer may come up to 0.4 s later, while the node waits for the master. Zero means no waiting. A
/// negative value, or one above a day, means no limit.
/// </param>
/// <param name="Text">The client's description of itself, which others can read.</param>
/// <param name="Owner">
/// The transaction for which the client takes the lock. If owners wait for each other in a cycle, one of them is
/// notified of the deadlock. Empty excludes the lock from deadlock detection.
/// </param>
/// <param name="Flags">The bitwise combination of the request's <see cref="LockFlags"/>.</param>
/// <param name="Parent">The call that took its parent lock, or opened its lockspace; zero for none.</param>
/// <param name="Range">The range to lock within the name; null to lock the whole name.</param>
/// <param name="Priority">In a deadlock, a request with the lowest priority is the one that is refused.</param>
/// <param name="Signal">
/// A number of the client's choice. It is passed to the holders that block this request, in their notification.
/// </param>
/// <param name="BinaryName">The name as arbitrary bytes. If it is set, <c>Name</c> is empty.</param>
[Wire(13, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record TakeLock(
    [Max(LockLimits.Name)] string Name,
    LockMode Mode,
    TimeSpan Patience,
    [Max(LockLimits.Text)] string Text,
    [Max(LockLimits.Text)] string Owner,
    [Max(LockLimits.Flags)] uint Flags = 0,
    ulong Parent = 0,
    LockRange? Range = null,
    uint Priority = 0,
    ulong Signal = 0,
    [Max(LockLimits.BinaryName)] Payload BinaryName = default) : LockRequest
{
    /// <summary>The longest timeout. A request with a longer one waits without limit.</summary>
    public static readonly TimeSpan MaxPatience = TimeSpan.FromDays(1);
}

/// <summary>
/// Converts a held lock to another mode, or sets its value. While the conversion waits, the client may rely only on
/// what both modes allow.
/// </summary>
/// <param name="Lock">The number of the call that took the lock.</param>
/// <param name="Value">
/// The new value; absent for no change. Only a sole writer may set it, and only in a conversion that need not wait.
/// </param>
[Wire(13, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ConvertLock(
    ulong Lock,
    LockMode Mode,
    TimeSpan Patience,
    [Max(LockLimits.Value)] Payload? Value,
    [Max(LockLimits.Flags)] uint Flags = 0) : LockRequest;

/// <summary>
/// Cancels the wait for a lock or its conversion. The waiting request gets exactly one answer: either that it is
/// cancelled, or the decision made before. A lock that is not waiting is unaffected.
/// </summary>
/// <param name="Lock">The number of the call that took the lock.</param>
/// <param name="IsDeadlock">
/// If true, the waiting request is answered with a deadlock instead of a cancellation. A client sets this when it has
/// found a deadlock that includes waits outside the cluster.
/// </param>
[Wire(13, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CancelLock(ulong Lock, bool IsDeadlock = false) : LockRequest;

/// <summary>
/// Releases a lock or closes a lockspace; <c>Scope</c> says what happens to the locks below it. The answer is sent once
/// the masters have received all releases of this node, even if the call that took the lock has already ended.
/// </summary>
/// <param name="Lock">The number of the call that took or opened it.</param>
[Wire(13, 23), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ReleaseLock(ulong Lock, ReleaseScope Scope) : LockRequest;

/// <summary>What a client releases.</summary>
public enum ReleaseScope
{
    /// <summary>Only the lock itself. This is refused if the lock has children or is waiting.</summary>
    Alone,

    /// <summary>The lock and all locks below it, whatever they wait for, and persistent ones too.</summary>
    All,

    /// <summary>All locks below the lock, as for <c>All</c>, but not the lock itself.</summary>
    Children,
}

/// <summary>The outcome of a lock request, or a later event of the lock.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum LockOutcome
{
    /// <summary>The client holds the lock in the given mode.</summary>
    Granted,

    /// <summary>The client holds the lock, and blocks others that wait for the given mode.</summary>
    Wanted,

    /// <summary>The client has lost the lock that it held.</summary>
    Lost,

    /// <summary>Others hold the lock, and the client does not want to wait.</summary>
    Busy,

    /// <summary>The request's timeout has expired.</summary>
    TimedOut,

    /// <summary>The request would wait for clients that wait for it.</summary>
    Deadlock,

    /// <summary>No locks are granted now: the node has no quorum, or a lost node is not known to be off.</summary>
    Unavailable,

    /// <summary>The request makes no sense, and the answer says why.</summary>
    Invalid,

    /// <summary>The client has cancelled the request.</summary>
    Cancelled,

    /// <summary>The client has released the lock, or a parent of it.</summary>
    Released,

    /// <summary>The request to cancel or to release is carried out.</summary>
    Done,

    /// <summary>The lock waits for the answer to an earlier request.</summary>
    InProgress,

    /// <summary>There is no such lock of this client, no such orphan, or no such lockspace.</summary>
    NotFound,

    /// <summary>The client does not have the parent lock, or does not have the lockspace open.</summary>
    ParentNotGranted,

    /// <summary>The client has locks below this one.</summary>
    HasChildren,

    /// <summary>The client asked for a new lockspace, but it already exists.</summary>
    Exists,

    /// <summary>The lockspace has other rules.</summary>
    Mismatch,

    /// <summary>The lockspace is restricted to administrators.</summary>
    Forbidden,

    /// <summary>The node has reached its limit of locks.</summary>
    Full,

    /// <summary>Only between nodes: the conversion waits, and the lock has given up its mode.</summary>
    Demoted,

    /// <summary>
    /// Only between nodes: the master appoints the lock as a witness of the value. The lock's copy of the value then
    /// counts as the newest, until the lock is <see cref="Dismissed"/>. This is unrelated to a quorum witness.
    /// </summary>
    Appointed,

    /// <summary>
    /// Only between nodes: the lock is no longer a witness of the value. A writer waits until the lock confirms that.
    /// </summary>
    Dismissed,
}

/// <summary>
/// Reports the state of a lock to its client. Answers to <see cref="TakeLock"/> continue while the client holds the
/// lock. <see cref="ConvertLock"/> gets one answer, with the resulting mode.
/// </summary>
/// <param name="Token">
/// The fencing token, which is greater than that of every earlier holder of the name. Storage that has seen a greater
/// token can reject requests that carry this one.
/// </param>
/// <param name="WasDemoted">
/// The lock was lowered to a weaker mode while it waited, so data that the client read earlier may be stale.
/// </param>
/// <param name="Why">For an invalid request, the reason in human-readable form.</param>
/// <param name="Signal">In a notification, the signal of the blocked request.</param>
[Wire(13, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockTold(
    LockOutcome Outcome,
    LockMode Mode,
    ulong Token,
    LockValue Value,
    bool WasDemoted = false,
    [Max(200)] string Why = "",
    ulong Signal = 0) : ClientAnswer
{
    internal override bool IsRevocation => Outcome == LockOutcome.Lost;

    internal static LockTold ForOutcome(LockOutcome outcome, string reason = "") =>
        new(outcome, LockMode.Null, Token: 0, LockValue.None, Why: reason);
}
