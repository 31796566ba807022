using System.Collections.Concurrent;

namespace Ocf.Tests;

/// <summary>One row of <c>reports/swarm.csv</c>.</summary>
/// <param name="Runs">The seeds that were tried; the last one showed the mutant if it was found.</param>
/// <param name="BrokenBy">What was broken; empty if the mutant was not found.</param>
internal sealed record SwarmRow(string Id, int Runs, string BrokenBy)
{
    public bool IsFound => BrokenBy != "";
}

/// <summary>How many runs of the swarm each hand-made mutant took.</summary>
internal static class SwarmTable
{
    public const int UsualRuns = 50_000;

    private const string Introduction = """
        # Hand-made mutants against the swarm

        Each mutant is one plausible mistake in the source of Core. It meets one scenario only,
        [the swarm that draws its clusters](../scenarios/hosting/any-cluster-survives-random-faults.yaml), with one
        seed after the other from the first. It is found with the first seed under which it breaks something and the
        sound code breaks nothing. Written by `dotnet run -c Release --project tests/Mutation.Tests -- swarm`.

        """;

    private static readonly Lock Writing = new();

    private static string FileName { get; } = Path.Combine(Program.Root, "reports", "swarm.csv");

    public static IReadOnlyList<SwarmRow> Read() =>
    [
        .. Csv.ReadTable(FileName).Select(cells => new SwarmRow(cells[0], int.Parse(cells[2]), cells[3])),
    ];

    /// <summary>Searches for the named mutants, or goes on with all searches that were given up earlier.</summary>
    public static void Measure(int runs, IReadOnlyCollection<string> ids)
    {
        var core = new MutatedCore(hasHandMade: true).Compile(Program.Root, folder: null);
        var known = Read().ToDictionary(row => row.Id);
        var open = new ConcurrentQueue<SwarmMutant>(SwarmHunt.Mutants.Where(mutant => ids.Count > 0
            ? ids.Contains(mutant.Id)
            : known.GetValueOrDefault(mutant.Id) is not { } row || (!row.IsFound && row.Runs < runs)));
        Parallel.For(0, Environment.ProcessorCount, _ =>
        {
            var hunt = new SwarmHunt(core);
            while (open.TryDequeue(out var mutant))
            {
                var tried = ids.Count > 0 ? 0 : known.GetValueOrDefault(mutant.Id)?.Runs ?? 0;
                var found = hunt.Find(mutant, Enumerable.Range(tried + 1, runs - tried));
                var row = new SwarmRow(mutant.Id, found?.Seed ?? runs, found?.BrokenBy ?? "");
                Console.Error.WriteLine($"swarm: {row}");
                Keep(row);
            }
        });
    }

    private static void Keep(SwarmRow row)
    {
        lock (Writing)
        {
            var rows = Read().Where(other => other.Id != row.Id).Append(row).ToDictionary(each => each.Id);
            var known = SwarmHunt.Mutants.Where(mutant => rows.ContainsKey(mutant.Id)).ToList();
            File.WriteAllLines(
                FileName,
                known.Select(mutant => Csv.Line(
                    mutant.Id, mutant.Part, $"{rows[mutant.Id].Runs}", rows[mutant.Id].BrokenBy, mutant.Story))
                    .Prepend("mutant,part,runs,broken,story"));
            File.WriteAllLines(
                Path.ChangeExtension(FileName, ".md"),
                [.. Introduction.Split('\n'), .. Table([.. known.Select(mutant => (mutant, rows[mutant.Id]))])]);
        }
    }

    private static IEnumerable<string> Table(IReadOnlyList<(SwarmMutant Mutant, SwarmRow Row)> rows) =>
    [
        $"Found: {rows.Count(each => each.Row.IsFound)} of {rows.Count}.", "",
        "| mutant | part | what is wrong | broken | runs |",
        "|---|---|---|---|--:|",
        .. rows.Select(each =>
            $"| {each.Mutant.Id} | {each.Mutant.Part} | {each.Mutant.Story} "
            + $"| {(each.Row.IsFound ? each.Row.BrokenBy : "*not found*")} | {each.Row.Runs} |"),
    ];
}
