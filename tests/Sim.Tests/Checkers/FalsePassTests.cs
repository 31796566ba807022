using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Scenarios;
using static Ocf.Sim.Tests.ExemptionRuns;

namespace Ocf.Sim.Tests;

/// <summary>A check is not switched off by an option that plays no part, nor by a node that is not there yet.</summary>
public sealed class FalsePassTests
{
    private const string Trio = "nodes: [n1, n2, n3], fencing: [{id: pdu, agent: 'sim:power-switch'}]";
    private const string Web = "{id: web, agent: 'ocf:heartbeat:Dummy'}";
    private const string Grant = "{at: 3s, grant: {ticket: site, node: n1}}";

    [Theory]
    [InlineData("", "on-fail: {monitor: standby}")]
    [InlineData("", "on-fail: {monitor: block}")]
    [InlineData(", properties: {fencing-enabled: false}", "monitor: 5s")]
    [InlineData(", properties: {node-health-strategy: migrate-on-red}", "monitor: 5s")]
    [InlineData(", constraints: [{ticket: app needs site, loss-policy: freeze}]", "monitor: 5s")]
    [InlineData(", constraints: [{location: app if weak gt 1, score: -INFINITY}]", "monitor: 5s")]
    [InlineData(", constraints: [{location: app if date-spec years=1999, score: -INFINITY}]", "monitor: 5s")]
    public void A_manager_that_starts_nothing_breaks_L1(string cluster, string app)
    {
        var text = Text(Trio + cluster, Grant, app);
        Assert.Equal(Judgement.Held, Judge("L1", text));
        Assert.Equal(Judgement.Failed, Judge("L1", text, Planting.Hears<QuorumDecided>("manager", _ => null)));
    }

    [Theory]
    [InlineData("{colocation: web with app}, {order: app then web}")]
    [InlineData("{ticket: app needs site, loss-policy: fence}, {ticket: web needs site}")]
    [InlineData("{location: app on n1, score: 100}, {location: web on n2, score: 100}")]
    public void A_needless_stop_of_what_constraints_place_breaks_L2(string constraints)
    {
        var text = Text($"{Trio}, constraints: [{constraints}]", Grant + ", {at: 30s, power-off: n3}", more: Web);
        var bug = Planting.Hears<QuorumDecided>(
            "instantiation", decided => decided with { Quorate = decided.View.Nodes.Count == 3 });
        Assert.Equal(Judgement.Held, Judge("L2", text));
        Assert.Equal(Judgement.Failed, Judge("L2", text, bug));
    }

    [Fact]
    public void A_claim_sees_a_cluster_of_which_one_node_never_starts()
    {
        var text = Text(Trio, "{at: 0s, power-off: n3}").Replace("sometimes", "never");
        Assert.Equal(Verdict.Failed, ScenarioRunner.Run(ScenarioTexts.Read(text), 1).Claims[0].Verdict);
    }

    [Theory]
    [InlineData("10m", Verdict.Failed)]
    [InlineData("33s", Verdict.Undecided)]
    public void A_run_waits_for_a_node_that_boots(string limit, Verdict verdict)
    {
        var text = Text(Trio, "{at: 0s, power-off: n3}, {at: 30s, power-on: n3}").Replace("10m", limit);
        var bug = Planting.Does<QuorumDecided>(
            "quorum", decided => decided with { Quorate = decided.View.Nodes.Count == 2 });
        for (ulong seed = 1; seed <= 3; seed++)
            Assert.Equal(verdict, ScenarioRunner.Run(ScenarioTexts.Read(text), seed, bug with { StopAtFailure = false })
                .Promises.Single(each => each.Promise.Id == "L1").Verdict);
    }

    [Theory]
    [InlineData("", Judgement.NotExercised)]
    [InlineData("{id: w, kind: dlm-locks, clients: 2, think: 1s, until: 5s}", Judgement.Held)]
    public void S7_says_nothing_unless_a_lock_is_taken(string workload, Judgement expected) =>
        Assert.Equal(expected, Judge("S7", Text(Trio, Grant, workload: workload)));

    [Fact]
    public void L1_says_nothing_without_a_majority() =>
        Assert.Equal(Judgement.NotExercised, Judge("L1", Text(Trio, "{at: 5s, power-off: [n1, n2]}")));

    [Fact]
    public void L1_says_nothing_in_maintenance_mode() =>
        Assert.Equal(Judgement.NotExercised, Judge("L1", Text(Trio, "{at: 5s, maintenance-mode: true}")));

    [Fact]
    public void A_warning_excuses_no_survivor_that_starts_nothing()
    {
        var text = Text(
            "nodes: [n1, n2], quorum: {two-node: true}, fencing: [{id: pdu, agent: 'sim:power-switch'}]",
            "{at: 10s, power-off: owner(app)}");
        var bug = new RunOptions
        {
            BuildStack = (cluster, self) => Composition.Build(cluster, self, (kind, sound) => kind.Role switch
            {
                "state" => new Warning(sound, "may lack changes that only the other node has, and starts nothing"),
                "manager" => Planting.Deaf<QuorumDecided>(sound, each => each.View.Nodes.Count == 2 ? each : null),
                _ => sound,
            }),
        };
        Assert.Equal(Judgement.Held, Judge("L1", text));
        Assert.Equal(Judgement.Failed, Judge("L1", text, bug));
    }

    [Fact]
    public void A_site_that_leaves_a_ticket_vacant_breaks_L7_although_no_other_site_is_up()
    {
        var text = TicketBugTests.Text(
            "{at: 10s, other-site: crash}, {at: 11s, crash: {node: all, down-for: 1s}}");
        var incarnations = 0;
        var bug = Planting.In("tickets", site =>
            ++incarnations > site.Cluster.Nodes.Count
                ? Planting.Deaf<QuorumDecided>(site.Sound, _ => null)
                : site.Sound);
        Assert.Equal(Judgement.Held, Judge("L7", text));
        Assert.Equal(Judgement.Failed, Judge("L7", text, bug));
    }

    private static Judgement Judge(string id, string text, RunOptions? bug = null) => ScenarioRunner
        .Run(ScenarioTexts.Read(text), 1, bug).Promises.Single(each => each.Promise.Id == id).Judgement;

    private sealed class Warning(IComponent inner, string text) : IComponent, IReported
    {
        public IEnumerable<StatusValue> Status => (inner as IReported)?.Status ?? [];

        public IEnumerable<string> Warnings => [text];

        public void Step(in Input input, Effects effects) => inner.Step(input, effects);
    }
}
