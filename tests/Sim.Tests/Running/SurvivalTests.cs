using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Sim.Tests;

/// <summary>Each cause of an outage is named on every member, and comes true when n1 then fails.</summary>
public sealed class SurvivalTests
{
    private const string Pdu = "fencing: [{id: pdu, agent: 'sim:power-switch', targets: all}]";
    private const string Three = $"nodes: [n1, n2, n3], {Pdu}";
    private const string Pair = $"nodes: [n1, n2], quorum: {{two-node: true}}, {Pdu}";
    private const string Watchdog = "fencing: [{id: dog, agent: fence_watchdog, timeout: 20s}]";
    private const string Dummy = "agent: 'ocf:heartbeat:Dummy', monitor: 5s";
    private const string OnN1 = $"id: app, {Dummy}, prefer: {{n1: 100}}";
    private const string App = $"resources: [{{{OnN1}}}]";
    private const string Both = $"resources: [{{{OnN1}}}, {{id: web, {Dummy}, prefer: {{n2: 100}}}}]";
    private const string Arbiter = $"nodes: [n1, n2], quorum: {{device: {{host: third}}}}, {Pdu}, {App}";
    private const string Remote = $"nodes: {{n1: {{remote: true}}, n2: {{}}, n3: {{}}}}, {Pdu}, {App}";
    private const string Freeze = "properties: {no-quorum-policy: freeze}";
    private const string DeadPdu = "at: 20s, fail-device: {device: pdu, how: error}";

    private const string Db =
        "resources: [{id: db, agent: 'ocf:heartbeat:Stateful', clone: {promotable: true}, prefer: {n1: 100}}]";

    private const string TwoDevices = $"nodes: [n1, n2, n3], {App}, fencing: "
        + "[{id: pdu, agent: 'sim:power-switch', targets: all}, {id: other, agent: 'sim:power-switch', targets: all}]";

    private static readonly Dictionary<string, (string Cluster, string Steps, string Expected)> Cases = new()
    {
        ["healthy"] = ($"{Three}, {App}", "", ""),
        ["pair"] = ($"{Pair}, {Db}", "", ""),
        ["dead device"] = ($"{Three}, {Both}", DeadPdu, "fencing: app"),
        ["dead device under a primary"] = ($"{Three}, {Db}", DeadPdu, "fencing: primary of db"),
        ["repaired device"] = ($"{Three}, {App}", "at: 1s, for: 30s, fail-device: {device: pdu, how: error}", ""),
        ["device that only n1 reaches"] =
            ($"{Three}, {App}", "at: 1s, fail-device: {device: pdu, how: error, from: [n2, n3]}", "fencing: app"),
        ["device that one survivor reaches"] =
            ($"{Three}, {App}", "at: 1s, fail-device: {device: pdu, how: error, from: n2}", ""),
        ["second level"] = ($"{TwoDevices}, fencing-topology: {{all: [pdu, other]}}", DeadPdu, ""),
        ["half a level"] = ($"{TwoDevices}, fencing-topology: {{all: [[pdu, other]]}}", DeadPdu, "fencing: app"),
        ["no device"] = ($"{Three.Replace("all", "[n2, n3]")}, {App}", "", "fencing: app"),
        ["watchdog"] = ($"nodes: [n1, n2, n3], {Watchdog}, {App}", "", ""),
        ["no vote to spare"] = ($"{Three}, {Both}", "at: 20s, power-off: n3", "quorum: app, web"),
        ["frozen without quorum"] = ($"{Three}, {Both}, {Freeze}", "at: 20s, power-off: n3", "quorum: app"),
        ["reset without quorum"] =
            ($"nodes: [n1, n2, n3], {Watchdog}, {Both}, {Freeze}", "at: 20s, power-off: n3", "quorum: app, web"),
        ["no self-fencing by a storage device"] = (
            $"{Three.Replace("power-switch", "storage")}, {Both}, {Freeze.Replace("freeze", "fence")}",
            "at: 15s, unmanage: web}, {at: 20s, power-off: n3", "quorum: app"),
        ["heavy vote"] = ($"nodes: {{n1: {{votes: 2}}, n2: {{}}, n3: {{}}}}, {Pdu}, {App}", "", "quorum: app"),
        ["arbiter"] = (Arbiter, "", ""),
        ["dead arbiter"] = (Arbiter, "at: 20s, fail-witness: {how: down}", "quorum: app"),
        ["zone"] = (
            "nodes: {n1: {zone: a, votes: 2}, n2: {zone: a}, n3: {zone: b}, n4: {zone: c}}, "
            + $"{Pdu}, resources: [{{{OnN1}, meta: {{quorum-scope: a}}}}]", "", "zone-quorum: app"),
        ["remote node"] = (Remote, "", ""),
        ["remote node with a dead device"] = (Remote.Replace("all", "[n1]"), DeadPdu, "fencing: app"),
        ["only member of a remote node"] =
            ($"nodes: {{n1: {{}}, n2: {{remote: true}}}}, {Pdu}, {Both}", "", "quorum: app, web"),
        ["ban"] = ($"{Pair}, {App}", "at: 20s, ban: {resource: app, node: n2}", "ban: app"),
        ["standby"] = ($"{Pair}, {App}", "at: 20s, standby: n2", "standby: app"),
        ["failed start"] = (
            $"{Pair}, {Both}", "at: 0s, fail-resource: {id: web, node: n2, action: start, count: 1}", "failures: web"),
        ["missing agent"] = (
            $"{Pair}, {App}", "at: 0s, fail-resource: {id: app, node: n2, action: monitor, rc: 5}",
            "missing-agent: app"),
        ["capacity"] = (
            "nodes: {n1: {utilization: {cpu: 1}}, n2: {utilization: {cpu: 1}}, n3: {}}, "
            + $"properties: {{placement-strategy: utilization}}, {Pdu}, resources: [{{{OnN1}, utilization: {{cpu: 1}}, "
            + $"meta: {{priority: 9}}}}, {{id: web, {Dummy}, utilization: {{cpu: 1}}}}]", "", "capacity: web"),
        ["dependency"] = (
            $"{Pair}, {Both}, constraints: [{{order: app then web}}]", "at: 20s, ban: {resource: app, node: n2}",
            "ban: app; dependency: web"),
        ["location"] = ($"{Pair}, resources: [{{{OnN1}, avoid: {{n2: INFINITY}}}}]", "", "constraint: app"),
        ["no replica"] =
            ($"{Pair}, {Db}", "at: 20s, attribute: {node: n1, name: promotion-ban/db}", "no-replica: primary of db"),
        ["asynchronous standbys"] =
            ($"{Three}, {Db.Replace("Stateful'", "pgsql', params: {rep_mode: async}")}", "", ""),
        ["unmanaged"] = ($"{Three}, {App}", "at: 20s, unmanage: app", "maintenance: app"),
        ["node in maintenance"] = ($"{Pair}, {App}", "at: 20s, maintenance: n2", "maintenance: app"),
        ["maintenance mode"] = ($"{Three}, {Both}", "at: 20s, maintenance-mode: true", "maintenance: app"),
        ["ticket"] = (
            $"{Three}, {App}, constraints: [{{ticket: app needs site, loss-policy: freeze}}]",
            "at: 10s, for: 20s, grant: {ticket: site, node: n1}", "ticket: app"),
    };

