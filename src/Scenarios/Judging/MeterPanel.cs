namespace Ocf.Scenarios;

/// <summary>Holds the meters that measure the metrics of one run, in the simulator or the lab.</summary>
public sealed class MeterPanel
{
    private readonly (string Name, IMeter Meter)[] _meters;

    // The meters that sample during the run. The others measure only at its end.
    private readonly IMeter[] _samplingMeters;

    public MeterPanel(ITruth truth, Testbed testbed)
    {
        _meters = [.. testbed.Metrics.Select(metric => (metric.Name, metric.Begin(truth)))];
        _samplingMeters = [.. _meters.Select(each => each.Meter).Where(meter => meter is not Metric.EndOfRunMeter)];
    }

    /// <summary>Lets the meters sample the cluster. Called after a change.</summary>
    public void Look()
    {
        foreach (var meter in _samplingMeters) meter.Look();
    }

    /// <summary>Returns the measured values by metric name, omitting metrics that do not apply to the run.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<long>> Finish()
    {
        var values = new SortedDictionary<string, IReadOnlyList<long>>(StringComparer.Ordinal);
        foreach (var (name, meter) in _meters)
            if (meter.Finish() is { } measured)
                values.Add(name, measured);
        return values;
    }

    /// <summary>
    /// Returns the values against which limits are checked: the measured values, plus outages that have not ended.
    /// </summary>
    /// <param name="measured">What <see cref="Finish"/> has returned.</param>
    internal IReadOnlyDictionary<string, IReadOnlyList<long>> GetValuesForLimits(
        IReadOnlyDictionary<string, IReadOnlyList<long>> measured)
    {
        var values = new Dictionary<string, IReadOnlyList<long>>(measured, StringComparer.Ordinal);
        foreach (var (name, meter) in _meters)
            if (meter.FinishForLimits() is { } withOpenOutages)
                values[name] = withOpenOutages;
        return values;
    }
}
