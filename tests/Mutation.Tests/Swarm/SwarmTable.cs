namespace Ocf.Tests;

/// <summary>A find: with this seed of its swarm the mutant fails, and the sound code holds.</summary>
internal sealed record SwarmRow(string Id, int Seed, string BrokenBy)
{
    public static List<SwarmMutant> Missing(IEnumerable<SwarmMutant> wanted, IEnumerable<SwarmRow> found) =>
        [.. wanted.ExceptBy(found.Select(row => row.Id), mutant => mutant.Id)];
}

/// <summary>Hand-made mutants that meet one swarm, and the report of the runs that each took.</summary>
/// <param name="Name">Of the report.</param>
internal sealed record SwarmTable(string Name, string Swarm, IReadOnlyList<SwarmMutant> Mutants, string Introduction)
{
    public static SwarmTable Mistakes { get; } = new(
        "swarm", "scenarios/hosting/any-cluster-survives-random-faults.yaml",
        [.. NodeMutants.All, .. ResourceMutants.All],
        """
        # Hand-made mutants against the swarm

        Each mutant is one plausible mistake in the source of Core. Any failure counts. Those that are not found have
        escaped 1,000 runs, and only `Mutation.Tests swarm ID` searches for them again.
        """);

    public static SwarmTable Fixes { get; } = new(
        "reverted-fixes", "scenarios/everything.yaml", RevertedFixes.All,
        """
        # Reverted fixes against the swarm over all features

        Each mutant takes the fix of a real fault, or a part of that fix, out of the source of Core. Only the failure
        of an invariant that fits the fault counts. A seed that lacks the features for the fault is counted, not run.
        """);

    public static SwarmTable Rules { get; } = new(
        "quorum-mutants", "scenarios/everything.yaml", [.. QuorumMutants.All, .. ScopeMutants.All],
        """
        # Mistakes in the quorum rules against the swarm over all features

        Only a broken safety invariant counts. A seed that lacks the rule is counted, not run.
        """);

    public static SwarmTable Identity { get; } = new(
        "identity-mutants", "scenarios/everything.yaml", IdentityFixes.All,
        """
        # Rules of identity and proof against the swarm over all features

        Each mutant takes out one rule about watchdogs, histories, new disks or witnesses. Only the failure of an
        invariant that fits the fault counts. A seed that lacks the events for the fault is counted, not run.
        """);

    public static SwarmTable Constraints { get; } = new(
        "constraint-mutants", "scenarios/everything.yaml", ConstraintFixes.All,
        """
        # Rules of order, roles and renames against the swarm over all features

        Only the failure of an invariant that fits the fault counts. A seed that lacks the events for the fault is
        counted, not run.
        """);

    public static IReadOnlyList<SwarmTable> All { get; } = [Mistakes, Fixes, Rules, Identity, Constraints];

    /// <summary>Those that the swarm must find.</summary>
    public IReadOnlyList<SwarmMutant> Wanted => [.. Mutants.Where(mutant => !mutant.Escapes)];

    public static SwarmTable Of(SwarmMutant mutant) => All.Single(table => table.Mutants.Contains(mutant));

    public void WriteReport(IReadOnlyList<SwarmRow> found) =>
        File.WriteAllLines(ReportFiles.Output($"{Name}.md"), Page(found));

    private IEnumerable<string> Page(IReadOnlyList<SwarmRow> found) =>
    [
        Introduction, "",
        $"The search tries [{Path.GetFileName(Swarm)}](../../{Swarm})",
        "from seed 1 on. *Runs* is a seed with which the mutant fails and the sound code holds, so the search takes at",
        "most that many. Written by `tests/refresh-seeds`.", "",
        $"Found: {found.Count} of {Mutants.Count}.", "",
        "| mutant | part | what is wrong | broken | runs |",
        "|---|---|---|---|--:|",
        .. from mutant in Mutants
           let row = found.FirstOrDefault(each => each.Id == mutant.Id)
           select $"| {mutant.Id} | {mutant.Part} | {mutant.Story} | {row?.BrokenBy ?? "*not found*"} | {row?.Seed} |",
    ];
}
