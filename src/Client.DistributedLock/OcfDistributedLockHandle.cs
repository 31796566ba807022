using Medallion.Threading;
using Ocf.Locks;

namespace Ocf.Client.DistributedLock;

/// <summary>
/// The handle that the provider's locks and semaphores return. Cast a handle to this type to get its fencing token.
/// </summary>
public sealed class OcfDistributedLockHandle : IDistributedLockUpgradeableHandle
{
    // Either an ILockHold, for a lock, or an IHold, for a permit of a semaphore.
    private readonly IAsyncDisposable _hold;

    // The fencing token of a permit. It is unused for a lock, whose token is read from the hold each time.
    private readonly ulong _permitToken;

    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenRegistration _lostRegistration;
    private readonly ProviderOptions _options;
    private bool _isDisposed;

    internal OcfDistributedLockHandle(ILockHold hold, ProviderOptions options)
    {
        _hold = hold;
        _options = options;
        _lostRegistration = hold.Lost.Register(_lost.Cancel);
    }

    internal OcfDistributedLockHandle(IHold permit, ProviderOptions options)
    {
        _hold = permit;
        _options = options;
        _permitToken = permit.Token;
        _lostRegistration = permit.Lost.Register(_lost.Cancel);
    }

    /// <summary>
    /// Releases the lock, but only if <c>ReleaseOnCollection</c> is set. <c>HandleLostToken</c> reports such a release
    /// as a loss.
    /// </summary>
    ~OcfDistributedLockHandle()
    {
        if (_options.ReleaseOnCollection) _ = Task.Run(() => _hold.DisposeAsync().AsTask());
    }

    /// <inheritdoc cref="LockHold.Token"/>
    public ulong FencingToken => (_hold as ILockHold)?.Token ?? _permitToken;

    /// <summary>Cancelled when the lock is lost, but not when it is released.</summary>
    public CancellationToken HandleLostToken => _isDisposed && _options.StrictChecks
        ? throw new ObjectDisposedException(nameof(OcfDistributedLockHandle))
        : _lost.Token;

    /// <inheritdoc/>
    public bool TryUpgradeToWriteLock(TimeSpan timeout = default, CancellationToken cancellationToken = default) =>
        TryUpgradeAsync(timeout, cancellationToken).GetAwaiter().GetResult();

    /// <inheritdoc/>
    public ValueTask<bool> TryUpgradeToWriteLockAsync(
        TimeSpan timeout = default, CancellationToken cancellationToken = default) =>
        new(TryUpgradeAsync(timeout, cancellationToken));

    /// <inheritdoc/>
    public void UpgradeToWriteLock(TimeSpan? timeout = null, CancellationToken cancellationToken = default) =>
        UpgradeToWriteLockAsync(timeout, cancellationToken).AsTask().GetAwaiter().GetResult();

    /// <inheritdoc/>
    public ValueTask UpgradeToWriteLockAsync(TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        // This method is not async, so that a wrong handle or timeout throws at the call, and not from the task.
        return ThrowIfTimedOutAsync(GetUpgradeableHold().Name, TryUpgradeAsync(timeout, cancellationToken));

        async ValueTask ThrowIfTimedOutAsync(string name, Task<bool> upgrade)
        {
            if (!await upgrade.ConfigureAwait(false)) throw TimedAttempts.CreateTimeoutException(name, timeout);
        }
    }

    /// <inheritdoc cref="DisposeAsync"/>
    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <summary>Releases the lock. A request on any node then finds it released.</summary>
    public ValueTask DisposeAsync()
    {
        _isDisposed = true;
        GC.SuppressFinalize(this);
        _lostRegistration.Unregister();
        return _hold.DisposeAsync();
    }

    private ILockHold GetUpgradeableHold()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        return _hold is ILockHold { Mode: NamedLock.Upgradeable } hold
            ? hold
            : throw new InvalidOperationException("the handle is of no upgradeable read lock, or is upgraded already");
    }

    private Task<bool> TryUpgradeAsync(TimeSpan? timeout, CancellationToken cancellation)
    {
        var hold = GetUpgradeableHold();
        return TimedAttempts.RunAsync(
            remaining => hold.ConvertAsync(LockMode.Exclusive, wait: remaining, cancellation: cancellation),
            _options.ValidateTimeout(timeout), cancellation);
    }
}
