using Ocf.Sim.Coyote;

namespace Ocf.Tests;

/// <summary>Measures how many runs each strategy needs to find each <see cref="ExploredFix"/>.</summary>
internal static class SearchReport
{
    private const int Searches = 5;
    private const int MostRuns = 300;

    /// <summary>More than one search uses, so that no two share a seed.</summary>
    private const ulong SeedsApart = 1000;

    private static readonly (string Title, string Strategy)[] Columns =
    [
        ("random", SearchTrial.Random), ("PCT", SearchTrial.Pct), ("Coyote", nameof(CoyoteScheduler.Portfolio)),
    ];

    private static string Introduction => $"""
        # Runs to the first failure: random, PCT and Coyote

        Each row takes one fix out of Core, and explores a small cluster with a
        [budget of faults](../../docs/test/exploration.md). The scenario names the kinds of fault and their number, and
        nothing of their order, nodes or moments. Written by
        `dotnet run -c Release --project tests/Mutation.Tests -- searches`; the counts depend on no machine.

        | strategy | the faults are chosen by | racing inputs are ordered by |
        |---|---|---|
        | random | the seed: at one transition of 16, or when the cluster is calm | their drawn latencies |
        | PCT | the seed, in the same way | the priorities of `--strategy pct`, depth 3 |
        | Coyote | its portfolio of four schedulers, 100 iterations for each engine | the same schedulers |

        A cell has the median of {Searches} searches, and then each of them. They begin at the seeds 1,
        {SeedsApart + 1} and so on, and are given up after {MostRuns} runs. A failure counts if its invariant fits the
        fix, and the sound code holds in the same search of that seed. So few searches show only large
        differences.
        """;

    public static int Write()
    {
        var world = new MutatedWorld(MutatedCore.Image);
        string[] page =
        [
            Introduction, "",
            $"| fix taken out | scenario | broken | {string.Join(" | ", Columns.Select(column => column.Title))} |",
            $"|---|---|---|{string.Concat(Columns.Select(_ => "---|"))}",
            .. ExploredFix.All.Select(fix => Row(world, fix)),
        ];
        File.WriteAllLines(ReportFiles.Output("searches.md"), page);
        return 0;
    }

    private static string Row(MutatedWorld world, ExploredFix fix)
    {
        var cells = Columns.Select(column => Enumerable.Range(0, Searches)
            .Select(search => fix.Search(world, column.Strategy, (ulong)search * SeedsApart + 1, MostRuns))
            .OrderBy(trial => (trial.Runs, !trial.HasFound)).ToList()).ToList();
        var broken = cells.SelectMany(trials => trials).Where(trial => trial.HasFound).Select(trial => trial.Said)
            .Distinct().Order(StringComparer.Ordinal);
        var row = $"| {fix.Id} | [{fix.Scenario}](../../{fix.File}) | {string.Join(", ", broken)} | "
            + $"{string.Join(" | ", cells.Select(Cell))} |";
        Console.Error.WriteLine(row);
        return row;
    }

    private static string Cell(List<SearchTrial> trials) =>
        $"**{Runs(trials[trials.Count / 2])}** ({string.Join(", ", trials.Select(Runs))})";

    private static string Runs(SearchTrial trial) => trial.HasFound ? $"{trial.Runs}" : $">{trial.Runs}";
}
