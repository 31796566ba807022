using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Tests.Groups;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.1: groups of clients, and their members.</summary>
public sealed class Section4_3_1_GroupMembership
{
    /// <summary>The first view of a client that joins includes itself.</summary>
    [Fact]
    public void Members_see_each_other_come_and_go_with_the_reason()
    {
        var cluster = Formed(3);
        var (a, b) = (Join(cluster.Nodes[0], "a"), Join(cluster.Nodes[1], "b"));
        cluster.RunSeconds(1);
        var c = Join(cluster.Nodes[2], "c");
        cluster.RunSeconds(1);
        cluster.Nodes[1].Raise(new CallEnded(b));
        cluster.RunSeconds(1);
        cluster.Nodes[2].Raise(new CallEnded(c, HasDied: true));
        cluster.RunSeconds(1);
        Assert.Equal(["+a", "+b", "+c", "-Left", "-Died"], Heard(cluster.Nodes[0], a));
        Assert.Equal("+a +b +c", string.Join(' ', Heard(cluster.Nodes[2], c)[..3]));
    }

    /// <summary>A member whose node comes up is told from one that joins, and keeps its process.</summary>
    [Fact]
    public void Members_that_meet_again_were_there_before()
    {
        var cluster = Formed(3);
        var (first, process) = (Join(cluster.Nodes[0], "a", cluster), new ProgramProcess(17, 4711));
        cluster.Nodes[2].Raise(new JoinGroup("g", "b", true) { Call = StateClients.NextCall(), Process = process });
        cluster.RunSeconds(1);
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        cluster.Heal();
        cluster.RunSeconds(5);
        var joined = cluster.Nodes[0].Told<ClientAnswer>(first).OfType<GroupChanged>().SelectMany(told => told.Joined);
        Assert.Equal([(false, process), (true, process)], joined.Skip(1).Select(each => (each.WasThere, each.Process)));
    }

    /// <summary>The crash of a node is one change with all its clients.</summary>
    [Fact]
    public void A_node_that_crashes_takes_its_members_with_it_at_once()
    {
        var cluster = Formed(3);
        var first = Join(cluster.Nodes[0], "a");
        Join(cluster.Nodes[2], "b");
        Join(cluster.Nodes[2], "c");
        cluster.RunSeconds(1);
        cluster.Nodes[2].Crash();
        cluster.RunSeconds(3);
        var last = cluster.Nodes[0].Told<ClientAnswer>(first).OfType<GroupChanged>().Last();
        Assert.Equal([GoneReason.NodeGone, GoneReason.NodeGone], last.Gone.Select(gone => gone.Reason));
    }

    /// <summary>The members do not see a client that only listens.</summary>
    [Fact]
    public void A_listener_hears_and_is_not_seen()
    {
        var cluster = Formed(2);
        var member = Join(cluster.Nodes[0], "a");
        cluster.RunSeconds(1);
        var listener = StateClients.Ask(
            cluster.Nodes[1], call => new JoinGroup("g", "", IsMember: false) { Call = call });
        Send(cluster.Nodes[0], "hello");
        cluster.RunSeconds(1);
        Assert.Equal(["+a", "hello"], Heard(cluster.Nodes[1], listener));
        Assert.Equal(["+a", "hello"], Heard(cluster.Nodes[0], member));
    }

    /// <summary>A member tells something else about itself, and all hear it.</summary>
    [Fact]
    public void A_member_changes_its_text()
    {
        var cluster = Formed(2);
        var (a, b) = (Join(cluster.Nodes[0], "a"), Join(cluster.Nodes[1], "b"));
        cluster.RunSeconds(1);
        Act(cluster.Nodes[0], a, GroupItemKind.Changed, default, "busy");
        cluster.RunSeconds(1);
        Assert.Equal("+busy", Heard(cluster.Nodes[1], b)[^1]);
        Assert.Contains("+busy", Heard(cluster.Nodes[1], Join(cluster.Nodes[1], "c", cluster)));
    }

    /// <summary>In a closed group only members speak. The first member decides the rules.</summary>
    [Fact]
    public void The_first_member_decides_the_rules()
    {
        var cluster = Formed(2);
        var closed = new GroupRules(IsClosed: true, AsksMembers: false);
        var member = Join(cluster.Nodes[0], "a", cluster, closed);
        Assert.Equal(GroupOutcome.NoMember, Outcome(cluster.Nodes[1], Send(cluster.Nodes[1], "hello"), cluster));
        var other = Join(cluster.Nodes[1], "b", cluster, new GroupRules(IsClosed: false, AsksMembers: true));
        Assert.Equal(GroupOutcome.OtherRules, Outcome(cluster.Nodes[1], other, cluster));
        Join(cluster.Nodes[1], "c", cluster);
        Assert.Equal(["+a", "+c"], Heard(cluster.Nodes[0], member));
    }

