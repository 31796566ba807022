using System.Text.Json.Nodes;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary><c>ocf simulate</c> with added constraints and over time, and the times of a CIB's history.</summary>
public sealed class SupposeTests : IDisposable
{
    private const string Database = "samples/clusters/postgresql.yaml";

    /// <summary>A start of Web took 15 s, and Web runs on the node that an empty cluster would not choose.</summary>
    private const string Cib = """
        <cib validate-with="pacemaker-3.9" have-quorum="1"><configuration>
          <nodes><node id="1" uname="A"/><node id="2" uname="B"/><node id="3" uname="C"/></nodes>
          <resources>
            <primitive id="pdu" class="stonith" type="fence_apc_snmp"/>
            <primitive id="Web" class="ocf" provider="heartbeat" type="Dummy">
              <meta_attributes id="m"><nvpair id="s" name="resource-stickiness" value="1"/></meta_attributes>
            </primitive>
            <clone id="Disks"><primitive id="Disk" class="ocf" provider="heartbeat" type="Dummy"/></clone>
          </resources></configuration>
          <status>
            <node_state id="1" uname="A" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="B" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="3" uname="C" in_ccm="true" crmd="online" join="member" expected="member">
              <lrm id="3"><lrm_resources><lrm_resource id="Web" class="ocf" provider="heartbeat" type="Dummy">
                <lrm_rsc_op id="Web_last_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0"
                  transition-key="1:1:0:x" exec-time="15000"/>
              </lrm_resource></lrm_resources></lrm>
            </node_state>
          </status></cib>
        """;

    private readonly string _file = Path.GetTempFileName();

    public SupposeTests() => File.WriteAllText(_file, Cib);

    public void Dispose() => File.Delete(_file);

    [Fact]
    public async Task What_runs_on_a_node_outside_the_list_of_nodes_is_seen()
    {
        var run = await ProgramRun.Of(
            "simulate", "tests/Scheduler.Tests/Histories/a-guest-migrates.xml", "-t", "2023-318");
        Assert.Contains("* a: Started far", run.Output);
        Assert.DoesNotContain("start on far", run.Output);
    }

    [Fact]
    public async Task An_added_constraint_moves_the_primary_and_its_address()
    {
        var run = await ProgramRun.Of(
            "simulate", Database, "--constraint", "location promoted db on db3 score=INFINITY");
        Assert.Contains("demote on db1", run.Output);
        Assert.Contains("* vip: Started db3", run.Output);
    }

    [Theory]
    [InlineData("--corosync-conf is for a CIB", "--over-time", "--corosync-conf", "corosync.conf")]
    [InlineData("--over-time has no picture", "--over-time", "-o", "dot")]
    public async Task No_option_is_passed_over_in_silence(string why, params string[] options)
    {
        var run = await ProgramRun.Of(["simulate", Database, .. options]);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains(why, run.Error);
    }

    [Fact]
    public async Task Constraints_use_the_names_of_a_cib()
    {
        var run = await ProgramRun.Of(
            "simulate", _file, "--constraint", "location Disk avoids A C", "--constraint", "colocation Web with Disks");
        Assert.Contains("* Web: Started B", run.Output);
        var drawn = await ProgramRun.Of("simulate", _file, "--constraint", "location Web avoids C=-5000");
        Assert.Contains("* Web: Started C", drawn.Output);
        var wrong = await ProgramRun.Of("simulate", _file, "--constraint", "order Disks then Wbe");
        Assert.Equal(ExitCode.Usage, wrong.ExitCode);
        Assert.Contains("--constraint: unknown resource 'Wbe'", wrong.Error);
    }

    [Fact]
    public async Task A_lost_primary_is_followed_until_all_runs_again()
    {
        var run = await ProgramRun.Of("simulate", Database, "--node-fail", "db1", "--over-time");
        Assert.Matches(
            @"Fenced: db1\n  \* db: Promoted (db[23]), down for \d\.\d s\n  \* vip: Started \1, down for \d",
            run.Output);
        var lost = await ProgramRun.Of("simulate", Database, "-f", "db1", "-f", "db2", "--over-time");
        Assert.EndsWith("Fenced: no node\n  * db: DOWN until repaired\n  * vip: DOWN until repaired\n", lost.Output);
    }

    [Fact]
    public async Task A_cib_goes_on_from_its_places_with_the_times_of_its_history()
    {
        var run = await ProgramRun.Of("simulate", _file, "--node-fail", "C", "--over-time", "-o", "json");
        var later = JsonNode.Parse(run.Output)!["overTime"]!;
        Assert.Equal("C", (string?)Assert.Single(later["fenced"]!.AsArray()));
        Assert.InRange((double)later["services"]![0]!["downSeconds"]!, 15, 20);
        Assert.Equal(0, (double)later["services"]![1]!["downSeconds"]!);
    }

    [Fact]
    public async Task A_rehearsal_takes_the_times_of_the_history()
    {
        var run = await ProgramRun.Of("rehearse", _file, "--seeds", "1");
        Assert.Matches(@"Web is down when.*\n  its node loses power +1[5-9]\.\d s", run.Output);
    }
}
