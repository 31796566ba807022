using System.Security.Cryptography;
using System.Text;
using Medallion.Threading;
using Ocf.Locks;

namespace Ocf.Client.DistributedLock;

/// <summary>All kinds of lock of one name, as modes of the lock manager.</summary>
internal sealed class NamedLock(ILockScope locks, string name)
    : IDistributedLock, IDistributedUpgradeableReaderWriterLock
{
    /// <summary>The only mode that admits readers and excludes itself. It admits only concurrent ones.</summary>
    public const LockMode Upgradeable = LockMode.ProtectedWrite;

    private const LockMode Read = LockMode.ConcurrentRead;
    private const LockMode Write = LockMode.Exclusive;

    public string Name { get; } = SafeName(name);

    public IDistributedSynchronizationHandle? TryAcquire(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryTakeAsync(Write, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle?> TryAcquireAsync(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        await TryTakeAsync(Write, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedSynchronizationHandle Acquire(TimeSpan? timeout, CancellationToken cancellationToken) =>
        TakeAsync(Write, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle> AcquireAsync(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        await TakeAsync(Write, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedSynchronizationHandle? TryAcquireWriteLock(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        TryTakeAsync(Write, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle?> TryAcquireWriteLockAsync(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        await TryTakeAsync(Write, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedSynchronizationHandle AcquireWriteLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        TakeAsync(Write, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle> AcquireWriteLockAsync(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        await TakeAsync(Write, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedSynchronizationHandle? TryAcquireReadLock(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        TryTakeAsync(Read, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle?> TryAcquireReadLockAsync(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        await TryTakeAsync(Read, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedSynchronizationHandle AcquireReadLock(TimeSpan? timeout, CancellationToken cancellationToken) =>
        TakeAsync(Read, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedSynchronizationHandle> AcquireReadLockAsync(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        await TakeAsync(Read, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedLockUpgradeableHandle? TryAcquireUpgradeableReadLock(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        TryTakeAsync(Upgradeable, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedLockUpgradeableHandle?> TryAcquireUpgradeableReadLockAsync(
        TimeSpan timeout, CancellationToken cancellationToken) =>
        await TryTakeAsync(Upgradeable, timeout, cancellationToken).ConfigureAwait(false);

    public IDistributedLockUpgradeableHandle AcquireUpgradeableReadLock(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        TakeAsync(Upgradeable, timeout, cancellationToken).GetAwaiter().GetResult();

    public async ValueTask<IDistributedLockUpgradeableHandle> AcquireUpgradeableReadLockAsync(
        TimeSpan? timeout, CancellationToken cancellationToken) =>
        await TakeAsync(Upgradeable, timeout, cancellationToken).ConfigureAwait(false);

    /// <summary>Providers accept any name. One that the cluster would refuse is replaced by its hash.</summary>
    private static string SafeName(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        var bytes = Encoding.UTF8.GetBytes(name);
        return bytes.Length is > 0 and <= LockLimits.Name && !name.Any(char.IsControl)
            ? name
            : $"sha256:{Convert.ToHexStringLower(SHA256.HashData(bytes))}";
    }

    private async Task<OcfDistributedLockHandle> TakeAsync(
        LockMode mode, TimeSpan? timeout, CancellationToken cancellation) =>
        await TryTakeAsync(mode, timeout, cancellation).ConfigureAwait(false)
        ?? throw TimedAttempts.TimedOut(Name, timeout);

    private async Task<OcfDistributedLockHandle?> TryTakeAsync(
        LockMode mode, TimeSpan? timeout, CancellationToken cancellation)
    {
        ILockHold? hold = null;
        await TimedAttempts.RunAsync(AttemptAsync, timeout, cancellation).ConfigureAwait(false);
        return hold is null ? null : new OcfDistributedLockHandle(hold);

        async Task<bool> AttemptAsync(TimeSpan? rest)
        {
            hold = rest is { } wait
                ? await locks.TryAcquireAsync(Name, mode, wait, cancellation: cancellation).ConfigureAwait(false)
                : await locks.AcquireAsync(Name, mode, cancellation: cancellation).ConfigureAwait(false);
            return hold is not null;
        }
    }
}
