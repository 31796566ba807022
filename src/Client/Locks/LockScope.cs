using Ocf.Groups;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>
/// A namespace in which a client acquires locks: the cluster's default lockspace, or a named one (paper 4.5).
/// </summary>
public abstract class LockScope : ILockScope
{
    /// <summary>
    /// How long the client waits beyond the timeout of <see cref="TryAcquireAsync"/>. The node normally ends the wait
    /// itself, unless it is down or frozen, or its disk delays the answer.
    /// </summary>
    internal static readonly TimeSpan TimeoutMargin = TimeSpan.FromMilliseconds(500);

    private protected static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The lock that stands for the lockspace, and is the parent of the locks in it; null for the default lockspace.
    /// </summary>
    private protected virtual LockHold? Root => null;

    private protected abstract INodeLink Link { get; }

    /// <summary>The pool of connections that semaphores use.</summary>
    private protected abstract HoldConnectionPool HoldConnections { get; }

    /// <summary>
    /// Returns a semaphore. It does not have to be created first, and is unrelated to a lock of the same name.
    /// </summary>
    /// <param name="name">1 to 128 bytes, without <c>#</c>.</param>
    /// <param name="limit">
    /// From 1 to 4,096. This client is admitted once fewer than this many clients are ahead of it.
    /// </param>
    public IClusterSemaphore Semaphore(string name, int limit)
    {
        ArgumentNullException.ThrowIfNull(name);
        TextLimit.Check(name, LockLimits.Name, "the name of a semaphore", nameof(name));
        if (SessionLimits.ObjectionToName(name) is { } why) throw new ArgumentException(why, nameof(name));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(limit, HoldPermit.MaxQueueLength);
        var qualifiedName = Root is null ? name : StateTopic.PrefixOf(Root.Name) + name;
        return new ClusterSemaphore(HoldConnections, qualifiedName, limit);
    }

