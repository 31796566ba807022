using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests.Nodes;

/// <summary>How long a peer may be silent is decided for each link.</summary>
public sealed class LinkDetectorTests
{
    private static readonly TimingOptions Timing = TimingOptions.Default;

    [Fact]
    public void A_plug_in_judges_each_link_by_itself_between_a_heartbeat_and_a_token()
    {
        int?[] asked = [null, 0, 600, 5000, null];
        var kind = LivenessKinds.With("own", (_, peer) => asked[peer.Index] is { } limit ? new Steady(limit) : null);
        var configuration = TestResources.Cluster(5) with { Components = [kind] };
        Composition.Check(configuration);
        var cluster = new MiniCluster(configuration).BootAll();
        cluster.RunSeconds(3);
        cluster.Isolate(0);
        cluster.Nodes[0].Raise(new WatchLiveness());
        cluster.RunSeconds(2);
        var silences =
            from answered in cluster.Nodes[0].Answers
            from peer in ((LivenessTold)answered.Answer).Peers
            where peer.Condition == PeerCondition.Dead
            select (peer.Node, (int)peer.Silence.TotalMilliseconds);
        Assert.Equal([("n1", 250), ("n2", 600), ("n3", 1000), ("n4", 1000)], silences);
    }

    [Fact]
    public void The_rhythm_of_a_link_is_learnt_and_a_loss_is_remembered_for_some_minutes()
    {
        var detector = new AdaptiveLinkDetector(Timing);
        Assert.True(LimitAfter(99) >= 1000);
        Assert.Equal(450, LimitAfter(1));
        detector.Hear(2 * Timing.Heartbeat);
        Assert.Equal(850, LimitAfter(2900));
        Assert.Equal(450, LimitAfter(100));

        double LimitAfter(int beats)
        {
            for (var i = 0; i < beats; i++) detector.Hear(Timing.Heartbeat);
            return detector.Limit.TotalMilliseconds;
        }
    }

    /// <summary>What the peer said may wait unread behind the late timer.</summary>
    [Theory]
    [InlineData(0, false)]
    [InlineData(100, true)]
    public void A_node_with_a_late_timer_gives_its_peers_a_token(int late, bool isHeard)
    {
        var (self, peer) = (new NodeId(0), new NodeId(1));
        var liveness = new HeartbeatLiveness(self, NodeSet.FirstNodes(2), Timing, 0, _ => "", _ => new Steady(300));
        Step(0, new Started(1, []));
        Step(0, new Heartbeat(1, 0, NodeSet.Of(self), 0));
        Step(200, BeatDue.Instance);
        Step(400 + late, BeatDue.Instance);
        Assert.Equal(isHeard, liveness.Hears.Contains(peer));

        void Step(int at, Event happened) =>
            liveness.Step(new Input(new Instant(at * TimeSpan.TicksPerMillisecond), peer, happened), new Effects());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Answers_keep_a_peer_whose_heartbeats_are_lost_for_a_token_and_no_longer(bool answers)
    {
        var (self, peer) = (new NodeId(0), new NodeId(1));
        var liveness = new HeartbeatLiveness(self, NodeSet.FirstNodes(2), Timing, 0, _ => "", _ => new Steady(450));
        Step(0, new Started(1, []) { Speaks = LevelRange.Ours });
        Step(0, new Heartbeat(1, 0, NodeSet.Of(self), 0) { Newest = FeatureLevel.KeepAlives });
        var heardUntil = 0;
        for (var at = 200; at <= 2000; at += 200)
        {
            var effects = Step(at, BeatDue.Instance);
            var asks = Enumerable.Range(0, effects.Count).Any(i => effects[i].Event is KeepAlive { WantsAnswer: true });
            if (asks && answers) Step(at, new KeepAlive(1));
            if (liveness.Hears.Contains(peer)) heardUntil = at;
        }

        Assert.Equal(answers ? 1000 : 400, heardUntil);

        Effects Step(int at, Event happened)
        {
            var effects = new Effects();
            liveness.Step(new Input(new Instant(at * TimeSpan.TicksPerMillisecond), peer, happened), effects);
            return effects;
        }
    }

    private sealed class Steady(int milliseconds) : ILinkDetector
    {
        public TimeSpan Limit => TimeSpan.FromMilliseconds(milliseconds);

        public void Hear(TimeSpan gap)
        {
        }
    }
}
