namespace Ocf.Scenarios;

/// <summary>What is measured: a length of time or a number of things.</summary>
public enum MetricUnit
{
    Microseconds,
    Count,
}

/// <summary>A number that is measured in each run of a scenario, and that the scenario's limits may bound.</summary>
/// <param name="Begin">Creates the meter that measures the metric during one run.</param>
public sealed record Metric(string Name, MetricUnit Unit, string Meaning, Func<ITruth, IMeter> Begin)
{
    /// <summary>Creates a metric that is computed from the true state when the run ends.</summary>
    public static Metric AtEnd(
        string name, MetricUnit unit, string meaning, Func<ITruth, IReadOnlyList<long>?> measure) =>
        new(name, unit, meaning, truth => new EndOfRunMeter(truth, measure));

    /// <summary>Creates a metric of outage durations that is computed from the true state when the run ends.</summary>
    /// <param name="measure">Returns the durations to report.</param>
    /// <param name="measureForLimits">
    /// Returns the durations to check against limits. They equal those of <paramref name="measure"/>, except that an
    /// outage that has not ended counts as <see cref="OpenOutage.Duration"/>.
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
            // This is the call to take a sample, and there is nothing to sample.
        }

        public IReadOnlyList<long>? Finish() => measure(truth);

        IReadOnlyList<long>? IMeter.FinishForLimits() => measureForLimits?.Invoke(truth);
    }
}
