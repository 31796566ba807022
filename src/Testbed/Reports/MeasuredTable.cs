using System.Text;
using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Formats the metrics of each scenario as a table. Where the previous run measured a different value, that value is
/// shown too.
/// </summary>
internal static class MeasuredTable
{
    public static void Append(RunReport report, StringBuilder page)
    {
        string[] rows = [.. report.Scenarios.SelectMany(FormatRows)];
        if (rows.Length == 0) return;
        page.AppendLine().AppendLine("| scenario | measured | values | p50 | p99 | max |");
        page.AppendLine("|---|---|---|---|---|---|");
        foreach (var row in rows) page.AppendLine(row);
    }

    /// <summary>Formats, for a terminal, the largest value of each time metric and the seed that produced it.</summary>
    public static IEnumerable<string> FormatLongestTimes(ScenarioReport scenario)
    {
        string[] lines =
        [
            .. from metric in scenario.Testbed.Metrics
               let values = scenario.Metrics.Values.Where(each => each.Metric == metric.Name)
               where metric.Unit == MetricUnit.Microseconds && values.Any()
               let worst = values.MaxBy(each => each.Value)
               select $"  {metric.Name,-28}  at most {FormatValue(metric, worst.Value)}, with seed {worst.Seed}",
        ];
        return lines.Length == 0 ? [] : ["Measured", .. lines];
    }

    private static IEnumerable<string> FormatRows(ScenarioReport scenario)
    {
        foreach (var metric in scenario.Testbed.Metrics)
        {
            long[] current = [.. scenario.Metrics.GetSortedValues(metric.Name)];
            if (current.Length == 0) continue;
            long[] previous = [.. scenario.LastMetrics?.GetSortedValues(metric.Name) ?? []];
            string Cell(int percentile) => FormatPercentile(metric, current, previous, percentile);
            yield return $"| {scenario.Name} | {metric.Name} | {HumanFormat.Number(current.Length)} " +
                $"| {Cell(50)} | {Cell(99)} | {Cell(100)} |";
        }
    }

    private static string FormatPercentile(Metric metric, long[] current, long[] previous, int percentile)
    {
        var currentText = FormatValue(metric, LimitJudge.Percentile(current, percentile));
        if (previous.Length == 0) return currentText;
        var previousText = FormatValue(metric, LimitJudge.Percentile(previous, percentile));
        return previousText == currentText ? currentText : $"{currentText} (was {previousText})";
    }

    private static string FormatValue(Metric metric, long value) => metric.Unit == MetricUnit.Microseconds
        ? HumanFormat.Duration(TimeSpan.FromMicroseconds(value))
        : HumanFormat.Number(value);
}
