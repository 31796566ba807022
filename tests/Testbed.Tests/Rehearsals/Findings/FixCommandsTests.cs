using Ocf.Cli;
using Ocf.Kernel;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A fix in the words of the input: crm for its own text, and pcs for the same cluster as XML.</summary>
public sealed class FixCommandsTests
{
    private const string Pair = """
        node 1: ash
        node 2: elm
        primitive ipmi stonith:fence_ipmilan params pcmk_host_list=ash pcmk_delay_max=9
        primitive vip IPaddr2 op monitor interval=60 timeout=45 op stop interval=0 timeout=90 on-fail=block
        primitive db Stateful op monitor interval=10 role=Unpromoted op monitor interval=60 role=Promoted timeout=30
        clone dbs db meta promotable=true

        """;

    [Fact]
    public void An_operation_keeps_its_other_settings() => Check(
        "", new Fix.SetOnFail("vip", "stop", OnFail.Fence),
        "pcs resource update vip op stop on-fail=fence interval=0 timeout=90",
        "crm configure set vip.stop.on-fail fence");

    [Fact]
    public void The_monitor_of_a_primary_gets_an_interval_of_its_own() => Check(
        "", new Fix.Monitor("db"),
        "pcs resource op remove db monitor interval=60 role=Promoted timeout=30\n"
        + "pcs resource op add db monitor interval=11s role=Promoted timeout=30",
        "crm configure set db.monitor.60.interval 11s");

    [Fact]
    public void A_fixed_delay_replaces_the_random_one() => Check(
        "", new Fix.Delay("ipmi", default, TimeSpan.FromSeconds(15)),
        "pcs stonith update ipmi pcmk_delay_base=15s\npcs stonith update ipmi pcmk_delay_max=",
        "crm resource param ipmi set pcmk_delay_base 15s\ncrm resource param ipmi delete pcmk_delay_max");

    [Theory]
    [InlineData("location cli-ban-dbs-on-elm dbs -inf: elm", "pcs resource clear dbs", "crm resource clear dbs")]
    [InlineData("location no dbs rule -inf: #uname ne ash", "pcs constraint remove no", "crm configure delete no")]
    [InlineData("location no { dbs vip } -inf: elm", "the ban of dbs out of no", "take the ban of dbs out")]
    public void A_ban_is_removed_without_harm_to_other_resources(string ban, string pcs, string crm) =>
        Check(ban, new Fix.Unban("db", NodeSet.FirstNodes(2)), pcs, crm);

    [Theory]
    [InlineData("", "crm configure fencing_topology ash: ipmi fence-pdu elm: fence-pdu")]
    [InlineData("fencing_topology ash: ipmi", "ash: ipmi fence-pdu elm: fence-pdu | crm configure load update -")]
    public void A_new_device_comes_after_the_others(string levels, string crm) => Check(
        levels, new Fix.AddPowerSwitch(),
        "pcs stonith level add 2 ash fence-pdu\npcs stonith level add 1 elm fence-pdu", crm);

    [Theory]
    [InlineData("a'$(b) c", @"pcs resource clear 'a'\''$(b) c'")]
    [InlineData("a\nb", "")]
    [InlineData("--force", "")]
    public void A_name_stays_one_word(string name, string expected)
    {
        var script = new PacemakerScript(OriginOf(XmlOf(Pair)));
        script.ClearBans(name);
        Assert.Equal(expected, string.Concat(script.Lines));
    }

    private static void Check(string more, Fix fix, string pcs, string crm)
    {
        Assert.EndsWith(pcs, string.Join('\n', new FixCommands(OriginOf(XmlOf(Pair + more))).Translate([fix])));
        Assert.EndsWith(crm, string.Join('\n', new FixCommands(OriginOf(Pair + more)).Translate([fix])));
    }

    private static string XmlOf(string text) => CibFile.SelectFrom([("cib", text)]).Xml;

    internal static PacemakerOrigin OriginOf(string text) =>
        new(CibFile.SelectFrom([("cib", text)]), null, ImportedCluster.Read(("cib", XmlOf(text)), null));
}
