using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// The timing of self-fencing (paper 4.4.3), in which a node feeds its watchdog only when the members grant it a lease.
/// All values are fractions of the "wait": the time after which the other nodes consider a lost node reset.
/// The watchdog fires after a quarter of the wait, but can be fed twice more: by a last lease that arrives just before
/// it fires, and by the kernel when the daemon dies. So a node is reset within three quarters of the wait, and the
/// waiting node's clock may run up to a third faster than the watchdog's.
/// </summary>
/// <param name="Wait">How long the others wait after the last of them has ceased to grant leases.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct WatchdogTimes(TimeSpan Wait)
{
    /// <summary>The number of periods in the wait.</summary>
    public const int Steps = 16;

    /// <summary>The shortest wait, in tokens: a change of the view must not cost a node its lease.</summary>
    public const int LeastTokens = 12;

    /// <summary>How often a node asks for its lease.</summary>
    public TimeSpan Period => Wait / Steps;

    /// <summary>The time after the last feed at which the watchdog resets the node.</summary>
    public TimeSpan Fires => Wait / 4;

    /// <summary>
    /// The time after a feed at which a <see cref="SpareLease"/> is used: half a period before the watchdog fires. A
    /// driver counts whole seconds, and at least one.
    /// </summary>
    internal TimeSpan SpareLeaseDelay =>
        TimeSpan.FromSeconds(Math.Max(1, Fires.Ticks / TimeSpan.TicksPerSecond)) - Period / 2;

    /// <summary>
    /// Returns the shortest wait with which a lease lasts until a witness has voted. The vote can be delayed by the
    /// heuristics. With the arbiter's <c>lms</c> algorithm all members must grant a lease, so the time that a broken
    /// link is given to heal (<c>Patience</c>) is added. The result is never below
    /// <see cref="GetMinimumWaitToOutlastWitness"/>.
    /// </summary>
    internal static TimeSpan GetMinimumWaitWithWitness(WitnessOptions witness, TimingOptions timing)
    {
        var delay = witness.Heuristics.Mode == HeuristicsMode.Off ? TimeSpan.Zero : witness.Heuristics.Timeout;
        if (witness is QuorumDeviceOptions { Algorithm: DeviceAlgorithm.Lms }) delay += timing.Patience;
        // A lease lasts for at least 3/16 of the wait, so a wait of six times the delay is enough to cover it.
        var ticksToCoverVote = timing.Token.Ticks * LeastTokens + delay.Ticks * 6;
        return new TimeSpan(Math.Max(ticksToCoverVote, GetMinimumWaitToOutlastWitness(witness, timing).Ticks));
    }

    /// <summary>
    /// Returns the shortest wait with which a node survives on its last lease and its spare lease until the witness's
    /// timeout, which starts one token after the fault.
    /// </summary>
    internal static TimeSpan GetMinimumWaitToOutlastWitness(WitnessOptions witness, TimingOptions timing)
    {
        const long Second = TimeSpan.TicksPerSecond;
        // Let S be the driver's timeout in whole seconds. The two leases last for 2 S minus one and a half periods.
        // S is a quarter of the wait, rounded down, so a period is less than (S + 1 second) / 4. The leases thus last
        // for at least 13/8 S - 3/8 seconds, which must cover the witness's timeout plus a token.
        // Multiplied by 8: 13 S >= 8 (timeout + token) + 3 seconds. Solve for S, rounding up. The wait is 4 S.
        var rightHandSide = 8 * (witness.Timeout + timing.Token).Ticks + 3 * Second;
        var driverSeconds = (rightHandSide + 13 * Second - 1) / (13 * Second);
        return TimeSpan.FromSeconds(4 * driverSeconds);
    }

    public static WatchdogTimes Of(FencingDevice device) => new(device.Timeout);
}
