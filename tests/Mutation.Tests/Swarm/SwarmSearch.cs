namespace Ocf.Tests;

/// <summary>The long search. All mutants share the sound run of each seed.</summary>
internal sealed class SwarmSearch(int runs)
{
    /// <summary>The seeds that the processors share before their results are put in order.</summary>
    private const int Batch = 20;

    private readonly SwarmHunt[] _hunts =
        [.. Enumerable.Range(0, Environment.ProcessorCount).Select(_ => new SwarmHunt(MutatedCore.Image))];

    public static SeedHints Hints { get; } = new(Path.Combine(Program.Root, "tests/Mutation.Tests/Swarm/hints.txt"));

    /// <summary>Tries the hint of each mutant, and searches for those that it does not show.</summary>
    public IEnumerable<SwarmRow> FindWithHints(string swarm, IReadOnlyList<SwarmMutant> mutants)
    {
        var hinted = TryHints(swarm, mutants).ToList();
        return hinted.Concat(Find(swarm, SwarmRow.Missing(mutants, hinted)));
    }

    /// <summary>Those mutants that their hints still show.</summary>
    public IEnumerable<SwarmRow> TryHints(string swarm, IEnumerable<SwarmMutant> mutants)
    {
        foreach (var hinted in mutants.GroupBy(mutant => Hints.Of(mutant.Id)))
        {
            if (hinted.Key is not { } seed || seed > runs) continue;
            foreach (var row in _hunts[0].Try(swarm, seed, hinted)) yield return row;
        }
    }

    /// <summary>Gives the first seed of each mutant as soon as it is known.</summary>
    public IEnumerable<SwarmRow> Find(string swarm, IEnumerable<SwarmMutant> mutants)
    {
        var open = mutants.ToList();
        for (var tried = 0; tried < runs && open.Count > 0; tried += Batch)
        {
            foreach (var row in TryBatch(swarm, tried, open).DistinctBy(row => row.Id))
            {
                open.RemoveAll(mutant => mutant.Id == row.Id);
                yield return row;
            }
        }
    }

    private IEnumerable<SwarmRow> TryBatch(string swarm, int tried, List<SwarmMutant> open)
    {
        var (found, last) = (new IReadOnlyList<SwarmRow>[Math.Min(Batch, runs - tried)], -1);
        Parallel.ForEach(_hunts, hunt =>
        {
            while (Interlocked.Increment(ref last) is var next && next < found.Length)
                found[next] = hunt.Try(swarm, tried + next + 1, open);
        });
        return found.SelectMany(rows => rows);
    }
}
