namespace Ocf.Sim;

/// <summary>Rounds times to values that a person would write.</summary>
internal static class TimeRounding
{
    public static TimeSpan Round(TimeSpan time, TimeSpan unit) =>
        new((time.Ticks + unit.Ticks / 2) / unit.Ticks * unit.Ticks);

    public static TimeSpan RoundUp(TimeSpan time, TimeSpan unit) =>
        new((time.Ticks / unit.Ticks + 1) * unit.Ticks);
}