    private int _plans;

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory, MemberData(nameof(Names))]
    public void The_forecast_comes_true(string name) =>
        AssertComesTrue(Settle(Cases[name].Cluster, Cases[name].Steps, seconds: 200), Cases[name].Expected);

    [Fact]
    public void Every_cause_has_a_case() => Assert.All(
        Enum.GetValues<OutageCause>().Select(cause => new Outage(cause, "", "", 0, [], []).CauseName),
        cause => Assert.Contains(Cases.Values, each => $" {each.Expected}".Contains($" {cause}:")));

    [Fact]
    public void A_node_whose_watchdog_breaks_takes_nothing_over()
    {
        var isBroken = false;
        var trial = Settle($"nodes: [n1, n2, n3], {Watchdog}, {App}", alter: (node, heard) =>
            isBroken && node.Index > 0 && heard is PowerReply reply
                ? reply with { Outcome = PowerOutcome.Failed, Reason = "no such device" }
                : heard);
        Assert.Equal(SurvivalVerdict.Survives, trial.Ask(trial["n2"])[0].Verdict);
        isBroken = true;
        trial.Run(TimeSpan.FromSeconds(20));
        AssertComesTrue(trial, "fencing: app");
    }

    [Fact]
    public void A_device_is_not_blamed_for_finding_a_dying_node_off()
    {
        var trial = Settle($"nodes: [n1, n2, n3, n4, n5], {Pdu}, {App}");
        trial["n4"].PowerOff("fails");
        var tested = Assert.IsType<DeviceTested>(Assert.Single(trial.Call(trial["n1"], new TestDevices(""))));
        Assert.Contains("n4 is off", tested.Problem);
        trial.Run(TimeSpan.FromSeconds(8));
        Assert.Equal("", trial["n3"].Stack?.Of<IFenceDevices>().Health[0].Problem);
        AssertComesTrue(trial, "");
    }

    [Fact]
    public void Polls_cost_no_plan_until_the_cluster_changes()
    {
        var trial = Settle($"{Three}, {App}", "at: 20s, ban: {resource: app, node: [n2, n3]}");
        Assert.Equal(0, _plans);
        var outage = Assert.Single(trial.Ask(trial["n2"])[0].Outages);
        Assert.Equal(("it is banned from n2, n3", "run 'ocf resource unmove app'"), (outage.Reason, outage.Remedy));
        trial.Run(TimeSpan.FromSeconds(1));
        _plans = 0;
        for (var poll = 0; poll < 20; poll++)
        {
            trial.Run(TimeSpan.FromSeconds(10));
            trial.Call(trial[$"n{poll % 2 + 1}"], new GetStatus());
            Assert.Equal([outage], trial.Ask(trial[$"n{poll % 2 + 1}"])[0].Outages);
        }

        Assert.Equal(0, _plans);
        trial.Call(trial["n2"], new OrderGiven(OperatorAction.Unmove, "", "app", TimeSpan.FromSeconds(30), true));
        AssertComesTrue(trial, "");
    }

    [Fact]
    public void A_large_survey_outlasts_the_request_and_counts_what_it_cannot_name()
    {
        var resources = Enumerable.Range(0, 250).Select(i => $"{{id: r{i}, {Dummy}, prefer: {{n1: 9}}}}");
        var trial = Settle(
            $"{Pair}, resources: [{string.Join(", ", resources)}]",
            alter: (node, heard) => node.Index == 1 && heard is AgentReply reply ? reply with { ExitCode = 5 } : heard);
        Assert.Contains("being computed", trial.Ask(trial["n1"], TimeSpan.FromMilliseconds(10))[1].WhyUnknown);
        var answer = trial.Ask(trial["n2"])[0];
        Assert.Equal((250, Outage.MaxListedServices), (answer.Services, answer.Outages.Sum(each => each.Down.Count)));
    }

    [Theory]
    [InlineData("", 8, "the fence device pdu awaits its first check")]
    [InlineData("at: 20s, power-off: [n1, n3]", 40, "this partition has no quorum")]
    [InlineData($"{DeadPdu}}}, {{at: 21s, power-off: n3", 40, "the cluster has yet to recover from the loss of n3")]
    public void What_is_not_known_is_not_reported_as_good(string steps, int seconds, string why)
    {
        var trial = Settle($"{Three}, {App}", steps, seconds);
        Assert.Contains(NodeSurvival.Unknown("n2", why), trial.Ask(trial["n2"]));
    }

    [Fact]
    public void A_copy_that_the_coordinator_does_not_confirm_is_not_served()
    {
        var trial = Settle($"{Three}, {App}");
        var nodes = trial.World.Nodes.OrderBy(node => node.Stack?.Of<IManager>().IsCoordinator).ToList();
        Assert.Equal(SurvivalVerdict.Survives, trial.Ask(nodes[0])[0].Verdict);
        nodes[^1].Pause();
        Assert.Contains("has not answered", trial.Ask(nodes[0], TimeSpan.FromMilliseconds(100))[0].WhyUnknown);
    }

    private static void AssertComesTrue(SurvivalTrial trial, string expected)
    {
        var answers = trial.Ask(trial["n1"]);
        Assert.All(answers, each => Assert.Equal(answers, trial.Ask(trial[each.Node])));
        var answer = answers[0];
        Assert.Equal("", answer.WhyUnknown);
        Assert.Equal(expected, string.Join("; ", answer.Outages.Select(
            each => $"{each.CauseName}: {SurvivalTrial.LossesIn(answer with { Outages = [each] })}")));
        Assert.Equal(expected == "" ? SurvivalVerdict.Survives : SurvivalVerdict.Outage, answer.Verdict);
        Assert.Equal(SurvivalTrial.LossesIn(answer), trial.Fail(trial["n1"], SurvivalTrial.LossesIn(answer)));
    }

    private SurvivalTrial Settle(
        string cluster, string steps = "", int seconds = 40, Func<NodeId, Event, Event>? alter = null)
    {
        var scenario = ScenarioTexts.Read(
            $"ocf: 1\nname: survival\nlimit: 1h\ncluster: {{{cluster}}}\nexpect: {{sometimes: [{{that: stable}}]}}\n"
            + $"steps: [{(steps == "" ? "" : $"{{{steps}}}, ")}{{at: {seconds}s, stop: {{}}}}]\n");
        return new SurvivalTrial(scenario, 1, new RunOptions
        {
            StopAtFailure = false,
            BuildStack = (configuration, self) => Composition.Build(configuration, self, (_, part) =>
                part is ResourceManager or SelfFencing or Executor
                    ? new Altered(part, heard => Receive(self, heard), each => each)
                    : part),
        });

        Event Receive(NodeId node, Event heard)
        {
            if (heard is SurveyDue) _plans++;
            return alter?.Invoke(node, heard) ?? heard;
        }
    }
}
