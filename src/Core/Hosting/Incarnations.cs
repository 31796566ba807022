namespace Ocf.Hosting;

/// <summary>
/// The number of a node's next incarnation, in both worlds. Peers order a node's incarnations by it, and an empty store
/// does not know the last one. The wall clock is the first guess. If that is too low, the peers report the number that
/// they remember (<see cref="IncarnationRefused"/>), so no order rests on the clock.
/// </summary>
internal static class Incarnations
{
    /// <summary>The highest number that a peer may report. A quorum disk shifts it by 24 bits.</summary>
    public const long Max = 1L << 39;

    /// <summary>In seconds, a node that is back on an empty store at once would repeat its last number.</summary>
    public static readonly TimeSpan Unit = TimeSpan.FromMilliseconds(10);

    private const long Year2020 = 1_577_836_800_000;
    private const ulong MaxStep = 1024;

    /// <summary>A node that is remembered with a higher number could never be a member again.</summary>
    public static bool IsPlausible(ulong incarnation) => incarnation < 2 * Max;

    /// <param name="milliseconds">Since 1970.</param>
    public static ulong ByClock(long milliseconds) =>
        (ulong)Math.Clamp((milliseconds - Year2020) / (Unit.Ticks / TimeSpan.TicksPerMillisecond), 1, Max / 2);

    /// <summary>
    /// Where the clock does not help, the step is random. Else a store that has gone back to a snapshot would count the
    /// same numbers again, and no peer could tell its incarnations from the lost ones.
    /// </summary>
    /// <param name="last">The highest number that the store or a peer remembers.</param>
    public static ulong After(ulong last, ulong byClock, ulong entropy) =>
        byClock > 1 && byClock >= last ? Math.Max(byClock, last + 1) : last + 1 + entropy % MaxStep;
}

/// <summary>A peer remembers a later incarnation of this node. The world starts the next one above it.</summary>
internal sealed record IncarnationRefused(string Why, ulong Last) : LifeOver(Why);
