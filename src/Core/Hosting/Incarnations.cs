namespace Ocf.Hosting;

/// <summary>
/// Chooses the number of a node's next incarnation, in both simulation and production. Peers order a node's
/// incarnations by this number, but an empty store does not know the previous one. The wall clock gives a first guess.
/// If that is too low, the peers report the number that they remember (<see cref="IncarnationRefused"/>), so the order
/// never depends on the clock.
/// </summary>
internal static class Incarnations
{
    /// <summary>
    /// The highest number that a peer may report. The limit exists because a quorum disk stores the number shifted left
    /// by 24 bits, which must fit in 64 bits.
    /// </summary>
    public const long MaxReported = 1L << 39;

    /// <summary>
    /// The clock time per incarnation number. With whole seconds, a node that restarts at once on an empty store would
    /// repeat its last number.
    /// </summary>
    public static readonly TimeSpan ClockUnit = TimeSpan.FromMilliseconds(10);

    // 2020-01-01T00:00:00Z, in milliseconds since 1970.
    private const long Year2020UnixMilliseconds = 1_577_836_800_000;
    private const ulong MaxRandomStep = 1024;

    /// <summary>
    /// Whether a peer's incarnation number is low enough to accept. If the members remembered an absurdly high number,
    /// the node could never exceed it, and so never be a member again. The limit leaves room for restarts after a
    /// report of <see cref="MaxReported"/>.
    /// </summary>
    public static bool IsPlausible(ulong incarnation) => incarnation < 2 * MaxReported;

    /// <summary>
    /// Returns the number that the wall clock suggests: the count of <see cref="ClockUnit"/>s since 2020, at least 1.
    /// </summary>
    /// <param name="unixMilliseconds">The wall clock in milliseconds since 1970.</param>
    public static ulong FromWallClock(long unixMilliseconds)
    {
        var millisecondsPerUnit = ClockUnit.Ticks / TimeSpan.TicksPerMillisecond;
        var unitsSince2020 = (unixMilliseconds - Year2020UnixMilliseconds) / millisecondsPerUnit;

        // Cap the result, so that a clock that is far in the future leaves room for higher numbers.
        return (ulong)Math.Clamp(unitsSince2020, 1, MaxReported / 2);
    }

    /// <summary>
    /// Returns the next incarnation number: the clock's value if that is high enough, and otherwise a random step above
    /// the last number. Without the randomness, a store that was rolled back to a snapshot would repeat the numbers
    /// that it had used before the rollback, and peers could not tell the new incarnations from the old ones.
    /// </summary>
    /// <param name="lastIncarnation">The highest number that the store or a peer remembers.</param>
    /// <param name="clockGuess">
    /// The result of <see cref="FromWallClock"/>, where 1 means that the clock gives no guess.
    /// </param>
    public static ulong ChooseNext(ulong lastIncarnation, ulong clockGuess, ulong entropy)
    {
        var isClockUsable = clockGuess > 1 && clockGuess >= lastIncarnation;
        return isClockUsable
            ? Math.Max(clockGuess, lastIncarnation + 1)
            : lastIncarnation + 1 + entropy % MaxRandomStep;
    }
}

/// <summary>
/// Ends this incarnation because a peer remembers a later one of this node. The environment starts the next
/// incarnation with a higher number.
/// </summary>
/// <param name="Last">The incarnation number that the peer remembers.</param>
internal sealed record IncarnationRefused(string Why, ulong Last) : LifeOver(Why);
