using System.Globalization;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// Writes the gray failure matrix as a Markdown page. A cell of the matrix is one combination of a kind of degradation,
/// a cluster size and the degraded node's role, and a <see cref="GrayRow"/> holds that cell's results. The page shows
/// first which cells meet their bounds, and then all figures.
/// </summary>
internal static class GrayPage
{
    public static void Write(IReadOnlyList<GrayRow> rows, TextWriter page)
    {
        var summary = $"{rows.Count(row => row.MeetsBounds)} of {rows.Count} cells hold";
        var maxViews = GrayCell.MaxViewsWithMajority;
        page.WriteLine($"""
            # A node is degraded while another one dies

            Made by `ocf sim matrix`. For 90 seconds a node is degraded in one way, and it boots again whenever it is
            fenced. After 30 seconds another node dies, with the only resource. {summary}, with
            {rows[0].Runs.Count} seeds each. A cell holds if

            - the p99 of the failover is at most one second above that of a cluster without a degraded node, where the
              healthy nodes are a majority. Among three nodes they are not and may need the degraded node. There it is
              at most 90 s, half a minute after that node is healthy again,
            - at most {maxViews} views of two or more members are installed in a run: six a minute while
              the node is degraded, and three for the start, the death of a node and the return of the degraded
              one. In a cluster of three there may be {GrayCell.MaxViewsWithoutMajority}, and
            - no healthy node is fenced and no invariant is broken.

            ## The p99 of the failover

            Bold where a cell does not hold.

            """);
        WriteOverview(rows, page);
        page.WriteLine();
        page.WriteLine("""
            ## All figures

            `ocf sim matrix --write cells` writes each cell as a scenario. `ocf sim run cells/NAME.yaml --seed N` shows
            its worst run.

            | cell | worst seed | failover p50 | p99 | max | p99 above quiet | views | healthy node fenced | misses |
            |---|---|---|---|---|---|---|---|---|
            """);
        foreach (var row in rows)
        {
            var p99 = row.GetFailoverPercentile(99);
            page.WriteLine(
                $"| {row.Cell.Name} | {row.WorstSeed} | {FormatSeconds(row.GetFailoverPercentile(50))} | "
                + $"{FormatSeconds(p99)} "
                + $"| {FormatSeconds(row.GetFailoverPercentile(100))} | "
                + $"{FormatSeconds(p99 - row.Baseline)} | {row.MaxViewCount} "
                + $"| {HumanFormat.Count(row.HealthyFencedRuns, "run")} | {row.MissedRequirements} |");
        }
    }

    /// <summary>
    /// Writes a table with a row for each kind of degradation, and a column for each cluster size and role.
    /// </summary>
    private static void WriteOverview(IReadOnlyList<GrayRow> rows, TextWriter page)
    {
        var columns = rows.Select(row => (row.Cell.Nodes, row.Cell.Role)).Distinct().ToArray();
        page.WriteLine($"| degraded | {string.Join(" | ", columns.Select(each => $"{each.Role} of {each.Nodes}"))} |");
        page.WriteLine($"|---|{string.Concat(columns.Select(_ => "---|"))}");
        foreach (var degradation in rows.GroupBy(row => row.Cell.Degradation.Name))
        {
            var cells =
                columns.Select(each => degradation.FirstOrDefault(row => (row.Cell.Nodes, row.Cell.Role) == each));
            page.WriteLine($"| {degradation.Key} | {string.Join(" | ", cells.Select(FormatOverviewCell))} |");
        }
    }

    private static string FormatOverviewCell(GrayRow? row)
    {
        if (row is null) return "";
        var failover = FormatSeconds(row.GetFailoverPercentile(99));
        return row.MeetsBounds ? failover : $"**{failover}**";
    }

    private static string FormatSeconds(TimeSpan span) =>
        span.TotalSeconds.ToString("F1", CultureInfo.InvariantCulture) + " s";
}
