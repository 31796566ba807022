using System.Globalization;
using CsvHelper;

namespace Ocf.Cli;

/// <summary>The matrix as CSV for programs, and what it missed for the person who waits for it.</summary>
internal static class GrayReport
{
    private static readonly string[] Header =
    [
        "sick", "role", "nodes", "runs", "failover_p50_s", "failover_p99_s", "failover_max_s", "quiet_p99_s", "bound_s",
        "views_max", "well_fenced_runs", "broken", "holds", "worst_seed",
    ];

    /// <summary>Each cell that does not hold, why, and the commands that show its worst run.</summary>
    public static void WriteMisses(IReadOnlyList<GrayRow> rows, TextWriter writer)
    {
        foreach (var row in rows.Where(row => !row.Holds))
        {
            var run = new CommandText("sim run", $"cells/{row.Cell.Name}.yaml").RepeatSeed(row.WorstSeed);
            writer.WriteLine($"{row.Cell.Name}: {row.WhyNot}");
            writer.WriteLine($"  {CommandText.Program} sim matrix --only {row.Cell.Name} --write cells && {run}");
        }

        writer.WriteLine($"{rows.Count(row => row.Holds)} of {Words.Count(rows.Count, "cell")} hold");
    }

    public static void WriteCsv(IEnumerable<GrayRow> rows, TextWriter writer)
    {
        using var csv = CsvWriter.Create(writer, new CsvWriterOptions { NewLine = "\n" }, leaveOpen: true);
        csv.WriteHeader(Header);
        foreach (var row in rows)
            csv.WriteRecord(
            [
                row.Cell.Way.Name,
                row.Cell.Role,
                Text(row.Cell.Nodes),
                Text(row.Runs.Count),
                Seconds(row.Failover(50)),
                Seconds(row.Failover(99)),
                Seconds(row.Failover(100)),
                Seconds(row.Quiet),
                Seconds(row.Bound),
                Text(row.MostViews),
                Text(row.HealthyFenced),
                row.Broken,
                row.Holds ? "yes" : "no",
                Text(row.WorstSeed),
            ]);
    }

    private static string Seconds(TimeSpan span) => Text(span.TotalSeconds, "F3");

    private static string Text<T>(T value, string? format = null)
        where T : IFormattable => value.ToString(format, CultureInfo.InvariantCulture);
}
