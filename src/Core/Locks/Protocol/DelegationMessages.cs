using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>The master of a name wants to decide itself again: clients elsewhere want a lock of it.</summary>
/// <param name="Delegation">The token of the grant with which the name was left to the receiver.</param>
[Wire(13, 12), Since(2)]
public sealed partial record NameRecalled(
    ViewId View, [Max(LockLimits.Key)] string Name, ulong Delegation, ulong Serial = 0) : PostedMessage;

/// <summary>A node gives a name back to its master, in as many parts as it needs. The last one counts.</summary>
/// <param name="Delegation">As it was called back.</param>
/// <param name="Last">No token that this node gave out is greater.</param>
/// <param name="Locks">Those of clients on the node, those that wait in their order.</param>
[Wire(13, 13), Since(2)]
public sealed partial record NameReturned(
    ViewId View,
    [Max(LockLimits.Key)] string Name,
    ulong Delegation,
    ulong Last,
    bool IsLast,
    LockValue Value,
    [Max(LockLimits.Parts)] IReadOnlyList<ReturnedLock> Locks,
    ulong Serial = 0) : PostedMessage
{
    internal override bool IsPlausible => base.IsPlausible && Locks.All(each => each.Token <= Last
        && (each.Mode is null) == (each.Token == 0) && (each.Wanted is null ? each.Mode is not null : each.Asked > 0));
}

/// <summary>A lock that a client has, or waits for.</summary>
/// <param name="Number">Tells it from all others of that incarnation of its node.</param>
/// <param name="Notified">A bit for each mode that its client need not be notified of again.</param>
/// <param name="Asked">Grows with each request for the name.</param>
/// <param name="HeardUpTo">Its client was notified of each request that had asked by then.</param>
[Wire]
public readonly partial record struct ReturnedLock(
    ulong Number,
    LockMode? Mode,
    ulong Token,
    LockRange? Range,
    LockMode? Wanted = null,
    [Max(LockLimits.Flags)] uint Flags = 0,
    [Max(63)] int Notified = 0,
    bool IsWitness = false,
    ulong Signal = 0,
    ulong Asked = 0,
    ulong HeardUpTo = 0);
