using System.Collections.Concurrent;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>The seed that shows each planted bug. <c>tests/refresh-seeds</c> writes them.</summary>
public sealed class MuseumSeeds
{
    private static readonly string FileName = Path.Combine(MuseumSwarm.Root, "tests/Sim.Tests/Museum/seeds.csv");

    [Fact(Explicit = true), Trait("run", "on-request")]
    public void Refresh()
    {
        var (seeds, lost) = (new ConcurrentDictionary<string, StoredSeed>(Read()), new ConcurrentQueue<string>());
        var bugs = Partitioner.Create(MuseumTests.Bugs, EnumerablePartitionerOptions.NoBuffering);
        Parallel.ForEach(bugs, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, bug =>
        {
            var seed = Search(bug).FirstOrDefault();
            if (seed == 0) lost.Enqueue(bug.Id);
            else seeds[bug.Id] = new StoredSeed(bug.Id, seed, TraceOf(bug, seed));
            Write(seeds);
        });
        Assert.True(lost.IsEmpty, $"none of {StoredSeed.MostRuns} seeds shows {string.Join(", ", lost)}");
    }

    /// <summary>After each bug, so that a search which is interrupted keeps what it has found.</summary>
    private static void Write(ConcurrentDictionary<string, StoredSeed> seeds)
    {
        lock (seeds)
        {
            var rows = MuseumTests.Bugs.Join(
                seeds.Values, bug => bug.Id, row => row.Id, (_, row) => $"{row.Id},{row.Seed},{row.Trace}");
            File.WriteAllLines(FileName + ".new", rows.Prepend("bug,seed,trace"));
            File.Move(FileName + ".new", FileName, overwrite: true);
        }
    }

    internal static Dictionary<string, StoredSeed> Read() => File.ReadLines(FileName).Skip(1)
        .Select(line => line.Split(','))
        .ToDictionary(cells => cells[0], cells => new StoredSeed(cells[0], int.Parse(cells[1]), cells[2]));

    /// <summary>The seeds that show the bug, the stored one first.</summary>
    internal static IEnumerable<int> Search(PlantedBug bug) => Enumerable.Range(1, StoredSeed.MostRuns)
        .Prepend(Read().GetValueOrDefault(bug.Id)?.Seed ?? 1).Distinct().Where(seed => Shows(bug, seed));

    /// <summary>What the sound code shows too is another bug.</summary>
    internal static bool Shows(PlantedBug bug, int seed) =>
        Failure.FirstOf(ScenarioRunner.Run(MuseumSwarm.For(bug), (ulong)seed, bug.Options)) is not null
        && Failure.FirstOf(ScenarioRunner.Run(MuseumSwarm.For(bug), (ulong)seed)) is null;

    internal static string TraceOf(PlantedBug bug, int seed) =>
        $"{ScenarioRunner.Run(MuseumSwarm.For(bug), (ulong)seed).TraceHash:x16}";
}
