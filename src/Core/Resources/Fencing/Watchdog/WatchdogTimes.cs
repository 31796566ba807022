using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// The times of self-fencing (paper 4.4.3), all parts of the time that the other nodes wait. The last lease may arrive
/// just before the watchdog fires, and feeds it once more. So does the kernel when the daemon dies. So a node is reset
/// within three quarters of the wait, and the clock of the node that waits may be a third faster than a watchdog.
/// </summary>
/// <param name="Wait">How long the others wait after the last of them has ceased to grant leases.</param>
public readonly record struct WatchdogTimes(TimeSpan Wait)
{
    /// <summary>So many periods make up the wait.</summary>
    public const int Steps = 16;

    /// <summary>The shortest wait, in tokens: a change of the view must not cost a node its lease.</summary>
    public const int LeastTokens = 12;

    /// <summary>How often a node asks for its lease.</summary>
    public TimeSpan Period => Wait / Steps;

    /// <summary>When the watchdog resets a node that was granted nothing since.</summary>
    public TimeSpan Fires => Wait / 4;

    /// <summary>When a <see cref="SpareLease"/> is used. A driver counts whole seconds, and at least one.</summary>
    internal TimeSpan LastMoment =>
        TimeSpan.FromSeconds(Math.Max(1, Fires.Ticks / TimeSpan.TicksPerSecond)) - Period / 2;

    /// <summary>
    /// The shortest wait whose lease outlasts the way to a witness's vote. That includes the heuristics, and with
    /// <c>lms</c>, where all members grant a lease, the time that a broken link has to heal. With the spare
    /// lease it also outlasts the timeout of the witness.
    /// </summary>
    internal static TimeSpan LeastWith(WitnessOptions witness, TimingOptions timing)
    {
        var delay = witness.Heuristics.Mode == HeuristicsMode.Off ? TimeSpan.Zero : witness.Heuristics.Timeout;
        if (witness is QuorumDeviceOptions { Algorithm: DeviceAlgorithm.Lms }) delay += timing.Patience;
        // A lease lasts for at least 3/16 of the wait.
        return new TimeSpan(
            Math.Max(timing.Token.Ticks * LeastTokens + delay.Ticks * 6, LeastToOutlast(witness, timing).Ticks));
    }

    /// <summary>
    /// The shortest wait with which a node lives until a witness's timeout, which begins a token after the fault. Two
    /// leases last for twice the driver's whole seconds less one and a half periods: 13/8 of those seconds, less 3/8 s.
    /// </summary>
    internal static TimeSpan LeastToOutlast(WitnessOptions witness, TimingOptions timing)
    {
        const long Second = TimeSpan.TicksPerSecond;
        var eighths = 8 * (witness.Timeout + timing.Token).Ticks + 3 * Second;
        return TimeSpan.FromSeconds(4 * ((eighths + 13 * Second - 1) / (13 * Second)));
    }

    public static WatchdogTimes Of(FencingDevice device) => new(device.Timeout);
}
