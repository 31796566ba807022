using System.Collections.Concurrent;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>Searches for planted bugs with the seeds of their swarm, and with nothing that knows of them.</summary>
internal static class MuseumHunt
{
    /// <summary>By the name of the swarm. Many bugs show with the same first seeds.</summary>
    private static readonly ConcurrentDictionary<(string Swarm, int Seed), bool> SoundCodeHolds = [];

    /// <summary>What the sound code shows too is another bug.</summary>
    public static bool Shows(PlantedBug bug, int seed)
    {
        var swarm = MuseumSwarm.For(bug);
        return Fails(swarm, seed, bug.Options)
            && SoundCodeHolds.GetOrAdd((swarm.Name, seed), _ => !Fails(swarm, seed, RunOptions.Default));
    }

    /// <summary>The seeds that show the bug, in their order.</summary>
    public static IEnumerable<int> Search(PlantedBug bug) =>
        Enumerable.Range(1, BlindSearch.MostRuns).Where(seed => Shows(bug, seed));

    private static bool Fails(Scenario swarm, int seed, RunOptions options) =>
        Failure.FirstOf(ScenarioRunner.Run(swarm, (ulong)seed, options)) is not null;
}
