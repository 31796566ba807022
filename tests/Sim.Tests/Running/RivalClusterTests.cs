using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>A whole cluster as the other site of a ticket.</summary>
public sealed class RivalClusterTests
{
    private const string Service = """
        fencing: [{id: pdu, agent: "sim:power-switch"}], constraints: [{ticket: app needs geo}],
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", start-timeout: 2s, stop-timeout: 2s, monitor-timeout: 2s}]
        """;

    private const string Times = "expire: 15s, acquire-after: 15s";
    private const string Granted = "{at: 3s, other-site: {grant: {ticket: geo}}}";

    /// <summary>The stop at the other cluster lies, so its resource outlives its ticket.</summary>
    private const string StopLies = Granted
        + ", {at: 9s, other-site: {fail-resource: {id: app, action: stop, how: lie}}}"
        + ", {at: 12s, for: 60s, other-site: cut}";

    [Fact]
    public void A_resource_that_really_runs_there_breaks_one_site()
    {
        var failure = Failure.FirstOf(ScenarioRunner.Run(Read(StopLies), 1));
        Assert.Equal(TicketsTestbed.OneSite, failure?.Promise);
    }

    [Fact]
    public void A_hanging_node_there_is_an_exemption_as_it_is_here()
    {
        var run = ScenarioRunner.Run(Read(Granted + ", {at: 12s, for: 60s, other-site: {pause: all}}"), 1);
        Assert.Null(Failure.FirstOf(run));
        Assert.NotEmpty(run.Promises.Single(each => each.Promise == TicketsTestbed.OneSite).Exemptions);
    }

    [Fact, Slow]
    public void Its_faults_are_written_down_as_steps_that_make_the_same_run()
    {
        var scenario = Read(Granted + ", {at: 9s, for: 1s..3s, other-site: {pause: random}}"
            + ", {at: 15s..16s, other-site: {crash: {node: dc, down-for: 1s..5s}}}");
        var run = ScenarioRunner.Run(scenario, 1);
        var any = new Failure("S1", FailureKind.Safety, ResourcesTestbed.Exclusive, null, TimeSpan.Zero, "");
        var written = YamlWriter.Write(
            ScenarioWriter.BuildTree(ScenarioExpander.Expand(scenario, run, any) ?? scenario));
        Assert.DoesNotMatch("random|dc", written);
        Assert.Equal(run.TraceHash, ScenarioRunner.Run(ScenarioTexts.Read(written), 1).TraceHash);
    }

    [Theory]
    [InlineData("name: north", "{at: 1s, other-site: cut}", "both clusters are called 'north'")]
    [InlineData("name: south", "{at: 1s, other-site: {crash: n1}}", "unknown node 'n1'")]
    [InlineData("name: south", "{at: 1s, other-site: {crash: s1, kill: s2}}", "takes one verb")]
    [InlineData("name: south", "{at: 1s, other-site: {chaos: {}}}", "lacks 'for'")]
    [InlineData("name: south", "{at: 1s, for: 1s, other-site: {crash: s1}}", "takes no 'for'")]
    [InlineData("name: south", "{at: 1s, other-site: {other-site: cut}}", "cannot stand inside")]
    [InlineData("name: south", "{at: 1s, other-site: {fault-budget: {faults: 1, mix: [crash]}}}", "cannot stand")]
    [InlineData("name: south", "{at: 1s, other-site: {unplg: dc}}", "'unplug'")]
    public void What_cannot_be_done_there_is_refused(string name, string steps, string why) => Assert.Contains(
        ScenarioReader.Read(TextOf(steps, name), "sites.yaml").Diagnostics, each => each.Message.Contains(why));

    private static Scenario Read(string steps) => ScenarioTexts.Read(TextOf(steps, "name: south"));

    private static string TextOf(string steps, string name) => $$$"""
        ocf: 1
        name: sites
        cluster: {name: north, nodes: [n1], {{{Service}}},
          tickets: [{id: geo, sites: [north, south], arbiters: [{host: a1}], {{{Times}}} }]}
        other-cluster: { {{{name}}}, nodes: [s1, s2, s3], {{{Service}}} }
        steps: [{{{steps}}}]
        expect: {invariants: [one-site, site-fails-over]}
        """;
}
