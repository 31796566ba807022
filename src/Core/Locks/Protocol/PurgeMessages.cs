using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// A client releases orphans on the members (paper 4.5), with their children. The value of a lock that could write is
/// stale then. Locks of living clients stay.
/// </summary>
/// <param name="Parent">The call that opened their lockspace, or took a lock above them; zero for none.</param>
/// <param name="Name">If not empty, only the locks of that name and below it.</param>
/// <param name="Node">If not empty, only those on that node.</param>
/// <param name="Text">If not empty, only those of the client that said this about itself.</param>
[Wire(13, 25), Since(2)]
public sealed partial record PurgeLocks(
    ulong Parent,
    [Max(LockLimits.Name)] string Name,
    [Max(255)] string Node,
    [Max(LockLimits.Text)] string Text) : LockRequest
{
    internal override string Audited => $"lock purge {Name}".TrimEnd();
}

/// <summary>The members have released so many orphans.</summary>
[Wire(13, 26), Since(2)]
public sealed partial record LocksPurged([Max(int.MaxValue)] int Count) : ClientAnswer
{
    internal override string Audited => $"done: {Count} released";
}

/// <summary>A member asks another one to release its orphans that have a key, or are below that key.</summary>
/// <param name="Number">Counts these requests of one incarnation of a node.</param>
[Wire(13, 27), Since(2)]
public sealed partial record PurgeWanted(
    ViewId View, ulong Number, [Max(LockLimits.Key)] string Key, bool IsOnlyBelow, [Max(LockLimits.Text)] string Text)
    : LockMessage;

/// <summary>A member has released so many orphans.</summary>
[Wire(13, 28), Since(2)]
public sealed partial record PurgeDone(ViewId View, ulong Number, [Max(LockLimits.OnNode)] int Count) : LockMessage
{
    internal override bool IsPlausible => Count <= LockLimits.OnNode;
}
