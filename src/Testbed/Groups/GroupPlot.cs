using Ocf.Cli;
using ScottPlot;
using ScottPlot.TickGenerators;

namespace Ocf.TestbedCli;

/// <summary>
/// Plots the process group benchmark of each messaging stack (Ocf and Corosync): throughput above, and latency below.
/// </summary>
internal static class GroupPlot
{
    private static readonly string[] Colors = ["#4477AA", "#EE6677", "#CCBB44"];

    public static void Save(IReadOnlyList<GroupMeasurement> measurements, string path)
    {
        // Plot only the runs at full speed, for which the offered rate is zero.
        GroupMeasurement[] unpaced = [.. measurements.Where(each => each.Offered == 0)];
        var plots = new Multiplot();
        plots.AddPlots(2);
        Draw(plots.GetPlot(0), unpaced, each => each.Rate, "messages a second");
        Draw(plots.GetPlot(1), unpaced, each => each.P99, "p99, microseconds");
        plots.SavePng(path, 1900, 800);
    }

    /// <summary>
    /// Draws the figures as points on a logarithmic axis, because the rates span three powers of ten.
    /// </summary>
    private static void Draw(
        Plot plot, GroupMeasurement[] measurements, Func<GroupMeasurement, long> value, string label)
    {
        var loads = measurements.Select(FormatLoad).Distinct().ToList();
        foreach (var (index, stack) in measurements.GroupBy(each => each.Stack).Index())
        {
            // Shift each stack sideways a little, so that the points of one load do not cover each other.
            double[] xs = [.. stack.Select(each => loads.IndexOf(FormatLoad(each)) + (index - 1) * 0.12)];
            double[] ys = [.. stack.Select(each => Math.Log10(Math.Max(1, value(each))))];
            var points = plot.Add.ScatterPoints(xs, ys, Color.FromHex(Colors[index % Colors.Length]));
            points.MarkerSize = 12;
            points.LegendText = stack.Key;
        }

        plot.Axes.Bottom.TickGenerator =
            new NumericManual([.. loads.Select((load, position) => new Tick(position, load))]);
        // The axis is linear in log10, so it gets ticks at 10, 20, 50, 100, 200, 500 and so on.
        plot.Axes.Left.TickGenerator = new NumericManual(
        [
            .. from power in Enumerable.Range(1, 6)
               from digit in (int[])[1, 2, 5]
               let number = digit * (long)Math.Pow(10, power)
               select new Tick(Math.Log10(number), HumanFormat.Number(number)),
        ]);
        plot.YLabel(label);
        plot.ShowLegend(Edge.Right);
    }

    private static string FormatLoad(GroupMeasurement measurement) =>
        $"{measurement.Bytes} B\n{HumanFormat.Count(measurement.Senders, "sender")}\n{measurement.Window} each";
}
