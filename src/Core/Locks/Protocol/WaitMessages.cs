using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>A transaction has waited for long. The coordinator checks whether some wait in a cycle.</summary>
[Wire(13, 8), Since(2)]
public sealed partial record DeadlockSuspected(ViewId View) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The coordinator asks which client waits for which.</summary>
/// <param name="Round">Counts these questions in one view.</param>
[Wire(13, 9), Since(2)]
public sealed partial record WaitsWanted(ViewId View, ulong Round) : LockMessage;

/// <summary>What a member knows of it. What exceeds the bounds is told once others have been granted.</summary>
/// <param name="Locks">Of clients on the member: those that wait, and those of transactions.</param>
/// <param name="Waits">Of the names that it is the master of.</param>
[Wire(13, 10), Since(2)]
public sealed partial record WaitsTold(
    ViewId View,
    ulong Round,
    [Max(WaitsTold.MaxWaits)] IReadOnlyList<OwnedLock> Locks,
    [Max(WaitsTold.MaxWaits)] IReadOnlyList<LockWait> Waits) : LockMessage
{
    public const int MaxWaits = 256;

    internal override bool IsPlausible => Waits.All(wait => wait.Waiting != wait.For);
}

/// <param name="Turn">Changes with everything that its client asks for it. Zero while it does not wait.</param>
/// <param name="Owner">The transaction that it belongs to, or empty.</param>
/// <param name="Age">How long ago it was first asked for.</param>
[Wire]
public readonly partial record struct OwnedLock(
    ulong Number, ulong Turn, [Max(LockLimits.Text)] string Owner, uint Priority = 0, TimeSpan Age = default);

/// <summary>One lock waits for another: for what that has, or because that came first.</summary>
[Wire]
public readonly partial record struct LockWait(ProgramCall Waiting, ProgramCall For);

/// <summary>Several locks wait for each other. That one is to wait no more, if it still does.</summary>
/// <param name="Cycle">Their transactions, for people.</param>
[Wire(13, 11), Since(2)]
public sealed partial record DeadlockFound(
    ViewId View, ulong Number, ulong Turn, [Max(DeadlockFound.MaxCycle)] string Cycle) : LockMessage
{
    public const int MaxCycle = 255;
}

/// <summary>A lock of a transaction may have waited for long.</summary>
internal sealed record LongWaitDue(ulong Number, ulong Turn) : Alarm;
