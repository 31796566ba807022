using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>Each member gives its clients the same verdict, and that fits the state of the cluster.</summary>
public sealed class HealthTests
{
    private const string Pdu = "fencing: [{id: pdu, agent: 'sim:power-switch', targets: all}]";
    private const string Three = $"nodes: [n1, n2, n3], {Pdu}";
    private const string Pair = $"nodes: [n1, n2], quorum: {{two-node: true}}, {Pdu}";
    private const string Dummy = "agent: 'ocf:heartbeat:Dummy', monitor: 5s";
    private const string OnN1 = $"id: app, {Dummy}, prefer: {{n1: 100}}";
    private const string App = $"resources: [{{{OnN1}}}]";
    private const string Both = $"resources: [{{{OnN1}}}, {{id: web, {Dummy}, prefer: {{n2: 100}}}}]";
    private const string Db = "{id: db, agent: 'ocf:heartbeat:Stateful', clone: {promotable: true}}";
    private const string Arbiter = $"nodes: [n1, n2], quorum: {{device: {{host: third}}}}, {Pdu}, {App}";
    private const string DeadPdu = "{at: 20s, fail-device: {device: pdu, how: error}}";
    private const string FullDisk = "{at: 20s, disk: {node: n2, how: no-space}}";
    private const string NoAgents = "{at: 20s, fail-resource: {id: web, node: n2, how: cannot-run, action: monitor}}";
    private const string Elsewhere = "{at: 3s, other-site: take}";

    private const string Site = $"name: north, {Three}, "
        + "tickets: [{id: geo, sites: [north, south], arbiters: [{host: a}], expire: 10s, acquire-after: 90s}]";

    private const string AppSite = $"{Site}, {Both}, constraints: [{{ticket: app needs geo}}, {{order: app then web}}]";

    private static readonly Dictionary<string, (string Cluster, string Steps, string Begins)> Cases = new()
    {
        ["healthy"] = ($"{Three}, resources: [{Db}, {{{OnN1}}}]", "", "ok"),
        ["remote nodes"] =
            ($"nodes: {{n1: {{}}, n2: {{}}, n3: {{}}, r1: {{remote: true}}, r2: {{remote: true}}}}, {Pdu}", "", "ok"),
        ["single node"] = ($"nodes: [n1], properties: {{fencing-enabled: false}}, {App}", "", "ok"),
        ["disabled"] = ($"{Three}, {App}", "{at: 20s, config: {disable: app}}", "ok"),
        ["expired failure after a failed probe"] = (
            $"{Three}, resources: [{{{OnN1}, meta: {{failure-timeout: 30s}}}}]",
            "{at: 20s, for: 10s, unmanage: app}, "
            + "{at: 21s, for: 9500ms, fail-resource: {id: app, node: n1, action: monitor, rc: 1}}",
            "ok"),
        ["tied to a node"] = ($"{Pair}, resources: [{{{OnN1}, avoid: {{n2: INFINITY}}}}]", "", "ok"),
        ["clone on some nodes"] =
            ($"{Three}, resources: [{{id: app, {Dummy}, clone: {{}}, avoid: {{n3: INFINITY}}}}]", "", "ok"),
        ["no primary"] = (
            $"{Pair}, resources: [{Db}]", "{at: 20s, attribute: {node: n1, name: promotion-ban/db}}, "
            + "{at: 30s, standby: primary(db)}", "critical no primary: db"),
        ["no fencing"] =
            ($"nodes: [n1, n2, n3], properties: {{fencing-enabled: false}}, {App}", "", "warning fencing is disabled"),
        ["dead device"] = ($"{Three}, {App}", DeadPdu, "warning failing fence device: pdu"),
        ["unclean"] = (
            $"{Three}, {App}", $"{DeadPdu}, {{at: 21s, power-off: n1}}", "critical unclean node: n1"),
        ["arbiter lost by one"] =
            (Arbiter, "{at: 20s, fail-witness: {how: cut, from: n2}}", "warning no failover from: n1, n2 does not"),
        ["forgotten ban"] =
            ($"{Pair}, {App}", "{at: 20s, ban: {resource: app, node: n2}}", "warning no failover from: n1"),
        ["full disk"] = ($"{Three}, {App}", FullDisk, "warning"),
        ["no agents"] = ($"{Three}, {Both}", NoAgents, "warning degraded: web"),
        ["idle site"] = (AppSite, Elsewhere, "ok"),
        ["site of replicas"] = (
            $"{Site}, resources: [{Db}, {{{OnN1}}}], "
            + "constraints: [{ticket: promoted db needs geo, loss-policy: demote}, {colocation: app with promoted db}]",
            Elsewhere, "ok"),
        ["site of stopped replicas"] =
            ($"{Site}, resources: [{Db}], constraints: [{{ticket: promoted db needs geo}}]", Elsewhere, "ok"),
        ["ticket not granted"] = (AppSite, "", "warning no ticket: app, no ticket: web"),
        ["site without arbiters"] = (
            AppSite, $"{Elsewhere}, {{at: 150s, fail-witness: {{how: down}}}}", "critical resource down: app"),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory, MemberData(nameof(Names))]
    public void All_members_have_the_verdict(string name)
    {
        var trial = Settle(Cases[name].Cluster, Cases[name].Steps);
        foreach (var verdict in trial.World.Nodes.Where(node => node.IsRunning).Select(node => Judge(trial, node)))
        {
            var line = $"{verdict.Level.ToLowerName()} {verdict.Summary}";
            Assert.True(line.StartsWith(Cases[name].Begins), line);
        }
    }

