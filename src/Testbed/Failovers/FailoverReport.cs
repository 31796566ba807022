using Ocf.Cli;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the phase durations of failovers as a Markdown summary, and as CSV with a row for each failover.
/// </summary>
internal static class FailoverReport
{
    public static void WritePage(IReadOnlyList<Failover> failovers, TextWriter page)
    {
        var failoverCount = HumanFormat.Count(failovers.Count, "failover");
        page.WriteLine($"""
            # A real failover by phase

            Made by `ocf real failover`: medians and worst cases of {failoverCount}. On three
            real nodes with the default timing the cluster process of the node with the only resource is killed. The
            agent and the power switch take a tenth of a second each.

            ![The phases one after another](failover.png)

            """);
        WriteTable(failovers, page);
    }

    public static void WriteTable(IReadOnlyList<Failover> failovers, TextWriter writer)
    {
        writer.WriteLine("| phase | until | p50 | p99 | max |");
        writer.WriteLine("|---|---|---|---|---|");
        for (var i = 0; i < Failover.Phases.Count; i++)
        {
            var phase = i;
            var (name, end) = Failover.Phases[phase];
            WriteRow(name, end, failovers.Select(each => each.GetDuration(phase)), writer);
        }

        WriteRow("all", end: "", failovers.Select(each => each.Total), writer);
    }

    public static void WriteCsv(IEnumerable<Failover> failovers, TextWriter writer) => CsvTable.Write(
        [.. Failover.Phases.Select(phase => $"{phase.Name}_ms"), "total_ms"], failovers.Select(FormatCsvRow), writer);

    private static string[] FormatCsvRow(Failover failover) =>
        [.. Failover.Phases.Select((_, phase) => FormatMilliseconds(failover.GetDuration(phase))),
            FormatMilliseconds(failover.Total)];

    private static void WriteRow(string name, string end, IEnumerable<TimeSpan> spans, TextWriter writer)
    {
        long[] sorted = [.. spans.Select(span => span.Ticks).Order()];
        string FormatPercentile(int percentile) =>
            HumanFormat.Duration(new TimeSpan(LimitJudge.Percentile(sorted, percentile)));
        writer.WriteLine(
            $"| {name} | {end} | {FormatPercentile(50)} | {FormatPercentile(99)} | {FormatPercentile(100)} |");
    }

    private static string FormatMilliseconds(TimeSpan span) => CsvTable.Cell(span.TotalMilliseconds, "F0");
}
