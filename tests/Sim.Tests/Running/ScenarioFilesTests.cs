using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>
/// Every scenario of the project holds, with the first seeds of each of its ranges. So a seed that is named because it
/// once showed a bug always runs. A whole sweep runs all seeds, as the program does.
/// <see cref="OpenFailureTests"/> runs those in <c>scenarios/open</c>.
/// </summary>
public sealed class ScenarioFilesTests
{
    private const int Seeds = 10;

    public static TheoryData<string> Files
    {
        get
        {
            var root = RootOf(AppContext.BaseDirectory);
            var folder = Path.Combine(root, "scenarios");
            var files = Directory.EnumerateFiles(folder, "*.yaml", SearchOption.AllDirectories)
                .Where(file => Path.GetDirectoryName(file) != OpenFailureTests.Folder);
            return [.. files.Select(file => Path.GetRelativePath(root, file)).Order(StringComparer.Ordinal)];
        }
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Holds(string file)
    {
        var scenario = ScenarioTexts.File(Path.Combine(RootOf(AppContext.BaseDirectory), file));
        var isQuick = Sweep.IsQuick && scenario.Outcome == Outcome.Pass;
        var most = isQuick ? 1UL : Seeds;
        var sample = scenario.Seeds.Ranges.Select(range => range with { Count = Math.Min(range.Count, most) });
        var seeds = Sweep.IsWhole ? scenario.Seeds : new SeedSet([.. sample]);
        var result = SeedSweep.Run(scenario, seeds.All(), workers: 2);
        if (result.Verdict == Verdict.Held) return;
        // One seed says nothing about percentiles, or about what happens only sometimes.
        if (isQuick && !result.Failures.Any()) return;
        Assert.Fail(string.Join('\n', Reasons(result)));
    }

    private static IEnumerable<string> Reasons(SweepResult result)
    {
        foreach (var claim in result.NeverSeen) yield return $"never seen: {claim.Id}";
        foreach (var limit in result.Limits)
            if (limit.Verdict == Verdict.Failed)
                yield return limit.Explanation;
        foreach (var run in result.Failures.Take(5))
        {
            if (run.Bug != "") yield return $"seed {run.Seed}: {run.Bug}";
            foreach (var (id, why) in run.Undecided) yield return $"seed {run.Seed}: {id} is open: {why}";
            foreach (var broken in run.Promises)
                if (broken.Violation is { } violation)
                    yield return $"seed {run.Seed}: {broken.Promise.Id} at {violation.At}: {violation.Explanation}";
            foreach (var claim in run.Claims.Where(claim => claim.Verdict == Verdict.Failed))
                yield return $"seed {run.Seed}: {claim.Claim.Id} at {claim.At}: {claim.Explanation}";
        }
    }

    internal static string RootOf(string folder)
    {
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "";
        return folder;
    }
}
