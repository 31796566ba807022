namespace Ocf.Scenarios;

/// <summary>What is measured: a length of time or a number of things.</summary>
public enum MetricUnit
{
    Microseconds,
    Count,
}

/// <summary>A number that runs measure and limits may bound.</summary>
/// <param name="Begin">Makes its meter for one run.</param>
public sealed record Metric(string Name, MetricUnit Unit, string Meaning, Func<ITruth, IMeter> Begin)
{
    /// <summary>Creates a metric that is computed from the true state when the run ends.</summary>
    public static Metric AtEnd(
        string name, MetricUnit unit, string meaning, Func<ITruth, IReadOnlyList<long>?> measure) =>
        new(name, unit, meaning, truth => new EndOfRunMeter(truth, measure));

    /// <summary>Creates a metric of outage durations that is computed from the true state when the run ends.</summary>
    /// <param name="measureForLimits">
    /// Returns the same values, with <see cref="OpenOutage.Duration"/> for an outage that has not ended.
    /// </param>
    internal static Metric ForOutages(
        string name, string meaning, Func<ITruth, IReadOnlyList<long>?> measure,
        Func<ITruth, IReadOnlyList<long>?> measureForLimits) =>
        new(name, MetricUnit.Microseconds, meaning, truth => new EndOfRunMeter(truth, measure, measureForLimits));

    /// <summary>A meter that samples nothing during the run, and measures once at its end.</summary>
    internal sealed class EndOfRunMeter(
        ITruth truth, Func<ITruth, IReadOnlyList<long>?> measure,
        Func<ITruth, IReadOnlyList<long>?>? measureForLimits = null) : IMeter
    {
        public void Look()
        {
        }

        public IReadOnlyList<long>? Finish() => measure(truth);

        IReadOnlyList<long>? IMeter.FinishForLimits() => measureForLimits?.Invoke(truth);
    }
}
