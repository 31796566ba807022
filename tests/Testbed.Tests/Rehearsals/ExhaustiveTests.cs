using System.Text.Json;
using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary><c>ocf rehearse --exhaustive</c>.</summary>
public sealed class ExhaustiveTests : IDisposable
{
    private const string Nodes = """
        name: small
        key-file: cluster.key
        resources: [{id: app, agent: "ocf:heartbeat:Dummy", monitor: 2s}]
        nodes:
          n1: {address: 10.0.0.1}
          n2: {address: 10.0.0.2}

        """;

    private const string Pdu = "fencing: [{id: pdu, agent: fence_apc_snmp, timeout: 10s}]\n";
    private const string Pair = Nodes + "quorum: {two-node: true}\n" + Pdu;
    private const string Third = "  n3: {address: 10.0.0.3}\n";
    private const string Trio = Nodes + Third + Pdu;

    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-exhaustive-").FullName;

    public static TheoryData<string> Architectures =>
    [
        .. Directory.GetFiles(Path.Combine(ProgramRun.Root, "samples/architectures"))
            .Select(path => Path.GetFileName(path)).Order(),
    ];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>One node has few enough faults for each build.</summary>
    [Fact, Slow]
    public async Task The_matrix_says_what_each_two_faults_cost_and_each_cell_leads_to_its_run()
    {
        var results = Path.Combine(_folder, "results");
        var file = Save(Nodes.Replace("  n2: {address: 10.0.0.2}\n", ""));
        var run = await ProgramRun.Of("rehearse", file, "--exhaustive", "--results", results, "--timelines", "1");
        await Verify(Regex.Replace($"{run}".Replace(_folder, "DIR"), "(?<=choice points, in ).*", "TIME"));
        var pages = Directory.GetFiles(results, "row-*.html")
            .ToDictionary(path => Path.GetFileName(path), File.ReadAllText);
        var links = Regex.Matches(File.ReadAllText(Path.Combine(results, "index.html")), "href=\"(.*?)#(.*?)\"");
        var matrix = Read(File.ReadAllText(Path.Combine(results, "explore.json")));
        Assert.Equal(matrix.Cells.Count(each => each.Runs > 0), links.Count);
        Assert.All(links, link =>
        {
            Assert.Matches($"(?s)id=\"{link.Groups[2]}\">[^<]*</h2>.*?<pre> *[0-9]", pages[link.Groups[1].Value]);
            Assert.True(File.Exists(Path.Combine(results, $"{link.Groups[2]}.yaml")));
        });
        Assert.Single(Directory.GetFiles(results, "faults-*.html"));
    }

    /// <summary>The replay has ordinary steps at exact times, and no search.</summary>
    [Fact, Slow]
    public void Each_run_of_a_cell_is_replayed_by_its_scenario()
    {
        var space = SpaceOf(Trio.Replace("timeout: 10s", "action: reboot"), depth: 2);
        var moments = new List<string>();
        (string, string)[] cells = [("power-n1", "standby-n2"), ("stop-app", "process-n2"), ("hang-n1", "blackout")];
        foreach (var (first, second) in cells)
            Assert.True(Sim.Coyote.CoyoteSearch.RunExhaustively(choose =>
            {
                var sequence = new FaultSequence(space, [Named(first), Named(second)], choose);
                if (sequence.Execute(1) is not { } outcome) return;
                var scenario = RehearsedCluster.ParseScenario(space.Frame.Write("replay", "", 1, outcome.Steps));
                var observer = new RunObserver(space.Cluster.Services);
                var replay = ScenarioRunner.Run(scenario, 1, new RunOptions { Listener = observer.Observe });
                var spans = observer.OutagesSince(space.Cluster.Services[0], replay.Deeds[0].At);
                var down = new TimeSpan(spans.Sum(each => each.Until - each.From));
                Assert.Equal(Verdict.Held, replay.Verdict);
                if (outcome.Operator == OperatorNeed.None)
                    Assert.Equal(outcome.DowntimeSeconds, JsonText.ToSeconds(down));
                if (first == "power-n1") moments.Add(outcome.Faults[1]);
            }));
        string[] expected =
            ["at the same time", "votes", "installs", "asks a device", "cut off", "is fenced", "start app", "calm"];
        Assert.All(expected, moment => Assert.Single(moments, each => each.Contains(moment)));

        SearchedFault Named(string name) => space.Faults.Single(each => each.Name == name);
    }

    /// <summary>No monitor runs there, so it is right that the service stays down until the maintenance ends.</summary>
    [Fact]
    public void A_death_under_maintenance_is_down_until_repaired()
    {
        var space = SpaceOf(Pair, depth: 2);
        SearchedFault[] faults =
            [.. space.Faults.Where(each => each.Name is "death-app" or "maintenance-n1").Reverse()];
        var outcome = new FaultSequence(space, faults, _ => 0).Execute(1);
        Assert.Equal((OperatorNeed.Repair, 0), (outcome?.Operator, outcome?.Broken.Count));
    }