    /// <summary>Acquires a lock, waiting until the current holders allow it.</summary>
    /// <param name="name">
    /// The lock's name. A lock does not have to be created first. <see cref="LockName.Of"/> makes a name from bytes.
    /// </param>
    /// <param name="mode">The lock mode, which decides what other clients may hold at the same time.</param>
    /// <param name="options">Further options, or null for the defaults.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="DeadlockException">The client would wait for ever.</exception>
    /// <exception cref="RequestRefusedException">The options are invalid, or the parent is gone.</exception>
    /// <exception cref="NodeUnavailableException">No node answers, or the parent or lockspace is lost.</exception>
    /// <exception cref="TooManyLocksException">The node has reached its limit of locks.</exception>
    public async Task<LockHold> AcquireAsync(
        string name, LockMode mode = LockMode.Exclusive, LockOptions? options = null,
        CancellationToken cancellation = default)
    {
        while (true)
        {
            var hold = await RequestLockAsync(name, mode, Timeout.InfiniteTimeSpan, options, cancellation)
                .ConfigureAwait(false);
            if (hold is not null) return hold;
            if (options?.Flags.HasFlag(LockFlags.Adopt) == true)
                throw new RequestRefusedException($"this node has no orphan of '{name}' in mode {mode}");
            // With an infinite wait, no grant means that the request was lost, as when the node ends. Send it again.
            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Acquires a lock if it is free, or becomes free in time.</summary>
    /// <param name="name">The lock's name. A lock does not have to be created first.</param>
    /// <param name="mode">The lock mode, which decides what other clients may hold at the same time.</param>
    /// <param name="wait">How long to wait, plus at most 0.5 s. Zero waits only for the cluster's answer.</param>
    /// <param name="options">Further options, or null for the defaults.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Null if others have it, or the cluster grants no locks.</returns>
    /// <exception cref="DeadlockException">The client would wait for ever.</exception>
    /// <exception cref="RequestRefusedException">The options are invalid, or the parent is gone.</exception>
    /// <exception cref="NodeUnavailableException">No node answers, or the parent or lockspace is lost.</exception>
    /// <exception cref="TooManyLocksException">The node has reached its limit of locks.</exception>
    public Task<LockHold?> TryAcquireAsync(
        string name, LockMode mode = LockMode.Exclusive, TimeSpan wait = default, LockOptions? options = null,
        CancellationToken cancellation = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(wait, TimeSpan.Zero);
        return RequestLockAsync(name, mode, wait, options, cancellation);
    }

    /// <summary>
    /// Takes over an orphan, with its token and value. An orphan is a persistent lock whose client on this node ended.
    /// </summary>
    /// <param name="name">The orphan's name.</param>
    /// <param name="mode">The orphan's mode.</param>
    /// <param name="options">Its parent and range. The lock is persistent again.</param>
    /// <param name="cancellation">Ends the wait for the node.</param>
    /// <returns>Null if this node has no such orphan.</returns>
    public Task<LockHold?> TryAdoptAsync(
        string name, LockMode mode = LockMode.Exclusive, LockOptions? options = null,
        CancellationToken cancellation = default)
    {
        options ??= LockOptions.Default;
        options = options with { Flags = options.Flags | LockFlags.Adopt | LockFlags.Persistent };
        return RequestLockAsync(name, mode, TimeSpan.Zero, options, cancellation);
    }

    /// <summary>Releases orphaned locks in this lockspace. If one had a write mode, its value becomes stale.</summary>
    /// <param name="name">Only those of that name, and those below it; empty for all.</param>
    /// <param name="node">Only those on that node; empty for all members.</param>
    /// <param name="program">Only those with that <see cref="LockOptions.Program"/>; empty for all.</param>
    /// <param name="cancellation">Ends the wait, not the purge.</param>
    /// <returns>The number of orphans that were released.</returns>
    /// <exception cref="OutcomeUnknownException">The members have changed meanwhile.</exception>
    public async Task<int> PurgeAsync(
        string name = "", string node = "", string program = "", CancellationToken cancellation = default)
    {
        TextLimit.Check(name, LockLimits.Name, "the name of a lock", nameof(name));
        var connection = await ConnectAsync(TimeSpan.Zero, cancellation).ConfigureAwait(false);
        // The node identifies a lock by the number of the call that acquired it. Zero is the default lockspace.
        var call =
            await connection.SendRequestAsync(new PurgeLocks(Root?.Call ?? 0, name, node, program))
                .ConfigureAwait(false);
        var response = await call.FirstAnswer.WaitAsync(cancellation).ConfigureAwait(false);
        if (response?.Answer is LocksPurged purged) return purged.Count;
        // Throw the specific error, if the answer has one.
        LockCall.GetOutcomeOrThrow(response, node == "" ? name : node);
        throw new OutcomeUnknownException(
            connection.FrozenError ?? "the members have changed, and some orphans may be left: purge again");
    }

    async Task<ILockHold> ILockScope.AcquireAsync(
        string name, LockMode mode, LockOptions? options, CancellationToken cancellation) =>
        await AcquireAsync(name, mode, options, cancellation).ConfigureAwait(false);

    async Task<ILockHold?> ILockScope.TryAcquireAsync(
        string name, LockMode mode, TimeSpan wait, LockOptions? options, CancellationToken cancellation) =>
        await TryAcquireAsync(name, mode, wait, options, cancellation).ConfigureAwait(false);

    async Task<ILockHold?> ILockScope.TryAdoptAsync(
        string name, LockMode mode, LockOptions? options, CancellationToken cancellation) =>
        await TryAdoptAsync(name, mode, options, cancellation).ConfigureAwait(false);

    /// <summary>
    /// Returns the connection for a request that is willing to wait the given time for other clients.
    /// </summary>
    private protected abstract ValueTask<LockConnection> ConnectAsync(TimeSpan wait, CancellationToken cancellation);

    /// <summary>
    /// Connects, or returns null if the node is not back in time. A restarting node grants no locks, so the caller
    /// reports the lock as not granted, and throws no error.
    /// </summary>
    private async ValueTask<LockConnection?> TryConnectAsync(TimeSpan wait, CancellationToken cancellation)
    {
        using var limit = ClientEnvironment.CreateLinkedSource(cancellation);
        limit.CancelAfter(wait < TimeoutMargin ? TimeoutMargin : wait);
        try
        {
            return await ConnectAsync(wait, limit.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }

    /// <summary>
    /// Sends one lock request. Returns null if the lock is not granted. A <paramref name="wait"/> of zero does not wait
    /// for other clients, and a negative one (<c>Timeout.InfiniteTimeSpan</c>) waits without limit.
    /// </summary>
    private async Task<LockHold?> RequestLockAsync(
        string name, LockMode mode, TimeSpan wait, LockOptions? options, CancellationToken cancellation)
    {
        options ??= LockOptions.Default;
        ArgumentException.ThrowIfNullOrEmpty(name);
        TextLimit.Check(name, LockLimits.Name, "the name of a lock", nameof(name));
        TextLimit.Check(options.Owner, LockLimits.Text, "an owner", nameof(options));
        LockHold.ValidateModeAndFlags(mode, options.Flags);
        var parent = options.Parent ?? Root;
        var flags = options.Flags | (options.OnWaiter is null ? LockFlags.None : LockFlags.NotifyOfEach);
        var startedAt = ClientEnvironment.Timestamp;
        // Never time out or cancel an adoption, because that would release the orphan. The node answers it at once.
        var isAdoption = options.Flags.HasFlag(LockFlags.Adopt);
        var hasClientTimeout = wait > TimeSpan.Zero && wait <= TakeLock.MaxPatience && !isAdoption;
        // A child lock must use the connection of its parent.
        var connection = parent?.LockConnection;
        if (connection is null)
        {
            // A node that is known to exist is probably restarting. For an unknown one the socket path may be wrong,
            // which ConnectAsync reports by throwing.
            connection = hasClientTimeout && Link.Node.IsNodeKnown
                ? await TryConnectAsync(wait, cancellation).ConfigureAwait(false)
                : await ConnectAsync(wait, cancellation).ConfigureAwait(false);
        }

        if (connection is null) return null;
        if (wait > TimeSpan.Zero)
        {
            // Deduct the time spent connecting. Keep at least one tick, because zero and below have other meanings.
            var remaining = wait - ClientEnvironment.ElapsedSince(startedAt);
            wait = new TimeSpan(Math.Max(1, remaining.Ticks));
        }

        // The node identifies the parent by the number of the call that acquired it. Zero means no parent.
        var request = new TakeLock(
            name, mode, wait, options.Program, options.Owner, (uint)flags, parent?.Call ?? 0, options.Range,
            options.Priority, options.Signal);
        var hold = new LockHold(connection, name, options);
        parent?.MayHaveChildren = true;
        TimeSpan? clientTimeout = hasClientTimeout ? wait + TimeoutMargin : null;
        var outcome = await hold.AcquireAsync(request, isAdoption ? default : cancellation, clientTimeout)
            .ConfigureAwait(false);
        if (outcome == LockOutcome.Granted) return hold;
        // The lock was not granted. Throw if the cause is a frozen node or a lost parent. But a frozen node is no error
        // for a request with an infinite wait and no parent, because the caller retries that on a new connection.
        var isRetried = parent is null && wait < TimeSpan.Zero;
        if (connection.FrozenError is { } why && !isRetried)
            throw new NodeUnavailableException(why);
        if (parent is not null && (connection.IsClosed || parent.Lost.IsCancellationRequested))
            throw new NodeUnavailableException($"'{parent.Name}' is lost, or was released");
        return null;
    }
}
