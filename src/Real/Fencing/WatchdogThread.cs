using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Calls a watchdog on a thread of its own, and waits for it only briefly. The driver of an IPMI watchdog waits for its
/// controller, which may take seconds, and a node that sends no heartbeats meanwhile is fenced. A "feed" is the
/// <c>KeepOn</c> call that restarts the watchdog's countdown.
/// </summary>
/// <remarks>
/// The other nodes allow for one late feed (<see cref="Resources.WatchdogTimes"/>). A feed that was requested while
/// another was in progress would be a second late one. So feeds never queue, and the first one after a slow call is
/// skipped.
/// </remarks>
/// <param name="call">Calls the device.</param>
/// <param name="close">Closes it, after the last call.</param>
internal sealed class WatchdogThread(Func<PowerCall, PowerReply> call, Action close) : IDisposable
{
    /// <summary>How long disposal waits for the call that stops the watchdog of a node that has left.</summary>
    private const int EndMilliseconds = 10_000;

    // _work guards the queue and wakes the watchdog's thread. _done wakes the node's thread when a call has ended.
    private readonly SystemGate _work = new();
    private readonly SystemGate _done = new();
    private readonly Queue<(PowerCall Call, Action<PowerReply> Answer)> _calls = new();
    private Thread? _thread;
    private bool _isStopping;

    // These three are guarded by _done.
    private int _open;
    private bool _wasSlow;
    private PowerReply? _last;

    /// <summary>How long the node's thread waits for a call.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMilliseconds(50);

    public static WatchdogThread Of(string path)
    {
        var device = new HardwareWatchdog(Libc.Control, HardwareWatchdog.DefaultAttributes);
        return new WatchdogThread(asked => device.Do(asked, path), device.Dispose);
    }

    /// <summary>
    /// Queues a call, and waits up to <see cref="Timeout"/> for it to end. Called on the node's thread.
    /// </summary>
    public void Ask(PowerCall asked, Action<PowerReply> answer)
    {
        if (Begin(asked) is { } instead)
        {
            answer(instead);
            return;
        }

        using (_work.Hold())
        {
            _calls.Enqueue((asked, answer));
            _work.Pulse();
        }

        if (_thread is null)
        {
            _thread = new Thread(Loop) { Name = "watchdog", IsBackground = true };
            _thread.Start();
        }

        using (_done.Hold())
        {
            var began = Environment.TickCount64;
            var limit = (long)Timeout.TotalMilliseconds;
            var rest = limit;
            while (_open > 0 && rest > 0)
            {
                _done.Wait((int)rest);
                rest = limit - (Environment.TickCount64 - began);
            }

            _wasSlow = _open > 0;
        }
    }

    public void Dispose()
    {
        using (_work.Hold())
        {
            _isStopping = true;
            _work.Pulse();
        }

        _thread?.Join(EndMilliseconds);
    }

    /// <summary>Counts the call as pending, unless it is a feed that must be skipped.</summary>
    /// <returns>The reply to give for a skipped feed; null if the call is to be made.</returns>
    private PowerReply? Begin(PowerCall asked)
    {
        using var hold = _done.Hold();
        if (asked.Action == PowerAction.KeepOn && _open > 0)
            return new PowerReply(asked.Id, PowerOutcome.Failed, "its driver has yet to end the last request")
            {
                IsBusy = true,
            };
        if (asked.Action == PowerAction.KeepOn && _wasSlow && _last is { } last)
        {
            _wasSlow = false;
            return last with { Id = asked.Id };
        }

        _open++;
        return null;
    }

    private void Loop()
    {
        _ = Scheduling.TryRaise();
        while (TakeNext() is var (asked, answer))
        {
            var reply = call(asked);
            answer(reply);
            using var hold = _done.Hold();
            _open--;
            _last = asked.Action == PowerAction.KeepOn ? reply : null;
            _done.Pulse();
        }

        close();
    }

    /// <summary>Waits for the next call. Returns null once the thread is stopping and no call is left.</summary>
    private (PowerCall Call, Action<PowerReply> Answer)? TakeNext()
    {
        using var hold = _work.Hold();
        while (_calls.Count == 0 && !_isStopping) _work.Wait(-1);
        return _calls.TryDequeue(out var next) ? next : null;
    }
}
