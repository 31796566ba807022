using Ocf.Locks;

namespace Ocf.Client;

/// <summary>A resource of the <see cref="SafLockService"/> that this client has open.</summary>
/// <remarks>
/// SAF is the Service Availability Forum, whose lock API this emulates. In that API a resource is the thing that is
/// locked. An orphan is a lock that has outlived its client. A request that an orphan blocks does not wait, but ends
/// with the status <see cref="SafLockStatus.Orphaned"/>.
/// </remarks>
public sealed class SafResource : IAsyncDisposable
{
    /// <summary>Each resource is a lockspace, in which all clients use the one lock with this name.</summary>
    private const string ResourceLockName = "lock";

    /// <summary>The interval at which a waiting request checks whether a holder has become an orphan.</summary>
    private static readonly TimeSpan OrphanPollInterval = TimeSpan.FromSeconds(1);

    private readonly SafLockService _service;
    private readonly Lockspace _space;

    internal SafResource(SafLockService service, Lockspace space)
    {
        _service = service;
        _space = space;
    }

    /// <summary>Requests a lock (<c>saLckResourceLock</c> and <c>saLckResourceLockAsync</c>).</summary>
    /// <param name="mode">Whether the lock is shared or exclusive.</param>
    /// <param name="flags">Whether the request waits, and the lock outlives the client.</param>
    /// <param name="onWaiter">
    /// <c>SaLckLockWaiterCallbackT</c>: called for each request that this lock blocks, with its mode and its signal.
    /// </param>
    /// <param name="waiterSignal">Any number, for the callbacks of the locks that block this request.</param>
    /// <param name="cancellation">Cancels the wait. It replaces the timeout of the SAF API.</param>
    /// <exception cref="NodeUnavailableException">The resource is lost with the node.</exception>
    public async Task<SafLock> LockAsync(
        SafLockMode mode, SafLockFlags flags = SafLockFlags.None, Action<SafLockMode, ulong>? onWaiter = null,
        ulong waiterSignal = 0, CancellationToken cancellation = default)
    {
        if (!Enum.IsDefined(mode)) throw new ArgumentOutOfRangeException(nameof(mode));
        var options = new LockOptions
        {
            Owner = _service.Owner,
            Flags = flags.HasFlag(SafLockFlags.Orphan) ? LockFlags.Persistent : LockFlags.None,
            Signal = waiterSignal,
            OnWaiter = onWaiter is null ? null : (_, wanted, signal) => onWaiter(ToSafMode(wanted), signal),
        };
        var mayWait = !flags.HasFlag(SafLockFlags.NoQueue);
        if (mode == SafLockMode.ProtectedRead)
            return await AcquireAsync(LockMode.ProtectedRead, mayWait, options, cancellation).ConfigureAwait(false);

        // SAF allows a process only one exclusive lock on a resource, so the service keeps one slot for each resource.
        // Free the slot if its lock is lost. Then reserve it with null, which stands for a request that is waiting.
        var exclusiveLocks = _service.ExclusiveLocks;
        var key = _space.Name;
        if (exclusiveLocks.GetValueOrDefault(key) is { Lost.IsCancellationRequested: true } lostLock)
            exclusiveLocks.TryRemove(new(key, lostLock));
        if (!exclusiveLocks.TryAdd(key, null)) return new SafLock(SafLockStatus.DuplicateExclusive);
        try
        {
            var result = await AcquireAsync(LockMode.Exclusive, mayWait, options, cancellation).ConfigureAwait(false);
            exclusiveLocks[key] = result;
            // Free the slot when the lock is released or lost. If it was not granted, its Lost token is already
            // cancelled, so this happens at once.
            result.Lost.Register(() => exclusiveLocks.TryRemove(new(key, result)));
            return result;
        }
        catch
        {
            exclusiveLocks.TryRemove(key, out _);
            throw;
        }
    }

    /// <summary><c>saLckLockPurge</c>: releases the orphans of the resource, and no other lock.</summary>
    public Task PurgeAsync(CancellationToken cancellation = default) => _space.PurgeAsync(cancellation: cancellation);

    /// <summary><c>saLckResourceClose</c>: its locks are released, or become orphans.</summary>
    public ValueTask DisposeAsync() => _space.DisposeAsync();

    private static SafLockMode ToSafMode(LockMode mode) =>
        mode == LockMode.Exclusive ? SafLockMode.Exclusive : SafLockMode.ProtectedRead;

    private async Task<SafLock> AcquireAsync(
        LockMode mode, bool mayWait, LockOptions options, CancellationToken cancellation)
    {
        try
        {
            // First try without waiting, so that a request that an orphan blocks is never queued.
            var hold = await _space.TryAcquireAsync(ResourceLockName, mode, wait: default, options, cancellation)
                .ConfigureAwait(false);
            if (hold is not null) return new SafLock(SafLockStatus.Granted, hold);
            if (await IsBlockedByOrphanAsync(mode, cancellation).ConfigureAwait(false))
                return new(SafLockStatus.Orphaned);
            return mayWait
                ? await WaitForGrantOrOrphanAsync(mode, options, cancellation).ConfigureAwait(false)
                : new SafLock(SafLockStatus.NotQueued);
        }
        catch (Exception fault) when (fault is DeadlockException or TooManyLocksException)
        {
            return new SafLock(fault is DeadlockException ? SafLockStatus.Deadlock : SafLockStatus.NoMore);
        }
    }

    /// <summary>Waits until the lock is granted, or until an orphaned lock blocks the request.</summary>
    private async Task<SafLock> WaitForGrantOrOrphanAsync(
        LockMode mode, LockOptions options, CancellationToken cancellation)
    {
        using var stopSource = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var acquisition = _space.AcquireAsync(ResourceLockName, mode, options, stopSource.Token);
        var orphanWatch = WaitForOrphanAsync(mode, stopSource.Token);
        await Task.WhenAny(acquisition, orphanWatch).ConfigureAwait(false);
        await stopSource.CancelAsync().ConfigureAwait(false);
        try
        {
            return new SafLock(SafLockStatus.Granted, await acquisition.ConfigureAwait(false));
        }
        catch (OperationCanceledException)
        {
            // This throws if the caller has cancelled. Otherwise an orphan has ended the wait.
            await orphanWatch.ConfigureAwait(false);
            return new SafLock(SafLockStatus.Orphaned);
        }
    }

    private async Task WaitForOrphanAsync(LockMode mode, CancellationToken cancellation)
    {
        do await ClientEnvironment.DelayAsync(OrphanPollInterval, cancellation).ConfigureAwait(false);
        while (!await IsBlockedByOrphanAsync(mode, cancellation).ConfigureAwait(false));
    }

    /// <summary>Returns whether the resource has an orphan whose granted mode conflicts with this one.</summary>
    private async Task<bool> IsBlockedByOrphanAsync(LockMode mode, CancellationToken cancellation)
    {
        var locks = await _service.Locks.FindAsync(new LockFilter(Space: _space.Name), cancellation)
            .ConfigureAwait(false);
        return locks.Entries.Any(each => each.IsOrphan && each.Mode?.Allows(mode) == false);
    }
}
