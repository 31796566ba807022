using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>What members of one view say to each other about locks. In any other view it means nothing.</summary>
public abstract record LockMessage : Message
{
    public abstract ViewId View { get; init; }

    public override Channel Channel => Channel.Reliable;
}

/// <summary>A message that makes sense only after all those that its sender has posted before in this view.</summary>
public abstract record PostedMessage : LockMessage
{
    /// <summary>Counts these messages from one node to another one in a view.</summary>
    public abstract ulong Serial { get; init; }

    internal override bool IsPlausible => Serial > 0;
}

/// <summary>A client on the sender wants something of a lock whose master the receiver is in that view.</summary>
[Wire(13, 0), Since(2)]
public sealed partial record MasterWanted(ViewId View) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The master knows all locks that are its to know, and grants from now on.</summary>
[Wire(13, 1), Since(2)]
public sealed partial record MasterOpen(ViewId View) : LockMessage;

/// <summary>A new master asks each member which of its locks the clients there have.</summary>
/// <param name="From">How much of the answer it has already.</param>
[Wire(13, 2), Since(2)]
public sealed partial record LocksWanted(ViewId View, [Max(int.MaxValue)] int From) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>A part of the answer.</summary>
/// <param name="From">As it was asked.</param>
/// <param name="Next">Where the next part begins.</param>
/// <param name="Values">What the member knows as the former master of these names.</param>
/// <param name="LastSpoilt">Each writer on the member with a greater number lives, or has ended in good order.</param>
[Wire(13, 3), Since(2)]
public sealed partial record LocksBrought(
    ViewId View,
    [Max(int.MaxValue)] int From,
    [Max(int.MaxValue)] int Next,
    bool IsLast,
    [Max(LockLimits.Parts)] IReadOnlyList<BroughtLock> Locks,
    [Max(LockLimits.Parts)] IReadOnlyList<BroughtValue> Values,
    ulong LastSpoilt) : LockMessage
{
    internal override bool IsPlausible => (IsLast || Next > From) && Values.All(each => LockKey.IsKey(each.Name))
        && Locks.All(each => each.IsPlausible) && Locks.DistinctBy(each => each.Number).Count() == Locks.Count;
}

/// <summary>A lock that a client has.</summary>
/// <param name="Number">Tells it from all others of that incarnation of its node.</param>
/// <param name="Value">As the client knows it, or has written it last.</param>
/// <param name="IsWitness">No writer was let in since the lock got that value.</param>
/// <param name="Flags">Those with which it was taken.</param>
[Wire]
public readonly partial record struct BroughtLock(
    ulong Number,
    [Max(LockLimits.Key)] string Name,
    LockMode Mode,
    ulong Token,
    LockValue Value,
    LockRange? Range,
    bool IsWitness,
    [Max(LockLimits.Flags)] uint Flags)
{
    internal bool IsPlausible => LockKey.IsKey(Name) && Token > 0
        && (!IsWitness || (Range is null && Mode <= LockMode.ConcurrentRead));
}

/// <summary>The value of a lock as its former master knows it.</summary>
/// <param name="Writer">The lock that could change it; the default if none could.</param>
[Wire]
public readonly partial record struct BroughtValue(
    [Max(LockLimits.Key)] string Name, LockValue Value, ProgramCall Writer);

/// <summary>A member tells a master what its clients want.</summary>
/// <param name="Last">
/// No token that the member has seen is greater. So tokens grow also when a lockspace comes back with other masters.
/// </param>
[Wire(13, 4), Since(2)]
public sealed partial record LocksOrdered(
    ViewId View, [Max(LockLimits.Parts)] IReadOnlyList<LockOrder> Orders, ulong Last, ulong Serial = 0) : PostedMessage
{
    internal override bool IsPlausible => base.IsPlausible && Orders.All(order => order.IsPlausible);
}

public enum LockOrderKind
{
    /// <summary>To have a lock in that mode, be it new or not.</summary>
    Ask,

    /// <summary>To wait no more.</summary>
    Cancel,

    Release,

    /// <summary>The client has ended without releasing it.</summary>
    Abandon,

