namespace Ocf.Scenarios;

/// <summary>How a simulated node's clock deviates from true time.</summary>
/// <param name="DriftPpm">The microseconds that the clock gains per second.</param>
public sealed record ClockModel(TimeSpan Offset, int DriftPpm)
{
    /// <summary>An exact clock, with no offset and no drift.</summary>
    public static ClockModel Right { get; } = new(TimeSpan.Zero, DriftPpm: 0);
}
