using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>The tests of the mutants and, with <c>swarm</c>, the search for them.</summary>
internal static class Program
{
    private const string Usage = """
        swarm [--runs N] [ID...], mutants made by hand; without one all that are new or have a stale seed
          --runs N     give a mutant up after so many runs of the swarm (default: 20000)
        """;

    public static string Root { get; } = FindRoot();

    public static async Task<int> Main(string[] arguments)
    {
        return arguments switch
        {
            ["swarm", "--runs", var runs, .. var ids] when int.TryParse(runs, out var most) && most > 0 =>
                Hunt(most, ids),
            ["swarm", .. var ids] => Hunt(StoredSeed.MostRuns, ids),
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

        return new SwarmSearch(runs).Run(ids) ? 0 : 1;
    }

    private static string FindRoot([CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(Path.GetDirectoryName(here) ?? ".", "..", ".."));
}
