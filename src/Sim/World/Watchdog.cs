using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a machine's watchdog, which resets the machine unless it is fed in time, whatever happens to the process
/// that feeds it. It has its own timer, independent of the node's clock, and pauses only when the whole machine does.
/// </summary>
/// <remarks>
/// As on Linux, the watchdog counts whole seconds, and is also fed when it is opened and when the process that holds it
/// ends. Its driver handles one call at a time. As on a real node, a feed fails instead of waiting behind another call,
/// and the first feed after a slow call is skipped.
/// </remarks>
internal sealed class Watchdog(World world, SimNode node) : IWorldPart
{
    // The codes of the events that this class schedules.
    private const int ExpiryCode = 0;
    private const int BootCode = 1;
    private const int CallReturnsCode = 2;

    /// <summary>A driver call that takes longer than this counts as slow.</summary>
    private static readonly long SlowCallTicks = TimeSpan.FromMilliseconds(50).Ticks;

    private readonly Queue<(int Component, PowerCall Call)> _calls = new();
    private RandomSource? _random;

    // The reply to the last call if that was a feed, and otherwise null. A skipped feed repeats this reply.
    private PowerReply? _lastFeedReply;

    // Whether the last call of the driver was slow, so that the next feed is skipped.
    private bool _wasSlow;

    // Incremented to cancel the scheduled expiry.
    private long _timerGeneration;
    private long _timeoutTicks;

    // Whether the daemon has the watchdog open, so that its timer runs.
    private bool _isOpen;

    // Whether the daemon has asked for a reset, which no later call can cancel.
    private bool _isResetting;

    public NodeId? Owner => node.Id;

    /// <summary>
    /// Handles a driver call. The actions are named for the machine's fate: <c>KeepOn</c> feeds the watchdog, <c>On</c>
    /// stops it, and <c>Off</c> makes it reset the machine after a second.
    /// </summary>
    public void HandleCall(int component, PowerCall call)
    {
        var isFeed = call.Action == PowerAction.KeepOn;
        if (isFeed && _calls.Count > 0)
        {
            var busy = new PowerReply(call.Id, PowerOutcome.Failed, "its driver has yet to end a request");
            SendReply(component, busy with { IsBusy = true });
        }
        else if (isFeed && _wasSlow && _lastFeedReply is { } lastFeedReply)
        {
            _wasSlow = false;
            SendReply(component, lastFeedReply with { Id = call.Id });
        }
        else
        {
            _calls.Enqueue((component, call));
            if (_calls.Count == 1) StartNextCall();
        }
    }

    /// <summary>
    /// Handles the end of the daemon. A daemon that leaves cleanly first waits for its calls that stop the watchdog.
    /// </summary>
    public void OnDaemonEnded(bool hasLeftCleanly)
    {
        while (hasLeftCleanly && _calls.TryDequeue(out var pendingCall)) ApplyCall(pendingCall.Call);
        _calls.Clear();
        _lastFeedReply = null;
        _wasSlow = false;
        // As on Linux, closing the device feeds it one last time, and its timer keeps running.
        if (_isOpen) Feed();
        _isOpen = false;
        _isResetting = false;
    }

    /// <summary>
    /// Handles a loss of power. For a node fenced by watchdog, any loss of power is recorded as a fencing, because the
    /// other nodes only wait until the node must have been reset.
    /// </summary>
    public void OnPowerLost()
    {
        _timerGeneration++;
        if (!world.Configuration.LevelsOf(node.Id).Any(level => level.Devices.Any(device => device.IsWatchdog))) return;
        var off = new FencingEntry(world.Simulation.Now, FencingKind.Answered, node.Id, node.Id, PowerOutcome.Off);
        world.Truth.RecordFencing(off);
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Code == CallReturnsCode)
        {
            if (scheduledEvent.Incarnation == node.SimulatedIncarnation) CompleteCall(isFailed: false);
            return;
        }

        // A later call or a loss of power has cancelled this expiry or boot.
        if (scheduledEvent.Number != _timerGeneration) return;
        if (scheduledEvent.Code == BootCode)
        {
            // The machine boots after the reset, unless a fence device has cut its power.
            if (!world.FenceDevices.AreSuppliesCut(node.Id)) node.PowerOn();
            return;
        }

        // The timer has expired.
        node.PowerOff("is reset by its watchdog");
        world.Simulation
            .Schedule(TimeSpan.TicksPerMillisecond, new ScheduledEvent(this, BootCode, Number: _timerGeneration));
    }

    /// <summary>
    /// Starts the first queued call. It succeeds at once, unless an injected driver fault makes it fail or delays it.
    /// </summary>
    private void StartNextCall()
    {
        var fault = world.FenceDevices.ConsumeDriverFault(node.Id);
        if (fault is not { Kind: DeviceFaultKind.DriverSlow })
        {
            _wasSlow = false;
            CompleteCall(isFailed: fault is not null);
            return;
        }

        _random ??= new RandomSource(world.Choices, "watchdog", world.Configuration.NameOf(node.Id));
        var duration = _random.Value.Draw(fault.Duration);
        _wasSlow = duration > SlowCallTicks;
        world.Simulation.Schedule(duration, new ScheduledEvent(this, CallReturnsCode, node.SimulatedIncarnation));
    }

    private void CompleteCall(bool isFailed)
    {
        var (component, call) = _calls.Dequeue();
        var reply = isFailed && !_isResetting
            ? new PowerReply(call.Id, PowerOutcome.Failed, "input/output error")
            : new PowerReply(call.Id, ApplyCall(call), Reason: "");
        _lastFeedReply = call.Action == PowerAction.KeepOn ? reply : null;
        SendReply(component, reply);
        if (_calls.Count > 0) StartNextCall();
    }

    /// <summary>
    /// Feeds the watchdog, stops it, or starts a reset. Returns <c>Off</c> if the machine will be reset.
    /// </summary>
    private PowerOutcome ApplyCall(PowerCall call)
    {
        if (_isResetting) return PowerOutcome.Off;
        _timerGeneration++;
        var startsReset = call.Action == PowerAction.Off;
        var stopsWatchdog = call.Action == PowerAction.On;
        var seconds = startsReset ? 1 : Math.Max(1, call.Timeout.Ticks / TimeSpan.TicksPerSecond);
        _timeoutTicks = seconds * TimeSpan.TicksPerSecond;
        _isOpen = !stopsWatchdog;
        _isResetting = startsReset;
        if (_isOpen) Feed();
        return _isResetting ? PowerOutcome.Off : PowerOutcome.On;
    }

    private void SendReply(int component, PowerReply reply) =>
        node.Schedule(delay: 0, NodeInput.Reply, component, reply);

    /// <summary>Restarts the timer, which makes the previous expiry stale.</summary>
    private void Feed()
    {
        _timerGeneration++;
        world.Simulation.Schedule(_timeoutTicks, new ScheduledEvent(this, ExpiryCode, Number: _timerGeneration));
    }
}
