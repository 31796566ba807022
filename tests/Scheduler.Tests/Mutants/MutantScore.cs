namespace Ocf.Tests;

/// <summary>Mutates known cases, and compares places, actions and order with those of <c>crm_simulate</c>.</summary>
internal sealed class MutantScore
{
    /// <summary><c>crm_simulate</c> needs up to several seconds for a larger case.</summary>
    private const int LargestBytes = 100_000;

    /// <summary>Mutants have <see cref="Variations"/> from this seed on. Earlier seeds keep theirs.</summary>
    private const int FirstVariedSeed = 200_001;

    private static readonly string[] Stressed =
        ["Remote", "Remote", "Guest", "Containers", "Unfencing", "Failures", "Promotable", "Promotable", "Own", "Own"];

    private readonly List<(string Feature, string Path)> _cases;

    public MutantScore(string suite) => _cases =
    [
        .. from each in SuiteScore.Groups(suite)
           let path = Path.Combine(suite, "cases", each.Name + ".xml")
           where new FileInfo(path).Length <= LargestBytes && each.Arguments == ""
           select (SuiteReport.FeatureOf(each.Group), path),
        .. OwnCases.Select(path => ("Own cases", path)),
    ];

    public static IEnumerable<string> OwnCases => Directory
        .GetFiles(Path.Combine(Program.Root, "tests/Scheduler.Tests/Mutants/Cases")).Order(StringComparer.Ordinal);

    /// <param name="folder">Gets the mutants that differ; null keeps them unseen.</param>
    public int Write(int first, int count, string? folder)
    {
        var results = new List<(string Feature, string Kind, Agreement WithQuirks, Agreement Without)>();
        var doubled = 0;
        foreach (var seed in Enumerable.Range(first, count))
        {
            var (feature, kind, name, cluster) = Make(seed);
            if (CrmSimulate.Transition(cluster) is not var (summary, graph)) continue;
            var one = new SuiteCase($"{seed} {name}", cluster, summary);
            var (agreement, plain) = (new Agreement(one, graph), new SuiteCase("", cluster, summary, hasQuirks: false));
            results.Add((feature, kind, agreement, new Agreement(plain, graph)));
            var isUnsafe = one.Doubled.Concat(plain.Doubled).Any() || (one.Fault ?? plain.Fault) is not null;
            if (isUnsafe) Console.WriteLine($"{seed}: {++doubled}. plan that fails, or makes a resource active twice");
            if (folder is null || (one.IsEqual && agreement.MissingEdges is [] && !isUnsafe)) continue;
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(folder).FullName, $"{seed}.xml"), cluster);
            File.WriteAllText(Path.Combine(folder, $"{seed}.summary"), summary);
            SuiteScore.Show(one);
            foreach (var edge in agreement.MissingEdges) Console.WriteLine($"  order  - {edge}");
        }

        Console.WriteLine($"crm_simulate refuses {count - results.Count}.\n\n{Agreement.Header}");
        foreach (var rows in results.GroupBy(each => each.Feature).Concat(results.GroupBy(each => each.Kind))
            .OrderBy(rows => rows.Key, StringComparer.Ordinal).Concat(results.GroupBy(_ => "all quirks")))
            Console.WriteLine(Agreement.Row(rows.Key, rows.Select(each => each.WithQuirks)));
        Console.WriteLine(Agreement.Row("no quirks", results.Select(each => each.Without)));
        return doubled == 0 ? 0 : 1;
    }

    /// <summary>Lists the cases for which the installed program does not give the recorded result.</summary>
    public int CheckOracle()
    {
        var recorded = _cases.Select(each => each.Path).Except(OwnCases).ToList();
        foreach (var path in recorded)
        {
            var cluster = new EditedCib(File.ReadAllText(path)).ToString();
            var input = Pacemaker.CibReader.Read(cluster, 0).Input;
            var then = new ExpectedSummary(File.ReadAllText(Path.ChangeExtension(path, "summary")), input);
            var now = CrmSimulate.Ask(cluster) is { } summary ? new ExpectedSummary(summary, input) : null;
            if (now is null || !now.Places.SequenceEqual(then.Places) || !now.Actions.SetEquals(then.Actions))
                Console.WriteLine($"{Path.GetFileName(path)} differs");
        }

        Console.WriteLine($"{recorded.Count} cases checked");
        return 0;
    }

    /// <summary>Half of the mutants start from the end of their case's transition, when more is running.</summary>
    private (string Feature, string Kind, string Name, string Cluster) Make(int seed)
    {
        // The first numbers of neighbouring seeds are related.
        var dice = new Dice(BitConverter.ToInt32(
            System.Security.Cryptography.SHA256.HashData(BitConverter.GetBytes(seed))));
        var wanted = dice.Chance(seed < FirstVariedSeed ? 75 : 50) ? dice.Pick(Stressed) : "";
        var (feature, path) = dice.Pick(_cases.FindAll(each => each.Feature.StartsWith(wanted)));
        var (cib, name) = (new EditedCib(File.ReadAllText(path)), Path.GetFileNameWithoutExtension(path));
        if (dice.Chance(cib.Active.Any() ? 40 : 90) && CrmSimulate.After(cib.ToString()) is { } after)
            (cib, name) = (new EditedCib(after), name + " (settled)");
        var mutations = new Mutations(cib, dice);
        if (dice.Chance(40)) mutations.EnableFencing();
        var (kind, description) = seed < FirstVariedSeed ? mutations.ApplyOne() : new Variations(cib, dice).ApplyOne();
        if (dice.Chance(seed < FirstVariedSeed ? 20 : 35))
            (kind, description) = ("two mutations", $"{description}; {mutations.ApplyOne().Description}");
        return (feature, kind, $"{name}: {description}", cib.ToString());
    }
}
