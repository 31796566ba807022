using System.Collections.Concurrent;

namespace Ocf.Client;

/// <summary>
/// Exposes the cluster's locks through the lock service API of the Service Availability Forum (SAI-AIS-LCK; paper 4.5).
/// Creating an instance corresponds to <c>saLckInitialize</c>: all its locks count as belonging to one process.
/// </summary>
/// <param name="cluster">The cluster whose locks these are.</param>
public sealed class SafLockService(Cluster cluster)
{
    internal ClusterLocks Locks => cluster.Locks;

    /// <summary>The owner of all locks of this instance, for deadlock detection.</summary>
    internal string Owner { get; } = $"saf/{ClientEnvironment.NewUniqueName()}";

    /// <summary>
    /// The exclusive lock of this instance on each resource, by lockspace name; null while the request is waiting. It
    /// is used to refuse a duplicate exclusive request.
    /// </summary>
    internal ConcurrentDictionary<string, SafLock?> ExclusiveLocks { get; } = [];

    /// <summary>
    /// Opens a resource (<c>saLckResourceOpen</c>). A resource exists while a client has it open, or while it has an
    /// orphaned lock.
    /// </summary>
    /// <param name="name">Up to 60 bytes. The resource is the lockspace <c>saf/NAME</c>.</param>
    /// <param name="create">Whether to create a missing resource (<c>SA_LCK_RESOURCE_CREATE</c>).</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Null if it does not exist, and is not to be created.</returns>
    public async Task<SafResource?> OpenAsync(string name, bool create, CancellationToken cancellation = default)
    {
        var space = create
            ? await Locks.OpenSpaceAsync($"saf/{name}", cancellation: cancellation).ConfigureAwait(false)
            : await Locks.TryOpenSpaceAsync($"saf/{name}", cancellation: cancellation).ConfigureAwait(false);
        return space is null ? null : new SafResource(this, space);
    }
}
