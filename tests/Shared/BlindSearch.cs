namespace Ocf.Tests;

/// <summary>How many seeds of its swarm, from the first, may pass before one shows a bug.</summary>
internal static class BlindSearch
{
    /// <summary>For each bug, before a release.</summary>
    public const int MostRuns = 20_000;

    /// <summary>For a common bug, in each build. By chance they all but never miss what one seed in 20 shows.</summary>
    private const int FewRuns = 300;

    public static void AssertCommon(string id, Func<int, bool> shows)
    {
        var seed = Enumerable.Range(1, FewRuns).FirstOrDefault(shows);
        Assert.True(
            seed > 0,
            $"none of {FewRuns} seeds shows {id}: a checker is weaker, the bug is inert, "
            + "or it is rare and needs a row in DirectedScenarios");
        TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed} shows {id}");
    }
}
