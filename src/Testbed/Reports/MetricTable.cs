using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Collects the metric values of all runs, seed by seed, so that users can do their own calculations.
/// </summary>
internal sealed class MetricTable(Testbed testbed)
{
    /// <summary>The limit on values, about 50 MiB. Later values are dropped, with a warning.</summary>
    private const int MaxValues = 1_000_000;

    private readonly List<MetricValue> _values = [];

    /// <summary>The metrics that the table can hold.</summary>
    public IReadOnlyList<Metric> Metrics => testbed.Metrics;

    public IReadOnlyList<MetricValue> Values => _values;

    public bool IsTruncated { get; private set; }

    public void Add(ulong seed, IReadOnlyDictionary<string, IReadOnlyList<long>> metrics)
    {
        foreach (var (name, values) in metrics.OrderBy(each => each.Key, StringComparer.Ordinal))
        foreach (var (index, value) in values.Index())
            Add(new MetricValue(seed, name, index, value));
    }

    public void Add(MetricValue value)
    {
        if (_values.Count < MaxValues) _values.Add(value);
        else IsTruncated = true;
    }

    /// <summary>All values of one metric, smallest first.</summary>
    public IReadOnlyList<long> GetSortedValues(string metric) =>
        [.. _values.Where(each => each.Metric == metric).Select(each => each.Value).Order()];
}

/// <summary>One value that a run measured.</summary>
/// <param name="Index">
/// The position among the run's values of this metric. For a per-resource metric, it identifies the resource.
/// </param>
/// <param name="Value">In microseconds, or a count.</param>
internal readonly record struct MetricValue(ulong Seed, string Metric, int Index, long Value);
