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
        var lost = SwarmTable.All.Sum(table => ids.Length == 0 ? Renew(search, table) : Search(search, table, ids));
        return lost == 0 ? 0 : 1;
    }

    private static int Renew(SwarmSearch search, SwarmTable table)
    {
        var known = SwarmHunt.Mutants.Select(mutant => mutant.Id);
        var found = new List<SwarmRow>();
        foreach (var row in search.FindWithHints(table.Swarm, table.Wanted))
        {
            SwarmSearch.Hints.Keep(row.Id, row.Seed, known);
            found.Add(Shown(row));
        }

        table.WriteReport(found);
        return CountLost(table.Wanted, found);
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
        var lost = wanted.Select(mutant => mutant.Id).Except(found.Select(row => row.Id)).ToList();
        foreach (var id in lost) Console.Error.WriteLine($"swarm: {id} is not found");
        return lost.Count;
    }

    private static string FindRoot([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(here) ?? ".", "..", ".."));
}
