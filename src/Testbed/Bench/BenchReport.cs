using static Ocf.Cli.CsvTable;

namespace Ocf.Cli;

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
                $"{row.Nodes,5}  {row.Workload,-9}  {Words.Number(row.EventsPerSecond),11}  " +
                $"{Words.Number(row.VirtualSecondsPerSecond),11}  {Bytes(row),11}  {Words.Number(row.Events),10}  " +
                $"{Words.Span(row.VirtualTime),12}  {Words.Span(row.WallTime),9}{RunsOf(row)}");
    }

    public static void WriteCsv(IEnumerable<BenchRow> rows, TextWriter writer) =>
        CsvTable.Write(Header, rows.Select(CellsOf), writer);

    private static string[] CellsOf(BenchRow row) =>
    [
        Cell(row.Nodes),
        row.Workload,
        Cell(row.Events),
        Cell(row.VirtualTime.TotalSeconds, "F3"),
        Cell(row.WallTime.TotalSeconds, "F3"),
        Cell(row.EventsPerSecond),
        Cell(row.VirtualSecondsPerSecond),
        Bytes(row),
        Cell(row.Runs),
        Cell(row.RunsPerSecond, "F1"),
    ];

    private static string RunsOf(BenchRow row) => row.Runs == 0 ? "" : $"{Words.Number((long)row.RunsPerSecond),8}";

    private static string Bytes(BenchRow row) => Cell(row.BytesPerEvent, "F1");
}
