using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.Sim.Tests;

namespace Ocf.Tests;

/// <summary>The scenario files of each release, in today's simulator.</summary>
[Slow, Needs(Need.Git, Need.History)]
public sealed class ScenarioTests
{
    private const ulong FewSeeds = 2;

    /// <summary><c>ScenarioFilesTests</c> runs these with more seeds.</summary>
    private static readonly Lazy<HashSet<string>> Todays = new(() =>
    [
        .. Directory.GetFiles($"{Releases.Root}/scenarios", "*.yaml", SearchOption.AllDirectories)
            .Where(file => !file.Contains("/scenarios/open/")).Select(file => WithoutProse(File.ReadAllText(file))),
    ]);

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public void Each_file_loads(string release)
    {
        var tree = ReleasedTree.Of(release);
        Assert.NotEmpty(tree.Files("scenarios", "*.yaml"));
        Assert.All(tree.Files("scenarios", "*.yaml"), file => Load(tree, file));
    }

    /// <summary>Those in <c>open</c> show failures that the release had, and promise nothing.</summary>
    [Theory, ReleaseOnly, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public void Their_claims_hold(string release)
    {
        var tree = ReleasedTree.Of(release);
        string[] failures =
        [
            .. from file in tree.Files("scenarios", "*.yaml")
               where !file.StartsWith("scenarios/open/") && !Todays.Value.Contains(WithoutProse(tree.Read(file)))
               let result = Run(Load(tree, file))
               where !Holds(result)
               select $"{file}: {string.Join("\n    ", SweepReasons.Of(result))}",
        ];
        Assert.True(failures is [], string.Join('\n', failures));
    }

    private static Scenario Load(ReleasedTree tree, string file)
    {
        var read = ScenarioReader.Read(tree.Read(file), Path.GetFileName(file));
        Assert.True(read.Value is not null, $"{file}: {string.Join('\n', read.Diagnostics)}");
        return read.Value;
    }

    private static SweepResult Run(Scenario scenario)
    {
        var sample = scenario.Seeds.Ranges.Select(range => range with { Count = Math.Min(range.Count, FewSeeds) });
        var result = SeedSweep.Run(scenario, new SeedSet([.. sample]).All(), workers: 1);
        // Few seeds say nothing about percentiles, or about what happens only sometimes.
        return Holds(result) || result.Failures.Any(run => run.Verdict == Verdict.Failed)
            ? result
            : SeedSweep.Run(scenario, scenario.Seeds.All(), workers: 1);
    }

    /// <summary>Convergence (L1) is no claim of the file, whose limit may be too short for today's checker.</summary>
    private static bool Holds(SweepResult result) => result.Verdict == Verdict.Held
        || (result.Verdict == Verdict.Undecided
            && result.Failures.SelectMany(run => run.Undecided).All(open => open is ("L1", _)));

    private static string WithoutProse(string text) => string.Join(
        '\n',
        from line in text.Split('\n')
        where !line.TrimStart().StartsWith('#') && line.Split(':')[0] is not ("name" or "summary")
        select line);
}
