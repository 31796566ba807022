namespace Ocf.Tests;

/// <summary>The seed with which a search from seed 1 has found a planted bug or a mutant.</summary>
/// <param name="Trace">The trace hash of the sound code with that seed.</param>
internal sealed record StoredSeed(string Id, int Seed, string Trace)
{
    public const int MostRuns = 20_000;

    /// <summary>A bug that was found within so many runs is cheap to find again.</summary>
    private const int FewRuns = 30;

    /// <summary>
    /// The seed must show its bug as long as its run is the same. A change of a protocol or a swarm makes it stale.
    /// A common bug is then searched for at once; a rare one could take minutes, and waits for a refresh.
    /// </summary>
    public void Check(Func<int, bool> shows, Func<int, string> traceOf)
    {
        if (shows(Seed)) return;
        Assert.False(
            traceOf(Seed) == Trace,
            $"seed {Seed} makes the same run as before but no longer shows {Id}; "
            + "if no checker was weakened, run tests/refresh-seeds");
        TestContext.Current.TestOutputHelper?.WriteLine($"stale seed of {Id}: run tests/refresh-seeds");
        if (Seed <= FewRuns)
            Assert.True(Enumerable.Range(1, MostRuns).Any(shows), $"none of {MostRuns} seeds shows {Id}");
    }
}
