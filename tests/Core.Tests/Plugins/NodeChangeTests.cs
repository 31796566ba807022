using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>Three nodes add a fourth within their incarnations.</summary>
public sealed class NodeChangeTests
{
    private static readonly ClusterConfiguration Three = TestConfiguration.Of(3, new());
    private static readonly ClusterConfiguration Four = TestConfiguration.Of(4, new());

    private readonly MiniCluster _cluster = new(Four) { ConfigurationOf = node => node.Index < 3 ? Three : Four };

    public NodeChangeTests() => _cluster.BootAll().RunSeconds(3);

    [Fact]
    public void The_new_node_joins_when_all_members_have_the_change()
    {
        Change(Four, 0, 1);
        Assert.Equal(NodeSet.FirstNodes(3), _cluster.Nodes[0].View?.Nodes);
        Assert.Equal(VoteChange.HashOf(Three), _cluster.Nodes[0].View?.Votes);
        Change(Four, 2);
        Assert.All(_cluster.Nodes, node => Assert.Equal(NodeSet.FirstNodes(4), node.View?.Nodes));
    }

    [Fact]
    public void Two_of_the_old_nodes_have_no_quorum_any_more()
    {
        Change(Four, 0, 1, 2);
        _cluster.Isolate(0, 1);
        _cluster.RunSeconds(3);
        Assert.DoesNotContain(_cluster.Nodes, node => node.IsQuorate);
    }

    [Fact]
    public void The_store_remembers_whose_the_new_number_is()
    {
        Change(Four, 0, 1, 2);
        _cluster.Nodes[0].Crash();
        _cluster.ConfigurationOf = _ => Four with { Nodes = [.. Three.Nodes, new("heir")] };
        _cluster.Nodes[0].Boot();
        _cluster.RunSeconds(3);
        Assert.Null(_cluster.Nodes[0].View);
    }

    [Fact]
    public void A_removal_waits_for_a_member()
    {
        Change(Four, 0, 1, 2);
        var node = _cluster.Nodes[0];
        var removal = new NodeRemoval(node.Stack ?? throw new InvalidOperationException(), node.Raise);
        Assert.False(removal.TryPrepare(Three, runs: 0));
    }

    /// <summary>The removed node is cut off and may run resources. A majority without it has known better.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void A_node_without_quorum_follows_a_removal_only_after_a_majority_has(int followers, bool isPrepared)
    {
        Change(Four, 0, 1, 2);
        var last = Four with { Properties = ClusterProperties.Default };
        var next = Three with { Properties = last.Properties, Agreed = new AgreedText(1, "three") };
        _cluster.ConfigurationOf = node => node.Index < followers ? next : last;
        _cluster.Isolate(3);
        foreach (var node in _cluster.Nodes[..3]) node.Crash();
        foreach (var node in _cluster.Nodes[..2]) node.Boot();
        _cluster.RunSeconds(3);
        foreach (var node in _cluster.Nodes[..2]) node.Crash();
        foreach (var node in (int[])[0, 2]) _cluster.Nodes[node].Boot();
        _cluster.RunSeconds(3);
        var late = _cluster.Nodes[2];
        var removal = new NodeRemoval(late.Stack ?? throw new InvalidOperationException(), late.Raise);
        Assert.Equal(isPrepared, removal.TryPrepare(next, runs: 0));
        Assert.False(removal.TryPrepare(next, runs: 1), "a later change has added the node again");
    }

    /// <summary>The founder has installed that view, and the others must not wait for it until they give up.</summary>
    [Fact]
    public void A_view_with_a_dismissed_node_is_not_installed_and_not_waited_for()
    {
        _cluster.Lose = (_, _, message) => message is Install { View.Members.Count: 4 };
        foreach (var node in _cluster.Nodes[..3]) node.Raise(new Reconfigured(Four, 0));
        _cluster.Run(Four.Timing.Token / 2);
        Assert.Equal(MembershipPhase.Promised, _cluster.Nodes[1].Stack?.Of<Membership>().Phase);
        _cluster.Lose = (_, _, _) => false;
        foreach (var node in _cluster.Nodes[..3]) node.Raise(new NodesDismissed(NodeSet.Of(new NodeId(3))));
        Assert.Equal(MembershipPhase.Stable, _cluster.Nodes[1].Stack?.Of<Membership>().Phase);
        _cluster.RunSeconds(1);
        Assert.All(_cluster.Nodes[..3], node => Assert.Equal(NodeSet.FirstNodes(3), node.View?.Nodes));
        Assert.DoesNotContain(_cluster.Views, each => each.Node.Index == 1 && each.View.Members.Count == 4);
    }

    [Fact]
    public void A_voting_group_of_all_nodes_takes_a_voter_on_the_new_node_and_counts_that_node()
    {
        var join = new JoinVoting("g", "", 1, GroupQuorumRule.Majority);
        var propose = new ProposeVote(1, new Ocf.Groups.Proposal("", null, "v2", ApprovesByDefault: true));
        var voter = new TestClient(_cluster, 0).Ask(join);
        new TestClient(_cluster, 1).Ask(join);
        Change(Four, 0, 1, 2);
        Assert.Equal(RefusalReason.TooFewVoters, Assert.IsType<ProgramRefused>(voter.Ask(propose).Told[^1]).Reason);
        Assert.IsType<VotersTold>(new TestClient(_cluster, 3).Ask(join).Told[0]);
        Assert.IsType<VoteDecided>(voter.Ask(propose).Told[^1]);
    }

    /// <summary>Half of four nodes would be enough with the first one, and two of three were enough before.</summary>
    [Theory]
    [InlineData("old", false, false)]
    [InlineData("old", true, false)]
    [InlineData("new", false, true)]
    public void The_new_voters_form_a_first_primary_only_for_a_new_group(string group, bool isAway, bool isQuorate)
    {
        var join = new JoinGroup("old", "", true, new GroupRules(false, false, GroupQuorumRule.LastView));
        TestClient[] first = [new TestClient(_cluster, 1).Ask(join), new TestClient(_cluster, 2).Ask(join)];
        if (isAway) _cluster.Nodes[0].Crash();
        _cluster.ConfigurationOf = _ => Four;
        if (isAway) _cluster.Nodes[0].Boot();
        Change(Four, isAway ? [1, 2] : [0, 1, 2]);
        _cluster.Isolate(1, 2);
        _cluster.RunSeconds(3);
        new TestClient(_cluster, 0).Ask(join with { Group = group });
        var late = new TestClient(_cluster, 3).Ask(join with { Group = group });
        Assert.True(first[0].Last<GroupQuorumTold>().IsQuorate);
        Assert.Equal(isQuorate, late.Last<GroupQuorumTold>().IsQuorate);
    }

    private void Change(ClusterConfiguration next, params int[] nodes)
    {
        foreach (var node in nodes) _cluster.Nodes[node].Raise(new Reconfigured(next, 0));
        _cluster.RunSeconds(2);
    }
}
