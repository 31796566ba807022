using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>Dry runs tell of quorum and other sites, and L9 finds planted bugs.</summary>
public sealed class DryRunTests
{
    private const string Switch = "fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Three = $"nodes: [n1, n2, n3], {Switch}";
    private const string Leaves = "{at: 20s, leave: n3}, {at: 2m, leave: n2}, {at: 4m, heal: all}";

    [Theory]
    [InlineData(Three)]
    [InlineData(Three + ", properties: {no-quorum-policy: freeze}")]
    [InlineData(Three + ", properties: {no-quorum-policy: fence}")]
    [InlineData("nodes: [n1, n2, n3], fencing: [{id: sbd, agent: '" + FencingDevice.WatchdogAgent + "'}]")]
    public void A_leave_that_costs_the_quorum_does_what_was_said(string cluster)
    {
        var told = Ask(ExemptionRuns.Text(cluster, Leaves), 0, new PreviewCommand(OperatorAction.Leave, "n2", ""));
        Assert.Contains(told.Consequences, each => each is { Kind: Consequence.Quorum, IsHarmful: true });
        Assert.Equal(Judgement.Held, Judge(cluster, Leaves, null));
    }

    [Theory]
    [InlineData("heal: all", false)]
    [InlineData("fail-witness: {how: cut, from: n2}", true)]
    public void A_member_that_does_not_coordinate_knows_whether_the_witness_would_help(string step, bool isLost)
    {
        var text = ExemptionRuns.Text(
            $"nodes: [n1, n2], {Switch}, quorum: {{device: {{host: a}}}}",
            $"{{at: 10s, {step}}}, {{at: 2m, heal: all}}");
        Assert.Equal(isLost, Ask(text, 1, new PreviewLoss("n1")).Consequences.Any(it => it.Kind == Consequence.Quorum));
    }

    [Fact]
    public void At_the_idle_site_a_revocation_names_the_holder_and_a_grant_is_refused()
    {
        var (text, key) = (TicketBugTests.Text("{at: 10s, other-site: take}"), AttributeName.Ticket("geo").Key);
        Assert.Contains("at the site south", Ask(text, 0, new PreviewAttribute(key, null)).Consequences.Single().Text);
        Assert.Contains("'south' holds it", Ask(text, 0, new PreviewAttribute(key, AttributeName.Granted)).Objection);
    }

    [Fact]
    public void A_move_that_is_accepted_against_its_dry_run_is_caught()
    {
        const string steps = "{at: 10s, standby: n3}, {at: 20s, move: {resource: app, to: n3}}";
        var bug = Planting.Hears<OperatorRequest>("manager", request => request with { IsMove = false });
        Assert.Equal((Judgement.Held, Judgement.Failed), (Judge(Three, steps, null), Judge(Three, steps, bug)));
    }

    [Fact]
    public void A_loss_of_quorum_that_does_not_stop_what_was_said_is_caught() => Assert.Equal(
        Judgement.Failed,
        Judge(Three, Leaves, Planting.Hears<Nodes.QuorumDecided>("instantiation", it => it.Quorate ? it : null)));

    [Fact, Slow]
    public void The_swarm_finds_a_command_that_is_confirmed_and_not_obeyed()
    {
        var swarm = ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "scenarios", "everything.yaml"));
        var bug = Planting.Hears<OperatorRequest>("manager", request => request with
        {
            Action = request.Action is OperatorAction.Move or OperatorAction.Ban or OperatorAction.Disable
                ? OperatorAction.Unmove
                : request.Action,
            IsMove = false, Lifetime = 0,
        });
        var seeds = Enumerable.Range(1, 600).Select(seed => (ulong)seed)
            .Where(seed =>
                swarm.For(seed).FeatureIndexes.Any(each => swarm.Testbed.Features[each].Name.Contains("calm")));
        Assert.NotEqual(0UL, seeds.FirstOrDefault(
            seed => PlantedBugTests.Broken(ScenarioRunner.Run(swarm, seed, bug)).Contains("L9")));
    }

    private static Judgement Judge(string cluster, string steps, RunOptions? bug) => ScenarioRunner
        .Run(ScenarioTexts.Read(ExemptionRuns.Text(cluster, steps)), 1, bug)
        .Promises.Single(each => each.Promise.Id == "L9").Judgement;

    /// <summary>As a client of that node, after 100 s.</summary>
    private static Previewed Ask(string text, int node, PreviewRequest request)
    {
        var run = new ScenarioRun(ScenarioTexts.Read(text), 1, new RunOptions());
        run.Begin();
        while (run.World.Simulation.Now < 100 * TimeSpan.TicksPerSecond) Assert.True(run.TryStep());
        ClientAnswer? answer = null;
        run.World.Truth.Prohibitions.Attributes.SendRequest(run.World.Nodes[node], request, given => answer = given);
        while (answer is null) Assert.True(run.TryStep());
        return Assert.IsType<Previewed>(answer);
    }
}
