using Ocf.Cli;
using Ocf.Scenarios;
using ScottPlot;
using ScottPlot.TickGenerators;

namespace Ocf.TestbedCli;

/// <summary>
/// Plots the median duration of each failover phase as a waterfall chart, in which each bar begins where the previous
/// one ends.
/// </summary>
internal static class FailoverPlot
{
    private const int Width = 1000;
    private const int Height = 360;

    public static void Save(IReadOnlyList<Failover> failovers, string path)
    {
        var plot = new Plot();
        var startMs = 0.0;
        var ticks = new List<Tick>();
        for (var i = 0; i < Failover.Phases.Count; i++)
        {
            var phase = i;
            long[] sorted = [.. failovers.Select(each => each.GetDuration(phase).Ticks).Order()];
            var medianMs = new TimeSpan(LimitJudge.Percentile(sorted, percentile: 50)).TotalMilliseconds;
            var bar = plot.Add.Bar(new Bar
            {
                Position = -phase,
                ValueBase = startMs,
                Value = startMs + medianMs,
                FillColor = Color.FromHex("#4477AA"),
                Label = $"{medianMs:F0} ms",
            });
            bar.Horizontal = true;
            ticks.Add(new Tick(-phase, Failover.Phases[phase].Name));
            startMs += medianMs;
        }

        plot.Axes.Left.TickGenerator = new NumericManual([.. ticks]);
        plot.Title($"A real failover by phase: medians of {HumanFormat.Count(failovers.Count, "failover")}");
        plot.XLabel("milliseconds since the cluster process was killed");
        plot.Axes.SetLimitsX(0, 1.1 * startMs);
        plot.SavePng(path, Width, Height);
    }
}
