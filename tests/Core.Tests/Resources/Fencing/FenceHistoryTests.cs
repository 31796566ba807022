using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Resources;

/// <summary>The history of fencing is a part of the replicated state, and fencing does not wait for it.</summary>
public sealed class FenceHistoryTests
{
    private static readonly FenceLine Fenced = new("n2", "n0", "n0", "switch", 1, "confirmed", "off");

    [Fact]
    public void A_node_that_was_away_and_a_node_on_an_empty_disk_have_the_same_history()
    {
        var cluster = Formed(new MiniCluster(3));
        Fence(cluster, 2);
        Assert.DoesNotContain(cluster.Nodes[1].Written, change => change.Key.Tag == FenceHistoryRecord.Wire.Tag);
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Empty, ""));
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(5);
        cluster.Nodes[0].PowerOff();
        cluster.Nodes[0].ReplaceDisk();
        cluster.Nodes[0].Boot();
        cluster.RunSeconds(10);
        AssertEntered(cluster, Fenced);
    }

    [Theory]
    [InlineData("pdu", 1)]
    [InlineData("a b", 0)]
    [InlineData("a\"b", 0)]
    public void No_name_of_a_device_ends_the_node_that_shows_it(string device, int lines)
    {
        var entry = new FenceEntry(default, default, default, device, 1, FenceOutcome.Confirmed, default, "off");
        Assert.Equal(
            lines,
            FenceHistory.ParseLine(
                FenceHistoryWriter.CreateEvent(entry, new MiniCluster(1).Configuration).Text).Length);
    }

    [Fact]
    public void A_power_cut_of_all_nodes_at_any_effect_neither_doubles_an_entry_nor_loses_one_that_was_shown()
    {
        for (var effect = 1; effect < 60; effect++)
        {
            var cluster = Formed(new MiniCluster(3));
            var first = cluster.Nodes[0];
            var wasShown = false;
            first.StrikeAfterEffect(first.Effects + effect, () =>
            {
                wasShown = first.Stack?.Fencings.Count > 0
                    && first.Written.FindIndex(change => change.Key.Tag == FenceHistoryRecord.Wire.Tag) < first.Durable;
                foreach (var node in cluster.Nodes) node.PowerOff();
            });
            Fence(cluster, 2);
            Formed(cluster);
            AssertEntered(cluster, wasShown || first.Stack?.Fencings.Count > 0 ? [Fenced] : []);
        }
    }

    [Fact]
    public void Attempts_while_the_log_has_no_leader_are_shown_at_once_and_the_last_ones_are_entered_later()
    {
        var cluster = Formed(new MiniCluster(2, new QuorumOptions(TwoNode: true)));
        var survivor = cluster.Nodes[0];
        survivor.Switch = _ => PowerOutcome.Failed;
        cluster.Nodes[1].PowerOff();
        cluster.RunSeconds(3);
        Fence(cluster, 1);
        Assert.Equal("", survivor.Read("cluster/fencing#"));
        Assert.Equal(1, survivor.Stack?.Fencings[0].Attempt);
        cluster.RunSeconds(2400);
        var shown = survivor.Stack?.Fencings ?? [];
        Assert.Equal(FenceHistory.Shown, shown.Count);
        survivor.Crash();
        survivor.Boot();
        Assert.Equal(shown, survivor.Stack?.Fencings);
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(10);
        AssertEntered(cluster, [.. shown]);
    }

    [Fact]
    public void What_all_members_have_kept_at_level_1_is_entered_once_after_the_upgrade()
    {
        var cluster = new MiniCluster(3);
        cluster.Nodes[2].Speaks = new LevelRange(1, 1);
        Fence(Formed(cluster), 2);
        Assert.Equal([Fenced], cluster.Nodes[1].Stack?.Fencings);
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Empty, ""));
        cluster.Nodes[1].Crash();
        cluster.Nodes[2].Speaks = LevelRange.Ours;
        AssertEntered(Formed(cluster), Fenced);
    }

    [Theory]
    [InlineData(2, FenceHistory.Shown, FenceHistory.Shown)]
    [InlineData(3, FenceHistory.Shown + 1, 1000)]
    public void A_full_state_still_takes_the_last_entries(int level, int least, int most)
    {
        var cluster = new MiniCluster(3);
        foreach (var node in cluster.Nodes) node.Speaks = new LevelRange(1, level);
        Formed(cluster).Fill();
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Failed;
        Fence(cluster, 2);
        cluster.RunSeconds(2400);
        Assert.Empty(cluster.Nodes[0].Stack?.Fencer.Backlog ?? []);
        Assert.InRange(cluster.Nodes[1].Read("cluster/fencing#").Split("target=").Length - 1, least, most);
    }

    [Fact]
    public void The_word_of_an_operator_on_a_remote_node_is_entered_by_its_coordinator()
    {
        var usual = TestConfiguration.Of(4, new QuorumOptions());
        NodeConfiguration[] nodes = [.. usual.Nodes.Take(3), usual.Nodes[3] with { IsRemote = true, Votes = 0 }];
        var cluster = Formed(new MiniCluster(new ClusterConfiguration(
            usual.Name, nodes, usual.Quorum, usual.Timing, usual.Properties, usual.Fencing, [])));
        cluster.Nodes[2].PowerOff();
        cluster.RunSeconds(10);
        new TestClient(cluster, 3).Ask(new FenceNode("n2", "jane", IsOff: true, TimeSpan.FromSeconds(5), Life: 1));
        cluster.RunSeconds(1);
        Assert.Equal("jane says that it is off", Assert.Single(cluster.Nodes[1].Stack?.Fencings ?? []).Text);
    }

    [Fact]
    public void A_member_that_has_fenced_no_node_knows_which_one_is_unsteady()
    {
        var cluster = new MiniCluster(3);
        for (var i = 0; i < FencingChanged.UnsteadyAfter; i++)
        {
            Fence(Formed(cluster), 2);
            cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Empty, ""));
        }

        Assert.Equal(NodeSet.Of(new NodeId(2)), cluster.Nodes[1].Raised.OfType<FencingChanged>().Last().Unsteady);
    }

    private static MiniCluster Formed(MiniCluster cluster)
    {
        foreach (var node in cluster.Nodes.Where(each => !each.IsOn)) node.Boot();
        cluster.RunSeconds(10);
        return cluster;
    }

    private static void Fence(MiniCluster cluster, byte target)
    {
        cluster.Nodes[0].Raise(new FenceWanted(NodeSet.Of(new NodeId(target)), "a \"test\""));
        cluster.RunSeconds(5);
    }

    private static void AssertEntered(MiniCluster cluster, params FenceLine[] lines) =>
        Assert.All(cluster.Nodes, node =>
        {
            // Level 1 does not send the reason.
            Assert.Equal(lines, node.Stack?.Fencings ?? [], (one, other) => one with { Why = other.Why } == other);
            Assert.Empty(node.Stack?.Fencer.Backlog ?? []);
        });
}
