using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Calls a watchdog on a thread of its own, and waits for it only briefly. The driver of an IPMI watchdog waits for its
/// controller, which may take seconds, and a node that sends no heartbeats meanwhile is fenced. A "feed" is the
/// <c>KeepOn</c> call that restarts the watchdog's countdown.
/// </summary>
/// <remarks>
/// The other nodes' timeouts allow for only one feed that reaches the device late (see
/// <see cref="Resources.WatchdogTimes"/>). A feed that had to wait for a slow call would be a second late one. So a
/// feed is never queued behind another call, and the first feed after a slow feed is skipped.
/// </remarks>
/// <param name="callDevice">Calls the device.</param>
/// <param name="close">Closes it, after the last call.</param>
internal sealed class WatchdogThread(Func<PowerCall, PowerReply> callDevice, Action close) : IDisposable
{
    /// <summary>How long disposal waits for the call that stops the watchdog of a node that has left.</summary>
    private const int StopTimeoutMilliseconds = 10_000;

    // _queueGate guards the queue and wakes the watchdog's thread. _completionGate wakes the node's thread when a call
    // has ended.
    private readonly SystemGate _queueGate = new();
    private readonly SystemGate _completionGate = new();
    private readonly Queue<(PowerCall Call, Action<PowerReply> Answer)> _calls = new();
    private Thread? _thread;
    private bool _isStopping;

    // The next three fields are guarded by _completionGate.
    private int _pendingCalls;

    // Whether the node's thread stopped waiting before the last call had ended.
    private bool _wasSlow;

    // The reply to the last call if that call was a feed; otherwise null.
    private PowerReply? _lastFeedReply;

    /// <summary>How long the node's thread waits for a call.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMilliseconds(50);

    public static WatchdogThread ForDevice(string path)
    {
        var device = new HardwareWatchdog(Libc.Control, HardwareWatchdog.DefaultSysfsFolder);
        return new WatchdogThread(request => device.Execute(request, path), device.Dispose);
    }

    /// <summary>
    /// Queues a call, and waits up to <see cref="Timeout"/> for it to end. Called on the node's thread.
    /// </summary>
    public void Execute(PowerCall request, Action<PowerReply> onReply)
    {
        if (AdmitOrSkip(request) is { } skippedReply)
        {
            onReply(skippedReply);
            return;
        }

        using (_queueGate.Hold())
        {
            _calls.Enqueue((request, onReply));
            _queueGate.Pulse();
        }

        if (_thread is null)
        {
            _thread = new Thread(Loop) { Name = "watchdog", IsBackground = true };
            _thread.Start();
        }

        using (_completionGate.Hold())
        {
            var startedAt = Environment.TickCount64;
            var limit = (long)Timeout.TotalMilliseconds;
            var remaining = limit;
            while (_pendingCalls > 0 && remaining > 0)
            {
                _completionGate.Wait((int)remaining);
                remaining = limit - (Environment.TickCount64 - startedAt);
            }

            _wasSlow = _pendingCalls > 0;
        }
    }

    public void Dispose()
    {
        using (_queueGate.Hold())
        {
            _isStopping = true;
            _queueGate.Pulse();
        }

        _thread?.Join(StopTimeoutMilliseconds);
    }

    /// <summary>Counts the call as pending, unless it is a feed that must be skipped.</summary>
    /// <returns>The reply to give for a skipped feed; null if the call is to be made.</returns>
    private PowerReply? AdmitOrSkip(PowerCall request)
    {
        using var hold = _completionGate.Hold();
        if (request.Action == PowerAction.KeepOn && _pendingCalls > 0)
            return new PowerReply(request.Id, PowerOutcome.Failed, "its driver has yet to end the last request")
            {
                IsBusy = true,
            };

        // Skip the first feed after a slow one, and answer it with the slow feed's reply.
        if (request.Action == PowerAction.KeepOn && _wasSlow && _lastFeedReply is { } last)
        {
            _wasSlow = false;
            return last with { Id = request.Id };
        }

        _pendingCalls++;
        return null;
    }

    private void Loop()
    {
        // Raise this thread's scheduling priority, if that is permitted.
        _ = Scheduling.TryRaiseToRealtime();
        while (DequeueNext() is var (request, onReply))
        {
            var reply = callDevice(request);
            onReply(reply);
            using var hold = _completionGate.Hold();
            _pendingCalls--;
            _lastFeedReply = request.Action == PowerAction.KeepOn ? reply : null;
            _completionGate.Pulse();
        }

        close();
    }

    /// <summary>Waits for the next call. Returns null once the thread is stopping and no call is left.</summary>
    private (PowerCall Call, Action<PowerReply> Answer)? DequeueNext()
    {
        using var hold = _queueGate.Hold();
        while (_calls.Count == 0 && !_isStopping) _queueGate.Wait(-1);
        return _calls.TryDequeue(out var next) ? next : null;
    }
}
