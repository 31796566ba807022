using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Tests;

/// <summary>A cluster file is written as a CIB, and is simulated like one.</summary>
public sealed class ExportTests
{
    [Theory, MemberData(nameof(SampleClusters.Examples), MemberType = typeof(SampleClusters))]
    public void The_import_of_an_export_has_the_same_settings(string example)
    {
        var cluster = SampleClusters.Read(example);
        var corosync = ("corosync.conf", "totem {\n token: 1000\n}");
        var imported = ImportedCluster.Read((example, CibWriter.Write(cluster)), corosync).Cluster;
        Assert.Equal(Settings(cluster), Settings(imported));

        // Nodes and quorum are Corosync's. The least stickiness is 1 in Ocf, and is exported as that.
        static IEnumerable<string> Settings(ClusterConfiguration each) =>
            from setting in SettingList.Of(each).All
            where setting.Path.Split('.') is [not ("nodes" or "quorum"), .., not "resource-stickiness"]
            select $"{setting.Path}={setting.Value}".Replace("start ", "");
    }

    [Theory, MemberData(nameof(SampleClusters.Examples), MemberType = typeof(SampleClusters))]
    public void A_settled_cluster_has_nothing_to_do(string example)
    {
        var cib = CibReader.Read(CibWriter.Write(ClusterDescription.Settled(SampleClusters.Read(example), 1)), 1);
        Assert.Empty(cib.Unsupported);
        var schedule = Scheduler.Plan(cib.Input);
        Assert.Empty(schedule.Actions);
        Assert.All(schedule.Resources, resource => Assert.Single(resource.Nodes));
    }

    [Fact]
    public async Task Alerts_pass_from_crm_text_through_a_cluster_file_to_a_cib()
    {
        const string text = """
            node 1: ash
            property stonith-enabled=false
            alert mail "/bin/mail" attributes from=root meta timeout=5s select fencing attributes { site } \
                to { admin meta timeout=9s attributes from=night } to "/var/log/x"
            """;
        var file = (await ProgramRun.Of(new StringReader(text), "import", "-")).Output;
        var read = Scenarios.ClusterFileReader.Read(System.Text.Encoding.UTF8.GetBytes(file), "x").Value;
        Assert.NotNull(read);
        var again = ImportedCluster.Read(("x", CibWriter.Write(read.Cluster)), null).Cluster;
        Assert.Equal(
            [
                "params.from=root", "path=/bin/mail", "recipients.1=admin", "recipients.1.params.from=night",
                "recipients.1.timeout=9s", "recipients.2=/var/log/x", "select=fencing attributes",
                "select-attributes=site", "timeout=5s",
            ],
            from setting in SettingList.Of(again).All
            where setting.Path.StartsWith("alerts.mail.")
            select $"{setting.Path["alerts.mail.".Length..]}={setting.Value}");
    }

    [Fact]
    public async Task A_cluster_file_that_loses_its_quorum_fences_and_promotes_nothing()
    {
        var run = await ProgramRun.Of("simulate", "samples/clusters/postgresql.yaml", "-f", "db1", "-f", "db2");
        Assert.Contains("stop on db3", run.Output);
        Assert.DoesNotMatch("Fencing|promote on", run.Output);
    }

    [Fact]
    public async Task A_cluster_file_loses_its_primary() =>
        await Verify($"{await ProgramRun.Of("simulate", "samples/clusters/postgresql.yaml", "--node-fail", "db1")}");
}
