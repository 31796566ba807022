namespace Ocf.Tests;

/// <summary>A fix that is taken out, and a scenario whose budget of faults can show that.</summary>
/// <param name="Id">Of a mutant in <see cref="IdentityFixes"/>.</param>
/// <param name="Scenario">The name of a file in <c>scenarios/exploration</c>.</param>
internal sealed record ExploredFix(string Id, string Scenario)
{
    /// <summary>Many times what a run of the sound code takes.</summary>
    private const long MostSteps = 50_000_000;

    private const int Sound = -1;

    public static IReadOnlyList<ExploredFix> All { get; } =
    [
        new("empty-stores-found-a-cluster", "three-nodes-lose-disks"),
        new("a-low-incarnation-is-ignored", "three-nodes-lose-disks"),
        new("a-survivor-that-is-behind-starts", "a-pair-misses-a-command"),
        new("recoveries-are-ordered-by-number", "three-nodes-are-recovered"),
    ];

    public string File => $"scenarios/exploration/{Scenario}.yaml";

    /// <summary>Searches without the fix. Throws if a failure is not the mutant's.</summary>
    public SearchTrial Search(MutatedWorld world, string strategy, ulong firstSeed, int mostRuns)
    {
        var (mutant, path) = (SwarmHunt.Named(Id), Path.Combine(Program.Root, File));
        var trial = world.Search(SwarmHunt.Mutants.IndexOf(mutant), MostSteps, path, strategy, firstSeed, mostRuns);
        if (!trial.HasFound) return trial;
        var sound = world.Search(Sound, MostSteps, path, strategy, trial.Seed, trial.RunsOfSeed);
        if (!sound.HasFound && mutant.IsShownBy(trial.Said)) return trial;
        throw new InvalidOperationException(
            $"{File}, {strategy}, seed {trial.Seed}: {Id} gives '{trial.Said}', the sound code '{sound.Said}'");
    }
}
