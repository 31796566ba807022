using System.Runtime.CompilerServices;

namespace Ocf.Tests;

/// <summary>The tests of the mutation tool and, with <c>mutate</c>, the tool itself.</summary>
internal static class Program
{
    private const string Usage = """
        mutate [--sample N] [--again] [FOLDER...], folders of src/Core such as Nodes/Quorum
          --sample N   try N of the mutants, the first of a fixed shuffle
          --again      try those that survived before against the scenarios that are new since
          no folder    only write reports/mutation.md from reports/mutation.csv
        swarm [--runs N] [ID...], mutants made by hand; without one all that are new or have a stale seed
          --runs N     give a mutant up after so many runs of the swarm (default: 20000)
        """;

    public static string Root { get; } = FindRoot();

    public static async Task<int> Main(string[] arguments)
    {
        return arguments switch
        {
            ["mutate", .. var rest] => Mutate(rest),
            ["swarm", "--runs", var runs, .. var ids] when int.TryParse(runs, out var most) && most > 0 =>
                Hunt(most, ids),
            ["swarm", .. var ids] => Hunt(StoredSeed.MostRuns, ids),
            _ => await Xunit.Runner.InProc.SystemConsole.ConsoleRunner.Run(arguments).ConfigureAwait(true),
        };
    }

    private static int Mutate(string[] arguments)
    {
        var folders = new List<string>();
        var sample = int.MaxValue;
        var again = false;
        for (var i = 0; i < arguments.Length; i++)
        {
            var next = i + 1 < arguments.Length ? arguments[i + 1] : "";
            if (arguments[i] == "--again") again = true;
            else if (arguments[i] == "--sample" && int.TryParse(next, out sample)) i++;
            else if (Directory.Exists(Path.Combine(Root, "src/Core", arguments[i]))) folders.Add(arguments[i]);
            else
            {
                Console.Error.WriteLine($"mutate: no folder src/Core/{arguments[i]}\n{Usage}");
                return 64;
            }
        }

        if (folders.Count == 0) MutationTable.Read(Root).Write();
        foreach (var folder in folders) new MutationRun(Root, folder, sample, again).Run();
        return 0;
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
