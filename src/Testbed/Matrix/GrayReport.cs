using Ocf.Cli;
using static Ocf.TestbedCli.CsvTable;

namespace Ocf.TestbedCli;

/// <summary>
/// Reports the results of <c>ocf sim matrix</c>, the gray failure matrix. It measures the failover of a dead node while
/// another node is degraded. A cell of the matrix is one kind of degradation, in one role and one cluster size. Each
/// <see cref="GrayRow"/> sums up the runs of one cell, which has bounds on its failover time and its number of views.
/// </summary>
internal static class GrayReport
{
    // "sick" is the kind of degradation, "quiet" is the baseline without a degraded node, "well_fenced_runs" counts the
    // runs that fenced a healthy node, and "broken" lists the violated invariants.
    private static readonly string[] Header =
    [
        "sick", "role", "nodes", "runs", "failover_p50_s", "failover_p99_s", "failover_max_s", "quiet_p99_s", "bound_s",
        "views_max", "well_fenced_runs", "broken", "holds", "worst_seed",
    ];

    /// <summary>
    /// Prints each cell that missed its bounds, with the reason and the commands that reproduce its worst run.
    /// </summary>
    public static void WriteMisses(IReadOnlyList<GrayRow> rows, TextWriter writer)
    {
        foreach (var row in rows.Where(row => !row.MeetsBounds))
        {
            var runCommand = new CommandText("sim run", $"cells/{row.Cell.Name}.yaml").FormatForSeed(row.WorstSeed);
            writer.WriteLine($"{row.Cell.Name}: {row.MissedRequirements}");
            writer.WriteLine(
                $"  {CommandText.Program} sim matrix --only {row.Cell.Name} --write cells && {runCommand}");
        }

        writer.WriteLine($"{rows.Count(row => row.MeetsBounds)} of {HumanFormat.Count(rows.Count, "cell")} hold");
    }

    public static void WriteCsv(IEnumerable<GrayRow> rows, TextWriter writer) =>
        CsvTable.Write(Header, rows.Select(FormatCsvRow), writer);

    // The calls to Cell(...) format a number for CSV. They are unrelated to row.Cell, the cell of the matrix.
    private static string[] FormatCsvRow(GrayRow row) =>
    [
        row.Cell.Degradation.Name,
        row.Cell.Role,
        Cell(row.Cell.Nodes),
        Cell(row.Runs.Count),
        FormatSeconds(row.GetFailoverPercentile(50)),
        FormatSeconds(row.GetFailoverPercentile(99)),
        FormatSeconds(row.GetFailoverPercentile(100)),
        FormatSeconds(row.Baseline),
        FormatSeconds(row.FailoverBound),
        Cell(row.MaxViewCount),
        Cell(row.HealthyFencedRuns),
        row.BrokenInvariants,
        row.MeetsBounds ? "yes" : "no",
        Cell(row.WorstSeed),
    ];

    private static string FormatSeconds(TimeSpan span) => Cell(span.TotalSeconds, "F3");
}
