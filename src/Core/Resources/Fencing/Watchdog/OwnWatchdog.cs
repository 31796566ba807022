using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Controls the watchdog device of this machine (paper 4.4.3). The watchdog outlives the daemon, and opening or closing
/// it feeds it. So an incarnation that inherits a running watchdog does not touch it until it is entitled to feed it
/// (scenario <c>a-daemon-that-keeps-restarting-does-not-outlive-its-pill</c>).
/// </summary>
/// <remarks>
/// The device is driven by power calls, whose actions describe the effect on the node. <c>KeepOn</c> opens and feeds
/// the watchdog, <c>Off</c> resets the node, and <c>On</c> stops the watchdog, so that the node stays on. The outcome
/// <c>On</c> means that a feed or a stop has succeeded. The first successful feed is reported to the fencing component
/// and stored, so that the next incarnation in this boot knows that it inherits a running watchdog.
/// </remarks>
/// <param name="device">Null if the configuration has no watchdog; an earlier configuration may have had one.</param>
internal sealed class OwnWatchdog(NodeId self, FencingDevice? device)
{
    // The watchdog that the configuration asks for, in the form in which it is stored once armed: the boot id, the
    // Terms (the timeout and whether it has a poison pill), and the paths of the device file and the pill disk.
    private ArmedBoot _configuredWatchdog = ArmedBoot.Create(boot: "", device);

    // The stored record of the watchdog that was last armed in this boot; null if there is none.
    private ArmedBoot? _lastArmedWatchdog;

    // The settings that were last reported in WatchdogOpened. Null before any report. After a reported failure it is
    // default(WatchdogTerms), which means "no watchdog".
    private WatchdogTerms? _reportedTerms;

    // While fencing is disarmed: why the watchdog may still run, or null once it has stopped. The initial text applies
    // until KeepStopped is first called.
    private string? _whyNotStopped = "the node has had no quorum since its daemon started";

    // Whether a stop that KeepStopped has requested still awaits its reply.
    private bool _isStopping;

    // When the driver first answered that it is busy.
    private Instant? _busySince;

    // Call ids count down from -1, so that they differ from the ids of calls to the poison pill's shared disk.
    private long _lastCallId;

    // The last call to the configured device. A stop sent by RequestStop is not awaited.
    private long _awaitedCallId;

    /// <summary>Whether an earlier incarnation has armed the watchdog since the machine booted.</summary>
    public bool IsInherited { get; set; }

    /// <summary>
    /// Whether the watchdog was armed with different settings, which the other nodes may still use for their wait.
    /// </summary>
    public bool HaveSettingsChanged =>
        _lastArmedWatchdog is not null
        && (_lastArmedWatchdog.Terms, _lastArmedWatchdog.Disk) != (_configuredWatchdog.Terms, _configuredWatchdog.Disk);

    /// <summary>Whether this incarnation has opened the device, or has tried to.</summary>
    public bool HasTriedToOpen { get; private set; }

    /// <summary>Whether the node is to be reset. The watchdog is then not fed any more.</summary>
    public bool IsResetting { get; private set; }

    /// <summary>Why the watchdog cannot be used; empty if it can.</summary>
    public string Problem { get; private set; } = "";

    /// <summary>Whether this incarnation has fed the watchdog, and has reported that.</summary>
    public bool IsArmed => _reportedTerms == _configuredWatchdog.Terms;

    /// <summary>Whether the watchdog is being stopped periodically, because fencing is disarmed.</summary>
    public bool IsKeptStopped { get; private set; }

    /// <summary>
    /// While fencing is disarmed: why an earlier incarnation's watchdog may still be running, or null if none is.
    /// </summary>
    public string? WhyNotStopped => _lastArmedWatchdog is null ? null : _whyNotStopped;

    public void OnStarted(Started started)
    {
        _configuredWatchdog = _configuredWatchdog with { Boot = started.Boot };
        _lastArmedWatchdog = started.Records.OfType<ArmedBoot>().SingleOrDefault(each => each.Boot == started.Boot);
        IsInherited = _lastArmedWatchdog is not null;
    }

    public void Feed(Effects effects)
    {
        if (!IsResetting) CallDevice(PowerAction.KeepOn, effects);
    }

    public void Reset(Effects effects)
    {
        IsResetting = true;
        CallDevice(PowerAction.Off, effects);
    }

    /// <summary>
    /// Resets the node. An inherited watchdog is left to expire instead of being opened, because opening feeds it, and
    /// each restart of the daemon would do so again.
    /// </summary>
    public void ResetOrLetExpire(Effects effects)
    {
        Invariant.That(device is not null);
        if (IsResetting) return;
        var isInheritedAndUntouched = IsInherited && !HasTriedToOpen;
        if (isInheritedAndUntouched)
        {
            // The device's timeout is how long the other nodes wait, and the watchdog fires within a quarter of it. But
            // the previous daemon may have stopped the watchdog when it detached. So reset the node explicitly if it
            // still runs after half of the timeout.
            effects.After(new TimeSpan(device.Timeout.Ticks / 2), new ResetOverdue());
        }
        else
        {
            Reset(effects);
        }

        IsResetting = true;
    }

