using System.Diagnostics;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>
/// The distributed lock service (paper 4.5). A client holds a lock until it releases it, dies, or loses its node. The
/// locks of a lost node become free only when that node is known to be off.
/// </summary>
public sealed class ClusterLocks : LockScope, IClusterLocks
{
    private readonly SemaphoreSlim _connectLock = new(1);

    // The connection that all locks of this object share. It closes itself when idle, and is then replaced.
    private LockConnection? _connection;

    internal ClusterLocks(INodeLink link, HoldConnectionPool holdConnections)
    {
        Link = link;
        HoldConnections = holdConnections;
    }

    private protected override INodeLink Link { get; }

    private protected override HoldConnectionPool HoldConnections { get; }

    /// <summary>Opens a lockspace, and creates it if no client has it open.</summary>
    /// <param name="name">1 to 64 bytes.</param>
    /// <param name="options">The rules of the lockspace; null for the defaults.</param>
    /// <param name="isNew">Whether to refuse the request if the lockspace already exists.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <exception cref="RequestRefusedException">The lockspace has other rules, or had to be new.</exception>
    public async Task<Lockspace> OpenSpaceAsync(
        string name, LockspaceOptions? options = null, bool isNew = false, CancellationToken cancellation = default)
    {
        options ??= new LockspaceOptions();
        ArgumentOutOfRangeException.ThrowIfNegative(options.ValueLength);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.ValueLength, LockLimits.Value);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Masters.Count, LockLimits.Masters);
        var rules = new LockspaceRules(options.ValueLength, options.IsFair, options.IsRestricted, options.Masters);
        var request = new OpenLockspace(name, rules, isNew, IsAdministrator: false, LockOptions.Default.Program);
        // A request with rules creates a missing lockspace, so the result is never null.
        return await OpenAsync(request, cancellation).ConfigureAwait(false) ?? throw new UnreachableException();
    }

    /// <summary>Opens a lockspace that exists, whatever its rules are.</summary>
    /// <param name="name">1 to 64 bytes.</param>
    /// <param name="asAdministrator">Required for a restricted lockspace. The user must be an administrator.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <returns>Null if it does not exist.</returns>
    public Task<Lockspace?> TryOpenSpaceAsync(
        string name, bool asAdministrator = false, CancellationToken cancellation = default) =>
        OpenAsync(
            new OpenLockspace(name, Rules: null, IsNew: false, asAdministrator, LockOptions.Default.Program),
            cancellation);

    /// <summary>Lists the locks that clients on all nodes hold or wait for, ordered by name.</summary>
    /// <param name="name">Lists only the locks with this name, in any lockspace; null for all locks.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public Task<LockList> ListAsync(string? name = null, CancellationToken cancellation = default) =>
        FindAsync(new LockFilter(Name: name ?? ""), cancellation);

    /// <summary>Lists the locks that a filter selects. Each node reports up to 64 locks of one name.</summary>
    public async Task<LockList> FindAsync(LockFilter filter, CancellationToken cancellation = default)
    {
        var entries = new List<LockEntry>();
        using var connection = await Link.ConnectAsync(cancellation).ConfigureAwait(false);
        // The list is read in pages. Each request names the key of the last lock so far.
        var after = "";
        while (true)
        {
            await connection.SendAsync(new ListLocks(after, filter), cancellation).ConfigureAwait(false);
            if (await connection.ReadAsync(cancellation).ConfigureAwait(false) is not { Answer: LocksListed response })
                throw new NodeUnavailableException(connection.WhyUnanswered);
            entries.AddRange(response.Locks.Select(LockEntry.FromReport));
            if (!response.IsMore) return new LockList(entries, response.AwaitedNodes, response.IsTooEarly);
            after = response.Locks[^1].Key;
        }
    }

    async Task<ILockspace> IClusterLocks.OpenSpaceAsync(
        string name, LockspaceOptions? options, bool isNew, CancellationToken cancellation) =>
        await OpenSpaceAsync(name, options, isNew, cancellation).ConfigureAwait(false);

    async Task<ILockspace?> IClusterLocks.TryOpenSpaceAsync(
        string name, bool asAdministrator, CancellationToken cancellation) =>
        await TryOpenSpaceAsync(name, asAdministrator, cancellation).ConfigureAwait(false);

    private protected override ValueTask<LockConnection> ConnectAsync(TimeSpan wait, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        if (_connection is { } connection && connection.TryKeepOpen()) return new(connection);
        var node = Link.Node;
        var limit = wait == Timeout.InfiniteTimeSpan ? node.WaitLimit : node.GetConnectLimit(wait);
        return new(node.RetryAsync(ConnectOnceAsync, limit, cancellation));
    }

    /// <summary>Reuses the shared connection, or opens a new one if it has closed.</summary>
    private async Task<LockConnection> ConnectOnceAsync(CancellationToken cancellation)
    {
        await _connectLock.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            if (_connection?.TryKeepOpen() == true) return _connection;
            var connection = await Link.Node.OpenSessionAsync(cancellation).ConfigureAwait(false);
            // Allow a thread that sends a request to take over the connection's pending read.
            connection.LendReader();
            _connection = new LockConnection(connection);
            return _connection;
        }
        finally
        {
            _connectLock.Release();
        }
    }

    /// <summary>Opens a lockspace, retrying until that succeeds. Returns null if the lockspace is not found.</summary>
    private async Task<Lockspace?> OpenAsync(OpenLockspace request, CancellationToken cancellation)
    {
        TextLimit.Check(request.Name, LockLimits.Space, "the name of a lockspace", "name");
        while (true)
        {
            var connection = await ConnectAsync(Timeout.InfiniteTimeSpan, cancellation).ConfigureAwait(false);
            // An open lockspace is held like a lock, and is the parent of the locks within it.
            var hold = new LockHold(connection, request.Name, LockOptions.Default);
            var outcome = await hold.AcquireAsync(request, cancellation).ConfigureAwait(false);
            if (outcome == LockOutcome.Granted) return new Lockspace(Link, HoldConnections, hold);
            if (outcome == LockOutcome.NotFound) return null;
            // The request was lost, as when the node ends, so try again.
            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }
}
