using System.Security.Cryptography;
using System.Text;
using Medallion.Threading;
using Ocf.Locks;
using static Ocf.Client.DistributedLock.TimedAttempts;
using IHandle = Medallion.Threading.IDistributedSynchronizationHandle;
using IUpgradeable = Medallion.Threading.IDistributedLockUpgradeableHandle;

namespace Ocf.Client.DistributedLock;

/// <summary>
/// Implements the exclusive, read, write and upgradeable locks of DistributedLock.Core for one name, as modes of Ocf's
/// lock manager.
/// </summary>
internal sealed class NamedLock(ILockScope locks, string name, ProviderOptions options)
    : IDistributedLock, IDistributedUpgradeableReaderWriterLock
{
    /// <summary>
    /// The mode of an upgradeable read lock. It is the only mode that admits readers and excludes itself. The readers
    /// must use <c>ConcurrentRead</c>.
    /// </summary>
    public const LockMode Upgradeable = LockMode.ProtectedWrite;

    private const LockMode Read = LockMode.ConcurrentRead;
    private const LockMode Write = LockMode.Exclusive;

    public string Name { get; } = SafeName(name);

    public IHandle? TryAcquire(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IHandle?> TryAcquireAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new(TryAcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken));

    public IHandle Acquire(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IHandle> AcquireAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        new(AcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken));

    public IHandle? TryAcquireWriteLock(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IHandle?> TryAcquireWriteLockAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new(TryAcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken));

    public IHandle AcquireWriteLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IHandle> AcquireWriteLockAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        new(AcquireHandleAsync<IHandle>(Write, options.ValidateTimeout(timeout), cancellationToken));

    public IHandle? TryAcquireReadLock(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquireHandleAsync<IHandle>(Read, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IHandle?> TryAcquireReadLockAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new(TryAcquireHandleAsync<IHandle>(Read, options.ValidateTimeout(timeout), cancellationToken));

    public IHandle AcquireReadLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquireHandleAsync<IHandle>(Read, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter().GetResult();

    public ValueTask<IHandle> AcquireReadLockAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        new(AcquireHandleAsync<IHandle>(Read, options.ValidateTimeout(timeout), cancellationToken));

    public IUpgradeable? TryAcquireUpgradeableReadLock(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquireHandleAsync<IUpgradeable>(Upgradeable, options.ValidateTimeout(timeout), cancellationToken)
            .GetAwaiter()
            .GetResult();

    public ValueTask<IUpgradeable?> TryAcquireUpgradeableReadLockAsync(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        new(TryAcquireHandleAsync<IUpgradeable>(Upgradeable, options.ValidateTimeout(timeout), cancellationToken));

    public IUpgradeable AcquireUpgradeableReadLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquireHandleAsync<IUpgradeable>(Upgradeable, options.ValidateTimeout(timeout), cancellationToken).GetAwaiter()
            .GetResult();

    public ValueTask<IUpgradeable> AcquireUpgradeableReadLockAsync(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        new(AcquireHandleAsync<IUpgradeable>(Upgradeable, options.ValidateTimeout(timeout), cancellationToken));

    /// <summary>
    /// Returns the name, or its hash if the cluster would refuse it, because a provider must accept any name.
    /// </summary>
    public static string SafeName(string name, string reservedCharacters = "")
    {
        ArgumentNullException.ThrowIfNull(name);
        var bytes = Encoding.UTF8.GetBytes(name);
        var isAccepted = bytes.Length is > 0 and <= LockLimits.Name
            && !name.Any(char.IsControl) && !name.Any(reservedCharacters.Contains);
        return isAccepted ? name : $"sha256:{Convert.ToHexStringLower(SHA256.HashData(bytes))}";
    }

    private async Task<T> AcquireHandleAsync<T>(LockMode mode, TimeSpan? timeout, CancellationToken cancellation)
        where T : class, IHandle =>
        await TryAcquireHandleAsync<T>(mode, timeout, cancellation).ConfigureAwait(false)
            ?? throw CreateTimeoutException(Name, timeout);

    private async Task<T?> TryAcquireHandleAsync<T>(LockMode mode, TimeSpan? timeout, CancellationToken cancellation)
        where T : class, IHandle
    {
        ILockHold? hold = null;
        await RunAsync(AttemptAsync, timeout, cancellation).ConfigureAwait(false);
        return hold is null ? null : (T)(IHandle)new OcfDistributedLockHandle(hold, options);

        async Task<bool> AttemptAsync(TimeSpan? remaining)
        {
            hold = remaining is { } wait
                ? await locks.TryAcquireAsync(Name, mode, wait, cancellation: cancellation).ConfigureAwait(false)
                : await locks.AcquireAsync(Name, mode, cancellation: cancellation).ConfigureAwait(false);
            return hold is not null;
        }
    }
}
