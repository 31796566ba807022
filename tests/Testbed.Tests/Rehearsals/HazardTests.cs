using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A rehearsal judges the configuration: it names an unsafe setting, and can fail on a limit.</summary>
public sealed class HazardTests : IDisposable
{
    private const string Nodes = """
        name: small
        key-file: cluster.key
        nodes:
          n1: {address: 10.0.0.1}
          n2: {address: 10.0.0.2}

        """;

    private const string Third = "  n3: {address: 10.0.0.3}\n";
    private const string Pdu = "fencing: [{id: pdu, agent: fence_apc_snmp, action: reboot, delay: {n2: 10s}}]\n";
    private const string App = "resources: [{id: app, agent: 'ocf:heartbeat:Dummy'}]\n";
    private const string Eager = "quorum: {two-node: true, wait-for-all: false}\n";

    private const string Reservations = Nodes + Third + "fencing: [{id: lun, agent: fence_scsi}]\n"
        + "resources: [{id: vip, agent: 'ocf:heartbeat:IPaddr2', params: {ip: 10.0.0.9}}]";

    private const string StorageAsFallback = Nodes + Third
        + "fencing: [{id: pdu, agent: fence_apc_snmp}, {id: lun, agent: fence_scsi}]\n"
        + "fencing-topology: {all: [pdu, lun]}\n"
        + "resources: [{id: vip, agent: 'ocf:heartbeat:IPaddr2', params: {ip: 10.0.0.9}}]";

    private const string Asynchronous = Nodes + Third + Pdu
        + "resources: [{id: db, agent: 'ocf:ocf:postgresql', params: {replication: async}}]";

    /// <summary>The device outlives each node, so that the cluster recovers from each rehearsed fault.</summary>
    private const string Robust = Nodes + Third + "fencing: [{id: api, agent: fence_vmware_rest}]\n" + App;

