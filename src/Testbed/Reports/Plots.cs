using Ocf.Cli;
using Ocf.Scenarios;
using ScottPlot;
using ScottPlot.TickGenerators;

namespace Ocf.TestbedCli;

/// <summary>Draws the PNG charts for a scenario's results.</summary>
internal static class Plots
{
    private const int Width = 1000;
    private const int Height = 420;

    /// <summary>The warning shown if no font is installed. Without a font, a plot silently lacks its text.</summary>
    public const string NoFontsWarning =
        "no font is installed, so there are no pictures in the results: apt-get install fonts-dejavu-core";

    public static bool HasNoFailover(ScenarioResults results) =>
        results.Report.Metrics.GetSortedValues(ResourcesTestbed.FailoverSeconds.Name).Count == 0;

    /// <summary>
    /// Returns whether there are no resources to plot. This includes generated clusters, because they have no resource
    /// in common.
    /// </summary>
    public static bool HasNoResource(ScenarioResults results) =>
        results.HasVaryingClusters || results.Scenario.Cluster.Resources.Count == 0;

    /// <summary>Plots the cumulative distribution of failover times.</summary>
    public static void PlotFailover(ScenarioResults results, Stream stream)
    {
        var values = results.Report.Metrics.GetSortedValues(ResourcesTestbed.FailoverSeconds.Name);
        var plot = new Plot();
        const double microsecondsPerSecond = 1e6;
        double[] seconds = [.. values.Select(value => value / microsecondsPerSecond)];
        // The step curve starts at 0 %, so the shortest time appears twice.
        double[] xs = [seconds[0], .. seconds];
        double[] percentages = [.. xs.Select((_, index) => 100.0 * index / values.Count)];
        var line = plot.Add.Scatter(xs, percentages, Color.FromHex("#4477AA"));
        line.ConnectStyle = ConnectStyle.StepHorizontal;
        line.MarkerSize = 0;
        line.LineWidth = 2;
        foreach (var percent in new[] { 50, 99 })
        {
            var rank = (int)Math.Ceiling(percent / 100.0 * seconds.Length);
            var percentileSeconds = seconds[Math.Max(0, rank - 1)];
            var mark = plot.Add.VerticalLine(percentileSeconds, 1, Color.FromHex("#CC6677"), LinePattern.Dashed);
            mark.Text = $"p{percent}";
            mark.LabelOppositeAxis = true;
        }

        var times = HumanFormat.Count(values.Count, "time");
        plot.Title($"{results.Report.Name}: failover, {times} in seeds {results.Report.Seeds}");
        plot.XLabel("seconds");
        plot.YLabel("% of failovers");
        plot.Axes.SetLimitsX(0, Math.Max(1, seconds[^1] * 1.05));
        plot.Axes.SetLimitsY(0, 105);
        Save(plot, stream);
    }

    /// <summary>
    /// Plots the share of the total run time during which each resource ran on some node, counted from its first start.
    /// </summary>
    public static void PlotAvailability(ScenarioResults results, Stream stream)
    {
        var resources = results.Scenario.Cluster.Resources;
        var totalMicroseconds = Math.Max(1, results.Report.VirtualTime.TotalMicroseconds);
        // The metric's values are in microseconds, despite its name. Each value's Index is that of its resource.
        var downtime = new double[resources.Count];
        foreach (var each in results.Report.Metrics.Values)
            if (each.Metric == ResourcesTestbed.UnavailableSeconds.Name)
                downtime[each.Index] += each.Value;
        var plot = new Plot();
        var bars = plot.Add.Bars([.. downtime.Select(value => 100 * (1 - value / totalMicroseconds))]);
        bars.Horizontal = true;
        foreach (var bar in bars.Bars)
        {
            bar.Label = $"{bar.Value:F3} %";
            bar.FillColor = Color.FromHex("#4477AA");
            bar.CenterLabel = true;
        }

        bars.ValueLabelStyle.ForeColor = Colors.White;
        plot.Axes.Left.TickGenerator = new NumericManual(
            [.. resources.Select((resource, index) => new Tick(index, resource.Id))]);
        plot.Title($"{results.Report.Name}: availability in seeds {results.Report.Seeds}");
        plot.XLabel("% of virtual time");
        plot.Axes.Margins(left: 0);
        plot.Axes.SetLimitsX(0, 102);
        Save(plot, stream);
    }

    /// <summary>
    /// Plots the messages per second of the run that the results show. The scenario's faults are shaded.
    /// </summary>
    public static void PlotMessageRates(ScenarioResults results, Stream stream)
    {
        var rates = MessageRates.FromRecording(results.Recording, results.ShownRun.VirtualTime);
        var plot = new Plot();
        foreach (var window in FaultWindow.All(results))
        {
            var span = plot.Add.HorizontalSpan(window.From.TotalSeconds, window.Until.TotalSeconds);
            span.FillStyle.Color = Color.FromHex("#DDCC77").WithAlpha(0.35);
            span.LineStyle.Color = Color.FromHex("#DDCC77");
        }

        AddRateLine(plot, "heartbeats", rates.Heartbeats, "#88CCEE");
        AddRateLine(plot, "other messages", rates.Others, "#4477AA");
        AddRateLine(plot, "lost", rates.Lost, "#CC6677");
        plot.Title($"{results.Report.Name}: messages with seed {results.Report.ShownSeed}, faults shaded");
        plot.XLabel("virtual seconds");
        plot.YLabel("messages a second");
        plot.ShowLegend(Alignment.UpperRight);
        plot.Axes.SetLimitsX(0, Math.Max(1, results.ShownRun.VirtualTime.TotalSeconds));
        plot.Axes.SetLimitsY(0, 1.15 * Math.Max(1, rates.Highest));
        Save(plot, stream);
    }

    private static void AddRateLine(Plot plot, string name, IReadOnlyList<long> rates, string color)
    {
        // Each point is drawn in the middle of the second that it counts.
        double[] seconds = [.. rates.Select((_, index) => index + 0.5)];
        var line = plot.Add.Scatter(seconds, rates.Select(rate => (double)rate).ToArray(), Color.FromHex(color));
        line.MarkerSize = 0;
        line.LineWidth = 2;
        line.LegendText = name;
    }

    private static void Save(Plot plot, Stream stream) =>
        stream.Write(plot.GetImage(Width, Height).GetImageBytes(ImageFormat.Png));
}
