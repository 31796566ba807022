using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>Each exemption is needed and listed: without it, a run of correct code fails.</summary>
public sealed class ExemptionTests
{
    private const string ExemptionsHead = "| exemption | of | what is not demanded |\n|---|---|---|\n";
    private const string InvariantsHead = "| id | name in a scenario | meaning |\n|---|---|---|\n";

    // Most scenarios need their exemption with the first seed. For a race, a change of a protocol moves the seed.
    private const ulong Seeds = 100;

    private static readonly Testbed Testbed = StandardTestbed.Testbed;
    private static readonly string Root = ScenarioFilesTests.RootOf(AppContext.BaseDirectory);

    public static TheoryData<string> Names => [.. ExemptionRuns.All.Keys];

    private static IEnumerable<IGrouping<Exemption, string>> Declared => Testbed.Excuses
        .SelectMany(excuse => Testbed.AllPromises.Where(invariant => excuse.Excuses(invariant))
            .Select(invariant => (new Exemption(excuse.Name, excuse.Lie), invariant.Id)))
        .Concat(
            Testbed.AllPromises.SelectMany(one => one.Exemptions, (invariant, each) => (each, invariant.Id)))
        .GroupBy(each => each.Item1, each => each.Id);

    [Theory]
    [MemberData(nameof(Names))]
    [Slow]
    public void A_run_fails_without_it(string key)
    {
        var name = ExemptionRuns.NameOf(key);
        var scenario = ExemptionRuns.Of(key, Root) with { Limit = TimeSpan.FromMinutes(10) };
        var options = new RunOptions
        {
            StopAtFailure = false,
            HasOperator = !Declared.Any(each => each.Key.Name == name && each.Key.AwaitsOperator),
        };
        var seen = new SortedSet<string>(StringComparer.Ordinal);
        for (ulong seed = 1; seed <= Seeds; seed++)
        {
            var results = ScenarioRunner.Run(scenario, seed, options).Promises;
            seen.UnionWith(results.SelectMany(each => each.Exemptions));
            if (results.FirstOrDefault(each => each.Exemptions.Contains(name)) is not { } exempt) continue;
            Assert.Equal((Verdict.Held, Judgement.NotJudged), (exempt.Verdict, exempt.Judgement));
            var strict = ScenarioRunner.Run(scenario, seed, options with { DeniedExemption = name }).Promises;
            if (strict.Single(each => each.Promise == exempt.Promise).Verdict == Verdict.Failed) return;
        }

        Assert.Fail($"no run fails without '{name}'; these were granted: {string.Join(", ", seen)}");
    }

    [Fact]
    public void The_manual_lists_them_all()
    {
        var rows = Declared.Select(each =>
            $"| `{each.Key.Name}` | {Invariants(each)} | {each.Key.Reason}"
            + $"{(each.Key.AwaitsOperator ? " *Awaits an operator.*" : "")} |\n");
        var invariants = Testbed.AllPromises.Select(each => $"| {each.Id} | `{each.Word}` | {each.Sentence} |\n");
        AssertEndsWithTable("docs/internals/exemptions.md", ExemptionsHead, rows);
        AssertEndsWithTable("docs/test/verdicts.md", InvariantsHead, invariants);
        Assert.Equal(
            Declared.Select(each => each.Key.Name).Order(),
            ExemptionRuns.All.Keys.Select(ExemptionRuns.NameOf).Distinct().Order());
    }

    private static void AssertEndsWithTable(string page, string head, IEnumerable<string> rows)
    {
        var path = Path.Combine(Root, page);
        GeneratedFile.AssertCurrent(File.ReadAllText(path).Split(head)[0] + head + string.Concat(rows), path);
    }

    private static string Invariants(IEnumerable<string> ids) =>
        Testbed.AllPromises.Select(each => each.Id).Except(ids).ToList() is [var other]
            ? $"all but {other}"
            : string.Join(", ", Testbed.AllPromises.Select(each => each.Id).Intersect(ids));
}
