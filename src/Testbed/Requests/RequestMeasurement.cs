using System.Diagnostics;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>The throughput and latencies of one measurement.</summary>
/// <param name="Rate">Answers a second.</param>
internal sealed record RequestMeasurement(
    string Name, long Rate, TimeSpan Median, TimeSpan Percentile99, TimeSpan Worst)
{
    /// <summary>
    /// The pause before each round, because the kernel throttles realtime processes that never sleep.
    /// </summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>Runs a measurement for several rounds, and summarizes all its latencies.</summary>
    /// <param name="measure">Runs one round, and returns the latency of each request in ticks.</param>
    public static RequestMeasurement Measure(string name, int rounds, Func<long[]> measure)
    {
        var latencies = new List<long>();
        var clock = new Stopwatch();
        for (var round = 0; round < rounds; round++)
        {
            Thread.Sleep(Pause);
            clock.Start();
            latencies.AddRange(measure());
            clock.Stop();
        }

        var rate = (long)(latencies.Count / clock.Elapsed.TotalSeconds);
        long[] sorted = [.. latencies.Order()];
        TimeSpan LatencyAt(int percentile) => new(LimitJudge.Percentile(sorted, percentile));
        return new RequestMeasurement(name, rate, LatencyAt(50), LatencyAt(99), LatencyAt(100));
    }
}
