using Ocf.Monitoring;
using Prometheus;

namespace Ocf.Monitor;

/// <summary>The value and labels of one series. A series with a null value is not exported.</summary>
internal readonly record struct Sample(double? Value, params string[] Labels)
{
    public Sample(bool? flag, params string[] labels)
        : this(flag is { } known ? Convert.ToDouble(known) : (double?)null, labels)
    {
    }

    public bool IsSameAs(Sample other) => Value == other.Value && Labels.AsSpan().SequenceEqual(other.Labels);
}

/// <summary>A metric family in Prometheus's text format, and the samples from which it was rendered.</summary>
internal sealed record FamilyText(Sample[] Samples, ReadOnlyMemory<byte> Bytes);

/// <summary>A Prometheus metric family, which derives its series from a snapshot.</summary>
internal abstract record MetricFamily(string Name, string[] Labels, string Help)
{
    /// <summary>Renders the family's series for a snapshot in Prometheus's text format.</summary>
    /// <param name="previous">
    /// The previous text. It is returned if no sample has changed, because comparing costs far less than rendering.
    /// </param>
    public abstract Task<FamilyText> RenderAsync(Snapshot snapshot, FamilyText? previous);

    /// <summary>
    /// Renders one family in the text format. A new registry is used each time, so that no series outlives what it
    /// describes. It holds only one family, so that it can be collected before the next is built.
    /// </summary>
    protected static async Task<ReadOnlyMemory<byte>> ExportAsync(Action<MetricFactory> collect, FamilyText? previous)
    {
        var registry = Metrics.NewCustomRegistry();
        collect(Metrics.WithCustomRegistry(registry));
        // Start with a sixteenth more than the previous size, so that the buffer rarely has to grow.
        using var text = new MemoryStream((previous?.Bytes.Length ?? 0) / 16 * 17);
        await registry.CollectAndExportAsTextAsync(text);
        return text.GetBuffer().AsMemory(0, (int)text.Length);
    }
}

/// <summary>A counter if its name ends in <c>_total</c>, else a gauge.</summary>
internal sealed record Metric(string Name, string[] Labels, string Help, Func<Snapshot, IEnumerable<Sample>> Read)
    : MetricFamily(Name, Labels, Help)
{
    private static readonly EqualityComparer<Sample> SampleComparer =
        EqualityComparer<Sample>.Create((a, b) => a.IsSameAs(b));

    public static Metric Number(string name, string help, Func<Snapshot, double?> read) =>
        new(name, Labels: [], help, snapshot => [new(read(snapshot))]);

    public static Metric Flag(string name, string help, Func<Snapshot, bool?> read) =>
        new(name, Labels: [], help, snapshot => [new(read(snapshot))]);

    public override async Task<FamilyText> RenderAsync(Snapshot snapshot, FamilyText? previous)
    {
        if (previous is not null && Read(snapshot).SequenceEqual(previous.Samples, SampleComparer)) return previous;
        Sample[] samples = [.. Read(snapshot)];
        return new FamilyText(samples, await ExportAsync(factory => Collect(samples, factory), previous));
    }

    private void Collect(Sample[] samples, MetricFactory factory)
    {
        var isCounter = Name.EndsWith("_total", StringComparison.Ordinal);
        // The collector is created only with the first value, so that a family without values is not exported.
        Counter? counter = null;
        Gauge? gauge = null;
        foreach (var sample in samples)
        {
            if (sample.Value is not { } value) continue;
            if (isCounter)
            {
                counter ??= factory.CreateCounter(Name, Help, Labels);
                counter.Labels(sample.Labels).IncTo(value);
            }
            else
            {
                gauge ??= factory.CreateGauge(Name, Help, Labels);
                gauge.Labels(sample.Labels).Set(value);
            }
        }
    }
}

/// <summary>A histogram of durations that the node has counted.</summary>
internal sealed record LatencyMetric(string Name, string Help, Func<Snapshot, LatencySummary?> Read)
    : MetricFamily(Name, Labels: [], Help)
{
    public override async Task<FamilyText> RenderAsync(Snapshot snapshot, FamilyText? previous) =>
        new(Samples: [], await ExportAsync(factory => Collect(snapshot, factory), previous));

    /// <summary>
    /// Rebuilds the histogram from the node's totals, because the library accepts only observations. Each bucket gets
    /// its observations at the same fraction of its width, chosen so that the sum equals the node's sum.
    /// </summary>
    private void Collect(Snapshot snapshot, MetricFactory factory)
    {
        if (Read(snapshot) is not { Buckets.Count: > 0 } latency) return;
        var sum = latency.Sum.TotalSeconds;
        double[] bounds = [.. latency.Buckets.Select(each => each.UpTo.TotalSeconds)];
        // The overflow bucket has no upper bound, so it gets one that no observation can exceed.
        double[] edges = [0, .. bounds, bounds[^1] + sum];
        long[] cumulativeCounts = [0, .. latency.Buckets.Select(each => each.Count), latency.Count];
        var buckets = Enumerable.Range(0, edges.Length - 1)
            .Select(i => (Low: edges[i], High: edges[i + 1], Count: cumulativeCounts[i + 1] - cumulativeCounts[i]))
            .Where(each => each.Count > 0).ToList();
        var minSum = buckets.Sum(each => each.Low * each.Count);
        var maxSum = buckets.Sum(each => each.High * each.Count);
        var fraction = (sum - minSum) / (maxSum - minSum);
        var histogram = factory.CreateHistogram(Name, Help, new HistogramConfiguration { Buckets = bounds });
        foreach (var (low, high, count) in buckets)
        {
            // A value equal to the lower edge would be counted in the bucket below.
            var value = Math.Clamp(double.Lerp(low, high, fraction), Math.BitIncrement(low), high);
            histogram.Observe(value, count);
        }
    }
}
