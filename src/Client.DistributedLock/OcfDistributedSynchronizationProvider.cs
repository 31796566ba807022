using Medallion.Threading;

namespace Ocf.Client.DistributedLock;

/// <summary>Creates locks of DistributedLock.Core. The exclusive lock of a name is its write lock.</summary>
/// <param name="locks"><see cref="Cluster.Locks"/>, or a lockspace.</param>
public sealed class OcfDistributedSynchronizationProvider(ILockScope locks)
    : IDistributedLockProvider, IDistributedUpgradeableReaderWriterLockProvider, IDistributedSemaphoreProvider
{
    private readonly ILockScope _locks = locks ?? throw new ArgumentNullException(nameof(locks));

    /// <summary>
    /// Whether a handle that is garbage-collected frees its lock, as with some other providers. A variable that is not
    /// used again keeps no handle alive, so by default a lock ends only by disposal or with its client.
    /// </summary>
    public bool ReleaseOnCollection { get; init; }

    /// <summary>
    /// Whether <c>HandleLostToken</c> of a disposed handle throws, as with other providers, and so does a finite
    /// timeout above <see cref="int.MaxValue"/> milliseconds.
    /// </summary>
    public bool StrictChecks { get; init; }

    private ProviderRules Rules => new(ReleaseOnCollection, StrictChecks);

    /// <inheritdoc/>
    public IDistributedLock CreateLock(string name) => new NamedLock(_locks, name, Rules);

    /// <inheritdoc/>
    public IDistributedSemaphore CreateSemaphore(string name, int maxCount) =>
        new NamedSemaphore(_locks, name, maxCount, Rules);

    /// <inheritdoc/>
    public IDistributedReaderWriterLock CreateReaderWriterLock(string name) => new NamedLock(_locks, name, Rules);

    /// <inheritdoc/>
    public IDistributedUpgradeableReaderWriterLock CreateUpgradeableReaderWriterLock(string name) =>
        new NamedLock(_locks, name, Rules);
}
