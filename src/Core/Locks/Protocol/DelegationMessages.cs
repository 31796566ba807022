using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// A master recalls a delegated name, because clients on other nodes want to lock it. The master is the member that
/// grants the locks of a name. It may delegate that job to the only node that uses the name, the delegate.
/// </summary>
/// <param name="Delegation">The fencing token of the grant that delegated the name to the receiver.</param>
[Wire(13, 12), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NameRecalled(
    ViewId View, [Max(LockLimits.Key)] string Name, ulong Delegation, ulong Serial = 0) : PostedMessage;

/// <summary>
/// Returns a delegated name to its master, in as many parts as needed. The return takes effect with the last part.
/// </summary>
/// <param name="Delegation">The fencing token of the grant that delegated the name to the sender.</param>
/// <param name="Last">An upper bound on the fencing tokens that the sender has issued.</param>
/// <param name="IsLast">Whether this is the last part of the return. It is unrelated to <c>Last</c>.</param>
/// <param name="Value">The value that is stored with the name, which the holders of its locks read and write.</param>
/// <param name="Locks">The locks of the sender's clients, with the waiting ones in queue order.</param>
[Wire(13, 13), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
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
    internal override bool IsPlausible => base.IsPlausible && Locks.All(IsPlausibleLock);

    private bool IsPlausibleLock(ReturnedLock returned)
    {
        var highestIssuedToken = Last;
        if (returned.Token > highestIssuedToken) return false;

        // A lock has a token exactly if it was granted.
        var isGranted = returned.Mode is not null;
        var hasToken = returned.Token != 0;
        if (isGranted != hasToken) return false;

        // A waiting lock must have a request number, and any other lock must be granted.
        var isWaiting = returned.Wanted is not null;
        var requestNumber = returned.Asked;
        return isWaiting ? requestNumber > 0 : isGranted;
    }
}

/// <summary>A lock that a client holds or waits for, as a delegate returns it to the name's master.</summary>
/// <param name="Number">Identifies the lock within that incarnation of its node.</param>
/// <param name="Mode">The granted mode; null if the lock has never been granted.</param>
/// <param name="Token">The fencing token of the grant; zero if the lock has never been granted.</param>
/// <param name="Range">The part of the name that the lock covers; null for all of it.</param>
/// <param name="Wanted">The mode that the lock waits for; null if it is not waiting.</param>
/// <param name="Notified">
/// A holder is notified when its lock blocks another client's request. This mask has a bit for each of the six lock
/// modes, which is set if the holder need not be notified again of requests for that mode.
/// </param>
/// <param name="IsWitness">
/// Whether the lock keeps an up-to-date copy of the name's value. This is unrelated to a quorum witness.
/// </param>
/// <param name="Signal">A number from the client, which is passed to the holders that block its request.</param>
/// <param name="Asked">
/// The sequence number of the lock's last request, which grows with each request for the name.
/// </param>
/// <param name="HeardUpTo">
/// The highest <c>Asked</c> number up to which its client has been notified of waiting requests.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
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
