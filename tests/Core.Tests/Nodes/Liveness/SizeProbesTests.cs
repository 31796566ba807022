using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>Paper 4.2.1: links that carry heartbeats and lose large packets.</summary>
public sealed class SizeProbesTests
{
    private readonly MiniCluster _cluster = new MiniCluster(5).BootAll();
    private int _probes;

    [Fact]
    public void A_sound_link_is_tested_only_after_a_stall_and_with_few_probes()
    {
        Narrow((_, _) => false);
        _cluster.RunSeconds(5);
        Assert.Equal(0, _probes);
        Stall();
        _cluster.RunSeconds(5);
        Assert.Equal(4, _probes);
    }

    [Fact]
    public void A_narrow_link_is_named_until_it_has_healed_and_then_the_probes_end()
    {
        _cluster.RunSeconds(5);
        Narrow((from, to) => from.Index == 2 && to.Index < 2);
        Stall();
        _cluster.RunSeconds(10);
        Assert.StartsWith("gets no large packets from n2;", Assert.Single(WarningsOf(1)));
        Assert.Empty(WarningsOf(3));
        Narrow((_, _) => false);
        _cluster.RunSeconds(2);
        Assert.Empty(WarningsOf(1));
        _probes = 0;
        _cluster.RunSeconds(5);
        Assert.Equal(0, _probes);
    }

    [Fact]
    public void Where_all_links_are_narrow_for_a_while_no_member_is_left_out()
    {
        _cluster.RunSeconds(5);
        var views = _cluster.Views.Count;
        Narrow((_, _) => true);
        Stall();
        _cluster.RunSeconds(10);
        Assert.All([0, 1, 2, 3, 4], node => Assert.NotEmpty(WarningsOf(node)));
        // One node after the other finds its links fixed, as when their beats differ in phase.
        foreach (var repaired in Enumerable.Range(0, 5))
        {
            Narrow((_, to) => to.Index > repaired);
            _cluster.Run(TimeSpan.FromMilliseconds(100));
        }

        _cluster.RunSeconds(5);
        Assert.Equal(views, _cluster.Views.Count);
    }

    [Fact]
    public void A_node_that_was_left_out_joins_on_a_new_machine()
    {
        _cluster.RunSeconds(5);
        Narrow((from, _) => from.Index == 2);
        Stall();
        _cluster.RunSeconds(5);
        Assert.Equal(4, Members);
        Narrow((_, _) => false);
        _cluster.Nodes[2].Restart(hasNewDisk: true);
        _cluster.RunSeconds(5);
        Assert.Equal(5, Members);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Routine_probes_find_a_narrow_node_which_stays_until_a_delivery_stalls(bool isSender)
    {
        _cluster.RunSeconds(5);
        Narrow((from, to) => (isSender ? from : to).Index == 2);
        _cluster.RunSeconds(26);
        Assert.StartsWith("gets no large packets from", Assert.Single(WarningsOf(isSender ? 0 : 2)));
        Assert.Equal(5, Members);

        // Only the sender of the lost packets sees the stall, and only their receiver misses probes.
        if (isSender) _cluster.Nodes[2].Raise(new DeliveryStalled(NodeSet.Of(new NodeId(0))));
        else Stall();
        _cluster.RunSeconds(1);
        Assert.Equal(4, Members);
    }

    private int Members => _cluster.Views.Last(each => each.Node.Index == 0).View.Nodes.Count;

    private void Stall() => _cluster.Nodes[0].Raise(new DeliveryStalled(NodeSet.Of(new NodeId(2))));

    private void Narrow(Func<NodeId, NodeId, bool> isNarrow) => _cluster.Lose = (from, to, message) =>
    {
        if (message is not SizeProbe probe) return false;
        if (!probe.IsRoutine) _probes++;
        return !probe.Padding.Bytes.IsEmpty && isNarrow(from, to);
    };

    private IEnumerable<string> WarningsOf(int node) =>
        _cluster.Nodes[node].Stack?.Of<HeartbeatLiveness>().Warnings ?? ["no node"];
}
