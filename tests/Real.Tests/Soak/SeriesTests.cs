namespace Ocf.Tests.Soak;

public sealed class SeriesTests
{
    [Fact]
    public void A_leak_fails() => Assert.Equal(Trend.Growing, Judge(minute => 90 + minute / 10));

    [Fact]
    public void A_leak_under_a_sawtooth_fails() =>
        Assert.Equal(Trend.Growing, Judge(minute => 90 + minute / 4 + Sawtooth(minute)));

    [Fact]
    public void A_leak_that_begins_late_fails() =>
        Assert.Equal(Trend.Growing, Judge(minute => 90 + Math.Max(0, minute - 104)));

    [Fact]
    public void A_plateau_passes() => Assert.Equal(Trend.Level, Judge(minute => Math.Min(110, 54 + minute)));

    [Fact]
    public void A_sawtooth_passes() => Assert.Equal(Trend.Level, Judge(minute => 90 + Sawtooth(minute)));

    [Fact]
    public void A_sawtooth_with_uneven_teeth_passes() =>
        Assert.Equal(Trend.Level, Judge(minute => 90 + Sawtooth(minute) + (int)(minute / 21) % 3 * 2));

    [Fact]
    public void A_sawtooth_of_an_hour_passes_only_with_the_allowance_for_rare_collections()
    {
        Assert.Equal(Trend.Growing, Judge(minute => 50 + HourlySawtooth(minute)));
        Assert.Equal(Trend.Level, JudgeRarelyCollected(minute => 50 + HourlySawtooth(minute)));
    }

    [Fact]
    public void A_leak_under_a_sawtooth_of_an_hour_fails() =>
        Assert.Equal(Trend.Growing, JudgeRarelyCollected(minute => 50 + minute / 10 + HourlySawtooth(minute)));

    [Fact]
    public void A_short_peak_at_the_end_passes() => Assert.Equal(Trend.Level, Judge(minute => minute > 118 ? 150 : 90));

    [Fact]
    public void A_short_run_is_no_pass() => Assert.Equal(Trend.TooShort, Judge(_ => 90, minutes: 59));

    [Fact]
    public void A_process_that_was_restarted_is_no_pass()
    {
        var readings = Read(_ => 90, 120).Select(each => each with { ProcessId = each.Time.Hours == 0 ? 7 : 8 });
        Assert.Equal(Trend.Restarted, new Series([.. readings], TimeSpan.FromHours(2)).Trend);
    }

    [Fact]
    public void A_process_that_has_ended_is_no_pass() =>
        Assert.Equal(Trend.Restarted, new Series(Read(_ => 90, 115), TimeSpan.FromHours(2)).Trend);

    private static double Sawtooth(double minute) => minute % 7 * 2;

    /// <summary>A heap that takes a region of 4 MiB every 20 minutes, and returns them once an hour.</summary>
    private static double HourlySawtooth(double minute) => Math.Floor(minute % 60 / 20) * 4;

    private static Trend JudgeRarelyCollected(Func<double, double> valueAt)
    {
        var readings = Read(valueAt, 120).Select(each => each with { Measure = Measure.RarelyCollectedMemory });
        return new Series([.. readings], TimeSpan.FromHours(2)).Trend;
    }

    private static Trend Judge(Func<double, double> valueAt, int minutes = 120) =>
        new Series(Read(valueAt, minutes), TimeSpan.FromMinutes(minutes)).Trend;

    private static Reading[] Read(Func<double, double> valueAt, int minutes) =>
    [
        .. from step in Enumerable.Range(0, minutes * 12)
           let time = TimeSpan.FromSeconds(5 * step)
           select new Reading(time, "daemon", Measure.Memory, valueAt(time.TotalMinutes), ProcessId: 7),
    ];
}
