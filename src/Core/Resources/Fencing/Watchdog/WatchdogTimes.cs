using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// The timing of self-fencing (paper 4.4.3), in which a node feeds its watchdog only when the members grant it a lease.
/// All values are fractions of the "wait": the time after which the other nodes consider a lost node reset.
/// </summary>
/// <remarks>
/// With a wait of 16 s, a node asks for a lease every second, and its watchdog fires 4 s after the last feed. After the
/// grants have ceased, the watchdog can be fed twice more: by a last lease that arrives just before it fires, and by
/// the kernel when the daemon dies. So the node is reset within 12 s. The remaining 4 s allow the waiting node's clock
/// to run up to a third faster than the watchdog's.
/// </remarks>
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
    /// The time after a feed at which the node uses its <see cref="SpareLease"/>, an extra lease that it keeps for one
    /// more feed while it waits for a witness's vote. This is half a period before the watchdog fires.
    /// </summary>
    internal TimeSpan SpareLeaseDelay
    {
        get
        {
            // A watchdog driver counts whole seconds, and at least one.
            var driverTimeout = TimeSpan.FromSeconds(Math.Max(1, Fires.Ticks / TimeSpan.TicksPerSecond));
            return driverTimeout - Period / 2;
        }
    }

    /// <summary>
    /// Returns the shortest wait with which a lease lasts until a witness has voted. The result is never below
    /// <see cref="GetMinimumWaitToOutlastWitness"/>.
    /// </summary>
    internal static TimeSpan GetMinimumWaitWithWitness(WitnessOptions witness, TimingOptions timing)
    {
        // The heuristics commands can delay the vote.
        var delay = witness.Heuristics.Mode == HeuristicsMode.Off ? TimeSpan.Zero : witness.Heuristics.Timeout;

        // With the arbiter's last-man-standing algorithm, all members must grant a lease. So add the time that a
        // broken link is given to heal.
        if (witness is QuorumDeviceOptions { Algorithm: DeviceAlgorithm.Lms }) delay += timing.Patience;

        // At a fault, the last feed is at most one period (1/16 of the wait) old, and lasts for 4/16. So at least 3/16
        // of the wait remain, and a wait of six times the delay is enough to cover the delay.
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
        // Let S be the watchdog driver's timeout: a quarter of the wait, rounded down to whole seconds.
        // 1. The two leases last for 2 S minus one and a half periods.
        // 2. A period is less than (S + 1 second) / 4, so the leases last for at least 13/8 S - 3/8 seconds.
        // 3. That must cover the witness's timeout plus a token: 13 S >= 8 (timeout + token) + 3 seconds.
        // 4. Solve for S, rounding up. The wait is 4 S.
        var rightHandSide = 8 * (witness.Timeout + timing.Token).Ticks + 3 * Second;
        var driverSeconds = (rightHandSide + 13 * Second - 1) / (13 * Second);
        return TimeSpan.FromSeconds(4 * driverSeconds);
    }

    /// <summary>Returns the timing of a watchdog fence device, whose timeout is the wait.</summary>
    public static WatchdogTimes Of(FencingDevice device) => new(device.Timeout);
}
