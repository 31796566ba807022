using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>A message about locks between the members of one view. It has no effect in any other view.</summary>
/// <remarks>
/// Each lock name has a <i>master</i>, the member that grants it. In a new view, the messages follow in this order:
/// <list type="number">
/// <item>A member that needs a master sends it <c>MasterWanted</c>.</item>
/// <item>The master asks all members for their locks with <c>LocksWanted</c>, and gets <c>LocksBrought</c>.</item>
/// <item>The master announces with <c>MasterOpen</c> that it grants locks from now on.</item>
/// <item>Members send requests in <c>LocksOrdered</c>, and the master answers with <c>LocksDecided</c>.</item>
/// </list>
/// <para>
/// A name's <i>value</i> is data that clients store with the name. A <i>writer</i> is a lock that may change the value.
/// A <i>witness</i> is here not a quorum witness, but a lock whose copy of the value is guaranteed to be the newest.
/// Before the master admits a writer, it <i>dismisses</i> the witnesses, and waits until each has confirmed that.
/// </para>
/// <para>
/// A <i>lockspace</i> is a separate namespace of locks, and a <i>token</i> is the fencing token of a grant.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record LockMessage : Message
{
    public abstract ViewId View { get; init; }

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// A sequenced lock message, which is valid only after all earlier ones from its sender in this view.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record PostedMessage : LockMessage
{
    /// <summary>The sequence number among such messages from one node to another in a view.</summary>
    public abstract ulong Serial { get; init; }

    internal override bool IsPlausible => Serial > 0;
}

/// <summary>
/// Asks a master to collect the members' locks and start granting, because a client on the sender has a request for it.
/// </summary>
[Wire(13, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MasterWanted(ViewId View) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>The master has recovered all locks of its names, and grants from now on.</summary>
[Wire(13, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MasterOpen(ViewId View) : LockMessage;

/// <summary>A new master asks a member for the locks that the member's clients hold on the master's names.</summary>
/// <param name="From">The offset of the first item to send. The master already has the items before it.</param>
[Wire(13, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksWanted(ViewId View, [Max(int.MaxValue)] int From) : LockMessage
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// One part of the answer to <c>LocksWanted</c>, in which a member reports its locks and values to a new master.
/// </summary>
/// <param name="From">The offset that was requested.</param>
/// <param name="Next">Where the next part begins.</param>
/// <param name="Locks">The granted locks of the member's clients.</param>
/// <param name="Values">The values of the names whose master the member was in an earlier view.</param>
/// <param name="LastSpoilt">
/// The highest number of a lock on the member that ended uncleanly, so that its master may have missed a change of the
/// value; zero if there is none. If a writer with a greater number has ended, the new master knows that it was released
/// cleanly.
/// </param>
[Wire(13, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksBrought(
    ViewId View,
    [Max(int.MaxValue)] int From,
    [Max(int.MaxValue)] int Next,
    bool IsLast,
    [Max(LockLimits.Parts)] IReadOnlyList<BroughtLock> Locks,
    [Max(LockLimits.Parts)] IReadOnlyList<BroughtValue> Values,
    ulong LastSpoilt) : LockMessage
{
    // Every part but the last must make progress, and no lock may be listed twice.
    internal override bool IsPlausible => (IsLast || Next > From) && Values.All(each => LockKey.IsValidKey(each.Name))
        && Locks.All(each => each.IsPlausible) && Locks.DistinctBy(each => each.Number).Count() == Locks.Count;
}

/// <summary>A granted lock, as reported to a new master.</summary>
/// <param name="Number">Identifies the lock within that incarnation of its node.</param>
/// <param name="Value">The value as the client knows it, or last wrote it.</param>
/// <param name="IsWitness">Whether the master has admitted no writer since the lock got that value.</param>
/// <param name="Flags">The flags with which the lock was acquired.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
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
    // A witness must cover the whole name (no range), in one of the two weakest modes: Null or ConcurrentRead.
    internal bool IsPlausible => LockKey.IsValidKey(Name) && Token > 0
        && (!IsWitness || (Range is null && Mode <= LockMode.ConcurrentRead));
}

/// <summary>The value of a lock name, as its master in an earlier view reports it to the new master.</summary>
/// <param name="Writer">The lock that was allowed to change the value; the default if there was none.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct BroughtValue(
    [Max(LockLimits.Key)] string Name, LockValue Value, ProgramCall Writer);

/// <summary>A batch of requests from a member's clients to a master.</summary>
/// <param name="Last">
/// An upper bound on the fencing tokens that the member has seen. The master grants greater tokens, so that tokens keep
/// growing even if a lockspace is created again with other masters.
/// </param>
[Wire(13, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksOrdered(
    ViewId View, [Max(LockLimits.Parts)] IReadOnlyList<LockOrder> Orders, ulong Last, ulong Serial = 0) : PostedMessage
{
    internal override bool IsPlausible => base.IsPlausible && Orders.All(order => order.IsPlausible);
}

/// <summary>What a <see cref="LockOrder"/> asks the master to do.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum LockOrderKind
{
    /// <summary>Acquires a lock in the given mode, or converts it to that mode.</summary>
    Ask,

    /// <summary>Cancels a waiting request.</summary>
    Cancel,

    Release,

    /// <summary>The client has ended without releasing the lock.</summary>
    Abandon,

    /// <summary>
    /// Confirms a dismissal: the lock is no longer a witness, and no longer trusts its value to be the newest.
    /// </summary>
    Resign,
}

/// <summary>One request from a client's node to the master of a lock.</summary>
/// <param name="Name">The lock's key, which includes its lockspace and parents, like all names between nodes.</param>
/// <param name="Number">Identifies the lock within the sending node.</param>
/// <param name="Range">The part of the name that the lock covers; null for all of it.</param>
/// <param name="Signal">A number from the client, which is passed to the holders that block this request.</param>
/// <param name="IsTry">
/// The request must not wait. In a request that opens a lockspace, it means that no client may have the lockspace open
/// yet.
/// </param>
/// <param name="Value">The value that a writer stores, or the rules of a lockspace; null for no change.</param>
/// <param name="Newest">
/// The name's newest value. It is sent only if a lock that knows this value ends before its master has sent
/// <c>MasterOpen</c>.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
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
    internal bool IsPlausible
    {
        get
        {
            if (!LockKey.IsValidKey(Name)) return false;
            var opensLockspace = Kind == LockOrderKind.Ask && LockKey.IsLockspace(Name);
            if (!opensLockspace) return true;

            // A lockspace is opened by locking its key in mode Null, with its rules as the optional value.
            return Mode == LockMode.Null && (Value is not { } rules || new EncodedLockspaceRules(rules).IsPlausible);
        }
    }
}

/// <summary>A batch of a master's decisions about a member's locks.</summary>
[Wire(13, 5), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocksDecided(
    ViewId View, [Max(LockLimits.Parts)] IReadOnlyList<LockNews> News, ulong Serial = 0) : PostedMessage
{
    // Only a grant can delegate a name.
    internal override bool IsPlausible => base.IsPlausible && News.All(
        each => each.Delegated == "" || (each.Outcome == LockOutcome.Granted && LockKey.IsValidKey(each.Delegated)));
}

/// <summary>
/// One message from a master about a lock: a decision such as a grant, or a notification that the lock blocks another.
/// </summary>
/// <param name="Number">Identifies the lock within the receiving node.</param>
/// <param name="Mode">In a grant, the granted mode. In a notification, the mode that another lock waits for.</param>
/// <param name="Delegated">
/// Empty unless the grant also delegates the lock's name, and then that name. Delegation means that the receiving node
/// grants locks on the name itself from now on.
/// </param>
/// <param name="IsWitness">Whether the granted value stays the newest until the master dismisses the lock.</param>
/// <param name="Signal">In a notification, the <c>Signal</c> of the order that this lock blocks.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct LockNews(
    ulong Number,
    LockOutcome Outcome,
    LockMode Mode,
    ulong Token,
    LockValue Value,
    [Max(LockLimits.Key)] string Delegated = "",
    bool IsWitness = false,
    ulong Signal = 0);

/// <summary>Asks a member for the locks that its clients hold or wait for, to answer <c>ListLocks</c>.</summary>
/// <param name="Number">The sequence number of this query within the sender's incarnation.</param>
/// <param name="After">Only locks with a greater key are listed.</param>
[Wire(13, 6), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockListWanted(
    ViewId View, ulong Number, [Max(LockLimits.Key)] string After, LockFilter Filter) : LockMessage;

/// <summary>The answer to the <c>LockListWanted</c> with the same number: the locks of the sender's clients.</summary>
[Wire(13, 7), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockListTold(
    ViewId View, ulong Number, [Max(ListLocks.MaxLocks)] IReadOnlyList<LockSeen> Locks) : LockMessage;

/// <summary>
/// Asks the receiver to acknowledge the first <c>Count</c> sequenced messages (<see cref="PostedMessage"/>) that the
/// sender has sent to it in this view.
/// </summary>
[Wire(13, 14), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockReceiptWanted(ViewId View, ulong Count) : LockMessage;

/// <summary>Acknowledges the first <c>Count</c> sequenced messages, so that more may follow.</summary>
[Wire(13, 15), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LockReceipt(ViewId View, ulong Count) : LockMessage;

/// <summary>The timer for repeating <c>MasterWanted</c> to the masters that have not sent <c>MasterOpen</c>.</summary>
internal sealed record MastersDue(ViewId View, int Attempt) : Alarm;

/// <summary>The timer for repeating <c>LocksWanted</c> to the members that have not reported their locks.</summary>
internal sealed record IntakeDue(ViewId View, int Attempt) : Alarm;

/// <summary>The timer for sending the current batch of lock messages.</summary>
internal sealed record LockPostDue : Alarm
{
    public static LockPostDue Instance { get; } = new();
}

/// <summary>The timer for a lock request's timeout.</summary>
/// <param name="Number">The number of the lock.</param>
/// <param name="Turn">The sequence number of the request.</param>
/// <param name="IsAfterGrace">
/// False for the request's own timeout, after which the request is withdrawn. True for a second timer, which limits the
/// wait for the master to confirm the withdrawal.
/// </param>
internal sealed record LockPatienceOver(ulong Number, ulong Turn, Instant Deadline, bool IsAfterGrace = false) : Alarm;