    [Fact]
    public void A_call_that_outlasts_the_repair_of_its_device_needs_no_command()
    {
        var space = SpaceOf(File.ReadAllText($"{ProgramRun.Root}/samples/architectures/trio-storage.yaml"), depth: 2);
        SearchedFault[] faults = [.. space.Faults.Where(each => each.Name is "device-lun" or "blackout").Reverse()];
        var outcome = new FaultSequence(space, faults, _ => 0).Execute(1);
        Assert.Equal((2, OperatorNeed.Repair), (outcome?.Faults.Count, outcome?.Operator));
    }

    [Fact, Slow]
    public async Task A_cluster_without_fencing_is_unsafe_and_the_named_scenario_shows_it()
    {
        var file = Save(Nodes + Third + "properties: {fencing-enabled: false}");
        var run = await ProgramRun.Of("rehearse", file, "--exhaustive", "--faults", "1", "--results", _folder);
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        Assert.Matches("(?s)Some of these faults can destroy data.*cells that fail: [1-9]", run.Output);
        var named = Regex.Match(run.Output, @"- (S\d+) fails in .*\n  ./ocf sim run (.*)");
        var replay = await ProgramRun.Of("sim", "run", named.Groups[2].Value);
        Assert.Equal(ExitCode.ClaimFailed, replay.ExitCode);
        Assert.Matches($"FAILED .* {named.Groups[1]} ", replay.Output);
        var rows = await File.ReadAllLinesAsync(Path.Combine(_folder, "matrix.csv"));
        var junit = await File.ReadAllTextAsync(Path.Combine(_folder, "junit.xml"));
        Assert.Contains("<failure type=\"unsafe\"", junit);
        Assert.Equal(Regex.Count(junit, "<failure type=\"unsafe\""), rows.Count(row => row.Contains(",unsafe,")));
    }

    [Fact, Slow]
    public async Task A_cluster_that_cannot_fence_is_told_that_one_fault_takes_it_down()
    {
        var stale = Path.Combine(_folder, "faults-99-0.html");
        await File.WriteAllTextAsync(stale, "");
        var file = Save(Nodes + Third);
        var run = await ProgramRun.Of(
            "rehearse", file, "--exhaustive", "--faults", "1", "--results", _folder, "--timelines", "0");
        Assert.All([run.Output, await File.ReadAllTextAsync(Path.Combine(_folder, "index.html"))], report =>
            Assert.Matches("(?s)does not return by itself .* such as: n1 loses power.*No device can fence n1", report));
        Assert.Equal((false, true), (File.Exists(stale), File.Exists(file)));
    }

    [Fact, Slow]
    public async Task A_service_that_stays_down_after_the_repair_needs_a_command()
    {
        var file = Save(Pair.Replace("monitor: 2s", "monitor: 2s, on-fail: {monitor: stop}"));
        var cells = (await SearchAsync(file, "--faults", "1")).Cells
            .ToDictionary(each => each.First, each => each.Operator);
        Assert.Equal((OperatorNeed.Command, OperatorNeed.None), (cells["death-app"], cells["power-n2"]));
    }

    [Fact, Slow]
    public async Task Shards_add_up_to_the_whole_search_and_a_lost_one_is_run_again()
    {
        string[] search = ["rehearse", Save(Pair), "--exhaustive", "--faults", "1"];
        foreach (var shard in (string[])["1/3", "3/3"])
            Assert.Contains(
                "not exhausted", (await ProgramRun.Of([.. search, "--shard", shard, "--results", _folder])).Output);
        Assert.Contains("these are missing: 2;", (await ProgramRun.Of("sim", "merge", _folder)).Error);
        await ProgramRun.Of([.. search, "--shard", "2/3", "--results", _folder, "--seeds", "2"]);
        Assert.Contains("seeds 2, and the others 1", (await ProgramRun.Of("sim", "merge", _folder)).Error);
        await ProgramRun.Of([.. search, "--shard", "2/3", "--results", _folder]);
        var merged = await ProgramRun.Of("sim", "merge", _folder, "-o", "json");
        var whole = await ProgramRun.Of([.. search, "-o", "json", "-j", "1"]);
        Assert.Equal(ExploreCommandTests.Masked(whole.Output), ExploreCommandTests.Masked(merged.Output));
        Assert.True(Read(merged.Output).Exhausted);
    }

    [Fact]
    public async Task A_search_that_runs_out_of_time_is_not_exhausted()
    {
        var run = await ProgramRun.Of("rehearse", Save(Pair), "--exhaustive", "--minutes", "0.000001");
        Assert.Equal(ExitCode.Undecided, run.ExitCode);
        Assert.Contains("not exhausted: the search ended", run.Output);
        Assert.DoesNotContain("No sequence of up to", run.Output);
        Assert.All((await SearchAsync(Save(Pair), "--minutes", "0.000001")).Cells, each => Assert.Null(each.Safe));
    }

