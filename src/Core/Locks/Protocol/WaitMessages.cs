using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

// The messages of deadlock detection, in their order:
// 1. A node whose lock request has waited long (LongWaitDue) sends DeadlockSuspected to the coordinator.
// 2. The coordinator sends WaitsWanted to the members, and each answers with WaitsTold.
// 3. If the combined wait-for graph has a cycle, the coordinator names a victim in DeadlockFound.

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
/// <param name="Waits">The waits for the lock names that the member masters, that is, whose queues it keeps.</param>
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

/// <summary>
/// Names the victim of a deadlock by the <c>Number</c> and <c>Turn</c> of its <see cref="OwnedLock"/>. That request is
/// to be refused if it still waits.
/// </summary>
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
