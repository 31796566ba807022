namespace Ocf.Client;

/// <summary>
/// Bounds how long a new member waits for the state of its group, and how much it keeps meanwhile. The reason to give
/// up may be told on any thread.
/// </summary>
internal sealed class StateWait(GroupReader reader, GroupOptions options, Action<string> giveUp) : IDisposable
{
    // Null unless the member waits. Each step of the transfer has a timer of its own.
    private ITimer? _timer;

    /// <summary>The transfer has made a step. The time that the client takes for its events does not count.</summary>
    public void Pause()
    {
        _timer?.Dispose();
        _timer = null;
    }

    /// <summary>The events of an answer have been passed on or kept.</summary>
    public void Check()
    {
        if (!reader.IsWaiting) return;
        if (reader.Backlog > options.StateBacklog)
            giveUp(WhyNot($"before more than {options.StateBacklog} bytes of events have waited (StateBacklog)"));
        _timer ??= options.Time.CreateTimer(
            why => giveUp($"{why}"), WhyNot($"for {options.StateTimeout.TotalSeconds:0.###} s (StateTimeout)"),
            options.StateTimeout, Timeout.InfiniteTimeSpan);
    }

    public void Dispose() => Pause();

    private string WhyNot(string when) => reader.Donor is { } donor
        ? $"the member {donor.Id} on {donor.Node} has not given the state {when}; make sure that it reads its events, "
            + "or expel it, and join again"
        : $"no member could be asked for the state {when}; join again";
}
