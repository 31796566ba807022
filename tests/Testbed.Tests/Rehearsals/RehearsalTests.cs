using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A cluster file goes through the faults that administrators fear.</summary>
[Slow]
public sealed class RehearsalTests
{
    /// <summary>A board that lives on the power of its node cannot say that the node is off.</summary>
    [Fact]
    public async Task A_pair_with_management_boards_alone_loses_its_service() =>
        await Verify($"{await ProgramRun.Of("rehearse", "samples/clusters/nfs-pair.yaml", "--seeds", "1..3")}");

    [Theory, MemberData(nameof(SampleClusters.Examples), MemberType = typeof(SampleClusters))]
    public void Every_cell_is_a_scenario_without_a_warning_in_the_usual_layout(string example)
    {
        var cluster = RehearsedCluster.Prepare(SampleClusters.Read(example), new KnownTimes(new(), new(), []));
        foreach (var service in cluster.Services)
        foreach (var fault in RehearsedFault.ListForCluster(cluster.Original))
        {
            var text = new RehearsalCell(cluster, fault, [service], default).WriteScenario(service, SeedSet.One);
            Assert.Empty(ScenarioReader.Read(text, example).Diagnostics);
            Assert.Equal(ScenarioLayout.Format(text), text);
        }
    }

    [Theory]
    [InlineData("^#", ExitCode.Success, "the arbiter 10.0.3.1 is lost +0.0 s")]
    [InlineData("^quorum|^  device|host:|fingerprint:", ExitCode.ClaimFailed, @"no quorum.\s+Add an arbiter")]
    [InlineData("watchdog", ExitCode.ClaimFailed, "Add the nodes' watchdogs")]
    public async Task A_lost_site_needs_an_arbiter_and_watchdogs(string removed, int exitCode, string expected)
    {
        var lines = File.ReadLines(Path.Combine(ProgramRun.Root, "samples/clusters/two-sites.yaml"))
            .Where(line => !System.Text.RegularExpressions.Regex.IsMatch(line, removed));
        var run = await ProgramRun.Of(new StringReader(string.Join('\n', lines)), "rehearse", "-", "--seeds", "1");
        Assert.Matches(expected, $"{run}");
        Assert.Equal(exitCode, run.ExitCode);
    }

    [Fact]
    public async Task A_ticket_does_not_outlast_its_only_arbiter()
    {
        var arbiter = $"{{host: x, fingerprint: {new string('a', 64)}}}";
        var file = new StringReader($$"""
            name: east
            key-file: key
            nodes: {a: {address: 10.0.0.1}, b: {address: 10.0.0.2} }
            quorum: {device: {{arbiter}} }
            fencing: [{id: watchdog, agent: fence_watchdog, timeout: 20s}]
            resources: [{id: web, agent: "ocf:heartbeat:Dummy", monitor: 10s}]
            constraints: [{ticket: web needs geo}]
            tickets: [{id: geo, sites: [east, west], arbiters: [{{arbiter}}]}]
            """);
        var run = await ProgramRun.Of(file, "rehearse", "-", "--seeds", "1");
        Assert.Matches("the arbiter x is lost +until repaired", run.Output);
        Assert.Contains("three arbiters", run.Output);
        Assert.Matches(@"loses the network +2\d\.\d s", run.Output);
    }

    [Fact]
    public async Task The_results_are_scenarios_without_passwords()
    {
        var folder = Directory.CreateTempSubdirectory("ocf-rehearsal").FullName;
        var run = await ProgramRun.Of(
            "rehearse", "samples/clusters/shared-disk-database.yaml", "--seeds", "1", "--results", folder, "-o",
            "json");
        Assert.Contains("\"format\": \"ocf-rehearsal-1\"", run.Output);
        var scenario = Path.Combine(folder, "mariadb-power.yaml");
        Assert.DoesNotContain("params", File.ReadAllText(scenario));
        Assert.Equal(ExitCode.Success, (await ProgramRun.Of("sim", "run", scenario)).ExitCode);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public void The_pattern_of_a_bundle_loses_its_passwords_too()
    {
        var file = ClusterFileReader.Read("""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}}
            resources:
              - id: web
                group: [{id: box, agent: "ocf:heartbeat:podman", params: {run_opts: secret}}]
                bundle: {replicas: 1}
            """u8.ToArray(), "").Value;
        Assert.NotNull(file);
        Assert.DoesNotContain("secret", SimulatedCluster.Write(file.Cluster));
    }

    [Fact]
    public async Task Fence_devices_take_the_times_that_were_measured()
    {
        var folder = Directory.CreateTempSubdirectory("ocf-rehearsal").FullName;
        var times = Path.Combine(folder, "devices.yaml");
        await File.WriteAllTextAsync(times, "devices: [{agent: fence_ipmilan, off-takes: 3s, fails: 5%}]\n");
        string[] rehearse = ["rehearse", "samples/clusters/nfs-pair.yaml", "--seeds", "1", "--results", folder];
        DeviceModel Used() =>
            ScenarioReader.Read(File.ReadAllText(Path.Combine(folder, "nfs-power.yaml")), "").Value!.Devices[0];
        await ProgramRun.Of(rehearse);
        Assert.NotNull(Used().StatusTakes);
        Assert.Equal(DeviceModels.Measured.Of("fence_ipmilan"), Used());
        await ProgramRun.Of([.. rehearse, "--device-times", times]);
        Assert.Equal((TimeSpan.FromSeconds(3), 50_000), (Used().OffTakes.First, Used().Fails.PerMillion));
        Directory.Delete(folder, recursive: true);
    }

    [Fact, ReleaseOnly]
    public async Task Random_faults_find_a_threshold_without_a_timeout()
    {
        var folder = Directory.CreateTempSubdirectory("ocf-rehearsal").FullName;
        var file = Path.Combine(folder, "cluster.yaml");
        await File.WriteAllTextAsync(file, """
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}}
            quorum: {two-node: true}
            fencing: [{id: pdu, agent: fence_apc_snmp, targets: all, delay: {n2: 3s}}]
            resources:
              - {id: web, agent: "ocf:heartbeat:Dummy", monitor: 1s, avoid: {n2: 1}, meta: {migration-threshold: 1}}
            """);
        var run = await ProgramRun.Of("rehearse", file, "--seeds", "1..12", "--results", folder);
        Assert.Contains("Give web 'failure-timeout: 1m'. With that it happens in 0 of 12 runs", run.Output);
        var smallest = await ProgramRun.Of("sim", "run", Path.Combine(folder, "random-faults-service-1.yaml"));
        Assert.Equal(ExitCode.ClaimFailed, smallest.ExitCode);
        var page = await File.ReadAllTextAsync(Path.Combine(folder, "index.html"));
        Assert.Contains(">down until repaired<", page);
        Assert.Equal(
            Directory.GetFiles(folder, "*.html").Select(Path.GetFileName).Where(name => name != "index.html").Order(),
            Regex.Matches(page, "href=\"([^\"]+html)\"").Select(link => link.Groups[1].Value).Order());
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_cluster_without_resources_has_nothing_to_rehearse()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, "name: a\nkey-file: k\nnodes: {n1: {address: 10.0.0.1}}\n");
        var run = await ProgramRun.Of("rehearse", file);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains("has no resources", run.Error);
        File.Delete(file);
    }
}
