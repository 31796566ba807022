using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>What a client asks about its own locks. They share a connection, so that one can name another.</summary>
public abstract record LockRequest : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;

    /// <summary>A call for each lock, and another one for its conversion.</summary>
    public sealed override int MaxOpen => 2 * LockLimits.OnNode;
}

/// <summary>
/// A client takes a lock (paper 4.5), and has it for as long as this request lasts: until the client wants no more
/// answers, dies, or its node ends. Its children end with it, except for persistent ones, which become orphans.
/// </summary>
/// <param name="Patience">
/// How long it waits at most, plus up to 0.4 s for the master. Zero: not at all. Negative, or above a day: for ever.
/// </param>
/// <param name="Text">What others can read about the client.</param>
/// <param name="Owner">
/// The transaction for which the client takes it. Where owners wait for each other in a cycle, one of them is told
/// so. Empty: the lock is left out of that search.
/// </param>
/// <param name="Flags">The sum of its <see cref="LockFlags"/>, whose numbers the page about locks lists.</param>
/// <param name="Parent">The call that took its parent lock, or opened its lockspace; zero for none.</param>
/// <param name="Range">Absent for the whole name.</param>
/// <param name="Priority">Of requests that wait for each other in a cycle, one with the lowest is refused.</param>
/// <param name="Signal">Any number. The holders that keep the lock waiting find it in their notification.</param>
/// <param name="BinaryName">The name as bytes of any kind. The other name is empty then.</param>
[Wire(13, 16), Since(2)]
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
    public static readonly TimeSpan MaxPatience = TimeSpan.FromDays(1);
}

/// <summary>
/// A client wants another mode for a lock that it has, or gives it a value. While it waits it may rely only on what
/// both modes allow.
/// </summary>
/// <param name="Lock">The number of the call that took the lock.</param>
/// <param name="Value">
/// What it leaves to others; absent for nothing new. Only a holder that writes alone may, with a mode that it need not
/// wait for.
/// </param>
[Wire(13, 17), Since(2)]
public sealed partial record ConvertLock(
    ulong Lock,
    LockMode Mode,
    TimeSpan Patience,
    [Max(LockLimits.Value)] Payload? Value,
    [Max(LockLimits.Flags)] uint Flags = 0) : LockRequest;

/// <summary>
/// A client waits no longer for a lock or its conversion. That request gets one answer: it is cancelled, or was
/// decided before. A lock that waits for nothing stays as it is.
/// </summary>
/// <param name="Lock">The number of the call that took the lock.</param>
/// <param name="IsDeadlock">
/// The request is notified of a deadlock instead: the client has found one that includes waits outside the cluster.
/// </param>
[Wire(13, 22), Since(2)]
public sealed partial record CancelLock(ulong Lock, bool IsDeadlock = false) : LockRequest;

/// <summary>
/// A client releases a lock, or closes a lockspace, and says what becomes of the locks below it.
/// The answer comes when the masters have all releases of this node, also if the call of the lock has ended before.
/// </summary>
/// <param name="Lock">The number of the call that took or opened it.</param>
[Wire(13, 23), Since(2)]
public sealed partial record ReleaseLock(ulong Lock, ReleaseScope Scope) : LockRequest;

/// <summary>What a client releases.</summary>
public enum ReleaseScope
{
    /// <summary>The lock, unless it has children or waits.</summary>
    Alone,

    /// <summary>The lock and all locks below it, whatever they wait for, and persistent ones too.</summary>
    All,

    /// <summary>The same without the lock itself.</summary>
    Children,
}

/// <summary>What has become of a lock, or of the wish for it.</summary>
public enum LockOutcome
{
    /// <summary>The client has it in that mode.</summary>
    Granted,

    /// <summary>The client has it, and others wait for that mode.</summary>
    Wanted,

    /// <summary>The client had it, and has it no more.</summary>
    Lost,

    /// <summary>Others have it, and the client does not want to wait.</summary>
    Busy,

    /// <summary>The client has waited as long as it wanted to.</summary>
    TimedOut,

    /// <summary>It would wait for clients that wait for it.</summary>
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

    /// <summary>The lockspace was to be new, and is not.</summary>
    Exists,

    /// <summary>The lockspace has other rules.</summary>
    Mismatch,

    /// <summary>The lockspace is restricted to administrators.</summary>
    Forbidden,

    /// <summary>The node has as many locks as it can.</summary>
    Full,

    /// <summary>Only between nodes: the conversion waits, and the lock has given up its mode.</summary>
    Demoted,

    /// <summary>Only between nodes: this value is the newest until the lock is dismissed.</summary>
    Appointed,

    /// <summary>Only between nodes: a writer waits until the lock no longer takes its value for the newest.</summary>
    Dismissed,
}

/// <summary>
/// How it stands with a lock. The answers to <see cref="TakeLock"/> go on while the client has it;
/// <see cref="ConvertLock"/> has one answer, with the mode that the lock has then.
/// </summary>
/// <param name="Token">
/// Greater than that of every earlier holder of the name: storage that has seen a greater one can refuse what comes
/// with this one.
/// </param>
/// <param name="WasDemoted">The lock had a weaker mode while it waited: what the client has read may be old.</param>
/// <param name="Why">A clause for people, if the request is invalid.</param>
/// <param name="Signal">In a notification: that of the request that waits.</param>
[Wire(13, 18), Since(2)]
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

    internal static LockTold Of(LockOutcome outcome, string why = "") =>
        new(outcome, LockMode.Null, 0, LockValue.None, Why: why);
}
