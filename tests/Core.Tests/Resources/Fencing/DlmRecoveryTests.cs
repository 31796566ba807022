using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>n1 asks whether its kernel may recover the locks of n2.</summary>
public sealed class DlmRecoveryTests
{
    internal static ClusterConfiguration WithDlm { get; } = Configure();

    [Fact]
    public void A_lost_node_counts_only_once_its_fencing_is_confirmed()
    {
        var cluster = Boot(WithDlm);
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(2);
        cluster.RunSeconds(20);
        Assert.Equal(new DlmRecoveryTold(""), Ask(cluster, 1));
        foreach (var node in cluster.Nodes) node.Switch = null;
        cluster.RunSeconds(60);
        Assert.Equal(new DlmRecoveryTold("", IsAllKnown: true, MayRecover: true), Ask(cluster, 1));
    }

    [Fact]
    public void A_fencing_counts_after_the_reboot_too_but_not_for_the_next_incarnation()
    {
        var cluster = Boot(WithDlm);
        Assert.False(Ask(cluster, 1, fence: 1).MayRecover);
        Assert.False(cluster.Nodes[2].IsOn);
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(10);
        Assert.True(Ask(cluster, 1, fence: 2).MayRecover);
        Assert.False(Ask(cluster, 2).MayRecover);
        Assert.True(cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void A_fenced_member_counts_only_once_it_has_left_the_view()
    {
        var cluster = Boot(WithDlm);
        for (var asker = cluster.Nodes[1]; asker.View?.Nodes.Count == 3; cluster.Run(TimeSpan.FromMilliseconds(20)))
        {
            Assert.True(asker.Answers.Count < 1000);
            Assert.DoesNotContain(asker.Answers, each => each.Answer is DlmRecoveryTold { MayRecover: true });
            asker.Raise(new AskDlmRecovery(2, 1, Fence: 1) { Call = new ClientCall(1, 1) });
        }

        Assert.True(Ask(cluster, 1).MayRecover);
    }

    [Fact]
    public void A_restart_of_the_daemon_is_no_proof()
    {
        var cluster = Boot(WithDlm);
        cluster.Nodes[2].Crash();
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(10);
        var running = new DlmRecoveryTold("", IsAllKnown: true, Member: 2);
        Assert.Equal(running, Ask(cluster, 1, fence: 1));
        Assert.Equal(running, Ask(cluster, 1, fence: 2));
        Assert.True(Ask(cluster, 1).MayRecover);
        Assert.False(cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void While_fencing_is_disarmed_the_DLM_waits()
    {
        var cluster = Boot(WithDlm with { Properties = WithDlm.Properties with { IsFencingDisarmed = true } });
        Ask(cluster, 1, fence: 1);
        Assert.True(cluster.Nodes[2].IsOn);
        cluster.Isolate(2);
        cluster.RunSeconds(20);
        Assert.False(Ask(cluster, 1, fence: 1).MayRecover);
        Assert.True(cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void Nothing_is_recovered_for_a_DLM_that_is_no_resource()
    {
        var cluster = Boot(WithDlm with { Groups = [] });
        cluster.Nodes[2].PowerOff();
        cluster.RunSeconds(20);
        Assert.True(Ask(cluster, 1) is { MayRecover: false, Refusal: not "" });
    }

    [Theory]
    [InlineData("fence_ipmilan", true)]
    [InlineData("fence_watchdog", true)]
    [InlineData("fence_poison_pill", true)]
    [InlineData("fence_scsi", false)]
    [InlineData("fence_ifmib", false)]
    [InlineData("fence_aws_vpc_net", false)]
    public void Each_level_must_end_the_kernel(string agent, bool isEnough)
    {
        var other = WithDlm.Fencing[0] with { Index = 1, Id = "other", Agent = agent, Cuts = FencingScopes.Of(agent) };
        Assert.Equal(
            isEnough, KernelDlm.ExplainWeakFencing(WithDlm with { Fencing = [WithDlm.Fencing[0], other] }) is null);
    }

    [Fact]
    public void Every_node_must_be_fenced()
    {
        var trusting = WithDlm with { Properties = WithDlm.Properties with { StartupFencing = false } };
        Assert.Contains("'startup-fencing: false'", KernelDlm.ExplainWeakFencing(trusting));
        Assert.Contains("no device fences n0", KernelDlm.ExplainWeakFencing(WithDlm with { Fencing = [] }));
    }

    private static ClusterConfiguration Configure()
    {
        var minute = TimeSpan.FromMinutes(1);
        var dlm = new Resource(0, "dlm", KernelDlm.Agent, [], minute, minute, minute, minute, 1, TimeSpan.Zero);
        return TestConfiguration.Of(3, new QuorumOptions()) with
        {
            Properties = ClusterProperties.Default,
            Groups = [new ResourceGroup(0, "dlm", [dlm], [0, 0, 0], 0, Started: true)],
        };
    }

    private static MiniCluster Boot(ClusterConfiguration configuration)
    {
        var cluster = new MiniCluster(configuration).BootAll();
        cluster.RunSeconds(10);
        return cluster;
    }

    private static DlmRecoveryTold Ask(MiniCluster cluster, ulong incarnation, ulong fence = 0)
    {
        cluster.Nodes[1].Raise(new AskDlmRecovery(2, incarnation, fence) { Call = new ClientCall(1, 1) });
        cluster.RunSeconds(10);
        return Assert.IsType<DlmRecoveryTold>(cluster.Nodes[1].Answers[^1].Answer);
    }
}
