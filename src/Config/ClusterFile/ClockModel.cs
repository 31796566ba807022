namespace Ocf.Scenarios;

/// <summary>A node's clock against true time.</summary>
/// <param name="DriftPpm">Microseconds that it gains in a second.</param>
public sealed record ClockModel(TimeSpan Offset, int DriftPpm)
{
    public static ClockModel Right { get; } = new(TimeSpan.Zero, 0);
}
