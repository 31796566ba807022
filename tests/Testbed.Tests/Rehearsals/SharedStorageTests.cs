namespace Ocf.Tests;

/// <summary>Rehearsals of Pacemaker clusters with SBD or GFS2.</summary>
[Slow]
public sealed class SharedStorageTests
{
    private const string Pair =
        "node 1: ash\nnode 2: elm\nprimitive vip IPaddr2 meta priority=1 op monitor interval=9\n";

    [Theory, InlineData("pcmk_delay_max=30"), InlineData("\nproperty priority-fencing-delay=5")]
    public async Task One_node_of_an_SBD_pair_survives_a_cut_link(string delay) => Assert.DoesNotContain(
        "until repaired",
        Row(await RehearseAsync($"primitive sbd stonith:fence_sbd params devices=/dev/sdx {delay}"), "vip", "splits"));

    [Fact]
    public async Task GFS2_and_what_needs_it_wait_for_the_fencing_on_the_survivor()
    {
        var report = await RehearseAsync("""
            primitive pdu stonith:fence_apc params pcmk_delay_base=30
            primitive dlm ocf:pacemaker:controld op monitor interval=9 on-fail=fence
            primitive gfs Filesystem params fstype=gfs2 op monitor interval=9 on-fail=fence
            primitive xfs Filesystem params fstype=xfs op monitor interval=9
            primitive web Dummy op monitor interval=9
            clone c-dlm dlm meta interleave=true
            clone c-gfs gfs meta interleave=true
            clone c-xfs xfs meta interleave=true
            clone c-web web meta interleave=true
            order shared Mandatory: c-dlm c-gfs c-web
            order local Mandatory: c-dlm c-xfs
            property no-quorum-policy=freeze
            """);
        Assert.Matches(@" 3\d\.\d s", Row(report, "gfs", "loses power"));
        Assert.Matches(@" 3\d\.\d s", Row(report, "web", "loses power"));
        Assert.Matches(@"( +0\.0 s){2}", Row(report, "xfs", "loses power"));
        Assert.Matches(@"( +0\.0 s){2}", Row(report, "gfs", "standby"));
    }

    private static string Row(string report, string service, string fault) =>
        report.Split($"{service} is down when")[1].Split('\n').First(line => line.Contains(fault));

    private static async Task<string> RehearseAsync(string text) =>
        (await ProgramRun.Of(new StringReader(Pair + text), "rehearse", "-", "--seeds", "1..2")).Output;
}