    [Fact]
    public void A_resource_of_an_unclean_node_is_unknown()
    {
        var trial = Settle(Cases["unclean"].Cluster, Cases["unclean"].Steps);
        Assert.Equal("unknown", Judge(trial, trial["n2"]).Resources[0].State);
    }

    [Fact]
    public void A_member_that_withholds_its_warnings_is_not_taken_for_healthy()
    {
        var isSilent = false;
        var trial = Settle($"{Pair}, {App}", "", Planting.Does<FindingsReport>("manager", it => isSilent ? null : it));
        Assert.Equal(HealthLevel.Ok, Judge(trial, trial["n1"]).Level);
        isSilent = true;
        Assert.Equal("no report from: n2", Judge(trial, trial["n1"]).Summary);
        isSilent = false;
        trial.Run(trial.Cluster.Timing.Token);
        Assert.Equal(HealthLevel.Ok, Judge(trial, trial["n1"]).Level);
    }

    [Theory]
    [InlineData(FullDisk, "app would need n2, whose disk is full")]
    [InlineData(NoAgents, "app would need n2, which cannot run its agents")]
    public void The_forecast_does_not_count_on_a_faulty_node(string step, string why)
    {
        var trial = Settle($"{Pair}, {Both}", step);
        Assert.Equal(["", why], trial.Ask(trial["n1"]).Select(each => each.WhyUnknown).Reverse());
    }

    [Fact]
    public void The_forecast_knows_of_old_votes_at_the_arbiter()
    {
        var trial = Settle(Arbiter, "", Planting.Hears<ArbiterReply>("witness", reply =>
            reply.Answer is Nodes.VoteVerdict verdict
                ? reply with { Answer = verdict with { Newest = new(1000, default) } }
                : reply));
        Assert.Contains("cannot get its vote", Assert.Single(trial.Ask(trial["n2"])[0].Outages).Reason);
    }

    [Theory]
    [InlineData(Three, "[n2, n3]")]
    [InlineData(Pair, "n2")]
    public void No_remedy_starts_a_node_that_a_recovery_has_given_up(string cluster, string lost)
    {
        var trial = Settle(
            $"{cluster}, resources: [{{{OnN1}}}, {{id: web, {Dummy}, avoid: {{n1: INFINITY}}}}]",
            $"{{at: 20s, power-off: {lost}}}, "
            + "{at: 20s, crash: {node: n1, down-for: 1s}}, {at: 40s, recover: n1}");
        Assert.StartsWith("replace n2", Assert.Single(trial.Ask(trial["n1"])[0].Outages).Remedy);
        Assert.StartsWith("on the replacement of n2", Judge(trial, trial["n1"]).Findings[0].Remedies[0].Condition);
    }

    [Fact]
    public void The_advice_to_recover_names_the_loss()
    {
        var trial = Settle($"{Three}, resources: [{{{OnN1}}}]", "{at: 20s, power-off: [n2, n3]}");
        var remedy = Judge(trial, trial["n1"]).Findings.SelectMany(each => each.Remedies)
            .First(each => each.Command == "ocf cluster recover --lost n2,n3");
        Assert.Contains("database writes", remedy.Condition);
    }

    /// <summary>n4 dies before it has got its vote, and the addition of n5 replaces the stalled one.</summary>
    [Fact]
    public void A_node_whose_addition_was_replaced_is_named_in_a_notice()
    {
        const string Steps = "{at: 0s, reconfigure: {without: [n4, n5]}}, "
            + "{at: 8s, disk: {node: [n4, n5], how: reinstalled}}, {at: 15s, add-node: n4}, "
            + "{when: 'change(n1) == 2', power-off: n4}, {at: 20s, kill-client: config}, "
            + "{at: 60s, add-node: n5}, {at: 100s, power-on: n4}";
        var trial = Settle($"nodes: [n1, n2, n3, n4, n5], {Pdu}, {App}", Steps);

        Assert.Equal(0, trial.Cluster.Nodes[3].Votes);
        var notice = Assert.Single(Snapshot(trial, trial["n1"]).Facts.Notices);
        Assert.Equal("n4 has no vote, because its addition was interrupted", notice.Text);
    }

