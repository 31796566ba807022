using System.Collections.Concurrent;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>A directed scenario knows its bug. That the swarm finds the bug blindly takes a search.</summary>
[Slow]
public sealed class RareBugsTests
{
    private static readonly SeedHints Hints = new(Path.Combine(MuseumSwarm.Root, "tests/Sim.Tests/Museum/hints.txt"));

    private static IEnumerable<string> Ids => DirectedScenarios.All.Select(scenario => scenario.Id);

    [Fact, ReleaseOnly]
    public void The_blind_swarm_finds_each() => AssertFound((_, _) => { });

    /// <summary>For <c>tests/refresh-seeds</c>.</summary>
    [Fact(Explicit = true), Trait("run", "on-request")]
    public void Renew_the_hints() => AssertFound((id, seed) => Hints.Keep(id, seed, Ids));

    private static void AssertFound(Action<string, int> onFound)
    {
        var lost = new ConcurrentQueue<string>();
        var ids = Partitioner.Create(Ids, EnumerablePartitionerOptions.NoBuffering);
        Parallel.ForEach(ids, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount }, id =>
        {
            var bug = MuseumTests.Named(id);
            var seed = Hints.Of(id) is { } hint && MuseumHunt.Shows(bug, hint)
                ? hint
                : MuseumHunt.Search(bug).FirstOrDefault();
            if (seed == 0) lost.Enqueue(id);
            else onFound(id, seed);
        });
        Assert.True(lost.IsEmpty, $"none of {BlindSearch.MostRuns} seeds shows {string.Join(", ", lost)}");
    }
}
