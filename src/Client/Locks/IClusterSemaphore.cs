namespace Ocf.Client;

/// <summary>
/// A distributed semaphore, which admits a limited number of clients at a time, in the order of their requests. A
/// permit is released when its client ends. The permits of a lost node are freed under the same rules as its locks.
/// </summary>
public interface IClusterSemaphore
{
    /// <summary>Waits for a permit. Disposing the result releases the permit.</summary>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    Task<IHold> AcquireAsync(CancellationToken cancellation = default);

    /// <summary>Acquires a permit if one is free, or becomes free in time.</summary>
    /// <param name="wait">
    /// How long to wait, at most a day. Zero does not wait for other clients, but up to 3 s for the cluster.
    /// </param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>Null if others have all permits, or the cluster grants none.</returns>
    /// <exception cref="NodeUnavailableException">No node has ever answered this client.</exception>
    Task<IHold?> TryAcquireAsync(TimeSpan wait = default, CancellationToken cancellation = default);
}
