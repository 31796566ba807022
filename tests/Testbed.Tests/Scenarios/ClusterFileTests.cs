using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A scenario can name the cluster file of real nodes, or contain it unchanged.</summary>
public sealed class ClusterFileTests : IDisposable
{
    private const string PowerLoss = "{at: 10s, id: loss, power-off: n1}";
    private const string Recovered = "recovers: [{that: running(app), after: loss, within: 30s}]";

    private const string ClusterFile = """
        ocf: 1
        name: web
        key-file: cluster.key
        former-key-file: old.key
        access: {read: staff}
        x-login: &login {username: admin, password: sesame}
        nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3}}
        fencing: [{id: pdu, agent: fence_apc_snmp, params: {<<: *login, ip: 10.0.1.9}}]
        resources:
          - id: app
            agent: "ocf:heartbeat:Dummy"
            prefer: {n1: 100}
            params: {fake: "postgres://me:sesame@db"}
        """;

    private readonly ScenarioFolder _folder = new();

    public ClusterFileTests() => File.WriteAllText(_folder.At("cluster.yaml"), ClusterFile);

    public static TheoryData<string> Samples =>
    [
        .. from folder in (string[])["clusters", "architectures"]
           from file in Directory.GetFiles(Path.Combine(ProgramRun.Root, "samples", folder), "*.yaml")
           select Path.GetRelativePath(ProgramRun.Root, file),
    ];

    public void Dispose() => _folder.Dispose();

    [Theory, MemberData(nameof(Samples))]
    public void A_named_sample_is_the_cluster_that_it_is_when_pasted(string sample)
    {
        var path = Path.Combine(ProgramRun.Root, sample);
        var named = Read($"'{path}'");
        var pasted = Read($"\n{string.Concat(File.ReadLines(path).Select(line => $"  {line}\n"))}");
        Assert.Equal(SimulatedCluster.Write(pasted.Cluster), SimulatedCluster.Write(named.Cluster));
    }

    [Fact]
    public async Task A_pasted_file_keeps_its_local_keys_and_can_be_edited_by_a_step()
    {
        var pasted = $"\n  {ClusterFile.Replace("\n", "\n  ")}";
        var file = _folder.Write($"{{at: 5s, edit: property set batch-limit=5}}, {PowerLoss}", Recovered, pasted);
        var run = await ProgramRun.Of("sim", "run", file);
        Assert.True(run.ExitCode == ExitCode.Success, $"{run}");
    }

    [Fact]
    public async Task A_trace_needs_no_cluster_file_and_has_no_secret()
    {
        var file = _folder.Write(PowerLoss, Recovered, "cluster.yaml # of production");
        var scenario = ScenarioFiles.Read(file).Value!;
        Assert.DoesNotContain("sesame", scenario.Text);
        Assert.Equal(5, scenario.Expect.Claims[0].Line);
        await ProgramRun.Of("sim", "run", file, "--record", _folder.At("run.trace"));
        File.Delete(_folder.At("cluster.yaml"));
        var replay = await ProgramRun.Of("sim", "replay", _folder.At("run.trace"), "--at", "1s");
        Assert.True(replay.ExitCode == ExitCode.Success, $"{replay}");
    }

    [Fact]
    public async Task A_folder_may_hold_the_cluster_file_and_its_layout_keeps_the_name()
    {
        var file = _folder.Write(PowerLoss, Recovered, "cluster.yaml");
        Assert.Contains("1 passed, 0 failed", (await ProgramRun.Of("sim", "run", _folder.Root)).Output);
        Assert.Equal(ExitCode.Success, (await ProgramRun.Of("sim", "fmt", _folder.Root)).ExitCode);
        Assert.Contains("cluster: cluster.yaml\n", File.ReadAllText(file));
        Assert.Equal(ClusterFile, File.ReadAllText(_folder.At("cluster.yaml")));
    }

    [Theory]
    [InlineData("cluster.yaml", "cluster.yaml:12:5: error")]
    [InlineData("missing.yaml", "s.yaml:3:10: error")]
    [InlineData(".", "s.yaml:3:10: error")]
    public async Task An_error_has_its_place_in_the_file_that_has_it(string name, string expected)
    {
        File.WriteAllText(_folder.At("cluster.yaml"), ClusterFile.Replace("prefer", "perfer"));
        var run = await ProgramRun.Of("sim", "run", _folder.Write(PowerLoss, Recovered, name));
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(expected, run.Error);
    }

    private Scenario Read(string cluster)
    {
        var read = ScenarioFiles.Read(_folder.Write("{at: 5s, standby: dc}", "invariants: [none]", cluster));
        Assert.True(read.Value is not null, string.Join("\n", read.Diagnostics));
        return read.Value;
    }
}
