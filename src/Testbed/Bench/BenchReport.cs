using Ocf.Cli;
using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>The benchmark as a table for people and as CSV for programs.</summary>
internal static class BenchReport
{
    private static readonly string[] Header =
    [
        "nodes", "workload", "events", "virtual_s", "wall_s", "events_per_s", "virtual_s_per_s", "bytes_per_event",
        "runs", "runs_per_s",
    ];

    public static void WriteTable(IEnumerable<BenchRow> rows, TextWriter writer)
    {
        writer.WriteLine(
            "nodes  workload      events/s  virtual s/s  bytes/event      events  virtual time  wall time  runs/s");
        foreach (var row in rows)
            writer.WriteLine(
                $"{row.Nodes,5}  {row.Workload,-9}  {HumanFormat.Number(row.EventsPerSecond),11}  " +
                $"{HumanFormat.Number(row.VirtualSecondsPerSecond),11}  {FormatBytesPerEvent(row),11}  "
                + $"{HumanFormat.Number(row.Events),10}  " +
                $"{HumanFormat.Duration(row.VirtualTime),12}  "
                + $"{HumanFormat.Duration(row.WallTime),9}{FormatRunsPerSecond(row)}");
    }

    public static void WriteCsv(IEnumerable<BenchRow> rows, TextWriter writer) =>
        CsvTable.Write(Header, rows.Select(FormatCsvRow), writer);

    private static string[] FormatCsvRow(BenchRow row) =>
    [
        Cell(row.Nodes),
        row.Workload,
        Cell(row.Events),
        Cell(row.VirtualTime.TotalSeconds, "F3"),
        Cell(row.WallTime.TotalSeconds, "F3"),
        Cell(row.EventsPerSecond),
        Cell(row.VirtualSecondsPerSecond),
        FormatBytesPerEvent(row),
        Cell(row.Runs),
        Cell(row.RunsPerSecond, "F1"),
    ];

    private static string FormatRunsPerSecond(BenchRow row) =>
        row.Runs == 0 ? "" : $"{HumanFormat.Number((long)row.RunsPerSecond),8}";

    private static string FormatBytesPerEvent(BenchRow row) => Cell(row.BytesPerEvent, "F1");
}