    /// <summary>The message would have its place right behind a join that does not succeed.</summary>
    [Theory]
    [InlineData(true, false, GroupOutcome.NoMember)]
    [InlineData(false, true, GroupOutcome.NoMember)]
    [InlineData(false, false, GroupOutcome.Done)]
    public void A_client_speaks_at_once_in_a_closed_group_only_if_its_join_is_certain(
        bool asksMembers, bool namesOtherRules, GroupOutcome outcome)
    {
        var cluster = Formed(3);
        Join(cluster.Nodes[0], "a", cluster, new GroupRules(IsClosed: true, asksMembers));
        var (node, rules) = (cluster.Nodes[1], new GroupRules(false, AsksMembers: namesOtherRules));
        var member = StateClients.Ask(node, call => new JoinGroup("g", "", IsMember: true, rules) { Call = call });
        var said = member with { Number = member.Number + 1 };
        node.Raise(new SayInGroup("g", member.Number, [default], false, false) { Call = said });
        Assert.Equal(outcome, Outcome(node, said, cluster));
    }

    /// <summary>A client joins when a member lets it in, and a member can be sent away.</summary>
    [Fact]
    public void Members_decide_which_clients_may_join_and_stay()
    {
        var cluster = Formed(3);
        var first = Join(cluster.Nodes[0], "a", cluster, new GroupRules(IsClosed: false, AsksMembers: true));
        var (b, c) = (Join(cluster.Nodes[1], "b", cluster), Join(cluster.Nodes[2], "c", cluster));
        MemberJoined[] asked =
            [.. cluster.Nodes[0].Told<ClientAnswer>(first).OfType<GroupAsked>().Select(each => each.Program)];
        Assert.Equal(["b", "c"], asked.Select(client => client.Text));
        Assert.Empty(Heard(cluster.Nodes[1], b));
        Act(cluster.Nodes[0], first, GroupItemKind.Allowed, asked[0].Id);
        Act(cluster.Nodes[0], first, GroupItemKind.Refused, asked[1].Id);
        Assert.Equal(GroupOutcome.Refused, Outcome(cluster.Nodes[2], c, cluster));
        Assert.Equal(["+a", "+b"], Heard(cluster.Nodes[1], b));
        Act(cluster.Nodes[0], first, GroupItemKind.Expelled, asked[0].Id);
        Assert.Equal(GroupOutcome.Expelled, Outcome(cluster.Nodes[1], b, cluster));
        Assert.Equal(["+a", "+b", "-Expelled"], Heard(cluster.Nodes[0], first));
    }

    /// <summary>Where no member is left, a client that waits to be let in makes the group anew.</summary>
    [Fact]
    public void A_client_that_waits_joins_when_the_last_member_is_gone()
    {
        var cluster = Formed(2);
        Join(cluster.Nodes[0], "a", cluster, new GroupRules(IsClosed: false, AsksMembers: true));
        var waiting = Join(cluster.Nodes[1], "b", cluster);
        Assert.Empty(Heard(cluster.Nodes[1], waiting));
        cluster.Nodes[0].Crash();
        cluster.RunSeconds(5);
        Assert.Equal(["+b"], Heard(cluster.Nodes[1], waiting));
    }

    /// <summary>The state that a new member gets ends where the messages begin that it hears.</summary>
    [Fact]
    public void A_new_member_gets_the_state_from_another_one_if_the_first_one_dies()
    {
        var cluster = Formed(3);
        var members = cluster.Nodes.Select(node => Join(node, "", cluster, keepsState: true)).ToArray();
        // None has got the state yet but the first one, which does not answer.
        Assert.Equal([GroupStateStep.Wanted, GroupStateStep.Wanted], Steps(cluster.Nodes[0], members[0]));
        Assert.Equal([GroupStateStep.Coming, GroupStateStep.Begins], Steps(cluster.Nodes[1], members[1]));
        var wanted = cluster.Nodes[0].Told<ClientAnswer>(members[0]).OfType<GroupStateTold>().First();
        Act(cluster.Nodes[0], members[0], GroupItemKind.StateGiven, wanted.Member, "state", wanted.Request);
        cluster.RunSeconds(1);
        Assert.Equal(GroupStateStep.Ends, Steps(cluster.Nodes[1], members[1])[^1]);
        cluster.Nodes[0].Crash();
        cluster.RunSeconds(5);
        Assert.Equal(GroupStateStep.Wanted, Steps(cluster.Nodes[1], members[1])[^1]);
        cluster.Nodes[1].Crash();
        cluster.RunSeconds(5);
        Assert.Equal(GroupStateStep.Lost, Steps(cluster.Nodes[2], members[2])[^1]);
    }

    [Fact]
    public void A_group_and_its_rules_go_with_the_last_member()
    {
        var cluster = Formed(1);
        var node = cluster.Nodes[0];
        node.Raise(new CallEnded(Join(node, "a", cluster, new GroupRules(IsClosed: true, AsksMembers: false))));
        Assert.Equal(["+b"], Heard(node, Join(node, "b", cluster, new GroupRules(IsClosed: false, AsksMembers: true))));
    }
}
