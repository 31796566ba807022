using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>A cluster of Pacemaker and Corosync in Ocf's terms, and what has no counterpart.</summary>
public sealed class ImportTests
{
    [Fact]
    public async Task A_pair_as_pcs_makes_it_is_imported() => await Verify(
        $"{await ProgramRun.Of("import", "samples/pacemaker/drbd-pair.xml", "samples/pacemaker/drbd-pair.conf")}");

    [Theory]
    [InlineData("", "Demote", 1)]
    [InlineData("on-fail='restart'", "Demote", 1)]
    [InlineData("on-fail='demote'", "Demote", 0)]
    [InlineData("on-fail='block'", "Block", 0)]
    public void A_failed_primary_of_paf_is_demoted_instead_of_restarted(string given, string expected, int remarks)
    {
        var cib = File.ReadAllText(Path.Combine(ProgramRun.Root, "tests/Shared/Vendors/paf-postgresql/cib.xml"))
            .Replace("interval=\"15s\"", $"interval='15s' {given}");
        var imported = Pacemaker.ImportedCluster.Read(("cib.xml", cib), null);
        Assert.Equal(expected, $"{imported.Cluster.Resources.Single(each => each.IsPromotable).OnFail.Monitor}");
        Assert.Equal(remarks, imported.Remarks.Count(each => $"{each}".Contains("got on-fail=demote")));
    }

    /// <summary>The first pattern would backtrack for hours, and the second has a back-reference.</summary>
    [Theory]
    [InlineData("^((((.*)*)*)*x|pgsql-ha)$")]
    [InlineData("^(p)gsql-h(a)\\1?$")]
    public void A_pattern_bans_the_resource_that_it_matches(string pattern)
    {
        var cib = File.ReadAllText(Path.Combine(ProgramRun.Root, "tests/Shared/Vendors/paf-postgresql/cib.xml"));
        Assert.True(Configuration.SettingList.AreSame(Ban("rsc='pgsql-ha'"), Ban($"rsc-pattern='{pattern}'")));
        Assert.False(Configuration.SettingList.AreSame(Ban("rsc='pgsql-ha'"), Ban("rsc-pattern='^other$'")));

        Configuration.ClusterConfiguration Ban(string subject)
        {
            var location = $"<rsc_location id='ban' {subject} node='srv1' score='-INFINITY'/></constraints>";
            return Pacemaker.ImportedCluster.Read(("cib.xml", cib.Replace("</constraints>", location)), null).Cluster;
        }
    }