    [Fact]
    public void A_remedy_enables_the_disabled_member_and_not_its_group()
    {
        var members = $"{{id: ip, {Dummy}, meta: {{target-role: Stopped}}}}, {{id: web, {Dummy}}}";
        var trial = Settle(
            $"{Pair}, resources: [{{{OnN1}}}, {{id: site, group: [{members}]}}], "
            + "constraints: [{colocation: app with site}]", "");
        var remedy = Assert.Single(Judge(trial, trial["n1"]).Findings[0].Remedies);
        Assert.Equal("ocf resource enable ip", remedy.Command);
    }

    /// <summary>The work on the network is over, and the switch has taken a node with it.</summary>
    [Theory]
    [InlineData(Pair)]
    [InlineData(Three)]
    public void A_disarmed_cluster_is_told_to_fence_a_lost_node_before_it_arms(string cluster)
    {
        const string Lost = "{at: 20s, edit: property set fencing-disarmed=true}, {at: 40s, power-off: n1}";
        Assert.Equal("ocf fence n1", FirstCommand(Settle($"{cluster}, {App}", Lost)));
        Assert.Equal("ocf fence arm", FirstCommand(Settle($"{cluster}, {App}", Lost + ", {at: 60s, fence: n1}")));

        static string FirstCommand(SurvivalTrial trial) => Snapshot(trial, trial["n2"]).Details.Waits
            .SelectMany(wait => wait.Remedies).First(each => each.Condition == "").Command;
    }

    [Theory]
    [InlineData(4)]
    [InlineData(5)]
    public void Many_findings_of_one_kind_hide_no_other_kind(int level)
    {
        var trial = Settle($"{Pair}, {App}", "", Planting.In("attributes", site => new Worries(site.Sound)), level);
        var snapshot = Snapshot(trial, trial["n1"]);
        var texts = snapshot.Findings.Where(each => each.Node == "n2").Select(each => each.Text).ToList();
        Assert.Equal(level == 4 ? 10 : 12, texts.Count);
        Assert.True(snapshot.HasFinding(snapshot.Status.Nodes[1], SelfFencing.DisarmedFinding));
        Assert.Equal(31, snapshot.Findings.Count(each => each.Node == "n1"));
    }

    [Theory]
    [InlineData("{at: 20s, for: 10s, standby: n3}", "stable and running(app) and owner(app) == n1", true)]
    [InlineData("{at: 20s, config: {disable: app}}", "stable and not running(app)", true)]
    [InlineData("{at: 20s, power-off: n1}", "fenced(n1) and active_on(n1) == 0 and running(app)", true)]
    [InlineData("{at: 20s, power-off: n1}", "revision(n1) > 0", null)]
    [InlineData(DeadPdu + ", {at: 21s, power-off: n1}", "running(app)", null)]
    [InlineData(DeadPdu + ", {at: 21s, power-off: n1}", "active_on(n2) == 0 and not fenced(n1)", true)]
    [InlineData(DeadPdu + ", {at: 21s, power-off: n3}", "running(app)", true)]
    public void Every_member_gives_a_condition_the_same_value(string steps, string condition, bool? holds)
    {
        var trial = Settle($"{Three}, {App}", steps);
        foreach (var node in trial.World.Nodes.Where(each => each.IsRunning))
            Assert.Equal(holds, new StatusFacts(Snapshot(trial, node)).EvaluateCondition(condition).Holds);
    }

    private static ClusterSnapshot Snapshot(SurvivalTrial trial, SimNode node) => ClusterSnapshot.Join(
        [.. trial.Call(node, new GetHealthFacts(GetStatus.InteractiveTimeout, "")).OfType<ClientAnswer>()]);

    private static HealthVerdict Judge(SurvivalTrial trial, SimNode node) =>
        new(Snapshot(trial, node), trial.Ask(node));

    private static SurvivalTrial Settle(string cluster, string steps, RunOptions? options = null, int level = 5) => new(
        ScenarioTexts.Read(
            $"ocf: 1\nname: health\nlimit: 1h\ncluster: {{{cluster}}}\nexpect: {{sometimes: [{{that: stable}}]}}\n"
            + (level == 4 ? "protocol-levels: {from: 4, to: 5}\n" : "")
            + $"steps: [{(steps == "" ? "" : $"{steps}, ")}{{at: 200s, stop: {{}}}}]\n"),
        1, options);

    private sealed class Worries(IComponent sound) : IComponent, IFindingSource
    {
        private static readonly FindingKind Worry = new("worry", "worries about {device}", "wait");

        public IEnumerable<Finding> Findings =>
            Enumerable.Range(0, 30).Select(each => Worry.About($"pdu{each}")).Append(SelfFencing.DisarmedFinding.Of());

        public void Step(in Input input, Effects effects) => sound.Step(input, effects);
    }
}
