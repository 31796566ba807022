using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>Asks the coordinator to search for a deadlock, because a transaction has waited for a long time.</summary>
[Wire(13, 8), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DeadlockSuspected(ViewId View) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The coordinator asks a member for its part of the wait-for graph. It answers <c>WaitsTold</c>.</summary>
/// <param name="Round">The sequence number of this query within the view.</param>
[Wire(13, 9), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WaitsWanted(ViewId View, ulong Round) : LockMessage;

/// <summary>
/// A member's part of the wait-for graph. Items beyond the limits are reported later, once others have been granted.
/// </summary>
/// <param name="Locks">The locks of the member's clients that wait or belong to a transaction.</param>
/// <param name="Waits">The waits on the names that the member is the master of.</param>
[Wire(13, 10), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WaitsTold(
    ViewId View,
    ulong Round,
    [Max(WaitsTold.MaxWaits)] IReadOnlyList<OwnedLock> Locks,
    [Max(WaitsTold.MaxWaits)] IReadOnlyList<LockWait> Waits) : LockMessage
{
    public const int MaxWaits = 256;

    internal override bool IsPlausible => Waits.All(wait => wait.Waiting != wait.For);
}

/// <summary>A client's lock, as reported for deadlock detection.</summary>
/// <param name="Turn">
/// The number of the lock's pending request, which differs for each request; zero while it does not wait.
/// </param>
/// <param name="Owner">The transaction that it belongs to, or empty.</param>
/// <param name="Age">How long ago the lock was first requested.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct OwnedLock(
    ulong Number, ulong Turn, [Max(LockLimits.Text)] string Owner, uint Priority = 0, TimeSpan Age = default);

/// <summary>
/// An edge of the wait-for graph: one lock waits for another that holds a conflicting mode, or is ahead in the queue.
/// </summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct LockWait(ProgramCall Waiting, ProgramCall For);

/// <summary>Names the victim of a deadlock, whose request is to be refused if it still waits.</summary>
/// <param name="Cycle">The transactions in the cycle, for display.</param>
[Wire(13, 11), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DeadlockFound(
    ViewId View, ulong Number, ulong Turn, [Max(DeadlockFound.MaxCycle)] string Cycle) : LockMessage
{
    public const int MaxCycle = 255;
}

/// <summary>
/// The timer for checking whether a transaction's lock request is still waiting, and so may be deadlocked.
/// </summary>
/// <param name="Number">The number of the lock.</param>
/// <param name="Turn">The sequence number of the request.</param>
internal sealed record LongWaitDue(ulong Number, ulong Turn) : Alarm;