    private const string Unseen = Nodes + Eager + Pdu + App + "properties: {startup-fencing: false}";

    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-hazard-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory, Slow]
    [InlineData(Reservations, "vip hang unsafe", "keeps the address 'vip'", "Fence by power")]
    [InlineData(StorageAsFallback, "vip process-with-lun unsafe", "keeps the address 'vip'", "Fence by power")]
    [InlineData(Asynchronous, "db power unsafe", "'replication: async'", "Give db synchronous replication")]
    [InlineData(Nodes + Eager + Pdu + App, "app split unsafe", "'wait-for-all: false'", "'wait-for-all: true'")]
    public async Task An_unsafe_row_names_its_setting_and_a_remedy_that_was_tried(
        string cluster, string failure, string cause, string remedy)
    {
        string[] command = ["rehearse", Save(cluster), "--seeds", "1..2"];
        var run = await ProgramRun.Of([.. command, "--results", _folder, "--timelines", "0"]);
        var scenario = $"{_folder}/{string.Join('-', failure.Split(' ')[..2])}.yaml";
        Assert.Matches("FAILED +invariant", (await ProgramRun.Of("sim", "run", scenario)).Output);
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches($"The cause is the configuration: .*{cause}.*\n.*{remedy}", run.Output);
        Assert.Contains(failure, (await ProgramRun.Of([.. command, "-o", "failures"])).Output);
    }

    [Theory]
    [InlineData(Reservations, "survives-fencing", 8), InlineData(Asynchronous, "asynchronous-replication", 8)]
    [InlineData(Unseen, "no-startup-fencing", 9), InlineData(Unseen, "fence-loop", 6)]
    [InlineData(Nodes + App + "properties: {fencing-enabled: false}", "no-fencing", 7)]
    public void The_doctor_warns_of_the_setting_at_its_line(string cluster, string kind, int line) =>
        Assert.Equal(line, Assert.Single(ClusterFileDoctor.Examine("c.yaml", cluster), each => each.Kind == kind).Line);

    [Fact]
    public async Task The_search_reports_a_double_run_that_an_exemption_covers_and_its_scenario_shows_it()
    {
        var space = SpaceOf(Save(Unseen));
        var outcome = Play(space, "blackout", "split-n1", isSimultaneous: true);
        var broken = outcome.Broken.First(each => each.Invariant == "S1");
        Assert.Contains("'startup-fencing: false'", broken.Cause);
        var replay = await ProgramRun.Of("sim", "run", Save(space.Frame.Write("replay", "", 1, outcome.Steps)));
        Assert.Matches("(?s)which the exemption unseen-node would excuse.*FAILED +invariant +S2", replay.Output);
    }

    [Fact]
    public void A_single_split_lasts_until_its_fence_loop_shows()
    {
        var outcome = Play(SpaceOf(Save(Nodes + Eager + Pdu + App)), "split-n1", null);
        Assert.True(outcome.Broken.First(each => each.Invariant == "L6").IsSafety);
    }

    [Fact]
    public void The_pulled_cable_of_the_idle_node_of_a_pair_breaks_no_invariant()
    {
        var outcome = Play(SpaceOf($"{ProgramRun.Root}/samples/architectures/pair-power.yaml"), "move-vip", "cable-n1");
        Assert.Equal((2, 0), (outcome.Faults.Count, outcome.Broken.Count));
    }

    [Theory, Slow]
    [InlineData("trio-storage"), InlineData("pair-storage")]
    public async Task A_storage_sample_survives_each_single_fault(string name)
    {
        var file = $"samples/architectures/{name}.yaml";
        var run = await ProgramRun.Of("rehearse", file, "--exhaustive", "--faults", "1");
        Assert.True(run.ExitCode == ExitCode.Success, run.Output);
        Assert.DoesNotContain("does not return by itself", run.Output);
    }

    [Fact, Slow]
    public async Task A_downtime_over_the_limit_fails_a_rehearsal_unless_it_is_accepted()
    {
        string[] command = ["rehearse", Save(Robust), "--seeds", "1..2", "--max-downtime"];
        Assert.Equal(ExitCode.Success, (await ProgramRun.Of([.. command, "1m"])).ExitCode);
        var run = await ProgramRun.Of([.. command, "15s", "--results", _folder, "--timelines", "0"]);
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches(@"all nodes lose power for 10 s +[\d.]+ s \(over the limit\)", run.Output);
        Assert.Contains("<failure type=\"too-slow\"", await File.ReadAllTextAsync($"{_folder}/junit.xml"));
        var replay = await ProgramRun.Of("sim", "run", $"{_folder}/app-blackout.yaml");
        Assert.Matches("FAILED +limit +downtime_seconds", replay.Output);
        var failures = await ProgramRun.Of([.. command, "15s", "-o", "failures"]);
        Assert.Equal("app blackout too-slow\n", failures.Output);
        await File.WriteAllTextAsync($"{_folder}/accepted", failures.Output);
        var accepted = await ProgramRun.Of([.. command, "15s", "--accept", $"{_folder}/accepted"]);
        Assert.Equal(ExitCode.Success, accepted.ExitCode);
    }

    [Theory, Slow]
    [InlineData("15s", ExitCode.ClaimFailed), InlineData("5m", ExitCode.Success)]
    public async Task A_downtime_over_the_limit_fails_a_search(string limit, int exitCode)
    {
        var run = await ProgramRun.Of(
            "rehearse", Save(Robust), "--exhaustive", "--faults", "1", "--max-downtime", limit);
        Assert.Equal(exitCode, run.ExitCode);
        Assert.Equal(exitCode != ExitCode.Success, run.Output.Contains("- all nodes lose power for 10 s: app is down"));
    }

    /// <param name="isSimultaneous">Otherwise the second fault strikes when the cluster is calm.</param>
    private static SequenceOutcome Play(SearchSpace space, string first, string? second, bool isSimultaneous = false)
    {
        var byName = space.Faults.ToDictionary(each => each.Name);
        SearchedFault?[] faults = [byName[first], second is null ? null : byName[second]];
        return new FaultSequence(space, faults, _ => isSimultaneous ? 1 : 0).Execute(1)
            ?? throw new InvalidOperationException("no target");
    }

    private static SearchSpace SpaceOf(string path)
    {
        var input = RehearsedInput.Read([path], new Terminal(TextWriter.Null, TextWriter.Null));
        return new(RehearsedCluster.Prepare(input.Source.Cluster, new(new(), new(), [])), depth: 2, isFull: false);
    }

    private string Save(string text)
    {
        var path = Path.Combine(_folder, "input.yaml");
        File.WriteAllText(path, text);
        return path;
    }
}
