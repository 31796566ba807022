namespace Ocf.Client.DistributedLock;

/// <summary>The options of an <see cref="OcfDistributedSynchronizationProvider"/>, for its locks and handles.</summary>
internal readonly record struct ProviderOptions(bool ReleaseOnCollection, bool StrictChecks)
{
    /// <summary>
    /// Validates a timeout. The interfaces require that a bad timeout throws at the call, and not from the task.
    /// </summary>
    /// <returns>Null for no limit.</returns>
    public TimeSpan? ValidateTimeout(TimeSpan? timeout)
    {
        if (timeout == Timeout.InfiniteTimeSpan || timeout == TimeSpan.MaxValue) return null;
        if (timeout < TimeSpan.Zero)
            throw new ArgumentOutOfRangeException(nameof(timeout), timeout, "must be infinite, or not negative");
        if (StrictChecks && timeout > TimeSpan.FromMilliseconds(int.MaxValue))
            throw new ArgumentOutOfRangeException(
                nameof(timeout), timeout, $"must be infinite, or at most {int.MaxValue} ms");
        return timeout;
    }
}
