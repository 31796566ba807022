using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>The tests of the mutants and, with <c>swarm</c> or <c>searches</c>, the search for them.</summary>
internal static class Program
{
    private const string Usage = """
        swarm [--runs N] [ID...], searches for these mutants; without one it renews all hints and writes the reports
          --runs N     give a mutant up after so many runs of the swarm (default: 20000)
        searches, compares random, PCT and Coyote on reverted fixes, and writes artifacts/reports/searches.md
        """;

    public static string Root { get; } = FindRoot();

    public static async Task<int> Main(string[] arguments)
    {
        return arguments switch
        {
            ["swarm", "--runs", var runs, .. var ids] when int.TryParse(runs, out var most) && most > 0 =>
                Hunt(most, ids),
            ["swarm", .. var ids] => Hunt(BlindSearch.MostRuns, ids),
            ["searches"] => SearchReport.Write(),
            _ => await Xunit.Runner.InProc.SystemConsole.ConsoleRunner.Run(arguments).ConfigureAwait(true),
        };
    }

    private static int Hunt(int runs, string[] ids)
    {
        if (ids.Except(SwarmHunt.Mutants.Select(mutant => mutant.Id)).FirstOrDefault() is { } unknown)
        {
            Console.Error.WriteLine($"swarm: no mutant {unknown}\n{Usage}");
            return 64;
        }

        var search = new SwarmSearch(runs);
        var lost = ids.Length == 0 ? Renew(search) : SwarmTable.All.Sum(table => Search(search, table, ids));
        return lost == 0 ? 0 : 1;
    }

    /// <summary>All hints are tried first, because the search for one mutant can take an hour.</summary>
    private static int Renew(SwarmSearch search)
    {
        var hinted = SwarmTable.All
            .Select(table => (table, search.TryHints(table.Swarm, table.Wanted).Select(Shown).ToList())).ToList();
        foreach (var (table, found) in hinted)
        foreach (var mutant in SwarmRow.Missing(table.Wanted, found))
            Console.Error.WriteLine($"swarm: {mutant.Id} needs a new seed");

        var lost = 0;
        foreach (var (table, found) in hinted)
        {
            foreach (var row in search.Find(table.Swarm, SwarmRow.Missing(table.Wanted, found)))
            {
                SwarmSearch.Hints.Keep(row.Id, row.Seed, SwarmHunt.Mutants.Select(mutant => mutant.Id));
                found.Add(Shown(row));
            }

            table.WriteReport(found);
            lost += CountLost(table.Wanted, found);
        }

        return lost;
    }

    private static int Search(SwarmSearch search, SwarmTable table, string[] ids)
    {
        var wanted = table.Mutants.Where(mutant => ids.Contains(mutant.Id)).ToList();
        return CountLost(wanted, [.. search.Find(table.Swarm, wanted).Select(Shown)]);
    }

    private static SwarmRow Shown(SwarmRow row)
    {
        Console.Error.WriteLine($"swarm: {row.Id} breaks {row.BrokenBy} with seed {row.Seed}");
        return row;
    }

    private static int CountLost(IEnumerable<SwarmMutant> wanted, List<SwarmRow> found)
    {
        var lost = SwarmRow.Missing(wanted, found);
        foreach (var mutant in lost) Console.Error.WriteLine($"swarm: {mutant.Id} is not found");
        return lost.Count;
    }

    private static string FindRoot([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(here) ?? ".", "..", ".."));
}
