using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Holds the smallest scenario file so far that reproduces the failure, and tests smaller candidates. Each candidate is
/// written as text and parsed again, so a file that cannot be read back is never accepted.
/// </summary>
/// <param name="testbed">The testbed with which candidates are parsed.</param>
internal sealed class CandidateTester(
    Failure failure, RunOptions options, ShrinkBudget budget, ShrinkSearch search, Testbed? testbed)
{
    /// <summary>
    /// How many other seeds are tried. Removing nodes or links shifts the random choices of the rest, so the failure
    /// may recur only with another seed.
    /// </summary>
    private const ulong MaxOtherSeeds = 3;

    private readonly HashSet<string> _triedTexts = new(StringComparer.Ordinal);

    // A bug that multiplies packets can make one run very long. Such a run is cut off when the time budget ends, and
    // counts as not reproducing the failure.
    private readonly RunOptions _timeLimitedOptions = options with { IsGivenUp = budget.IsTimeUp };

    private VerbList _verbs = StandardVerbs.All;

    /// <summary>
    /// The smallest number of nodes that a candidate may have. An application may need all of its nodes, and would
    /// fail for an unrelated reason with fewer.
    /// </summary>
    public int MinNodes { get; init; }

    public Failure Failure => failure;

    public ShrinkSearch Search => search;

    public YamlMapping SmallestFile { get; private set; } = new(Place: default, Entries: []);

    public ulong Seed { get; private set; }

    /// <summary>
    /// The last run that reproduced the failure, which is the run of <see cref="SmallestFile"/> with
    /// <see cref="Seed"/>.
    /// </summary>
    public RunResult? FailingRun { get; private set; }

    public int RunCount { get; private set; }

    public bool IsBudgetExhausted => RunCount >= budget.Runs || budget.IsTimeUp();

    /// <summary>Returns true if the file reproduces the failure, and then makes it the starting point.</summary>
    public bool TryStartFrom(YamlMapping file, ulong seed, ulong otherSeedCount = 0) =>
        AcceptIfReproduces(file, seed, otherSeedCount, options);

    /// <summary>Returns true if the file reproduces the failure, and then keeps it as the smallest so far.</summary>
    public bool TryCandidate(YamlMapping file, bool otherSeedsToo = false)
    {
        if (IsBudgetExhausted || AddsUnrepairedFault(file)) return false;
        var isNewCandidate = _triedTexts.Add(YamlWriter.Write(file));
        if (!isNewCandidate) return false;
        return AcceptIfReproduces(file, Seed, otherSeedsToo ? MaxOtherSeeds : 0, _timeLimitedOptions);
    }

    /// <summary>
    /// Whether the candidate has lost a step that repairs a fault. It would then fail to converge for a trivial reason.
    /// </summary>
    private bool AddsUnrepairedFault(YamlMapping file) =>
        failure.Kind == FailureKind.Liveness && UnrepairedFaults.HasMoreThan(file, SmallestFile, _verbs);

    private bool AcceptIfReproduces(YamlMapping file, ulong seed, ulong otherSeedCount, RunOptions runOptions)
    {
        if (ScenarioReader.Read(YamlWriter.Write(file), "candidate", testbed).Value is not { } scenario) return false;
        if (scenario.Cluster.AllNodes.Count < MinNodes) return false;
        if (AcceptIfReproduces(file, scenario, seed, runOptions)) return true;

        for (ulong otherSeed = 1; otherSeed <= otherSeedCount && !IsBudgetExhausted; otherSeed++)
            if (otherSeed != seed && AcceptIfReproduces(file, scenario, otherSeed, runOptions))
                return true;
        return false;
    }

    /// <summary>Runs the parsed file with one seed, and keeps it as the smallest if the failure occurs.</summary>
    private bool AcceptIfReproduces(YamlMapping file, Scenario scenario, ulong seed, RunOptions runOptions)
    {
        var failingRun = SearchRunner.FindFirstRun(search.For(scenario), scenario, seed, runOptions, run =>
        {
            RunCount++;
            return failure.IsIn(run);
        });
        if (failingRun is null) return false;
        SmallestFile = file;
        Seed = seed;
        FailingRun = failingRun;
        _verbs = scenario.Testbed.Verbs;
        budget.Progress?.Invoke(new ShrinkProgress(RunCount, scenario.Steps.Count));
        return true;
    }
}
