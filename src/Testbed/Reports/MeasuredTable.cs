using System.Text;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Formats the metrics of each scenario as a table. Where the previous run measured a different value, that value is
/// shown too.
/// </summary>
internal static class MeasuredTable
{
    public static void Append(RunReport report, StringBuilder page)
    {
        string[] rows = [.. report.Scenarios.SelectMany(Rows)];
        if (rows.Length == 0) return;
        page.AppendLine().AppendLine("| scenario | measured | values | p50 | p99 | max |");
        page.AppendLine("|---|---|---|---|---|---|");
        foreach (var row in rows) page.AppendLine(row);
    }

    /// <summary>Formats, for a terminal, the largest value of each time metric and the seed that produced it.</summary>
    public static IEnumerable<string> Times(ScenarioReport scenario)
    {
        string[] lines =
        [
            .. from metric in scenario.Testbed.Metrics
               let values = scenario.Metrics.Values.Where(each => each.Metric == metric.Name)
               where metric.Unit == MetricUnit.Microseconds && values.Any()
               let worst = values.MaxBy(each => each.Value)
               select $"  {metric.Name,-28}  at most {Text(metric, worst.Value)}, with seed {worst.Seed}",
        ];
        return lines.Length == 0 ? [] : ["Measured", .. lines];
    }

    private static IEnumerable<string> Rows(ScenarioReport scenario)
    {
        foreach (var metric in scenario.Testbed.Metrics)
        {
            long[] now = [.. scenario.Metrics.Of(metric.Name)];
            if (now.Length == 0) continue;
            long[] last = [.. scenario.LastMetrics?.Of(metric.Name) ?? []];
            string Cell(int percentile) => Show(metric, now, last, percentile);
            yield return $"| {scenario.Name} | {metric.Name} | {Words.Number(now.Length)} " +
                $"| {Cell(50)} | {Cell(99)} | {Cell(100)} |";
        }
    }

    private static string Show(Metric metric, long[] now, long[] last, int percentile)
    {
        var shown = Text(metric, LimitJudge.Percentile(now, percentile));
        if (last.Length == 0) return shown;
        var before = Text(metric, LimitJudge.Percentile(last, percentile));
        return before == shown ? shown : $"{shown} (was {before})";
    }

    private static string Text(Metric metric, long value) => metric.Unit == MetricUnit.Microseconds
        ? Words.Span(TimeSpan.FromMicroseconds(value))
        : Words.Number(value);
}
