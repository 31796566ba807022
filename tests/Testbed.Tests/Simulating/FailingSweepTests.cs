using System.Text.Json;
using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>What a sweep says about its failures, while it runs and at its end.</summary>
public sealed class FailingSweepTests : IDisposable
{
    /// <summary>The power switch fails for 30 s, so nothing is recovered for that long.</summary>
    private const string Late = """
        ocf: 1
        name: late
        seeds: 1..3
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n1: 100}}]
        steps:
          - {at: 5s, for: 30s, fail-device: {device: pdu}}
          - {at: 5s, id: loss, power-off: n1}
        expect:
          eventually: [{id: recovered, that: "running(app)", after: loss, within: 10s}]
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ocf-sweep");

    public FailingSweepTests() => File.WriteAllText(Scenario, Late);

    private string Scenario => Path.Combine(_folder.FullName, "late.yaml");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory, InlineData("run"), InlineData("explore")]
    public async Task A_failure_of_liveness_has_the_waits_of_each_node(string command)
    {
        var run = await ProgramRun.Of("sim", command, Scenario, "--seed", "1");
        Assert.Contains("the nodes at 15.000 s:", run.Output);
        Assert.Contains("n1  has no power", run.Output);
        Assert.Contains("coordinates the view of n2, n3, with quorum", run.Output);
        Assert.Contains("waits: cluster: recovery needs the fencing of n1", run.Output);
        Assert.DoesNotContain("Failures by kind", run.Output);
    }

    [Theory, InlineData("run"), InlineData("explore")]
    public async Task Json_has_the_waits_and_the_seeds_of_each_kind(string command)
    {
        var run = await ProgramRun.Of("sim", command, Scenario, "--seeds", "1..3", "-o", "json");
        using var json = JsonDocument.Parse(run.Output);
        var scenario = json.RootElement.GetProperty("scenarios")[0];
        var nodes = scenario.GetProperty("claims")[0].GetProperty("failures")[0].GetProperty("status")
            .GetProperty("nodes").EnumerateArray();
        Assert.Contains(
            "cluster: recovery needs the fencing of n1, and the last attempt to fence n1 has failed",
            nodes.SelectMany(node => node.GetProperty("waits").EnumerateArray()).Select(wait => wait.GetString()));
        var kind = Assert.Single(scenario.GetProperty("failureKinds").EnumerateArray());
        Assert.Equal([1, 2, 3], kind.GetProperty("seeds").EnumerateArray().Select(seed => seed.GetInt32()));
    }

    [Fact]
    public async Task Merged_shards_keep_the_waits_and_the_kinds()
    {
        var results = Path.Combine(_folder.FullName, "results");
        foreach (var shard in (string[])["1/2", "2/2"])
            await ProgramRun.Of("sim", "explore", Scenario, "--runs", "3", "--shard", shard, "--results", results);
        var merged = await ProgramRun.Of("sim", "merge", results);
        Assert.Contains("waits: cluster: recovery needs the fencing of n1", merged.Output);
        Assert.Contains("recovered in 3 runs", merged.Output);
        Assert.Contains("--seeds 1,2,3\n", merged.Output);
    }

    [Theory, InlineData("run"), InlineData("explore")]
    public async Task A_log_gets_the_progress_and_each_failing_seed(string command)
    {
        var (output, log) = (new StringWriter(), new StringWriter());
        var terminal = new Terminal(
            output, log) { Testbed = new TestbedCommands(), ProgressLogInterval = TimeSpan.Zero };
        await CommandLine.RunAsync(["sim", command, Scenario, "--seeds", "1..3", "-j", "1"], terminal);
        Assert.Contains("66 % (2/3)", log.ToString());
        Assert.Contains("late, seed 2: recovered: not true 10s after", log.ToString());
        Assert.DoesNotContain('\r', log.ToString());
        Assert.DoesNotContain("(2/3)", output.ToString());
    }

    [Fact]
    public async Task A_run_that_keeps_going_measures_the_whole_outage()
    {
        var run = await ProgramRun.Of("sim", "run", Scenario, "--seed", "1", "--keep-going");
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches(@"unavailable_seconds +at most [3-5]\d\.\d+ s, with seed 1", run.Output);
        Assert.Contains("the nodes at 15.000 s:", run.Output);
        Assert.Contains("repeat: ./ocf sim run --keep-going ", run.Output);
    }

    [Fact]
    public async Task A_run_that_keeps_going_is_not_recorded()
    {
        var trace = Path.Combine(_folder.FullName, "run.trace");
        var run = await ProgramRun.Of("sim", "run", Scenario, "--seed", "1", "--keep-going", "--record", trace);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
    }
}
