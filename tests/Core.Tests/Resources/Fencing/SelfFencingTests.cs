using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

public sealed class SelfFencingTests
{
    private static readonly NodeId Self = new(0);

    /// <summary>
    /// The process goes on for a moment after that. Fed once more, the watchdog would reset a machine that has left.
    /// </summary>
    [Fact]
    public void A_node_that_has_left_does_not_feed_its_watchdog_again()
    {
        var node = new ComponentBench(new SelfFencing(Self, Cluster()), Self)
            .Deliver(new Started(1, [])).Deliver(new QuorumDecided(View(1, 0, 1, 2), true));
        var due = node.Take<LeaseDue>()[^1];
        Assert.Equal(PowerAction.KeepOn, node.Take<PowerCall>()[^1].Action);
        node.Deliver(new LeftCluster());
        Assert.Equal(PowerAction.On, Assert.Single(node.Take<PowerCall>()).Action);
        node.Deliver(new NodeId(1), new LeaseGranted(View(1, 0, 1, 2).Id, due.Number)).Deliver(due);
        node.Deliver(new QuorumDecided(View(2, 0), true));
        Assert.Empty(node.Take<PowerCall>());
    }

    /// <summary>A node with an empty disk may reuse the id of a view that the requester is still in.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 0)]
    public void Only_a_member_of_the_view_is_granted_a_lease(byte requester, int grants)
    {
        var view = View(1, 0, 1);
        var node = new ComponentBench(new SelfFencing(Self, Cluster()), Self)
            .Deliver(new Started(1, [])).Deliver(new QuorumDecided(view, false));
        node.Deliver(new NodeId(requester), new LeaseAsked(view.Id, Number: 7));
        Assert.Equal(grants, node.Take<LeaseGranted>().Count());
    }

    /// <summary>
    /// What an earlier process began may still run. A machine that has booted since then has obeyed the poison pill.
    /// </summary>
    [Theory]
    [InlineData("the same boot", PowerAction.Off)]
    [InlineData("the next boot", PowerAction.KeepOn)]
    public void A_poison_pill_holds_until_the_machine_has_booted(string boot, PowerAction then)
    {
        var before = Poisoned().Deliver(new Started(5, []) { Boot = "the same boot" });
        var view = View(1, 0, 1, 2) with { Level = FeatureLevel.WatchdogLeases };
        var kept = Assert.Single(before.Deliver(new QuorumDecided(view, true)).Take<WatchedBoot>());

        var after = Poisoned().Deliver(new Started(6, [kept]) { Boot = boot });
        after.Deliver(new QuorumDecided(View(2, 0, 1, 2), true));
        var question = after.Take<PowerCall>().Last(call => call.Action == PowerAction.ReadSentence);
        after.Deliver(new PowerReply(question.Id, PowerOutcome.On, "") { Life = 5 });
        Assert.Equal(then, Assert.Single(after.Take<PowerCall>()).Action);
    }

    /// <summary>
    /// An inherited watchdog is left to expire, so the node is a member for some time after this read.
    /// </summary>
    [Fact]
    public void A_restarted_daemon_that_finds_its_pill_reports_the_coming_reset()
    {
        var selfFencing = CreateWithPoisonPill();
        var started = new Started(6, [new WatchedBoot("the same boot", 5)]) { Boot = "the same boot" };
        var node = new ComponentBench(selfFencing, Self).Deliver(started);
        Assert.Empty(selfFencing.Warnings);

        var read = Assert.Single(node.Take<PowerCall>());
        node.Deliver(new PowerReply(read.Id, PowerOutcome.On, "") { Life = 5 });
        Assert.Contains("its watchdog is about to reset it", Assert.Single(selfFencing.Warnings));
    }

    /// <summary>Without quorum the node makes no attempt to arm its watchdog, which would end the warning.</summary>
    [Fact]
    public void The_warning_of_a_delayed_watchdog_ends_with_the_load_even_without_quorum()
    {
        var selfFencing = new SelfFencing(Self, Cluster());
        var node = new ComponentBench(selfFencing, Self)
            .Deliver(new Started(2, [new SlowBoot("the last boot")]) { Boot = "this boot" })
            .Deliver(OwnLoad(isSlow: true))
            .Deliver(new QuorumDecided(View(1, 0, 1, 2), true));
        Assert.Contains("its processor is slow", Assert.Single(selfFencing.Warnings));

        node.Deliver(new QuorumDecided(View(2, 0), false)).Deliver(OwnLoad(isSlow: false));
        Assert.Empty(selfFencing.Warnings);
    }

    private static ConnectivityChanged OwnLoad(bool isSlow)
    {
        var heartbeat = new Heartbeat(Incarnation: 2, Configuration: 0, NodeSet.Empty, Beacon: 0);
        return new(new Connectivity(Self, [heartbeat with { HasSlowProcessor = isSlow }, heartbeat, heartbeat]));
    }

    private static ComponentBench Poisoned() => new(CreateWithPoisonPill(), Self);

    private static SelfFencing CreateWithPoisonPill()
    {
        var cluster = Cluster();
        var pill = cluster.Fencing[0] with { Agent = FencingDevice.PoisonPillAgent };
        return new SelfFencing(Self, cluster with { Fencing = [pill] });
    }

    private static ClusterConfiguration Cluster()
    {
        var cluster = TestConfiguration.Of(3, new QuorumOptions());
        var watchdog = cluster.Fencing[0] with
        {
            Agent = FencingDevice.WatchdogAgent,
            Timeout = TimeSpan.FromSeconds(12),
        };
        return cluster with { Fencing = [watchdog] };
    }
}
