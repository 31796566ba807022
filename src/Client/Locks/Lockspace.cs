using Ocf.Locks;

namespace Ocf.Client;

/// <summary>
/// A lockspace that this client has open (paper 4.5). Its lock names are independent of those in other lockspaces. It
/// exists while a client on any node has it open, or has left an orphaned lock in it.
/// </summary>
public sealed class Lockspace : LockScope, ILockspace
{
    // The node treats an open lockspace as a lock, which is the parent of this client's locks in it.
    private readonly LockHold _hold;

    internal Lockspace(INodeLink link, HoldConnectionPool pool, LockHold hold)
    {
        Link = link;
        HoldConnections = pool;
        _hold = hold;
    }

    /// <summary>The name of the lockspace.</summary>
    public string Name => _hold.Name;

    /// <summary>Cancelled when the lockspace is closed, or lost with its node. It must then be opened again.</summary>
    public CancellationToken Lost => _hold.Lost;

    private protected override LockHold Root => _hold;

    private protected override INodeLink Link { get; }

    private protected override HoldConnectionPool HoldConnections { get; }

    /// <summary>Closes the lockspace, or releases the locks that this client has in it, or both.</summary>
    /// <exception cref="RequestRefusedException">
    /// The scope is <see cref="ReleaseScope.Alone"/>, and this client still has locks in the lockspace.
    /// </exception>
    public Task ReleaseAsync(ReleaseScope scope = ReleaseScope.Alone) => _hold.ReleaseAsync(scope);

    /// <summary>Closes the lockspace. Persistent locks in it become orphans, and the others are released.</summary>
    public ValueTask DisposeAsync() => _hold.DisposeAsync();

    private protected override ValueTask<LockConnection> ConnectAsync(TimeSpan wait, CancellationToken cancellation) =>
        new(_hold.LockConnection);
}

/// <summary>The rules of a lockspace. All clients that state rules for it must state the same.</summary>
public sealed record LockspaceOptions
{
    /// <summary>The maximum length of a lock value in bytes: a multiple of 8, up to 64.</summary>
    public int ValueLength { get; init; } = LockLimits.Value;

    /// <summary>
    /// If true, a conversion to a stronger mode never overtakes a waiting conversion, so none starves.
    /// </summary>
    public bool IsFair { get; init; }

    /// <summary>Only users that may administer the cluster can open the lockspace.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>
    /// Up to 16 nodes that master all locks of the lockspace while at least one of them is a member. A lock's master is
    /// the node that decides its requests. A node that is named twice masters twice as many locks. If the list is
    /// empty, a lock that only one node uses is mastered there, and any other lock by any member.
    /// </summary>
    public IReadOnlyList<string> Masters { get; init; } = [];
}
