namespace Ocf.Tests.Soak;

/// <param name="Allowance">The rise that always counts as level, in the unit of the name.</param>
internal sealed record Measure(string Name, double Allowance)
{
    /// <summary>Heaps and stacks, whether resident or swapped.</summary>
    public static Measure Memory { get; } = new("memory, anonymous MiB", 2);

    /// <summary>
    /// The memory of a process that runs a full garbage collection only about once an hour. Its sawtooth is longer than
    /// a window, so the windows cannot show its size. The heap grows by regions of 4 MiB, and this allows for two.
    /// </summary>
    public static Measure RarelyCollectedMemory { get; } = Memory with { Allowance = 8 };

    /// <summary>Includes the pages of files, which the kernel drops and reads again at any time.</summary>
    public static Measure Resident { get; } = new("memory, resident MiB", 16);

    public static Measure Descriptors { get; } = new("descriptors", 2);

    public static Measure Threads { get; } = new("threads", 2);

    public static Measure Disk { get; } = new("disk, MiB", 1);

    /// <summary>A replication slot may hold this much back for a standby that is away.</summary>
    public static Measure Wal { get; } = new("disk, MiB", 64);
}

/// <param name="ProcessId">Zero for a folder.</param>
internal readonly record struct Reading(TimeSpan Time, string Subject, Measure Measure, double Value, int ProcessId);

internal enum Trend
{
    Level,
    Growing,
    TooShort,
    Restarted,
}

/// <summary>The readings of one measure of one process or folder, in the order of their times.</summary>
internal sealed class Series(IReadOnlyList<Reading> readings, TimeSpan duration)
{
    /// <summary>In a shorter run, heaps that are still warming up cannot be told from a leak.</summary>
    public static readonly TimeSpan ShortestRun = TimeSpan.FromHours(1);

    /// <summary>The run is divided into this many windows. The first half of them is the warm-up.</summary>
    public const int Windows = 6;

    /// <summary>A process that has no reading this close to each end of the run has not lived through it.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromMinutes(1);

    public string Subject => readings[0].Subject;

    public Measure Measure => readings[0].Measure;

    public double First => readings[0].Value;

    public double Peak => readings.Max(each => each.Value);

    public bool IsUnbroken => readings[0].Time <= MaxGap && duration - readings[^1].Time <= MaxGap
        && readings.All(each => each.ProcessId == readings[0].ProcessId);

    /// <summary>
    /// How far the last window lies above the first one after the warm-up. A leak lifts the floor, which a sawtooth
    /// does not. A leak that begins within the last window leaves the floor, but lifts the median above the earlier
    /// ceiling. Percentiles stand for floor and ceiling, because a fault makes short dips and peaks.
    /// </summary>
    public double Rise => Math.Max(
        Percentile(Windows - 1, 10) - Percentile(Windows / 2, 10),
        Percentile(Windows - 1, 50) - Percentile(Windows / 2, 90));

    /// <summary>
    /// The teeth of a garbage-collected heap differ in depth, so its floor varies with their size. The calmest window
    /// gives that size, so that a late leak cannot widen its own allowance.
    /// </summary>
    public double Allowance => Math.Max(
        Measure.Allowance,
        Enumerable.Range(Windows / 2, Windows / 2).Min(window => Percentile(window, 90) - Percentile(window, 10)) / 2);

    public Trend Trend =>
        !IsUnbroken ? Trend.Restarted
        : duration < ShortestRun ? Trend.TooShort
        : Rise <= Allowance ? Trend.Level
        : Trend.Growing;

    /// <returns>NaN if the window has no reading.</returns>
    public double Percentile(int window, int percent)
    {
        double[] values = [.. readings.Where(each => WindowOf(each) == window).Select(each => each.Value).Order()];
        return values is [] ? double.NaN : values[values.Length * percent / 100];
    }

    private int WindowOf(Reading reading) => Math.Min(Windows - 1, (int)(reading.Time / duration * Windows));
}
