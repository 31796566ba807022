using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// A client's request to release orphans on all members (paper 4.5). An orphan is a lock that has outlived its client.
/// Its child locks are released with it. If a released lock was held in a mode that can write, the value stored with
/// the lock is marked stale.
/// </summary>
/// <param name="Parent">
/// Where to search: the number of the client's call that opened a lockspace or acquired a parent lock; zero for none.
/// </param>
/// <param name="Name">A filter: if not empty, only the locks of this name and those below it are released.</param>
/// <param name="Node">A filter: if not empty, only the locks on this node are released.</param>
/// <param name="Text">
/// A filter: if not empty, only the locks that were taken with this client description (<c>TakeLock.Text</c>) are
/// released.
/// </param>
[Wire(13, 25), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PurgeLocks(
    ulong Parent,
    [Max(LockLimits.Name)] string Name,
    [Max(255)] string Node,
    [Max(LockLimits.Text)] string Text) : LockRequest
{
    internal override string AuditText => $"lock purge {Name}".TrimEnd();
}

/// <summary>The answer to <c>PurgeLocks</c>: the number of orphans that the members have released.</summary>
[Wire(13, 26), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksPurged([Max(int.MaxValue)] int Count) : ClientAnswer
{
    internal override string AuditOutcome => $"done: {Count} released";
}

/// <summary>A member asks another member to release its orphans with the given key or below that key.</summary>
/// <param name="Number">The sequence number of this request within the sender's incarnation.</param>
/// <param name="IsOnlyBelow">True to release only the descendants of the key, and not the locks with that key.</param>
/// <param name="Text">A filter on the client description, as in <c>PurgeLocks</c>.</param>
[Wire(13, 27), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PurgeWanted(
    ViewId View, ulong Number, [Max(LockLimits.Key)] string Key, bool IsOnlyBelow, [Max(LockLimits.Text)] string Text)
    : LockMessage;

/// <summary>A member's reply to the purge request with the same number: how many orphans it has released.</summary>
[Wire(13, 28), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PurgeDone(ViewId View, ulong Number, [Max(LockLimits.OnNode)] int Count) : LockMessage
{
    internal override bool IsPlausible => Count <= LockLimits.OnNode;
}
