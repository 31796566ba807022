using System.Diagnostics;
using Ocf.Locks;

namespace Ocf.Client.DistributedLock;

/// <summary>
/// Implements the timeouts of DistributedLock.Core by repeated attempts, because they may be longer than a node allows
/// and must outlast a restart of the node.
/// </summary>
internal static class TimedAttempts
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Repeats an attempt until it succeeds or the timeout expires.</summary>
    /// <param name="attempt">Makes one attempt with the given timeout; null means no limit.</param>
    /// <param name="timeout">The result of <see cref="ProviderRules.Checked"/>.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <returns>False after the timeout.</returns>
    public static async Task<bool> RunAsync(
        Func<TimeSpan?, Task<bool>> attempt, TimeSpan? timeout, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var began = Stopwatch.GetTimestamp();
        var rest = timeout;
        while (true)
        {
            var attemptTimeout = rest > TakeLock.MaxPatience ? TakeLock.MaxPatience : rest;
            if (await attempt(attemptTimeout).ConfigureAwait(false)) return true;
            rest = timeout - Stopwatch.GetElapsedTime(began) - Pause;
            if (rest <= TimeSpan.Zero) return false;
            await Task.Delay(Pause, cancellation).ConfigureAwait(false);
        }
    }

    public static TimeoutException TimedOut(string name, TimeSpan? timeout) =>
        new($"the lock '{name}' was not granted within {timeout}; see 'ocf lock explain'");
}
