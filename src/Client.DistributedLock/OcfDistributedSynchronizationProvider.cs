using Medallion.Threading;

namespace Ocf.Client.DistributedLock;

/// <summary>Creates locks of DistributedLock.Core. The exclusive lock of a name is its write lock.</summary>
/// <param name="locks"><see cref="Cluster.Locks"/>, or a lockspace.</param>
public sealed class OcfDistributedSynchronizationProvider(ILockScope locks)
    : IDistributedLockProvider, IDistributedUpgradeableReaderWriterLockProvider, IDistributedSemaphoreProvider
{
    private readonly ILockScope _locks = locks ?? throw new ArgumentNullException(nameof(locks));

    /// <inheritdoc/>
    public IDistributedLock CreateLock(string name) => new NamedLock(_locks, name);

    /// <inheritdoc/>
    public IDistributedSemaphore CreateSemaphore(string name, int maxCount) =>
        new NamedSemaphore(_locks, name, maxCount);

    /// <inheritdoc/>
    public IDistributedReaderWriterLock CreateReaderWriterLock(string name) => new NamedLock(_locks, name);

    /// <inheritdoc/>
    public IDistributedUpgradeableReaderWriterLock CreateUpgradeableReaderWriterLock(string name) =>
        new NamedLock(_locks, name);
}
