namespace Ocf.Tests;

/// <summary>The long search, which writes the reports. All mutants share the sound run of each seed.</summary>
internal sealed class SwarmSearch(int runs)
{
    /// <summary>The seeds that the processors share before their results are put in order.</summary>
    private const int Batch = 20;

    private readonly SwarmHunt[] _hunts =
        [.. Enumerable.Range(0, Environment.ProcessorCount).Select(_ => new SwarmHunt(MutatedCore.Image))];

    /// <summary>Searches for the named mutants; without a name for those that are new or have a stale seed.</summary>
    /// <returns>Whether all of them were found.</returns>
    public bool Run(string[] ids)
    {
        var areFound = true;
        foreach (var table in SwarmTable.All)
            areFound &= Search(
                table, [.. table.Mutants.Where(each => ids.Length > 0 ? ids.Contains(each.Id) : !Renew(table, each))]);
        return areFound;
    }

    /// <summary>Keeps a seed that still shows its mutant. A search that was given up is not repeated.</summary>
    private bool Renew(SwarmTable table, SwarmMutant mutant)
    {
        if (table.RowOf(mutant) is not { } row) return false;
        if (!row.IsFound) return true;
        if (_hunts[0].Try(table.Swarm, row.Runs, [mutant]) is not [var found]) return false;
        table.Keep(found);
        return true;
    }

    private bool Search(SwarmTable table, List<SwarmMutant> open)
    {
        for (var tried = 0; tried < runs && open.Count > 0; tried += Batch)
        {
            foreach (var row in TryBatch(table.Swarm, tried, open).DistinctBy(row => row.Id))
            {
                Console.Error.WriteLine($"swarm: {row.Id} breaks {row.BrokenBy} with seed {row.Runs}");
                open.RemoveAll(mutant => mutant.Id == row.Id);
                table.Keep(row);
            }
        }

        foreach (var mutant in open)
        {
            Console.Error.WriteLine($"swarm: {mutant.Id} is not found in {runs} runs");
            table.Keep(new SwarmRow(mutant.Id, runs));
        }

        return open.Count == 0;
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
