using Medallion.Threading;
using Ocf.Locks;

namespace Ocf.Client.DistributedLock;

/// <summary>What the provider's locks return. Cast a handle to this type for its fencing token.</summary>
public sealed class OcfDistributedLockHandle : IDistributedLockUpgradeableHandle
{
    private readonly ILockHold _hold;
    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenRegistration _watch;
    private bool _isDisposed;

    internal OcfDistributedLockHandle(ILockHold hold) => (_hold, _watch) = (hold, hold.Lost.Register(_lost.Cancel));

    /// <inheritdoc cref="LockHold.Token"/>
    public ulong FencingToken => _hold.Token;

    /// <summary>Cancelled when the lock is lost, but not when it is released.</summary>
    public CancellationToken HandleLostToken => _lost.Token;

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
    public async ValueTask UpgradeToWriteLockAsync(
        TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        if (!await TryUpgradeAsync(timeout, cancellationToken).ConfigureAwait(false))
            throw TimedAttempts.TimedOut(_hold.Name, timeout);
    }

    /// <inheritdoc cref="DisposeAsync"/>
    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();

    /// <summary>Releases the lock. A request on any node then finds it released.</summary>
    public ValueTask DisposeAsync()
    {
        _isDisposed = true;
        _watch.Unregister();
        return _hold.DisposeAsync();
    }

    private Task<bool> TryUpgradeAsync(TimeSpan? timeout, CancellationToken cancellation)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (_hold.Mode != NamedLock.Upgradeable)
            throw new InvalidOperationException($"'{_hold.Name}' is no upgradeable read lock, or is upgraded already");
        return TimedAttempts.RunAsync(
            rest => _hold.ConvertAsync(LockMode.Exclusive, wait: rest, cancellation: cancellation), timeout,
            cancellation);
    }
}
