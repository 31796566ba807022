using Ocf.Kernel;
using Ocf.Nodes;
using static Ocf.Nodes.NetworkCondition;

namespace Ocf.Tests.Nodes;

/// <summary>Each of several networks to a peer has a condition and evidence of its own.</summary>
public sealed class PeerNetworksTests
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(200);
    private readonly PeerNetworkTracker _networks = new(new NodeId(0), 2);
    private readonly List<NetworkCondition> _told = [];
    private ulong _number;

    private Instant Now => new(Heartbeat.Ticks * (long)_number);

    private NetworkEvidence Second => _networks.GetEvidence(1, "backup", Now);

    [Fact]
    public void A_silent_network_is_down_and_on_trial_when_it_returns()
    {
        Beats("+++++" + "----------" + new string('+', 21));
        Assert.Equal([Down, Lossy, Up], _told);
        Assert.Equal(Up, _networks.GetEvidence(0, "lan", Now).Condition);
    }

    [Fact]
    public void Four_lost_beats_are_counted_and_change_nothing()
    {
        Beats("+----++");
        Assert.Equal((Up, 4), (Second.Condition, Second.Missed));
    }

    [Fact]
    public void A_lossy_network_is_down_only_after_twenty_lost_beats()
    {
        Beats("+--+--+--+" + "----------+" + new string('-', 20));
        Assert.Equal([Lossy], _told);
        Beats("-");
        Assert.Equal([Lossy, Down], _told);
        Assert.Equal(TimeSpan.FromMilliseconds(21 * 200), Second.Silence);
    }

    [Fact]
    public void A_beat_is_late_by_its_time_behind_the_quickest_network_and_lost_once_it_is_overtaken()
    {
        Beats("-");
        _networks.Receive(Now + TimeSpan.FromMilliseconds(30), new NetworkBeat(1, 1, 1, []), Heartbeat);
        Beats("--");
        Receive(new NetworkBeat(1, 1, 2, []));
        Assert.Equal((1, TimeSpan.FromMilliseconds(30)), (Second.Missed, Second.Lag));
    }

    [Fact]
    public void A_reboot_of_the_peer_mends_no_network_and_its_earlier_incarnation_is_not_heard()
    {
        Beats("--------");
        Receive(new NetworkBeat(0, 2, 1, []));
        Receive(new NetworkBeat(1, 1, 9, []));
        Assert.Equal((Down, null), (Second.Condition, Second.Silence));
    }

    [Fact]
    public void Beats_that_have_waited_in_the_sockets_of_a_paused_node_are_not_lost()
    {
        Beats("++");
        _number += 10;
        foreach (var network in (int[])[0, 1])
            for (var number = 3UL; number <= _number; number++)
                Receive(new NetworkBeat(network, 1, number, []));
        Beats("++");
        Assert.Equal(0, Second.Missed);
    }

    [Fact]
    public void A_beat_of_an_unknown_network_is_ignored() =>
        Assert.False(Receive(new NetworkBeat(2, 1, 1, [NodeSet.FirstNodes(1)])));

    [Fact]
    public void Both_ends_report_a_network_that_fails_in_one_direction()
    {
        var cluster = new MiniCluster(TestConfiguration.Of(2, new(), default) with { Networks = ["lan", "backup"] });
        cluster.BootAll().RunSeconds(5);
        cluster.Lose = (from, _, message) => from.Index == 1 && message is NetworkBeat { Network: 1 };
        cluster.RunSeconds(2);

        Assert.Equal(
            [
                "alive: the network backup carries none of its packets",
                "alive: it misses packets of this node on the network backup",
            ],
            cluster.Nodes.Select(node => Assert.Single(node.Stack!.StatusOf("liveness-watch")!.Values).Text));
        Assert.StartsWith(
            "finds the network backup lossy or down to n0",
            Assert.Single(cluster.Nodes[1].Stack!.StatusOf("liveness")!.Warnings));
    }

    private bool Receive(NetworkBeat beat) => _networks.Receive(Now, beat, Heartbeat);

    /// <param name="second">For each beat, whether it comes on the second network too.</param>
    private void Beats(string second)
    {
        foreach (var comes in second)
        {
            _number++;
            if (Receive(new NetworkBeat(0, 1, _number, []))) _told.Add(Second.Condition);
            if (comes == '+') Receive(new NetworkBeat(1, 1, _number, []));
        }
    }
}