    /// <summary>
    /// The full search has a row for each twin, each node's own moments, and the longer waits. One shard of it has
    /// cells of every row and column, and takes as long as the whole reduced search.
    /// </summary>
    [Fact, ReleaseOnly]
    public async Task The_reductions_change_no_verdict()
    {
        var file = Save(Trio);
        var (reduced, full) = (await SearchAsync(file), await SearchAsync(file, "--full", "--shard", "1/11"));
        var twins = reduced.Faults.Where(each => each.SameAs is not null).Select(each => each.Name).ToList();
        Assert.Equal(["power-n3", "network-n3", "cable-n3", "split-n3"], twins);
        var cells = reduced.Cells.ToDictionary(each => (each.First, each.Second));
        Assert.Equal(twins, twins.Intersect(full.Cells.Select(each => each.First)));
        Assert.Contains(full.Cells, each => each.Runs > cells.GetValueOrDefault((each.First, each.Second))?.Runs);
        Assert.Empty(
            from cell in full.Cells
            let same = twins.Contains(cell.First)
                ? cells[(Mirror(cell.First), Mirror(cell.Second))]
                : cells[(cell.First, cell.Second)]
            where (same.Safe, same.FailedRuns > 0, same.Operator) != (cell.Safe, cell.FailedRuns > 0, cell.Operator)
            select $"{cell.First}, {cell.Second}: {cell.Operator}, and reduced {same.Operator}");

        [return: System.Diagnostics.CodeAnalysis.NotNullIfNotNull(nameof(fault))]
        static string? Mirror(string? fault) => fault is null or "link-n2-n3"
            ? fault
            : Regex.Replace(fault, "n[23]$", node => node.Value == "n2" ? "n3" : "n2");
    }

    [Theory]
    [InlineData("", "power-n2")]
    [InlineData("constraints: [{location: app on n3, score: -10}]", null)]
    public async Task Only_nodes_that_the_file_treats_alike_share_a_row(string more, string? twin)
    {
        var matrix = await SearchAsync(Save(Trio + more), "--minutes", "0.000001");
        Assert.Equal([null, null, twin], matrix.Faults.Take(3).Select(each => each.SameAs));
    }

    /// <summary>A device that fails together with a node is two faults here, and a death names its service.</summary>
    [Theory, MemberData(nameof(SampleClusters.Examples), MemberType = typeof(SampleClusters))]
    public void Each_fault_of_a_rehearsal_is_searched(string example)
    {
        var space =
            new SearchSpace(RehearsedCluster.Prepare(SampleClusters.Read(example), new(new(), new(), [])), 2, false);
        Assert.All(
            RehearsedFault.ListForCluster(space.Cluster.Original)
                .Select(each => Regex.Replace(each.Name, "^.*-with-", "device-")),
            name => Assert.Contains(space.Faults, each => each.Name.StartsWith(name, StringComparison.Ordinal)));
        Assert.Distinct(space.Faults.Select(each => each.Name));
    }

    [Theory, ReleaseOnly, MemberData(nameof(Architectures))]
    public async Task A_reference_architecture_survives_every_two_faults(string file)
    {
        var matrix = await SearchAsync($"samples/architectures/{file}");
        Assert.True(matrix.Exhausted);
        Assert.Empty(
            from cell in matrix.Cells
            from broken in cell.Worst?.Broken ?? []
            select $"{cell.First}, {cell.Second}: {broken.Invariant}");
    }

    [Theory]
    [InlineData("--exhaustiv", "did you mean '--exhaustive'?")]
    [InlineData("--exhaustive --minutes 0,2", "--minutes needs a number")]
    [InlineData("--faults 2", "--faults needs --exhaustive")]
    [InlineData("--shard 1/2", "--shard needs --exhaustive")]
    [InlineData("--exhaustive --faults 4", "--faults needs a number from 1 to 3")]
    [InlineData("--exhaustive --accept known.txt", "--exhaustive has no --accept")]
    [InlineData("--exhaustive -o failures", "--exhaustive has no --accept")]
    [InlineData("--exhaustive --shard 1/2 --results x --timelines 1", "a shard writes no timelines")]
    public async Task An_option_is_obeyed_or_refused(string options, string explanation)
    {
        var run = await ProgramRun.Of(["rehearse", Save(Pair), .. options.Split(' ')]);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(explanation, run.Error);
    }

    private static async Task<FaultMatrix> SearchAsync(string file, params string[] options) =>
        Read((await ProgramRun.Of(["rehearse", file, "--exhaustive", "-o", "json", .. options])).Output);

    private static FaultMatrix Read(string json) => MatrixOutput.Read(JsonElement.Parse(json));

    private SearchSpace SpaceOf(string cluster, int depth) => new(
        RehearsedCluster.Prepare(
            RehearsedInput.Read([Save(cluster)], new Terminal(TextWriter.Null, TextWriter.Null)).Source.Cluster,
            new(new(), new(), [])),
        depth, isFull: false);

    private string Save(string cluster)
    {
        var path = Path.Combine(_folder, "cluster.yaml");
        File.WriteAllText(path, cluster);
        return path;
    }
}
