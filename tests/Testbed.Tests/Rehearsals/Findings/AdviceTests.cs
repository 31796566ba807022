using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ocf.Kernel;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>Advice changes only what gains, pcs accepts it, and the doctor finds nothing new afterwards.</summary>
[Slow]
public sealed class AdviceTests
{
    private const string Pair = "node 1: ash\nnode 2: elm\n";
    private const string Trio = Pair + "node 3: oak\n";
    private const string Device =
        "primitive pdu stonith:fence_apc_snmp params ip=192.0.2.9 pcmk_host_list=\"ash elm oak\"\n";
    private const string Vip = "primitive vip IPaddr2 params ip=192.0.2.50 op monitor interval=10\n";

    private const string Script = """
        pcs cluster setup shop ash elm oak
        pcs stonith create switch fence_apc_snmp ip=192.0.2.9 pcmk_host_map="ash:1;elm:2;oak:3"

        """;

    /// <summary>
    /// pcs on the files of a folder. It parses the command that enables SBD, and must then miss nothing but the nodes'
    /// pcsd, without which it checks no option. 'cluster sync' has no argument to check.
    /// </summary>
    private const string Pcs = """
        pcs() {
            case "$1 $2" in
                quorum*) command pcs --corosync_conf corosync.conf "$@" ;;
                "cluster sync") ;;
                "stonith sbd")
                    unshare --net --mount sh -c 'mount --bind . /etc/corosync && mount -t tmpfs tmpfs /var/lib/pcsd &&
                        pcs "$@"' - "$@" > printed 2>&1 || :
                    grep 'None of hosts is known' printed
                    ! grep -vE 'known-hosts|known to pcs|unable to continue' printed ;;
                *) EDITOR=true command pcs -f cib.xml "$@" ;;
            esac
        }

        """;

    [Fact, Needs(Need.PacemakerShells, Need.Namespaces)]
    public Task A_pair_gets_fencing_without_a_race() => FollowAsync(Pair + Vip + "property stonith-enabled=false");

    [Theory, ReleaseOnly, Needs(Need.PacemakerShells, Need.Namespaces)]
    [InlineData(Trio + Device + "primitive vip Dummy op monitor interval=300 timeout=40\nprimitive web Dummy")]
    [InlineData(Trio + Device
        + "primitive vip Dummy op monitor interval=10 on-fail=stop op stop interval=0 on-fail=block")]
    [InlineData(Trio + Device + "primitive vip Dummy op monitor interval=10 op stop interval=0 on-fail=ignore")]
    [InlineData(Trio + Device + Vip
        + "location cli-ban-vip-on-ash vip role=Started -inf: ash\nlocation no vip -inf: oak")]
    [InlineData(Trio + Device + Vip + "property symmetric-cluster=false\nlocation a vip 0: ash\nlocation p pdu 0: ash")]
    [InlineData(Trio + Device
        + "primitive db ocf:pacemaker:Stateful op monitor interval=10\nclone dbs db meta promotable=true")]
    [InlineData(Trio + Device + Vip + "primitive a Dummy\nclone as a\nclone vips vip\norder o Mandatory: as vips")]
    [InlineData(Trio + Device + Vip + "property no-quorum-policy=ignore maintenance-mode=true")]
    [InlineData(Pair + Vip + """
        primitive a stonith:fence_ipmilan params ip=192.0.2.8 pcmk_host_list=ash
        primitive e stonith:fence_ipmilan params ip=192.0.2.9 pcmk_host_list=elm
        """)]
    public Task Advice_is_accepted_and_leaves_no_new_finding(string text) => FollowAsync(text);

    [Theory, ReleaseOnly, Needs(Need.PacemakerShells, Need.Namespaces)]
    [InlineData("pcs quorum update", "wait_for_all: 1")]
    [InlineData("pcs quorum device add", "host: QNETD_HOST")]
    [InlineData("pcs stonith sbd enable", "stonith-watchdog-timeout")]
    [InlineData("pcs cluster edit", "CIB not updated")]
    public void Advice_beyond_the_CIB_is_accepted(string command, string result)
    {
        const string Text = Trio + Device + Vip + "primitive web Dummy\nlocation no { vip web } -inf: elm";
        Fix[] fixes =
        [
            new Fix.WaitForAll(), new Fix.AddArbiter(), new Fix.AddWatchdogs(TimeSpan.FromSeconds(30)),
            new Fix.Unban("vip", NodeSet.FirstNodes(3)),
        ];
        using var tools = new PacemakerTools(ProgramRun.CibOf(Text));
        tools.Save("corosync.conf", LiveClaimTests.Corosync(Text, ""));
        var origin = FixCommandsTests.OriginOf(tools.Cib);
        var commands = Assert.Single(
            fixes.Select(fix => string.Join('\n', new FixCommands(origin).Translate([fix]))),
            each => each.Contains(command));
        Assert.Contains(result, tools.Run($"{Pcs}{{\n{commands}\n}} 2>&1; cat corosync.conf cib.xml"));
    }

