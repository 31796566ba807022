using Medallion.Threading;

namespace Ocf.Client.DistributedLock;

/// <summary>Creates locks of DistributedLock.Core. The exclusive lock of a name is its write lock.</summary>
/// <param name="locks"><see cref="Cluster.Locks"/>, or a lockspace.</param>
public sealed class OcfDistributedSynchronizationProvider(ILockScope locks)
    : IDistributedLockProvider, IDistributedUpgradeableReaderWriterLockProvider, IDistributedSemaphoreProvider
{
    private readonly ILockScope _locks = locks ?? throw new ArgumentNullException(nameof(locks));

    /// <summary>
    /// Whether a handle that is garbage-collected releases its lock, as with some other providers. A variable that is
    /// not used again does not keep its handle alive, so by default a lock is released only by disposal or when its
    /// client ends.
    /// </summary>
    public bool ReleaseOnCollection { get; init; }

    /// <summary>
    /// Whether to throw as other providers do: when <c>HandleLostToken</c> is read on a disposed handle, and when a
    /// finite timeout exceeds <see cref="int.MaxValue"/> milliseconds.
    /// </summary>
    public bool StrictChecks { get; init; }

    private ProviderOptions Options => new(ReleaseOnCollection, StrictChecks);

    /// <inheritdoc/>
    public IDistributedLock CreateLock(string name) => new NamedLock(_locks, name, Options);

    /// <inheritdoc/>
    public IDistributedSemaphore CreateSemaphore(string name, int maxCount) =>
        new NamedSemaphore(_locks, name, maxCount, Options);

    /// <inheritdoc/>
    public IDistributedReaderWriterLock CreateReaderWriterLock(string name) => new NamedLock(_locks, name, Options);

    /// <inheritdoc/>
    public IDistributedUpgradeableReaderWriterLock CreateUpgradeableReaderWriterLock(string name) =>
        new NamedLock(_locks, name, Options);
}
