using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Holds the smallest scenario file so far that reproduces the failure, and tests smaller candidates. Each candidate is
/// written as text and parsed again, so a file that cannot be read back is never accepted.
/// </summary>
/// <param name="testbed">The testbed with which candidates are parsed.</param>
internal sealed class Trials(
    Failure failure, RunOptions options, ShrinkBudget budget, ShrinkSearch search, Testbed? testbed)
{
    /// <summary>
    /// How many other seeds are tried. Removing nodes or links shifts the random choices of the rest, so the failure
    /// may recur only with another seed.
    /// </summary>
    private const ulong OtherSeeds = 3;

    private readonly HashSet<string> _tried = new(StringComparer.Ordinal);

    // A bug that multiplies packets can make one run very long. Such a run ends with the time budget, and counts as
    // passed.
    private readonly RunOptions _bounded = options with { IsGivenUp = budget.IsTimeUp };

    private VerbList _verbs = StandardVerbs.All;

    /// <summary>
    /// The smallest number of nodes that a candidate may have. An application may need all of its nodes, and would
    /// fail for an unrelated reason with fewer.
    /// </summary>
    public int LeastNodes { get; init; }

    public Failure Failure => failure;

    public ShrinkSearch Search => search;

    public YamlMapping File { get; private set; } = new(Place: default, Entries: []);

    public ulong Seed { get; private set; }

    /// <summary>
    /// The last run that reproduced the failure, which is the run of <see cref="File"/> with <see cref="Seed"/>.
    /// </summary>
    public RunResult? Run { get; private set; }

    public int Runs { get; private set; }

    public bool IsOver => Runs >= budget.Runs || budget.IsTimeUp();

    /// <summary>Returns true if the file reproduces the failure, and then makes it the starting point.</summary>
    public bool Begin(YamlMapping file, ulong seed, ulong otherSeeds = 0) => Fails(file, seed, otherSeeds, options);

    /// <summary>Returns true if the file reproduces the failure, and then keeps it as the smallest so far.</summary>
    public bool Try(YamlMapping file, bool otherSeedsToo = false)
    {
        if (IsOver || IsHarmful(file) || !_tried.Add(YamlWriter.Write(file))) return false;
        return Fails(file, Seed, otherSeedsToo ? OtherSeeds : 0, _bounded);
    }

    private bool IsHarmful(YamlMapping file) =>
        failure.Kind == FailureKind.Liveness && UnrepairedFaults.IsNewIn(file, File, _verbs);

    private bool Fails(YamlMapping file, ulong seed, ulong otherSeeds, RunOptions how)
    {
        if (ScenarioReader.Read(YamlWriter.Write(file), "candidate", testbed).Value is not { } scenario) return false;
        if (scenario.Cluster.AllNodes.Count < LeastNodes) return false;
        if (Fails(file, scenario, seed, how)) return true;
        for (ulong other = 1; other <= otherSeeds && !IsOver; other++)
            if (other != seed && Fails(file, scenario, other, how))
                return true;
        return false;
    }

    private bool Fails(YamlMapping file, Scenario scenario, ulong seed, RunOptions how)
    {
        var found = SearchedRun.First(search.For(scenario), scenario, seed, how, run =>
        {
            Runs++;
            return failure.IsIn(run);
        });
        if (found is null) return false;
        File = file;
        Seed = seed;
        Run = found;
        _verbs = scenario.Testbed.Verbs;
        budget.Progress?.Invoke(new ShrinkProgress(Runs, scenario.Steps.Count));
        return true;
    }
}
