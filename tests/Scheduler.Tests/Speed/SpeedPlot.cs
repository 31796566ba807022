using System.Globalization;
using ScottPlot;
using ScottPlot.TickGenerators;

namespace Ocf.Tests;

/// <summary>How the time of a plan grows with nodes times resources; both axes are logarithmic.</summary>
internal static class SpeedPlot
{
    private static readonly string[] Colors = ["#4477AA", "#228833", "#CC6677"];

    public static void Save(IEnumerable<SpeedRow> measured, string path)
    {
        var rows = measured.Where(row => !row.HasConstraints).ToList();
        var plot = new Plot();
        foreach (var (situation, color) in LargeCluster.Situations.Zip(Colors))
        {
            var own = rows.FindAll(row => row.Situation == situation);
            Add(plot, $"Ocf, {situation}", own, row => row.Read + row.Plan, color, LinePattern.Solid);
            Add(plot, $"crm_simulate, {situation}", own.FindAll(row => row.Pacemaker is (_, true)),
                row => row.Pacemaker.GetValueOrDefault().Time, color, LinePattern.Dashed);
        }

        plot.Axes.Bottom.TickGenerator = new NumericManual(
            [.. rows.DistinctBy(SizeOf).Select(row => new Tick(SizeOf(row), $"{row.Nodes} x\n{row.Resources}"))]);
        plot.Axes.Left.TickGenerator = new NumericManual(
        [
            .. Enumerable.Range(-5, 9).Select(
                power => new Tick(power, Math.Pow(10, power).ToString("0.#####", CultureInfo.InvariantCulture))),
        ]);
        plot.Title("Reading a CIB and planning one transition");
        plot.XLabel("nodes x resources");
        plot.YLabel("seconds");
        plot.ShowLegend(Alignment.UpperLeft);
        plot.SavePng(path, 1000, 560);
    }

    private static double SizeOf(SpeedRow row) => Math.Log10(row.Nodes * row.Resources);

    private static void Add(
        Plot plot, string name, List<SpeedRow> rows, Func<SpeedRow, TimeSpan> time, string color, LinePattern pattern)
    {
        if (rows.Count == 0) return;
        var line = plot.Add.Scatter(
            rows.ConvertAll(SizeOf), rows.ConvertAll(row => Math.Log10(time(row).TotalSeconds)), Color.FromHex(color));
        (line.LegendText, line.LinePattern, line.LineWidth) = (name, pattern, 2);
    }
}
