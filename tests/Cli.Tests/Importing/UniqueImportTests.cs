using System.Text;
using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Globally unique clones and bundles come from a CIB, and go back to one.</summary>
public sealed class UniqueImportTests
{
    private const string Sample = "samples/pacemaker/instances.xml";

    private const string Text = """
        name: a
        key-file: k
        nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}}
        resources:
          - id: ip
            agent: "ocf:heartbeat:Dummy"
            params: {state: s}
            clone: {globally-unique: true, clone-max: 3, clone-node-max: 2, ordered: true}
            prefer: {n1: 5}
          - {id: db, agent: "ocf:pacemaker:Stateful", clone: {globally-unique: true, promotable: true}}
          - {id: web, group: [{id: httpd, agent: "ocf:heartbeat:Dummy"}], clone: {globally-unique: true}}
          - {id: log, agent: "ocf:heartbeat:Dummy"}
        constraints:
          - {location: ip if defined pingd, score: 7}
          - {ticket: web needs site}
          - {colocation: log with promoted db}
          - {order: ip then web}
          - {order: web then log, require-all: false}
          - {order: promote db then log}

        """;

    [Fact]
    public async Task Clones_and_bundles_are_imported() => await Verify($"{await ProgramRun.Of("import", Sample)}");

    [Fact]
    public async Task An_imported_instance_can_fail_over_time()
    {
        var run = await ProgramRun.Of("simulate", Sample, "--op-inject", "ip:1_monitor_10000@n2=7", "--over-time");
        Assert.Contains("ip-1", run.Output);
        Assert.Equal(0, (int)run.ExitCode);
    }

    [Fact]
    public void The_import_of_an_export_has_the_same_instances_and_constraints()
    {
        var cib = CibWriter.Write(Read(Text));
        Assert.DoesNotContain("ip-0", cib);
        var corosync = ("corosync.conf", "totem {\n token: 1000\n}");
        Assert.Equal(Settings(Read(Text)), Settings(ImportedCluster.Read(("cib.xml", cib), corosync).Cluster));

        static IEnumerable<string> Settings(ClusterConfiguration cluster) =>
            from setting in SettingList.Of(cluster).All
            where setting.Path.Split('.') is [not ("nodes" or "quorum"), .., not "resource-stickiness"]
            select $"{setting.Path}={setting.Value}";
    }

    [Theory]
    [InlineData("state: s}", "state: \"s${instance}\"}")]
    [InlineData("location: ip if", "location: ip-1 if")]
    [InlineData("log with promoted db", "log with ip-2")]
    public void Instances_that_differ_are_exported_one_by_one(string alike, string different)
    {
        var cluster = Read(Text.Replace(alike, different).Replace("clone-node-max: 2, ", ""));
        var cib = CibReader.Read(CibWriter.Write(cluster), 1).Input;
        Assert.Equal(["ip-0", "ip-1", "ip-2", "db-clone", "web-clone", "log"], cib.Resources.Select(each => each.Id));
        Assert.Equal(3, cib.Colocations.Count(each => each.Score < 0));
    }

    private static ClusterConfiguration Read(string text) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "").Value!.Cluster;
}
