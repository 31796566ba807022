using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Nodes.PeerCondition;

namespace Ocf.Tests.Nodes;

/// <summary>Paper 4.2.1: what clients and administrators on n0 are told of n2.</summary>
public sealed class LivenessWatchTests
{
    private static readonly ClientCall Watch = new(7, 3);
    private readonly MiniCluster _cluster = new MiniCluster(3).BootAll();

    public LivenessWatchTests()
    {
        _cluster.RunSeconds(5);
        _cluster.Nodes[0].Raise(new WatchLiveness { Call = Watch });
    }

    private IEnumerable<PeerCondition> Told =>
        from answer in _cluster.Nodes[0].Answers
        where answer.Call == Watch
        from peer in ((LivenessTold)answer.Answer).Peers
        where peer.Node == "n2"
        select peer.Condition;

    [Fact]
    public void A_silent_peer_is_suspect_before_it_is_dead_and_on_trial_before_it_is_alive()
    {
        _cluster.Isolate(2);
        _cluster.RunSeconds(2);
        _cluster.Heal();
        _cluster.RunSeconds(3);
        Assert.Equal([Alive, Suspect, Dead, Returning, Alive], Told.Take(5));
        Assert.Empty(_cluster.Nodes[0].Stack?.Of<LivenessWatch>().Status ?? [new("no node")]);
    }

    [Fact]
    public void Suspicion_grows_with_the_silence_and_ends_with_a_heartbeat()
    {
        var views = _cluster.Views.Count;
        Assert.Equal(0, Get(0, "n2").Suspicion);
        _cluster.Isolate(2);
        while (Told.Last() != Suspect) _cluster.Run(TimeSpan.FromMilliseconds(10));
        Assert.InRange(Get(0, "n2").Suspicion, 37, 64);
        _cluster.Heal();
        _cluster.RunSeconds(1);
        Assert.Equal([Alive, Suspect, Alive], Told);
        Assert.Equal(views, _cluster.Views.Count);
    }

    [Fact]
    public void Both_ends_of_a_lossy_link_name_it()
    {
        var beats = 0;
        _cluster.Lose = (from, to, message) => (from.Index, to.Index, message) is (2, 0, Heartbeat) && beats++ % 2 == 0;
        _cluster.RunSeconds(6);
        Assert.Equal("alive: 10 of its last 20 heartbeats were lost or late", Get(0, "n2").Verdict);
        Assert.Equal("alive: it misses many heartbeats of this node", Get(2, "n0").Verdict);
        Assert.Equal("n2", _cluster.Nodes[0].Stack?.Of<LivenessWatch>().Status.Single().Name);
    }

    /// <summary>Each packet takes a millisecond.</summary>
    [Fact]
    public void The_round_trip_to_each_peer_is_known_while_that_peer_is_heard()
    {
        Assert.All(["n1", "n2"], peer => Assert.Equal(TimeSpan.FromMilliseconds(2), Get(0, peer).RoundTrip));
        _cluster.Isolate(2);
        _cluster.RunSeconds(2);
        Assert.Null(Get(0, "n2").RoundTrip);
        Assert.Equal([new("microseconds to n1 and back", 2000)], _cluster.Nodes[0].Stack?.Liveness.Status ?? []);
    }

    [Fact]
    public void A_link_that_works_one_way_is_named()
    {
        _cluster.Lose = (from, to, _) => (from.Index, to.Index) == (0, 2);
        _cluster.RunSeconds(2);
        Assert.True(Get(0, "n2") is { Condition: Alive, IsOneWay: true });
        Assert.True(Get(2, "n0") is { Condition: Dead, Suspicion: 100 });
    }

    [Fact]
    public void A_peer_that_leaves_is_not_called_dead()
    {
        _cluster.Nodes[2].Raise(new OperatorCommand(OperatorAction.Leave, new NodeId(2), 0));
        _cluster.RunSeconds(5);
        Assert.Equal([Alive, Left], Told);
    }

    private PeerEvidence Get(int node, string peer)
    {
        _cluster.Nodes[node].Raise(new GetLiveness());
        return ((LivenessTold)_cluster.Nodes[node].Answers[^1].Answer).Peers.Single(each => each.Node == peer);
    }
}
