using System.Diagnostics;
using Ocf.Locks;

namespace Ocf.Client.DistributedLock;

/// <summary>
/// Implements the timeouts of the DistributedLock.Core library by repeating lock requests. One request is not enough,
/// because a timeout may be longer than a node allows for a request, and the wait must outlast a restart of the node.
/// </summary>
internal static class TimedAttempts
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Repeats an attempt until it succeeds or the timeout expires.</summary>
    /// <param name="attempt">Makes one attempt with the given timeout; null means no limit.</param>
    /// <param name="timeout">The result of <see cref="ProviderOptions.ValidateTimeout"/>.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>False after the timeout.</returns>
    public static async Task<bool> RunAsync(
        Func<TimeSpan?, Task<bool>> attempt, TimeSpan? timeout, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var began = Stopwatch.GetTimestamp();
        var remaining = timeout;
        while (true)
        {
            var attemptTimeout = remaining > TakeLock.MaxPatience ? TakeLock.MaxPatience : remaining;
            if (await attempt(attemptTimeout).ConfigureAwait(false)) return true;
            remaining = timeout - Stopwatch.GetElapsedTime(began) - RetryDelay;
            if (remaining <= TimeSpan.Zero) return false;
            await Task.Delay(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    public static TimeoutException CreateTimeoutException(string name, TimeSpan? timeout) =>
        new($"the lock '{name}' was not granted within {timeout}; see 'ocf lock explain'");
}