    /// <summary>Stops the watchdog because the daemon is exiting, unless a reset is under way.</summary>
    public void Stop(Effects effects)
    {
        if (IsResetting) return;
        // Do not stop a device that was never armed. A stop opens the device, which starts it, and a driver with
        // 'nowayout' cannot be stopped again, so it would reset the machine.
        // The action On stops the watchdog.
        if (device is not null && (HasTriedToOpen || IsInherited)) CallDevice(PowerAction.On, effects);
        StopPreviousWatchdog(effects);
    }

    /// <summary>Stops a watchdog that the configuration no longer has. No other node may rely on it any more.</summary>
    public void StopPreviousWatchdog(Effects effects)
    {
        if (_lastArmedWatchdog is not { } previous) return;
        var isStillConfigured = device is not null && previous.File == _configuredWatchdog.File;
        if (isStillConfigured) return;
        RequestStop(previous, effects);
        _lastArmedWatchdog = null;
        // If no watchdog is configured any more, delete the stored record of the armed one.
        if (device is null) effects.Delete(new RecordRange(ArmedBoot.Wire.Tag, First: 0, Last: 0));
    }

    /// <summary>
    /// Stops the watchdog again in each period while an operator has disarmed fencing. One stop is not enough: a
    /// driver with 'nowayout' silently ignores it, and would then reset all nodes together. For such a driver, each
    /// stop acts as a feed.
    /// </summary>
    public void KeepStopped(Effects effects)
    {
        if (_lastArmedWatchdog is not { } previous) return;
        if (!IsKeptStopped) _whyNotStopped = "its driver has yet to answer";
        if (!_isStopping) RequestStop(previous, effects);
        IsKeptStopped = true;
        _isStopping = true;
        effects.After(new WatchdogTimes(previous.Terms.Timeout).Period, new DisarmDue());
    }

    /// <summary>Handles the reply to a stop that <see cref="KeepStopped"/> has requested.</summary>
    public void OnStopped(PowerReply reply)
    {
        _isStopping = false;
        _whyNotStopped = reply.Outcome == PowerOutcome.On ? null : reply.Reason;
    }

    public bool IsAwaitedReply(PowerReply reply) => reply.Id == _awaitedCallId;

    /// <summary>
    /// Handles the reply to the last call. After the first successful feed, it raises <see cref="WatchdogOpened"/> and
    /// stores the record of the armed watchdog. If the watchdog cannot be armed, it raises that event with empty terms.
    /// </summary>
    /// <param name="protocolLevel">The cluster's protocol level.</param>
    /// <returns>True if the watchdog has been fed.</returns>
    public bool OnReply(Instant now, PowerReply reply, int protocolLevel, Effects effects)
    {
        var isFed = reply.Outcome == PowerOutcome.On;
        Problem = isFed ? "" : reply.Reason;
        if (IsResetting || IsStillOpening(now, reply)) return false;
        if (!isFed)
        {
            ReportUnarmed(effects);
            return false;
        }

        if (!IsArmed) Report(_configuredWatchdog.Terms, effects);
        var mustStore = _lastArmedWatchdog != _configuredWatchdog && protocolLevel >= FeatureLevel.ArmedWatchdogs;
        if (!mustStore) return true;
        StopPreviousWatchdog(effects);
        _lastArmedWatchdog = _configuredWatchdog;
        effects.Write(_lastArmedWatchdog);
        return true;
    }

    /// <summary>
    /// Reports that no node may rely on this watchdog. It does so only if nothing was reported yet, because an armed
    /// watchdog keeps running when a later call fails.
    /// </summary>
    public void ReportUnarmed(Effects effects)
    {
        if (_reportedTerms is null) Report(armedTerms: default, effects);
    }

    private void Report(WatchdogTerms armedTerms, Effects effects)
    {
        _reportedTerms = armedTerms;
        effects.Raise(new WatchdogOpened(armedTerms));
    }

    /// <summary>
    /// Whether a busy driver should be given more time. A slow driver has not failed, and reporting a failure would
    /// leave the node unfenceable if it is lost meanwhile
    /// (scenario <c>a-node-that-is-lost-as-its-watchdog-opens-is-fenced</c>).
    /// Until a failure is reported, the other nodes assume that the watchdog is armed. So the driver gets no more time
    /// than an armed watchdog would take to fire.
    /// </summary>
    private bool IsStillOpening(Instant now, PowerReply reply)
    {
        if (!reply.IsBusy || _reportedTerms is not null) return false;
        _busySince ??= now;
        var timeUntilWatchdogFires = new WatchdogTimes(_configuredWatchdog.Terms.Timeout).Fires;
        return now - _busySince.Value < timeUntilWatchdogFires;
    }

    private void CallDevice(PowerAction action, Effects effects)
    {
        Invariant.That(device is not null);
        HasTriedToOpen = true;
        _lastCallId--;
        _awaitedCallId = _lastCallId;
        effects.Ask(
            new PowerCall(
                _awaitedCallId, device, self, action, WatchdogTimes.Of(device).Fires) { IsRunning = IsInherited });
    }

    private void RequestStop(ArmedBoot previous, Effects effects)
    {
        var deviceToStop = previous.ToDevice(self);
        _lastCallId--;
        effects.Ask(
            new PowerCall(_lastCallId, deviceToStop, self, PowerAction.On, WatchdogTimes.Of(deviceToStop).Fires));
    }
}