    /// <summary>The lock was dismissed, and no longer takes its value for the newest.</summary>
    Resign,
}

/// <param name="Name">With its lockspace and its parents, as all names between nodes.</param>
/// <param name="IsTry">It does not wait. Of a lockspace: no client may have it open.</param>
/// <param name="Value">What a writer leaves to others, or the rules of a lockspace; null for nothing new.</param>
/// <param name="Newest">The newest value, if the lock knows it and ends before its master is open.</param>
[Wire]
public readonly partial record struct LockOrder(
    LockOrderKind Kind,
    ulong Number,
    [Max(LockLimits.Key)] string Name,
    LockMode Mode = LockMode.Null,
    bool IsTry = false,
    [Max(LockLimits.Value)] Payload? Value = null,
    [Max(LockLimits.Flags)] uint Flags = 0,
    LockRange? Range = null,
    ulong Signal = 0,
    LockValue? Newest = null)
{
    internal bool IsPlausible => LockKey.IsKey(Name) && (Kind != LockOrderKind.Ask || !LockKey.IsSpace(Name)
        || (Mode == LockMode.Null && (Value is not { } terms || new SpaceTerms(terms).IsPlausible)));
}

/// <summary>A master tells a member what has become of its locks.</summary>
[Wire(13, 5), Since(2)]
public sealed partial record LocksDecided(
    ViewId View, [Max(LockLimits.Parts)] IReadOnlyList<LockNews> News, ulong Serial = 0) : PostedMessage
{
    internal override bool IsPlausible => base.IsPlausible && News.All(
        each => each.Delegated == "" || (each.Outcome == LockOutcome.Granted && LockKey.IsKey(each.Delegated)));
}

/// <param name="Mode">The mode that the lock has, or that others wait for.</param>
/// <param name="Delegated">
/// The name of the lock, if the receiver decides about that name from now on; else empty.
/// </param>
/// <param name="IsWitness">The value of this grant is the newest until the lock is dismissed.</param>
/// <param name="Signal">That of the request that waits.</param>
[Wire]
public readonly partial record struct LockNews(
    ulong Number,
    LockOutcome Outcome,
    LockMode Mode,
    ulong Token,
    LockValue Value,
    [Max(LockLimits.Key)] string Delegated = "",
    bool IsWitness = false,
    ulong Signal = 0);

/// <summary>A member wants to know which locks the clients on the others have and want.</summary>
/// <param name="Number">Counts these questions of one incarnation of a node.</param>
[Wire(13, 6), Since(2)]
public sealed partial record LockListWanted(
    ViewId View, ulong Number, [Max(LockLimits.Key)] string After, LockFilter Filter) : LockMessage;

/// <summary>The locks of the clients on one node, by name.</summary>
[Wire(13, 7), Since(2)]
public sealed partial record LockListTold(
    ViewId View, ulong Number, [Max(ListLocks.MaxLocks)] IReadOnlyList<LockSeen> Locks) : LockMessage;

/// <summary>The sender has sent so many messages with orders and decisions in this view.</summary>
[Wire(13, 14), Since(2)]
public sealed partial record LockReceiptWanted(ViewId View, ulong Count) : LockMessage;

/// <summary>These messages have arrived, and more may follow.</summary>
[Wire(13, 15), Since(2)]
public sealed partial record LockReceipt(ViewId View, ulong Count) : LockMessage;

/// <summary>Time to ask masters again that are not open.</summary>
internal sealed record MastersDue(ViewId View, int Attempt) : Alarm;

/// <summary>Time to ask members again that have not said which locks they have.</summary>
internal sealed record IntakeDue(ViewId View, int Attempt) : Alarm;

/// <summary>What has come together in this moment is sent.</summary>
internal sealed record LockPostDue : Alarm
{
    public static LockPostDue Instance { get; } = new();
}

/// <summary>A client does not wait any longer.</summary>
/// <param name="Turn">Counts what was asked for that lock.</param>
internal sealed record LockPatienceOver(ulong Number, ulong Turn, Instant Deadline, bool IsAfterGrace = false) : Alarm;
