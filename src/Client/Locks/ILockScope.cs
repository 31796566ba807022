using Ocf.Locks;

namespace Ocf.Client;

/// <inheritdoc cref="LockScope"/>
public interface ILockScope
{
    /// <inheritdoc cref="LockScope.AcquireAsync"/>
    Task<ILockHold> AcquireAsync(
        string name, LockMode mode = LockMode.Exclusive, LockOptions? options = null,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="LockScope.TryAcquireAsync"/>
    Task<ILockHold?> TryAcquireAsync(
        string name, LockMode mode = LockMode.Exclusive, TimeSpan wait = default, LockOptions? options = null,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="LockScope.TryAdoptAsync"/>
    Task<ILockHold?> TryAdoptAsync(
        string name, LockMode mode = LockMode.Exclusive, LockOptions? options = null,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="LockScope.PurgeAsync"/>
    Task<int> PurgeAsync(
        string name = "", string node = "", string program = "", CancellationToken cancellation = default);

    /// <inheritdoc cref="LockScope.Semaphore"/>
    IClusterSemaphore Semaphore(string name, int limit) => throw ApiCompatibility.NotImplementedBy(this);
}
