namespace Ocf.Tests;

/// <summary>The result of the search for one mutant.</summary>
/// <param name="Runs">The seeds that were tried; the last one showed the mutant if it was found.</param>
/// <param name="BrokenBy">What was broken; empty if the mutant was not found.</param>
/// <param name="Trace">The trace hash of the sound code with that seed.</param>
internal sealed record SwarmRow(string Id, int Runs, string BrokenBy = "", string Trace = "")
{
    public bool IsFound => BrokenBy != "";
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

        Each mutant is one plausible mistake in the source of Core. Any failure counts.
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

    public static IReadOnlyList<SwarmTable> All { get; } = [Mistakes, Fixes, Rules];

    private string FileName => Path.Combine(Program.Root, "reports", $"{Name}.csv");

    public IReadOnlyList<SwarmRow> Read() =>
        [.. Csv.ReadTable(FileName).Select(cells => new SwarmRow(cells[0], int.Parse(cells[2]), cells[3], cells[4]))];

    public SwarmRow? RowOf(SwarmMutant mutant) => Read().FirstOrDefault(row => row.Id == mutant.Id);

    /// <summary>Writes the row at once, so that an interrupted search keeps what it has found.</summary>
    public void Keep(SwarmRow found)
    {
        var rows = Mutants.Join(
            Read().Where(other => other.Id != found.Id).Append(found), mutant => mutant.Id, row => row.Id,
            (mutant, row) => (Mutant: mutant, Row: row)).ToList();
        File.WriteAllLines(
            FileName,
            rows.Select(each => Csv.Line(
                each.Row.Id, each.Mutant.Part, $"{each.Row.Runs}", each.Row.BrokenBy, each.Row.Trace,
                each.Mutant.Story)).Prepend("mutant,part,runs,broken,trace,story"));
        File.WriteAllLines(Path.ChangeExtension(FileName, ".md"), Page(rows));
    }

    private IEnumerable<string> Page(List<(SwarmMutant Mutant, SwarmRow Row)> rows) =>
    [
        Introduction, "",
        $"The search tries [{Path.GetFileName(Swarm)}](../{Swarm})",
        "from seed 1 on. *Runs* is the seed with which the mutant fails and the sound code holds.",
        "Written by `tests/refresh-seeds`.", "",
        $"Found: {rows.Count(each => each.Row.IsFound)} of {rows.Count}.", "",
        "| mutant | part | what is wrong | broken | runs |",
        "|---|---|---|---|--:|",
        .. rows.Select(each =>
            $"| {each.Mutant.Id} | {each.Mutant.Part} | {each.Mutant.Story} "
            + $"| {(each.Row.IsFound ? each.Row.BrokenBy : "*not found*")} | {each.Row.Runs} |"),
    ];
}
