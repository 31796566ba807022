using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Opt-in clusters, discovery, roles and choices: in the file, through a CIB, and in a change.</summary>
public sealed class PlacementOptionsTests
{
    private const string Plain = """
        ocf: 1
        name: a
        cluster:
          nodes: [n1, n2, n3]
          properties: {symmetric-cluster: false}
          fencing: [{id: pdu, agent: fence_apc_snmp, targets: all}]
          resources:
            - {id: db, agent: "ocf:heartbeat:pgsql", clone: {promotable: true}, prefer: {n1: 0, n2: 5}}
            - {id: east, agent: "ocf:heartbeat:Dummy"}
            - {id: west, agent: "ocf:heartbeat:Dummy"}
            - {id: site, group: [{id: web, agent: "ocf:heartbeat:nginx"}]}
          tags: {gateways: [east, west]}
          constraints: [CONSTRAINT]
        steps: [{at: 1s, stop: {}}]
        expect: {always: [{that: stable}]}
        """;

    [Theory]
    [InlineData("{location: promoted db on n2, score: -50}", "location.promoted db on n2=-50")]
    [InlineData("{location: site on n3, score: -INFINITY, resource-discovery: never}", "discovery=never")]
    [InlineData("{location: db on n3, score: 0, resource-discovery: exclusive}", "discovery=exclusive")]
    [InlineData("{location: 'db if #kind ne cluster', score: -INFINITY, resource-discovery: never}", "discovery=never")]
    [InlineData("{order: gateways then site, require-all: false}", "east or west then site.require-all=false")]
    [InlineData("{order: east or west then promote db}", "east or west then promote db.require-all=false")]
    [InlineData("{order: stop gateways then site, require-all: false}", "or stop west then site.require-all=false")]
    [InlineData("{order: db then east, require-all: false, symmetrical: false}", "db then east.require-all=false")]
    public void A_constraint_survives_export_import_and_writing(string constraint, string setting)
    {
        var cluster = Read(constraint).Value!.Cluster;
        Assert.Contains(Settings(cluster), each => each.EndsWith(setting, StringComparison.Ordinal));
        Assert.Contains("constraints.location.db on n1=0", Settings(cluster));
        var imported = ImportedCluster.Read(("cib.xml", CibWriter.Write(cluster)), null);
        Assert.DoesNotContain(imported.Remarks, each => each.What.Contains("constraint"));
        var text = $"ocf: 1\nname: a\n{SimulatedCluster.Write(imported.Cluster)}{Plain[Plain.IndexOf("steps")..]}";
        Assert.Empty(Settings(cluster).Except(Settings(EmbeddedScenario.Parse(text, "").Cluster)));
    }

    [Theory]
    [InlineData("{location: site on n3, score: 0, resource-discovery: never}", "so it could run twice")]
    [InlineData("{location: web on n3, score: 0, resource-discovery: exclusive}", "name the group of 'web'")]
    [InlineData("{location: site if defined a, score: 0, resource-discovery: exclusive}", "write 'A on NODE'")]
    [InlineData("{location: 'site if #uname ne n1', score: -5, resource-discovery: never}", "so it could run twice")]
    [InlineData("{location: site on n4, score: 0}", "unknown node 'n4'")]
    [InlineData("{order: east or west then site, kind: Optional}", "is Mandatory and has two steps")]
    [InlineData("{order: east or west then west}", "cannot wait for itself")]
    [InlineData("{order: promote db or east then site}", "the same action on each side")]
    [InlineData("{order: east or web then site}", "cannot wait for itself")]
    [InlineData("{order: east or west then site}, {order: site then west}", "is part of a cycle")]
    public void What_is_unsafe_or_senseless_is_refused(string constraint, string why) =>
        Assert.Contains(why, Assert.Single(Read(constraint).Diagnostics).ToString());

    [Theory]
    [InlineData("#kind eq remote", "-INFINITY", "never", "n3")]
    [InlineData("#kind eq cluster and #uname ne n1", "0", "exclusive", "n1 n3")]
    public void A_rule_says_which_nodes_do_not_look(string rule, string score, string discovery, string blind)
    {
        var text = Plain.Replace("[n1, n2, n3]", "{n1: {}, n2: {}, n3: {remote: true}}").Replace(
            "CONSTRAINT", $"{{location: 'site if {rule}', score: {score}, resource-discovery: {discovery}}}");
        var cluster = EmbeddedScenario.Parse(text, "").Cluster;
        var nodes = cluster.UnprobedBy(cluster.Groups[3]);
        Assert.Equal(blind.Split(' '), cluster.Names.Where(name => nodes.Contains(cluster.FindNode(name)!.Value)));
    }

    [Fact]
    public void The_import_keeps_the_probes_of_a_node_that_may_run_the_resource()
    {
        var never = Read("{location: site on n3, score: -INFINITY, resource-discovery: never}").Value!.Cluster;
        var imported = ImportedCluster.Read(("cib.xml", CibWriter.Write(never).Replace("-1000000", "7")), null);
        Assert.True(imported.Cluster.UnprobedBy(imported.Cluster.Groups[3]).IsEmpty);
        Assert.Contains(imported.Remarks, each => each.What.Contains("Ocf probes every node that may run"));
    }

    private static ReadResult<Scenario> Read(string constraint) =>
        ScenarioReader.Read(Plain.Replace("CONSTRAINT", constraint), "a.yaml");

    private static IEnumerable<string> Settings(ClusterConfiguration cluster) =>
        from setting in SettingList.Of(cluster).All
        where setting.Path.StartsWith("constraints") || setting.Path.Contains("symmetric")
        select $"{setting.Path}={setting.Value}";
}
