using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>The simulator shows the harm of what the doctor finds, and no harm once its advice is followed.</summary>
public sealed class DoctorHarmTests
{
    public static TheoryData<string> Kinds => [.. DoctorHarm.All.Select(each => each.Kind)];

    [Theory, Slow, Needs(Need.ResourceAgents), MemberData(nameof(Kinds))]
    public async Task The_advice_removes_the_harm(string kind)
    {
        var harm = DoctorHarm.All.Single(each => each.Kind == kind);
        var mistaken = Variant(harm, "$1");
        var finding = Assert.Single(Examine(mistaken), each => each.Kind == kind);
        Assert.Contains(harm.Advice, finding.Cure);
        await SimulateAsync(mistaken, "sometimes");

        var advised = Variant(harm, "$2");
        Assert.DoesNotContain(Examine(advised), each => each.Kind == kind);
        await SimulateAsync(advised, "never");
    }

    /// <summary>The manual's table lists the checks of both kinds of files.</summary>
    [Fact]
    public void Each_check_has_its_harm_shown_or_a_reason_why_not()
    {
        var page = File.ReadAllText(Path.Combine(ProgramRun.Root, "docs/reference/pacemaker-import.md"));
        var table = Regex.Match(page, @"\| subject \| checks \|\n(\|.*\n)+").Value;
        var documented = Regex.Matches(table, "`([a-z]+(?:-[a-z]+)+)`").Select(each => each.Groups[1].Value).ToList();
        var accounted = DoctorHarm.All.Select(each => each.Kind).Concat(DoctorHarm.OfPacemaker)
            .Concat(DoctorHarm.NotSimulated.Select(each => each.Kind));
        Assert.Equal(documented.Order(), accounted.Order());

        var inSource = Directory
            .EnumerateFiles(Path.Combine(ProgramRun.Root, "src/Pacemaker/Checks"), "*.cs", SearchOption.AllDirectories)
            .SelectMany(path => Regex.Matches(File.ReadAllText(path), @"Check \{ get; \} = new\(""([^""]+)"))
            .Select(each => each.Groups[1].Value);
        Assert.Empty(inSource.Except(documented));

        var claimed = PacemakerClaim.OfDoctor.Select(each => each.Says).Concat(LiveClaim.All.SelectMany(it => it.Says));
        Assert.Empty(DoctorHarm.OfPacemaker.Except(claimed));
    }

    private static DoctorHarm Variant(DoctorHarm harm, string side)
    {
        var choice = new Regex(@"«([^|]*)\|([^»]*)»");
        return harm with
        {
            Cluster = "name: shop\nkey-file: key\n" + choice.Replace(harm.Cluster, side),
            Steps = choice.Replace(harm.Steps, side),
        };
    }

    private static IReadOnlyList<Pacemaker.Finding> Examine(DoctorHarm harm) =>
        ClusterFileDoctor.Examine("cluster.yaml", harm.Cluster);

    /// <summary>Some mistakes break an invariant too. Only the condition of the harm is judged here.</summary>
    private static async Task SimulateAsync(DoctorHarm harm, string claim)
    {
        using var folder = new PacemakerTools("");
        var scenario = folder.Save("harm.yaml", $$"""
            ocf: 1
            name: harm
            summary: {{harm.Kind}}
            seeds: 1..3
            cluster:
              {{harm.Cluster.Replace("\n", "\n  ")}}
            steps: [{{harm.Steps}}{{(harm.Steps == "" ? "" : ", ")}}{at: 2m, id: end, unstandby: n1}]
            expect:
              invariants: [none]
              {{claim}}: [{that: '{{harm.Harm}}'}]
            """);
        var run = await ProgramRun.Of("sim", "run", scenario);
        Assert.True(run.ExitCode == 0, $"{claim}: {run}");
    }
}
