using Ocf.Locks;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterLocks"/>
public interface IClusterLocks : ILockScope
{
    /// <inheritdoc cref="ClusterLocks.OpenSpaceAsync"/>
    Task<ILockspace> OpenSpaceAsync(
        string name, LockspaceOptions? options = null, bool isNew = false, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterLocks.TryOpenSpaceAsync"/>
    Task<ILockspace?> TryOpenSpaceAsync(
        string name, bool asAdministrator = false, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterLocks.ListAsync"/>
    Task<LockList> ListAsync(string? name = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterLocks.FindAsync"/>
    Task<LockList> FindAsync(LockFilter filter, CancellationToken cancellation = default);
}