    /// <summary>Each element is imported, or named with its line.</summary>
    [Fact]
    public async Task What_has_no_counterpart_is_named()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, """
            <cib have-quorum="1">
              <configuration>
                <crm_config/>
                <nodes><node id="1" uname="N1"/><node id="2" uname="far" type="remote"/></nodes>
                <resources>
                  <primitive id="nginx" class="upstart" type="nginx"/>
                  <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
                    <operations>
                      <op id="a-m" name="monitor" interval="10s" on-fail="standby"/>
                      <op id="a-s" name="monitor" interval="11s" role="Stopped"/>
                      <op id="a-d" name="monitor" interval="60s" timeout="30s">
                        <instance_attributes id="a-i">
                          <nvpair id="a-n" name="OCF_CHECK_LEVEL" value="10"/>
                        </instance_attributes>
                      </op>
                    </operations>
                  </primitive>
                  <bundle id="box"><podman image="x"/></bundle><primitive id="edge" class="ocf"
                    provider="pacemaker" type="remote"/>
                </resources>
                <constraints>
                  <rsc_order id="lost" first="nginx" then="a"/>
                  <rsc_ticket id="site" rsc="a" ticket="t"/>
                  <rsc_location id="rule" rsc="a">
                    <rule id="r" score="1"><expression id="e" attribute="x" operation="defined"/></rule>
                  </rsc_location>
                </constraints>
              </configuration>
              <status/>
            </cib>
            """);
        var run = await ProgramRun.Of("import", file);
        File.Delete(file);
        await Verify($"{run}".Replace(file, "cib.xml"));
    }

    /// <summary>A plan reads these, so the reader of a CIB does not name them.</summary>
    [Fact]
    public void What_only_a_cluster_file_lacks_is_named_too()
    {
        var imported = Pacemaker.ImportedCluster.Read(("cib.xml", """
            <cib><configuration>
              <nodes><node id="1" uname="n1"><instance_attributes><nvpair name="rack" value="a"/>
              </instance_attributes></node></nodes>
              <resources><group id="g"><utilization><nvpair name="cpu" value="1"/></utilization>
                <instance_attributes><nvpair name="state" value="s"/></instance_attributes>
                <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"><operations>
                  <op name="monitor" interval="5s" start-delay="9s"/>
                  <op name="notify" interval="0" timeout="9s"/>
                  <op name="promote" interval="0" timeout="90s"/>
                </operations></primitive></group>
                <primitive id="f" class="stonith" type="fence_x">
                  <meta_attributes><nvpair name="target-role" value="Stopped"/></meta_attributes>
                </primitive></resources>
              <op_defaults><meta_attributes><nvpair name="timeout" value="70s"/>
                <nvpair name="on-fail" value="block"/></meta_attributes></op_defaults>
            </configuration></cib>
            """), ("corosync.conf", "nodelist {\n node {\n name: n1\n ring0_addr: ::1\n ring2_addr: ::2\n }\n}"));
        Assert.Equal(
            ["cib.xml:11", "corosync.conf:5", "cib.xml:4", "cib.xml:8", "cib.xml:9"],
            imported.Remarks.Select(each => $"{each.File}:{each.Line}"));
        var resource = Assert.Single(imported.Cluster.Resources);
        Assert.Equal(
            (70, 70, "s"),
            (resource.StartTimeout.TotalSeconds, resource.StopTimeout.TotalSeconds, resource.Parameters[0].Value));
    }

    [Theory]
    [InlineData("ring1_addr: ::4", "::1 ::2", "ring0 ring1")]
    [InlineData("", "::1", "")]
    public void A_ring_that_joins_all_nodes_becomes_a_network(string secondRing, string addresses, string networks)
    {
        var imported = Pacemaker.ImportedCluster.Read(
            ("cib.xml", "<cib><configuration/></cib>"),
            ("corosync.conf", "nodelist {\n node {\n name: n1\n ring0_addr: ::1\n ring1_addr: ::2\n }\n"
                + $" node {{\n name: n2\n ring0_addr: ::3\n {secondRing}\n }}\n}}"));
        Assert.Equal(networks, string.Join(' ', imported.Cluster.Networks));
        Assert.Equal(addresses, string.Join(' ', imported.Cluster.Nodes[0].Addresses));
        Assert.Equal(networks == "", imported.Remarks.Any(each => each.What.StartsWith("ring1_addr")));
    }

    [Theory]
    [InlineData("pcmk_host_map", @"ANY=vm\ 1;ELM:2,3", 2, "plug=vm 1")]
    [InlineData("pcmk_host_list", "ANY", 1, "plug=ANY")]
    [InlineData("port", "ANY", 1, "port=ANY")]
    public void A_renamed_node_keeps_its_plug(string name, string value, int targets, string plug)
    {
        var imported = Pacemaker.ImportedCluster.Read(("cib.xml", $"""
            <cib><configuration><nodes><node id="1" uname="ANY"/><node id="2" uname="ELM"/></nodes>
              <resources><primitive id="f" class="stonith" type="fence_x">
                <instance_attributes><nvpair name="{name}" value="{value}"/></instance_attributes>
              </primitive></resources>
            </configuration></cib>
            """), null);
        var device = Assert.Single(imported.Cluster.Fencing);
        Assert.Equal(targets, device.Targets.Count);
        var node = imported.Names["ANY"];
        Assert.NotEqual("ANY", node);
        Assert.Equal($"action=off nodename={node} {plug}", Real.FenceBench.OrderFor(device, node));
    }

    [Fact]
    public async Task The_levels_of_fence_devices_are_imported()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, """
            <cib have-quorum="1">
              <configuration>
                <crm_config/>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources>
                  <primitive id="board" class="stonith" type="fence_ipmilan"/>
                  <primitive id="left" class="stonith" type="fence_apc_snmp"/>
                  <primitive id="right" class="stonith" type="fence_apc_snmp"/>
                </resources>
                <constraints/>
                <fencing-topology>
                  <fencing-level id="two" target="n1" index="2" devices="left,right"/>
                  <fencing-level id="one" target="n1" index="1" devices="board"/>
                  <fencing-level id="odd" target-pattern="n.*" index="1" devices="left"/>
                </fencing-topology>
              </configuration>
              <status/>
            </cib>
            """);
        var run = await ProgramRun.Of("import", file);
        File.Delete(file);
        Assert.Contains("fencing-topology:\n  n1: [board, [left, right]]\n  n2: [left]\n", run.Output);
    }

    [Fact]
    public async Task Without_a_cib_there_is_nothing_to_import()
    {
        var run = await ProgramRun.Of("import", "samples/pacemaker/corosync.conf");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains("cibadmin --query", run.Error);
    }
}
