using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Settings whose literal translation would not do what they were written for.</summary>
public sealed class ImportPurposeTests
{
    private const string Pair = "node 1: ash\nnode 2: elm\nprimitive vip IPaddr2 meta priority=1\n";
    private const string Sbd = "primitive sbd stonith:fence_sbd params devices=/dev/sdx ";
    private const string Power = "primitive pdu stonith:fence_apc\n";

    private const string SuseStorage = """
        primitive dlm ocf:pacemaker:controld op monitor interval=60 timeout=60 on-fail=fence
        primitive lvmlockd lvmlockd op start timeout=90 op stop timeout=100 op monitor interval=30 timeout=90
        primitive vg1 LVM-activate params vgname=vg1 vg_access_mode=lvmlockd activation_mode=shared
        primitive gfs2-1 Filesystem params device=/dev/vg1/lv1 directory=/mnt/shared fstype=gfs2
        group g-storage dlm lvmlockd vg1 gfs2-1
        clone cl-storage g-storage meta interleave=true ordered=true target-role=Started
        property no-quorum-policy=freeze
        """;

    [Theory]
    [InlineData("pcmk_delay_max=30", "delay: {elm: 32s}", "so that ash survives")]
    [InlineData("pcmk_delay_base=elm:5", "delay: {ash: 32s}", "so that elm survives")]
    [InlineData("pcmk_delay_base=5 pcmk_delay_max=99", "delay: {ash: 5s, elm: 37s}", "so that ash survives")]
    [InlineData("pcmk_delay_base=elm:40", "delay: {ash: 40s}", "became a poison pill")]
    [InlineData("\nproperty priority-fencing-delay=30", "priority-fencing-delay: 64s", "at equal priorities")]
    [InlineData(
        "pcmk_host_list=elm pcmk_delay_base=9\nprimitive two stonith:fence_sbd params pcmk_host_list=ash",
        "delay: {ash: 32s}", "the delay of sbd")]
    [InlineData("", "timeout: 125s", "both nodes, in Pacemaker too")]
    public async Task The_delay_of_an_SBD_pair_lets_one_node_win(string delay, string setting, string remark)
    {
        var run = await ImportAsync($"{Pair}{Sbd}{delay}\nproperty stonith-timeout=150");
        Assert.Contains(setting, run.Output);
        Assert.DoesNotContain("delay-max", run.Output);
        Assert.Contains(remark, run.Error);
    }

    [Theory]
    [InlineData("cli-ban-vip-on-ash", "-inf: ash", "permanently")]
    [InlineData("cli-prefer-vip", "inf: ash", "permanently")]
    [InlineData("cli-prefer-vip", "rule inf: #uname eq ash and date lt 2030-01-01", "until its date")]
    public async Task A_move_that_was_never_cleared_is_named(string id, string place, string end) => Assert.Matches(
        $"-:4: warning: {id} is left over.*{end}.*--clear --resource vip",
        (await ImportAsync($"{Pair}location {id} vip role=Started {place}")).Error);

    [Fact]
    public async Task A_cloned_group_with_GFS2_is_imported_whole()
    {
        var run = await ImportAsync(Pair + Power + SuseStorage);
        Assert.Matches("(?s)policy: freeze.*controld.*monitor: fence.*fstype: gfs2.*interleave: true", run.Output);
        Assert.DoesNotMatch(@"\[(fencing|placement|operation)\](?! \[assumed)", run.Error);
    }

    [Theory, InlineData("primitive scsi stonith:fence_scsi\n"), InlineData("property stonith-enabled=false\n")]
    public async Task Fencing_that_the_kernels_locks_cannot_rely_on_is_named(string fencing) => Assert.Matches(
        @"-:5: warning: dlm will not start.*\[fencing\]", (await ImportAsync(Pair + fencing + SuseStorage)).Error);

    [Fact]
    public async Task A_node_may_be_called_count() =>
        Assert.Contains("count: {address", (await ImportAsync(Pair.Replace("ash", "count"))).Output);

    [Theory, InlineData("{ash: 10.0.0.1}"), InlineData("[{name: ash}]")]
    public async Task Nodes_with_errors_are_not_called_missing(string nodes)
    {
        var run = await ProgramRun.Of(new StringReader($"name: t\nkey-file: k\nnodes: {nodes}"), "export", "-");
        Assert.Contains("-:3:", run.Error);
        Assert.DoesNotContain("is empty", run.Error);
    }

    private static async Task<ProgramRun> ImportAsync(string text)
    {
        var run = await ProgramRun.Of(new StringReader(text), "import", "-");
        Assert.True(run.ExitCode == ExitCode.Success, run.Error);
        return run;
    }
}
