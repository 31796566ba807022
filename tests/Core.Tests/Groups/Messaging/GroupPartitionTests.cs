using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>Paper 4.3.3: messages that are under way when the network is cut.</summary>
public sealed class GroupPartitionTests
{
    /// <summary>No sender has asked for quorum. No message is heard in a later view.</summary>
    [Fact]
    public void In_a_primary_only_group_the_minority_hears_nothing()
    {
        var cluster = Formed(3);
        var a = Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, IsPrimaryOnly: true));
        var c = Join(cluster.Nodes[2], "c", cluster);
        cluster.Isolate(2);
        var early = Send(cluster.Nodes[2], "early");
        cluster.RunSeconds(3);
        Assert.Equal(GroupOutcome.Busy, Outcome(cluster.Nodes[2], early, cluster));
        Assert.Equal(GroupOutcome.NoQuorum, Outcome(cluster.Nodes[2], Send(cluster.Nodes[2], "late"), cluster));
        Assert.Equal(GroupOutcome.Done, Outcome(cluster.Nodes[0], Send(cluster.Nodes[0], "primary"), cluster));
        Assert.Equal(["+a", "+c", "-NodeGone", "primary"], Heard(cluster.Nodes[0], a));
        Assert.Equal(["+a", "+c", "-NodeGone"], Heard(cluster.Nodes[2], c));
    }

    /// <summary>The sender is cut off while its turn is on the way to it.</summary>
    [Theory]
    [InlineData(false, GroupOutcome.Done)]
    [InlineData(true, GroupOutcome.Unknown)]
    public void Only_a_safe_message_with_quorum_is_never_done_in_a_minority_alone(bool isSafe, GroupOutcome outcome)
    {
        var cluster = Formed(3);
        var a = Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, IsPrimaryOnly: true));
        Join(cluster.Nodes[2], "c", cluster);
        var said = Send(cluster.Nodes[2], "last", isSafe);
        cluster.Run(TimeSpan.FromMicroseconds(1500));
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        Assert.Equal(outcome, Outcome(cluster.Nodes[2], said, cluster));
        Assert.Equal(["+a", "+c", "-NodeGone"], Heard(cluster.Nodes[0], a));
    }

    /// <summary>The join that makes the group is on its way to the node of the sender.</summary>
    [Theory]
    [InlineData(true, false, false, GroupOutcome.NoMember)]
    [InlineData(false, true, false, GroupOutcome.NoQuorum)]
    [InlineData(false, false, true, GroupOutcome.NoQuorum)]
    [InlineData(false, false, false, GroupOutcome.Done)]
    public void Rules_hold_for_a_message_whose_node_did_not_know_them(
        bool isClosed, bool isPrimaryOnly, bool needsQuorum, GroupOutcome outcome)
    {
        var cluster = Formed(3);
        Outcome(cluster.Nodes[0], Send(cluster.Nodes[0], "begins the order"), cluster);
        var rules = new GroupRules(isClosed, false, GroupQuorumRule.Majority, IsPrimaryOnly: isPrimaryOnly);
        var a = StateClients.Ask(cluster.Nodes[0], call => new JoinGroup("g", "a", true, rules) { Call = call });
        var say = new SayInGroup("g", 0, [new Payload("early"u8.ToArray())], false, false, needsQuorum);
        var said = StateClients.Ask(cluster.Nodes[2], call => say with { Call = call });
        Assert.Equal(outcome, Outcome(cluster.Nodes[2], said, cluster));
        Assert.Equal(outcome == GroupOutcome.Done ? ["+a", "early"] : ["+a"], Heard(cluster.Nodes[0], a));
    }

    /// <summary>Both members go among the last items of a view, before the first loss is decided.</summary>
    [Fact]
    public void A_decision_on_the_quorum_of_a_group_that_is_gone_does_not_count_for_the_next_of_its_name()
    {
        var cluster = Formed(3);
        var a = Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, GroupQuorumRule.Majority));
        var b = Join(cluster.Nodes[1], "b", cluster);
        var listener = new TestClient(cluster, 1).Ask(new JoinGroup("g", "", IsMember: false));
        cluster.Isolate(2);
        Send(cluster.Nodes[0], "holds up the rest", isSafe: true);
        cluster.Nodes[0].Raise(new CallEnded(a));
        cluster.Nodes[1].Raise(new CallEnded(b));
        cluster.RunSeconds(3);
        var next = Join(cluster.Nodes[0], "next", cluster);
        Assert.Empty(cluster.Nodes[0].Told<ClientAnswer>(next).OfType<GroupQuorumTold>());
        Assert.Equal([new GroupQuorumTold(IsQuorate: false)], listener.Told.OfType<GroupQuorumTold>());
    }

    /// <summary>Among the last items of a view a group gains quorum, goes, and is made anew.</summary>
    [Fact]
    public void A_new_group_is_not_told_the_quorum_of_the_last_one_of_its_name()
    {
        var (cluster, rules) = (Formed(3), new GroupRules(false, false, GroupQuorumRule.Majority));
        var a = Join(cluster.Nodes[0], "a", cluster, rules);
        cluster.Isolate(2);
        Send(cluster.Nodes[0], "holds up the rest", isSafe: true);
        cluster.Nodes[1].Raise(new CallEnded(Join(cluster.Nodes[1], "b")));
        cluster.Run(TimeSpan.FromMilliseconds(10));
        cluster.Nodes[0].Raise(new CallEnded(a));
        var next = Join(cluster.Nodes[0], "next", cluster, rules);
        cluster.RunSeconds(3);
        Assert.Equal([new GroupQuorumTold(false)], cluster.Nodes[0].Told<ClientAnswer>(next).OfType<GroupQuorumTold>());
    }

    [Fact]
    public void A_group_has_no_quorum_in_a_partition_without_its_members()
    {
        var cluster = Formed(3);
        Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, GroupQuorumRule.Cluster));
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        var outsider = new TestClient(cluster, 2).Ask(new SayInGroup("g", 0, [default], false, false, true));
        Assert.Equal(GroupOutcome.NoQuorum, outsider.Last<SaidInGroup>().Outcome);
    }

    /// <summary>The group is made between the parts.</summary>
    [Fact]
    public void A_long_message_of_an_outsider_is_abandoned_when_its_group_turns_out_closed()
    {
        var cluster = Formed(3);
        var part = new SayInGroup("g", 1, [default], IsSafe: false, IsPart: true);
        var outsider = new TestClient(cluster, 2).Ask(new JoinGroup("g", "", IsMember: false)).Ask(part);
        Join(cluster.Nodes[0], "a", cluster, new GroupRules(IsClosed: true, false));
        Assert.Equal(GroupOutcome.NoMember, outsider.Ask(part).Last<SaidInGroup>().Outcome);
        Assert.Single(outsider.Told.OfType<MessageAbandoned>());
    }

    /// <summary>The request needs two turns, and its node is cut off after the first.</summary>
    [Fact]
    public void The_outcome_of_a_request_that_was_said_in_part_is_unknown()
    {
        var cluster = Formed(3);
        Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, IsPrimaryOnly: true));
        Payload[] messages = [.. Enumerable.Repeat(new Payload(new byte[GroupItem.MaxContent]), 33)];
        var said = StateClients.Ask(
            cluster.Nodes[2], call => new SayInGroup("g", 0, messages, false, false) { Call = call });
        cluster.Run(TimeSpan.FromMicroseconds(1500));
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        Assert.Equal(GroupOutcome.Unknown, Outcome(cluster.Nodes[2], said, cluster));
    }

    [Fact]
    public void A_reply_in_a_primary_only_group_needs_quorum()
    {
        var cluster = Formed(3);
        var join = new JoinGroup("g", "", true, new GroupRules(false, false, IsPrimaryOnly: true));
        var reply = new ActInGroup("g", 1, GroupItemKind.Replied, default, default, false, About: 1);
        var client = new TestClient(cluster, 2).Ask(join).Ask(reply);
        cluster.Isolate(2);
        client.Ask(reply);
        cluster.RunSeconds(3);
        Assert.Equal(
            [GroupOutcome.Done, GroupOutcome.Busy, GroupOutcome.NoQuorum],
            client.Ask(reply).Told.OfType<SaidInGroup>().Select(said => said.Outcome));
    }

    /// <summary>The first node makes a group of the same name without rules, while it is cut off.</summary>
    [Theory]
    [InlineData(GroupQuorumRule.Majority)]
    [InlineData(GroupQuorumRule.LastView)]
    public void Members_with_other_rules_are_put_out_when_partitions_meet(GroupQuorumRule rule)
    {
        var cluster = Formed(3);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        var a = Join(cluster.Nodes[0], "a", cluster);
        var b = Join(cluster.Nodes[1], "b", cluster, new GroupRules(false, false, rule));
        Join(cluster.Nodes[2], "c", cluster);
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Equal(GroupOutcome.OtherRules, Outcome(cluster.Nodes[0], a, cluster));
        Assert.Equal(["+b", "+c", "+a", "-Expelled"], Heard(cluster.Nodes[1], b));
        var again = Join(cluster.Nodes[0], "a", cluster);
        Assert.True(HasQuorum(0, again) && HasQuorum(1, b));
        cluster.Isolate(1);
        cluster.RunSeconds(3);
        Assert.True(HasQuorum(0, again) && !HasQuorum(1, b));

        bool HasQuorum(int node, ClientCall member) =>
            cluster.Nodes[node].Told<ClientAnswer>(member).OfType<GroupQuorumTold>().Last().IsQuorate;
    }

    /// <summary>The member speaks again and again while the partitions meet.</summary>
    [Fact]
    public void A_member_that_is_put_out_is_not_heard_in_a_closed_group()
    {
        var cluster = Formed(3);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        var a = Join(cluster.Nodes[0], "a", cluster);
        var b = Join(cluster.Nodes[1], "b", cluster, new GroupRules(IsClosed: true, false));
        cluster.Heal();
        for (var call = 1UL; !cluster.Nodes[0].Told<ClientAnswer>(a).OfType<SaidInGroup>().Any(); call++)
        {
            Assert.InRange(call, 1UL, 20_000UL);
            var said = a with { Number = a.Number + call };
            cluster.Nodes[0].Raise(new SayInGroup("g", a.Number, [default], false, false) { Call = said });
            cluster.Run(TimeSpan.FromMicroseconds(500));
        }

        cluster.RunSeconds(1);
        Assert.Equal(["+b", "+a", "-Expelled"], Heard(cluster.Nodes[1], b));
        var outcomes = cluster.Nodes[0].Answers.Select(each => each.Answer).OfType<SaidInGroup>();
        Assert.Contains(new SaidInGroup(GroupOutcome.NoMember), outcomes);
    }

    /// <summary>Both partitions have named a quorum, so the rules of the first member stay.</summary>
    [Fact]
    public void No_member_goes_on_under_the_quorum_of_another_partition()
    {
        var cluster = Formed(3);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        var a = Join(cluster.Nodes[0], "a", cluster, new GroupRules(false, false, GroupQuorumRule.Majority));
        var b = Join(cluster.Nodes[1], "b", cluster, new GroupRules(false, false, GroupQuorumRule.Cluster));
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Equal(GroupOutcome.OtherRules, Outcome(cluster.Nodes[1], b, cluster));
        Assert.DoesNotContain(new GroupQuorumTold(IsQuorate: true), cluster.Nodes[0].Told<ClientAnswer>(a));
    }

    /// <summary>A safe message that a lost node lacks comes only after the transitional view.</summary>
    [Fact]
    public void A_transitional_view_comes_before_the_messages_that_lost_nodes_may_lack()
    {
        var cluster = Formed(3);
        var (a, _) = (Join(cluster.Nodes[0], "a", cluster), Join(cluster.Nodes[2], "c", cluster));
        Outcome(cluster.Nodes[0], Send(cluster.Nodes[0], "before", isSafe: true), cluster);
        var view = cluster.Nodes[0].View?.Id.Packed ?? 0;
        cluster.Isolate(2);
        Send(cluster.Nodes[0], "after", isSafe: true);
        cluster.RunSeconds(3);
        Assert.Equal(["+a", "+c", "before", "after", "-NodeGone"], Heard(cluster.Nodes[0], a));
        ClientAnswer[] told = [.. cluster.Nodes[0].Told<ClientAnswer>(a)];
        Assert.Equal(new GroupViewEnds(view, NodeSet.FirstNodes(2)), told[^3]);
        Assert.Equal(view, Assert.IsType<GroupSaid>(told[^2]).Messages.Single().View);
        cluster.Heal();
        cluster.RunSeconds(5);
        Assert.Single(cluster.Nodes[0].Told<ClientAnswer>(a).OfType<GroupViewEnds>());
    }

    /// <summary>A client would join the beginning and the end to a message that was never sent.</summary>
    [Fact]
    public void The_end_of_a_long_message_is_not_told_where_its_middle_is_missing()
    {
        var cluster = Formed(3);
        var (a, sender) = (Join(cluster.Nodes[0], "a", cluster), new TestClient(cluster, 2));
        sender.Ask(new JoinGroup("g", "", IsMember: false)).Ask(Part("begin"u8, isPart: true));
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        sender.Ask(Part("middle"u8, isPart: true));
        cluster.Heal();
        cluster.RunSeconds(5);
        sender.Ask(Part("end"u8, isPart: false)).Ask(Part("next"u8, isPart: false));
        Assert.Equal(["+a", "begin", "next"], Heard(cluster.Nodes[0], a));

        static SayInGroup Part(ReadOnlySpan<byte> text, bool isPart) =>
            new("g", 1, [new Payload(text.ToArray())], IsSafe: false, isPart);
    }
}
