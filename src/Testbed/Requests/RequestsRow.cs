using System.Diagnostics;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>The throughput and latencies of one measurement.</summary>
/// <param name="Rate">Answers a second.</param>
internal sealed record RequestsRow(string Name, long Rate, TimeSpan Median, TimeSpan Percentile99, TimeSpan Worst)
{
    /// <summary>
    /// The pause before each round, because the kernel throttles realtime processes that never sleep.
    /// </summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>Runs a measurement for several rounds, and summarizes all its latencies.</summary>
    /// <param name="measure">Runs one round, and returns the latency of each request in ticks.</param>
    public static RequestsRow Of(string name, int rounds, Func<long[]> measure)
    {
        var all = new List<long>();
        var clock = new Stopwatch();
        for (var round = 0; round < rounds; round++)
        {
            Thread.Sleep(Pause);
            clock.Start();
            all.AddRange(measure());
            clock.Stop();
        }

        var rate = (long)(all.Count / clock.Elapsed.TotalSeconds);
        long[] took = [.. all.Order()];
        TimeSpan At(int percentile) => new(LimitJudge.Percentile(took, percentile));
        return new RequestsRow(name, rate, At(50), At(99), At(100));
    }
}
