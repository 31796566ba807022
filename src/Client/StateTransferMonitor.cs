namespace Ocf.Client;

/// <summary>
/// Limits how long a new member waits for its group's state, and how much it buffers meanwhile. When a limit is
/// exceeded, <paramref name="onLimitExceeded"/> is called with the error message, on any thread.
/// </summary>
internal sealed class StateTransferMonitor(GroupReader reader, GroupOptions options, Action<string> onLimitExceeded)
    : IDisposable
{
    // Null unless the member is waiting. Each step of the transfer starts a new timer.
    private ITimer? _timer;

    /// <summary>
    /// Stops the timer when the transfer has made progress. Time that the client spends on its events does not count.
    /// </summary>
    public void StopTimer()
    {
        _timer?.Dispose();
        _timer = null;
    }

    /// <summary>
    /// Checks the backlog and starts the timer, after the events of an answer have been delivered or buffered.
    /// </summary>
    public void EnforceLimits()
    {
        if (!reader.IsAwaitingState) return;
        if (reader.BacklogBytes > options.StateBacklog)
            onLimitExceeded(
                DescribeFailure($"before more than {options.StateBacklog} bytes of events have waited (StateBacklog)"));
        if (_timer is not null) return;
        var timeoutMessage = DescribeFailure($"for {options.StateTimeout.TotalSeconds:0.###} s (StateTimeout)");
        _timer = options.Time.CreateTimer(
            message => onLimitExceeded($"{message}"), timeoutMessage, options.StateTimeout, Timeout.InfiniteTimeSpan);
    }

    public void Dispose() => StopTimer();

    /// <summary>Builds the error message. The donor is the member that was asked to send the state.</summary>
    private string DescribeFailure(string exceededLimit) => reader.StateDonor is { } donor
        ? $"the member {donor.Id} on {donor.Node} has not given the state {exceededLimit}; make sure that it "
            + $"reads its events, "
            + "or expel it, and join again"
        : $"no member could be asked for the state {exceededLimit}; join again";
}
