namespace Ocf.Scenarios;

/// <summary>The meters of one run, in either world.</summary>
public sealed class MeterPanel
{
    private readonly (string Name, IMeter Meter)[] _meters;
    private readonly IMeter[] _checking;

    public MeterPanel(ITruth truth, Testbed testbed)
    {
        _meters = [.. testbed.Metrics.Select(metric => (metric.Name, metric.Begin(truth)))];
        _checking = [.. _meters.Select(each => each.Meter).Where(meter => meter is not Metric.LastCheck)];
    }

    /// <summary>Something has changed.</summary>
    public void Look()
    {
        foreach (var meter in _checking) meter.Look();
    }

    /// <summary>By the names of the metrics that the run had to do with.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<long>> Finish()
    {
        var values = new SortedDictionary<string, IReadOnlyList<long>>(StringComparer.Ordinal);
        foreach (var (name, meter) in _meters)
            if (meter.Finish() is { } measured)
                values.Add(name, measured);
        return values;
    }

    /// <summary>The values by which limits are judged: those that were measured, and the outages that last.</summary>
    /// <param name="measured">What <see cref="Finish"/> has returned.</param>
    internal IReadOnlyDictionary<string, IReadOnlyList<long>> ValuesForLimits(
        IReadOnlyDictionary<string, IReadOnlyList<long>> measured)
    {
        var values = new Dictionary<string, IReadOnlyList<long>>(measured, StringComparer.Ordinal);
        foreach (var (name, meter) in _meters)
            if (meter.FinishForLimits() is { } withOpenOutages)
                values[name] = withOpenOutages;
        return values;
    }
}