    [Fact]
    public async Task A_monitor_that_gains_nothing_stays_as_it_is()
    {
        var report = await RehearseAsync(Script + """
            pcs resource create vip IPaddr2 ip=192.0.2.50 op monitor interval=600s
            pcs resource create db SAPHana op start timeout=3600 stop timeout=3600 promote timeout=3600 \
                monitor interval=59 role=Promoted monitor interval=61 role=Unpromoted promotable
            """);
        Assert.Contains("pcs resource update vip", report);
        Assert.DoesNotMatch("pcs resource .* db ", report);
    }

    [Fact]
    public async Task A_command_shows_no_password()
    {
        var report =
            await RehearseAsync(Script + "pcs resource create db mysql op monitor interval=300s test_passwd=Sesame");
        Assert.Contains("test_passwd=YOUR_TEST_PASSWD", report);
        Assert.DoesNotContain("Sesame", report);
    }

    [Fact]
    public async Task A_cluster_file_system_is_told_to_turn_fencing_on() => Assert.Matches(
        "The DLM grants no lock.*\n  Turn fencing on", await RehearseAsync("""
            pcs cluster setup shop ash elm oak
            pcs property set stonith-enabled=false no-quorum-policy=freeze
            pcs resource create dlm controld op monitor interval=10s clone interleave=true
            pcs resource create data Filesystem fstype=gfs2 op monitor interval=10s clone interleave=true
            pcs constraint order dlm-clone then data-clone
            pcs constraint colocation add data-clone with dlm-clone
            """));

    [Theory]
    [InlineData(Script + "pcs resource create data Dummy", "What to make faster",
        "perhaps of your Pacemaker cluster: the interval is assumed")]
    [InlineData("pcs resource create vip Dummy op monitor interval=10s", "What to fix",
        "perhaps of your Pacemaker cluster: the text lists no")]
    [InlineData(Script + "pcs resource create a Dummy op monitor interval=9\nsh more.sh", "What to fix",
        "perhaps of your Pacemaker cluster: the import has left out a command")]
    public async Task No_statement_about_Pacemaker_rests_on_an_assumption(string text, string section, string expected)
    {
        var report = await RehearseAsync(text);
        Assert.Matches(@"\A.* This rests on \d assumptions? of the import", report);
        Assert.Contains(expected, report);
        Assert.DoesNotContain("also true of your Pacemaker cluster", report[report.IndexOf(section)..]);
    }

    [Fact]
    public async Task The_report_begins_with_its_result_and_folds_equal_remarks()
    {
        var resources =
            Enumerable.Range(1, 9).Select(i => $"primitive r{i} Dummy meta requires=quorum op monitor interval=9\n");
        var report = await RehearseAsync(Trio + Device + string.Concat(resources));
        Assert.StartsWith("This cluster does not recover from every fault.", report);
        Assert.Contains("8 more like it", Assert.Single(Regex.Matches(report, ".*requires=quorum.*")).Value);
    }

    private static async Task FollowAsync(string text)
    {
        using var tools = new PacemakerTools(ProgramRun.CibOf(text).Replace("rsc-options", "defaults"));
        var corosync = LiveClaimTests.Corosync(text, text.StartsWith(Trio) ? "" : "quorum.two_node=1");
        var before = await FindingsAsync(tools.Cib, tools.Save("corosync.conf", corosync));
        var report = JsonNode.Parse(await RehearseAsync(tools.Cib, "-o", "json"));
        var advice = ((string[])["faults", "randomFailures", "doctor"]).SelectMany(key => report?[key]?.AsArray() ?? [])
            .Select(each => string.Join('\n', each?["commands"]?.AsArray().Select(line => $"{line}") ?? []))
            .Where(commands => commands != "").Distinct().ToList();
        Assert.NotEmpty(advice);
        foreach (var commands in advice)
        {
            using var changed = new PacemakerTools(tools.Cib);
            var path = changed.Save("corosync.conf", corosync);
            changed.Run(Pcs + commands);
            var added = (await FindingsAsync(changed.Cib, path)).Except(before).ToList();
            var isChanged = changed.Cib != tools.Cib || File.ReadAllText(path) != corosync;
            Assert.True(added.Count == 0 && isChanged, $"{commands}\n{string.Join('\n', added)}");
        }
    }

    private static async Task<List<string>> FindingsAsync(string cib, string corosync) =>
    [
        .. Regex.Matches(
                (await ProgramRun.Of(new StringReader(cib), "doctor", "-", corosync)).Output, "(error|warning): .*")
            .Select(each => each.Value),
    ];

    private static async Task<string> RehearseAsync(string text, params string[] options)
    {
        var run = await ProgramRun.Of(new StringReader(text), ["rehearse", "-", "--seeds", "1..2", .. options]);
        Assert.True(run.Output != "", run.Error);
        return run.Output;
    }
}
