using System.Text.Json.Nodes;
using Ocf.Cli;
using Ocf.TestbedCli;
using static Ocf.Tests.ScenarioFolder;

namespace Ocf.Tests;

/// <summary>Each kind of claim and limit can fail, and a run that lacks evidence says so.</summary>
public sealed class EvidenceTests : IDisposable
{
    private const string PowerLoss = "{at: 10s, id: loss, power-off: n1}";
    private const string Partition = "{at: 10s, id: loss, partition: [[n1], [n2, n3]]}";
    private const string NeverTriggered = "{when: owner(app) == n2, id: plug, power-off: n2}";
    private const string Recovered = "[{id: c, that: running(app), after: loss, within: 20s}]";

    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("always", "[{id: c, that: up(n1)}]")]
    [InlineData("never", "[{id: c, that: fenced(n1)}]")]
    [InlineData("sometimes", "[{id: c, that: owner(app) == n2}]")]
    [InlineData("eventually", "[{id: c, that: owner(app) == n2, after: loss, within: 20s}]")]
    [InlineData("recovers", Recovered)]
    public async Task A_claim_of_each_kind_fails_on_a_cluster_that_does_not_fail_over(string kind, string claims)
    {
        var run = await ProgramRun.Of("sim", "run", _folder.Write(Partition, $"{kind}: {claims}", PinnedCluster));
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches($"FAILED +{kind} +c ", run.Output);
    }

    [Fact]
    public async Task A_cluster_that_fails_over_passes_without_a_remark()
    {
        var file = _folder.Write(
            Partition,
            $"recovers: {Recovered}, eventually: {Recovered.Replace("id: c", "id: e")}, "
            + "limits: [{metric: failover_seconds, max: < 20s}, {metric: unavailable_seconds, max: < 20s}, "
            + "{metric: downtime_seconds, max: < 20s}]");
        var run = await ProgramRun.Of("sim", "run", file, "--strict", "--seeds", "1..5");
        Assert.True(run.ExitCode == ExitCode.Success, $"{run}");
    }

    [Theory]
    [InlineData("run", "failover_seconds", "max"), InlineData("run", "unavailable_seconds", "p50")]
    [InlineData("run", "unavailable_seconds", "mean"), InlineData("run", "unavailable_seconds", "min")]
    [InlineData("run", "downtime_seconds", "max"), InlineData("explore", "downtime_seconds", "p50")]
    [InlineData("explore", "failover_seconds", "p99"), InlineData("explore", "unavailable_seconds", "mean")]
    public async Task An_outage_that_never_ends_exceeds_every_limit(string command, string metric, string statistic)
    {
        var file = _folder.Write(PowerLoss, $"limits: [{{metric: {metric}, {statistic}: < 24h}}]", PinnedCluster);
        var run = await ProgramRun.Of("sim", command, file, "--seeds", "1..2");
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches($"FAILED +limit +{metric} .*an outage that the cluster did not end", run.Output);
    }

    [Fact]
    public async Task A_failover_that_waits_for_its_fencing_exceeds_every_limit()
    {
        var file = _folder.Write(
            $"{{at: 5s, fail-device: {{device: pdu}}}}, {Partition}",
            "invariants: [no-split-brain], limits: [{metric: failover_seconds, max: < 24h}]", more: "limit: 1m");
        Assert.Matches("FAILED +limit +failover_seconds", (await ProgramRun.Of("sim", "run", file)).Output);
    }

    [Theory]
    [InlineData("failover_seconds", "{at: 10s, power-off: n1}, {at: 40s, power-off: owner(app)}")]
    [InlineData(
        "fence_seconds",
        "{at: 10s, crash: {node: n3, down-for: 5s}}, {at: 40s, fail-device: {device: pdu}}, {at: 41s, power-off: n1}")]
    public async Task An_earlier_value_does_not_hide_an_outage_that_stays_open(string metric, string steps)
    {
        var file = _folder.Write(steps, $"limits: [{{metric: {metric}, max: < 24h}}]");
        Assert.Matches($"FAILED +limit +{metric} .*did not end", (await ProgramRun.Of("sim", "run", file)).Output);
    }

    [Fact]
    public async Task A_run_lasts_until_the_fault_of_a_monitor_has_shown()
    {
        var file = _folder.Write(
            "{at: 10s, fail-resource: {id: app, action: start}}, "
            + "{at: 11s, id: loss, fail-resource: {id: app, action: monitor, how: hang}}",
            "recovers: [{id: c, that: served(app), after: loss, within: 1s}]");
        Assert.Matches("FAILED +recovers +c ", (await ProgramRun.Of("sim", "run", file)).Output);
    }

    [Fact]
    public async Task A_recovery_must_outlast_a_timer_of_the_calm_cluster()
    {
        var file = _folder.Write(
            "{at: 5s, fail-device: {device: pdu, how: late, takes: 3m, count: 1}}, "
            + "{at: 10s, id: loss, kill: {node: n1, down-for: 5s}}",
            "recovers: [{id: c, that: powered(n1), after: loss, within: 20s}]");
        Assert.Matches("FAILED +recovers +c ", (await ProgramRun.Of("sim", "run", file)).Output);
    }

    [Fact]
    public async Task The_fault_of_an_agent_on_nodes_that_still_boot_gets_no_remark()
    {
        var file = _folder.Write("{at: 0s, fail-resource: {id: app, action: start, count: 1}}", "invariants: [none]");
        Assert.Equal(ExitCode.Success, (await ProgramRun.Of("sim", "run", file, "--strict")).ExitCode);
    }

    [Fact]
    public async Task A_refused_rehearsal_leaves_no_earlier_verdict()
    {
        var junit = Path.Combine(Directory.CreateDirectory(_folder.Results).FullName, "junit.xml");
        File.WriteAllText(junit, "");
        await ProgramRun.Of("rehearse", _folder.At("missing.yaml"), "--results", _folder.Results);
        Assert.False(File.Exists(junit));
    }

    [Fact]
    public async Task Clients_that_are_never_answered_again_exceed_every_limit()
    {
        var file = _folder.Write(
            "{at: 10s, power-off: [n2, n3]}", "limits: [{metric: client_unavailable_seconds, max: < 24h}]",
            more: "limit: 1m\nworkload: [{id: w, kind: state-register, until: 40s}]");
        var run = await ProgramRun.Of("sim", "run", file);
        Assert.Matches("FAILED +limit +client_unavailable_seconds.*an outage that the cluster did not end", $"{run}");
    }

    [Fact]
    public async Task The_measured_value_of_an_open_outage_ends_with_the_run()
    {
        var file = _folder.Write(PowerLoss, "limits: [{metric: unavailable_seconds, max: < 24h}]", PinnedCluster);
        await ProgramRun.Of("sim", "run", file, "--results", _folder.Results);
        Assert.Matches(
            @"\n1,unavailable_seconds,0,\d{1,2}\.\d+\n", File.ReadAllText(_folder.At("results/s/latest/metrics.csv")));
    }

    [Theory]
    [InlineData(NeverTriggered, "invariants: [no-split-brain]", "step-never-ran plug", "line 5: step 'plug'")]
    [InlineData("{at: 0s, id: x, power-off: owner(app)}", "invariants: [none]", "step-never-ran x", "hit no node")]
    [InlineData(
        "{at: 10s, id: x, fail-resource: {id: app, node: n3, how: die}}", "invariants: [none]", "step-never-ran x",
        "hit no node")]
    [InlineData(
        "{at: 13s, id: x, kill: {node: n2, process: agent}}", "invariants: [none]", "step-never-ran x", "hit no")]
    [InlineData(
        "{at: 10s, id: x, fail-resource: {id: app, action: start}}", "invariants: [none]", "step-never-ran x",
        "had no effect")]
    [InlineData(
        "{at: 0s, fail-resource: {id: app, action: start, count: 1}}, "
        + "{at: 30s, id: x, fail-resource: {id: app, action: start}}",
        "invariants: [none]", "step-never-ran x", "had no effect")]
    [InlineData(
        "{at: 5s, standby: n2}", "limits: [{metric: failover_seconds, max: < 1s}]",
        "metric-without-value failover_seconds", "line 6: failover_seconds has no value")]
    [InlineData(Partition, $"eventually: {Recovered}", "held-before-fault c", "line 6: claim 'c' held only before")]
    public async Task A_remark_is_in_every_report_and_fails_only_a_strict_run(
        string steps, string expect, string name, string text)
    {
        var file = _folder.Write(steps, expect, PinnedCluster, "limit: 1m");
        foreach (var (command, junit) in new[] { ("run", "s/latest/junit.xml"), ("explore", "junit.xml") })
        {
            string[] arguments = ["sim", command, file, "--seeds", "1..2", "--results", _folder.Results];
            var lenient = await ProgramRun.Of(arguments);
            Assert.Equal(ExitCode.Success, lenient.ExitCode);
            Assert.Contains(text, lenient.Output);
            Assert.Contains(name, _folder.CasesWith("skipped", junit));

            var strict = await ProgramRun.Of([.. arguments, "--strict", "-o", "json"]);
            Assert.Equal(ExitCode.ClaimFailed, strict.ExitCode);
            var remark = JsonNode.Parse(strict.Output)?["scenarios"]?[0]?["remarks"]?[0];
            Assert.Equal(name, $"{remark?["kind"]} {remark?["subject"]}");
            Assert.Equal([name], _folder.CasesWith("failure", junit));
        }

        Assert.Contains("--strict", File.ReadAllText(_folder.At("results/s/latest/repro.txt")));
        var schema = new SchemaChecker((JsonObject)JsonNode.Parse(ResultsSchema.Text)!);
        Assert.Null(schema.Check(JsonNode.Parse(File.ReadAllText(_folder.At("results/s/latest/results.json")))));
    }

    [Fact]
    public async Task A_step_that_ran_in_one_shard_gets_no_remark_in_the_whole_search()
    {
        var file = _folder.Write(
            "{at: 5s, chance: 20%, id: rare, standby: n2}, {when: fenced(n3), id: plug, standby: n3}",
            "invariants: [no-split-brain]", more: "limit: 20s");
        var shards = new List<string>();
        foreach (var shard in Enumerable.Range(1, 16))
        {
            var part = await ProgramRun.Of(
                "sim", "explore", file, "--runs", "16", "--shard", $"{shard}/16", "--results", _folder.Results);
            shards.Add(part.Output);
        }

        Assert.Contains(shards, output => output.Contains("step 'rare'"));
        var whole = await ProgramRun.Of("sim", "merge", _folder.Results, "--strict");
        Assert.Equal(ExitCode.ClaimFailed, whole.ExitCode);
        Assert.Contains("step 'plug' (standby) never ran", whole.Output);
        Assert.DoesNotContain("step 'rare'", whole.Output);
    }
}
