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
    private const ulong Seeds = 10;

    /// <summary>Of a scenario with one of the <see cref="Costly"/> tags, except in <c>./test --release</c>.</summary>
    private const ulong FewSeeds = 2;

    private static readonly string[] Costly = ["chaos", "long"];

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
        var isCut = !Sweep.IsRelease && scenario.Outcome == Outcome.Pass && scenario.Tags.Any(Costly.Contains);
        var result = Run(scenario, Sweep.IsWhole ? ulong.MaxValue : isQuick ? 1 : isCut ? FewSeeds : Seeds);
        // Few seeds say nothing about percentiles, or about what happens only sometimes.
        if (result.Verdict != Verdict.Held && !result.Failures.Any() && result.Bug is null)
        {
            if (isQuick) return;
            if (isCut) result = Run(scenario, Seeds);
        }

        Assert.True(result.Verdict == Verdict.Held, string.Join('\n', SweepReasons.Of(result)));
    }

    private static SweepResult Run(Scenario scenario, ulong most)
    {
        var sample = scenario.Seeds.Ranges.Select(range => range with { Count = Math.Min(range.Count, most) });
        return SeedSweep.Run(scenario, new SeedSet([.. sample]).All(), workers: 2);
    }

    internal static string RootOf(string folder)
    {
        while (!File.Exists(Path.Combine(folder, "Ocf.sln"))) folder = Path.GetDirectoryName(folder) ?? "";
        return folder;
    }
}
