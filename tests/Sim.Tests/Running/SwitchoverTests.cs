using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>What an operator of a database is answered and shown, on a node that does not coordinate.</summary>
public sealed class SwitchoverTests
{
    private const string Database = "agent: 'ocf:ocf:postgresql'";
    private const string Stateful = "agent: 'ocf:heartbeat:Stateful', clone: {promotable: true}";
    private const string Alone = "{at: 40s, for: 30s, standby: [n2, n3]}, {at: 60s, power-off: n1},";

    private static readonly OrderGiven Switch =
        new(OperatorAction.Switchover, "n2", "db", TimeSpan.FromSeconds(50), true);

    private static readonly OrderGiven Force = Switch with { Action = OperatorAction.ForcePromote };

    [Theory, InlineData(Database), InlineData(Database + ", params: {replication: async}"), InlineData(Stateful)]
    public void A_switchover_does_what_its_dry_run_says_and_leaves_nothing(string resource)
    {
        var trial = Settle("", resource);
        Assert.Equal(["demote db on n1", "promote db on n2"], Preview(trial, Switch).Steps.Select(each => $"{each}"));
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Give(trial, Switch));
        Assert.Equal("n2", PrimaryOf(trial));
        Assert.Equal(0, Read(trial).Status.Details?.Moves.Count);
        Assert.True(Preview(trial, Switch).IsSoAlready && Give(trial, Switch).WasSoAlready);
        trial.Run(TimeSpan.FromSeconds(30));
        Assert.Equal(("n2", ""), (PrimaryOf(trial), Judge(trial).Summary));
    }

    [Fact]
    public void Without_a_node_one_is_chosen_that_may_have_the_role()
    {
        var trial = Settle("", constraints: "{location: promoted db on n2, score: -INFINITY}");
        Assert.Equal(OperatorOutcome.Done, Give(trial, Switch with { Node = "" }).Outcome);
        Assert.Equal("n3", PrimaryOf(trial));
    }

    [Theory]
    [InlineData("{at: 40s, power-off: n2},", "", "n2 is no member")]
    [InlineData("{at: 40s, standby: n2},", "", "no standby runs on n2")]
    [InlineData("{at: 40s, maintenance: n2},", "", "maintenance")]
    [InlineData("{at: 40s, maintenance: n1},", "", "maintenance")]
    [InlineData("{at: 40s, unmanage: db},", "", "unmanaged")]
    [InlineData("{at: 40s, move: {resource: db, to: n1}},", "", "it has been moved")]
    [InlineData("", "{location: promoted db on n1, score: 5000}", "would take the role from n2 again")]
    [InlineData(Alone, "", "it has no primary")]
    public void A_bad_candidate_is_refused(string steps, string constraints, string why) =>
        AssertRefused(Settle(steps, constraints: constraints), Switch, why);

    /// <summary>A simulated copy soon leaves such a state, so its report is edited.</summary>
    [Theory]
    [InlineData("lags by 17 MB"), InlineData("it is waiting"), InlineData("it is rewinding, 40 %")]
    [InlineData("it is diverged"), InlineData("it is foreign")]
    public void A_copy_that_does_not_keep_up_is_no_candidate(string why)
    {
        var trial = Settle("");
        var status = Read(trial).Status;
        var now =
            Assert.IsAssignableFrom<IPlanningManager>(trial["n3"].Stack?.Of<IManager>()).Overview.PartialSituation;
        var state = Assert.IsType<DatabaseState>(now.Databases?[0]);
        var (node, _, copy, _) = state.Reports[1];
        copy = why switch
        {
            "it is waiting" => copy with { IsStreaming = false },
            "it is rewinding, 40 %" => copy with { Job = CopyJob.Rewind, Percent = 40 },
            "it is diverged" => copy with { Obstacle = FollowObstacle.Diverged },
            "it is foreign" => copy with { System = ~copy.System },
            _ => copy,
        };
        WalStream[] streams = [new(state.Reports[1].Name, 1 << 20), new(state.Reports[2].Name, 18 << 20)];
        var ahead = state.Reports[0].Copy with { Position = new(copy.Position.Timeline, 18 << 20), Streams = streams };
        state = state.With(state.Reports[0] with { Copy = ahead });
        now = now with { StateFreshness = StateFreshness.Current,
            Databases = [state.With(new CopyReport(node, 0, copy))] };
        var check = new SwitchoverValidator(now, OperatorState.Initial, OperatorAction.Switchover, "db");
        Assert.Contains(why, check.WhyRefused(node));
        Assert.Equal(trial["n3"].Id, check.ChooseCandidate());
        var facts = HealthFacts.None with { Databases = [Assert.IsType<DatabaseCopies>(check.Copies).Summarize()] };
        var verdict = new HealthVerdict(new(status, facts), []);
        Assert.Equal(why.StartsWith("lags") ? "" : "not streaming: db on n2", verdict.Summary);
    }

    [Theory, InlineData(Database, "it has a primary on n1"), InlineData(Stateful, "only a database")]
    public void No_copy_is_forced_beside_a_primary(string resource, string why) =>
        AssertRefused(Settle("", resource), Force, why);

    [Fact]
    public void The_status_asks_for_vanished_data_before_it_offers_force()
    {
        var trial = Settle(
            "{at: 40s, for: 30s, standby: [n2, n3]}, {at: 60s, for: 5s, power-off: n1}, "
            + "{at: 61s, disk: {node: n1, how: reinstalled}},");
        Assert.Contains("the data of n1, or undoing a change", Judge(trial).Findings[0].Remedies[0].Condition);
    }

    [Fact]
    public void The_status_names_the_missing_copy_and_what_forcing_another_loses()
    {
        var trial = Settle(Alone);
        var finding = Judge(trial).Findings[0];
        Assert.Equal((HealthLevel.Critical, "no primary: db"), (finding.Level, finding.Text));
        Assert.Contains("the last primary on n1 is missing", finding.Reason);
        Assert.Equal("n1 none offline, n2 standby waiting, n3 standby waiting", CopiesOf(trial));
        var loss = Assert.Single(Preview(trial, Force).Consequences).Text;
        Assert.Contains("n1 has at least", loss);
        Assert.Contains(new Remedy($"only to {loss}", "ocf resource force-promote db n2"), finding.Remedies);
        AssertRefused(trial, Force with { Node = "n1" }, "the copy on n1 is offline");

        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Give(trial, Force));
        trial.Run(TimeSpan.FromSeconds(10));
        Assert.Equal("n1 none offline, n2 primary running, n3 sync-standby streaming", CopiesOf(trial));
    }

    [Fact]
    public void A_forced_promotion_that_has_failed_does_not_happen_later()
    {
        var trial = Settle(Alone + "{at: 90s, fail-resource: {id: db, node: n2, how: fail, action: promote}},");
        Assert.True(Give(trial, Force).IsWithdrawn);
        var manager = Assert.IsAssignableFrom<IPlanningManager>(trial["n3"].Stack?.Of<IManager>());
        trial.Run(TimeSpan.FromSeconds(1));
        Assert.True(manager.Overview.PartialSituation.Databases is [{ Record.Forced: null }]);
    }

    [Fact]
    public void A_strict_primary_without_a_standby_is_critical()
    {
        var trial = Settle("{at: 40s, standby: [n2, n3]},", Database + ", params: {replication: strict}");
        Assert.True(Judge(trial).Findings[0] is { Level: HealthLevel.Critical, Text: "commits wait: db" });
    }

    [Theory]
    [InlineData("n1", "cannot-flush", "Critical commits wait: db", "n1 primary running")]
    [InlineData("n2", "loses-tablespace", "Warning not streaming: db on n2", "n2 none incomplete")]
    [InlineData("all", "refuses-sessions", "Warning degraded: db on n2", "n2 none streaming")]
    public void The_status_shows_the_fault_of_a_server(string node, string how, string finding, string copy)
    {
        var trial = Settle($"{{at: 90s, fail-database: {{id: db, node: {node}, how: {how}}}}},");
        var worst = Judge(trial).Findings[0];
        Assert.Equal(finding, $"{worst.Level} {worst.Text}");
        Assert.Contains(copy, CopiesOf(trial));
    }

    [Fact]
    public void A_primary_that_nobody_can_reach_is_critical()
    {
        var trial = Settle("");
        var status = Read(trial).Status;
        var now =
            Assert.IsAssignableFrom<IPlanningManager>(trial["n3"].Stack?.Of<IManager>()).Overview.PartialSituation;
        var state = Assert.IsType<DatabaseState>(now.Databases?[0]);
        state = state.With(state.Reports[0] with { Copy = state.Reports[0].Copy with { IsUnreachable = true } });
        var copies = DatabaseCopies.Create(now.Configuration.Groups[0], now with { Databases = [state] });
        var facts = HealthFacts.None with { Databases = [Assert.IsType<DatabaseCopies>(copies).Summarize()] };
        var verdict = new HealthVerdict(new(status, facts), []);
        Assert.Equal((HealthLevel.Critical, "primary unreachable: db"), (verdict.Level, verdict.Summary));
    }

    /// <summary>The only copy with all writes can neither send them nor be promoted, but keeps trying.</summary>
    [Fact]
    public void An_election_that_cannot_end_is_critical_and_can_be_forced()
    {
        var trial = Settle(
            "{at: 40s, for: 30s, standby: [n2, n3]}, {at: 50s, fail-database: {id: db, node: n1, how: replay-stalls}}, "
            + "{at: 55s, fail-resource: {id: db, node: n1, how: die}},");
        var finding = Judge(trial).Findings[0];
        Assert.Equal((HealthLevel.Critical, "no primary: db"), (finding.Level, finding.Text));
        Assert.Equal("the election waits for the replay of WAL on n1", finding.Reason);
        Assert.Contains("n1 has at least", Assert.Single(Preview(trial, Force).Consequences).Text);
        Assert.Equal(new OrderAnswered(OperatorOutcome.Done, ""), Give(trial, Force));
        Assert.Equal("n2", PrimaryOf(trial));
    }

    /// <summary>The copy on n2 has gone on after the fork, as a former primary or after a promotion by hand.</summary>
    [Theory, InlineData(1), InlineData(3)]
    public void A_stated_loss_counts_from_the_fork(int timeline)
    {
        var trial = Settle(Alone);
        Read(trial);
        var now =
            Assert.IsAssignableFrom<IPlanningManager>(trial["n3"].Stack?.Of<IManager>()).Overview.PartialSituation;
        var state = Assert.IsType<DatabaseState>(now.Databases?[0]);
        var forks = new TimelineForks([new(1, 256)]);
        CopyReport At(int node, WalPosition end) => state.Reports[node] with
        {
            Copy = state.Reports[node].Copy with { Position = end, Forks = end.Timeline > 1 ? forks : null },
        };
        var forked = new DatabaseState(
            state.Record with { Timeline = 2 }, 1, [At(0, new(2, 756)), At(1, new(timeline, 4096))]);
        var check =
            new SwitchoverValidator(now with { Databases = [forked] }, OperatorState.Initial, Force.Action, "db");
        Assert.Matches(
            "after 0/100 on timeline 1 .*n1 has at least 500 bytes",
            Assert.Single(check.GetDataLoss(trial["n2"].Id)).Text);
    }

    [Fact]
    public void A_last_primary_that_a_parameter_excludes_is_named_with_its_remedy()
    {
        var trial = Settle("{at: 40s, for: 30s, standby: [n2, n3]},", Database + ", params: {nodes: n1 n2 n3}");
        var situation =
            Assert.IsAssignableFrom<IPlanningManager>(trial["n3"].Stack?.Of<IManager>()).Overview.PartialSituation;
        var resource = situation.Configuration.Resources[0];
        var state = Assert.IsType<DatabaseState>(situation.Databases?[0]);
        var copies = new DatabaseCopies(
            situation.Configuration, resource with { Parameters = [new("nodes", "n2 n3")] },
            state with { Record = state.Record with { Holders = [] } }, situation.Members,
            _ => ResourceState.Started, isCurrent: true);
        Assert.Contains(
            "on n1 is excluded by the parameter 'nodes'",
            new ForcedPromotion(situation.Configuration, copies).ElectionObstacle);
    }

    [Theory]
    [InlineData("{at: 40s, standby: n3},", "strict", true)]
    [InlineData("{at: 40s, standby: n3},", "sync", false)]
    [InlineData("", "strict, never_sync: n3", true)]
    [InlineData("", "strict", false)]
    public void The_loss_of_the_last_standby_is_an_outage_under_strict_replication(
        string steps, string mode, bool isOutage)
    {
        var trial = Settle(steps, $"{Database}, params: {{replication: {mode}}}");
        var preview = trial.Call(trial["n3"], new PreviewCommand(OperatorAction.Standby, "n2", ""))[0];
        var consequences = Assert.IsType<Previewed>(preview).Consequences;
        Assert.Equal(isOutage, consequences.Any(each => each is { Kind: Consequence.Outage, IsHarmful: true }));

        var losses = SurvivalTrial.LossesIn(trial.Ask(trial["n3"]).Single(each => each.Node == "n2"));
        Assert.Equal(isOutage ? "primary of db" : "", losses);
        Assert.Equal(losses, trial.Fail(trial["n2"], losses));
    }

    [Theory]
    [InlineData("{at: 40s, standby: n3},", "strict", "let another node run its copy")]
    [InlineData("", "strict, never_sync: n3", "remove a node from 'never_sync', or set 'replication=sync'")]
    public void The_remedy_for_waiting_commits_fits_their_cause(string steps, string mode, string remedy)
    {
        var trial = Settle(steps, $"{Database}, params: {{replication: {mode}}}");
        var survival = trial.Ask(trial["n3"]).Single(each => each.Node == "n2");
        Assert.Equal(remedy, Assert.Single(survival.Outages).Remedy);
    }

    [Fact]
    public void A_detached_copy_that_prevents_a_switchover_is_named()
    {
        var trial = Settle("{at: 40s, maintenance: n2}, {at: 45s, restart: {node: n2, down-for: 10m} },");
        Assert.Contains("n2, which has detached", Preview(trial, Switch with { Node = "n3" }).Objection);
    }

    private static void AssertRefused(SurvivalTrial trial, OrderGiven order, string why)
    {
        var (primary, objection) = (PrimaryOf(trial), Preview(trial, order).Objection);
        Assert.Contains(why, objection);
        Assert.Equal(new OrderAnswered(OperatorOutcome.Refused, objection), Give(trial, order));
        Assert.Equal(primary, PrimaryOf(trial));
    }

    private static OrderAnswered Give(SurvivalTrial trial, OrderGiven order) =>
        Assert.IsType<OrderAnswered>(Assert.Single(trial.Call(trial["n3"], order)));

    private static Previewed Preview(SurvivalTrial trial, OrderGiven order) =>
        Assert.IsType<Previewed>(trial.Call(trial["n3"], new PreviewCommand(order.Action, order.Node, "db"))[0]);

    private static string PrimaryOf(SurvivalTrial trial) =>
        string.Join(' ', trial.World.Truth.Promotion(0).ActiveOn.Select(trial.Cluster.NameOf));

    private static string CopiesOf(SurvivalTrial trial) => string.Join(
        ", ", Read(trial).Facts.Databases[0].Copies
            .Select(each => $"{each.Node} {each.Role.ToDisplayName()} {each.Activity}"));

    private static HealthVerdict Judge(SurvivalTrial trial)
    {
        var (status, facts) = Read(trial);
        return new HealthVerdict(new(status, facts), []);
    }

    private static (StatusTold Status, HealthFacts Facts) Read(SurvivalTrial trial)
    {
        var parts = trial.Call(trial["n3"], new GetHealthFacts(GetStatus.InteractiveTimeout, ""));
        return (StatusTold.Join([.. parts.OfType<StatusTold>()]), HealthFacts.Join([.. parts.OfType<HealthFacts>()]));
    }

    private static SurvivalTrial Settle(string steps, string resource = Database, string constraints = "") => new(
        ScenarioTexts.Read($$"""
            ocf: 1
            name: switchover
            limit: 1h
            cluster:
              nodes: [n1, n2, n3]
              fencing: [{id: pdu, agent: 'sim:power-switch'}]
              resources: [{id: db, {{resource}} }]
              constraints: [{{constraints}}]
            steps: [{at: 30s, switchover: {resource: db, to: n1} }, {{steps}} {at: 100s, stop: {} }]
            expect: {sometimes: [{that: stable}]}
            """),
        1);
}
