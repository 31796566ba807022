namespace Ocf.Tests;

/// <summary>
/// A scenario that shows a rare bug with most seeds. A single seed of a swarm would not do: each change of a protocol
/// gives it another run, and the search for a new one takes hours.
/// </summary>
/// <param name="Id">Of the planted bug or the mutant.</param>
/// <param name="Breaks">The invariant that the bug must break. A claim of the scenario would prove no checker.</param>
/// <param name="File">From the root of the repository.</param>
internal sealed record DirectedScenario(string Id, string Breaks, string File)
{
    public const string Held = "held";

    private static int Seeds => Sweep.IsWhole ? 20 : 5;

    /// <summary>Each function gives <see cref="Held"/>, or what a seed breaks, with spaces between.</summary>
    public void Check(Func<int, string> sound, Func<int, string> faulty)
    {
        var seeds = Enumerable.Range(1, Seeds).ToList();
        foreach (var seed in seeds)
        {
            var said = sound(seed);
            Assert.True(said == Held, $"the sound code fails {File} with seed {seed}: {said}");
        }

        var results = seeds.ConvertAll(seed => faulty(seed));
        var shown = results.Count(said => said == Breaks || said.Split(' ').Contains(Breaks));
        var rate = $"{Id} breaks {Breaks} with {shown} of {Seeds} seeds of {File}";
        TestContext.Current.TestOutputHelper?.WriteLine(rate);
        Assert.True(
            2 * shown > Seeds,
            $"{rate} ({string.Join(", ", results)}): a checker is weaker, the bug is inert, or the scenario misses it");
    }
}
