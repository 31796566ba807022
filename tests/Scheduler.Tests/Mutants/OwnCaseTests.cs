namespace Ocf.Tests;

/// <summary>Cases for features that Pacemaker's suite covers thinly, and a sample of their mutants.</summary>
public sealed class OwnCaseTests
{
    private static IEnumerable<string> Paths =>
        MutantScore.OwnCases.Concat(Directory.GetFiles(Path.Combine(Program.Root, "tests/Scheduler.Tests/Histories")));

    [Fact]
    [Needs(Need.Pacemaker)]
    public void Each_case_has_the_actions_of_crm_simulate() => Assert.All(
        Paths,
        path =>
        {
            var plan = Assert.IsType<SuiteCase>(Plan(File.ReadAllText(path)));
            Assert.Equal(plan.ExpectedActions, plan.Actions);
        });

    [Fact]
    [Needs(Need.Pacemaker)]
    public void Each_case_has_every_order_of_crm_simulate() => Assert.All(Paths, path =>
    {
        var cluster = File.ReadAllText(path);
        var (summary, graph) = Assert.NotNull(CrmSimulate.Transition(cluster));
        Assert.Empty(new Agreement(new SuiteCase("", cluster, summary), graph).MissingEdges);
    });

    [Fact]
    [Needs(Need.Pacemaker)]
    public void Mutants_are_planned_safely_and_mostly_as_by_crm_simulate()
    {
        var plans = new List<SuiteCase>();
        var dice = new Dice(1);
        foreach (var settled in MutantScore.OwnCases.Select(File.ReadAllText).Select(CrmSimulate.After))
            for (var i = 0; i < 5; i++)
            {
                var cib = new EditedCib(Assert.IsType<string>(settled));
                new Mutations(cib, dice).ApplyOne();
                if (Plan(cib.ToString()) is { } plan) plans.Add(plan);
            }

        Assert.DoesNotContain(plans, plan => plan.Fault is not null || plan.Doubled.Any());
        Assert.InRange(plans.Count(plan => plan.HasEqualActions), 35, 40);
    }

    private static SuiteCase? Plan(string cluster) =>
        CrmSimulate.Ask(cluster) is { } summary ? new SuiteCase("", cluster, summary) : null;
}
