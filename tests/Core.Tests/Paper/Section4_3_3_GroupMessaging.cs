using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Tests.Groups;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.3: what is said in a group, and in which order.</summary>
public sealed class Section4_3_3_GroupMessaging
{
    /// <summary>Total order at each level, also of what is said at the same time.</summary>
    [Fact]
    public void All_members_hear_the_same_in_the_same_order()
    {
        var cluster = Formed(3);
        var members = cluster.Nodes.Select(node => Join(node, "")).ToArray();
        cluster.RunSeconds(1);
        for (var i = 0; i < 50; i++)
        {
            foreach (var node in cluster.Nodes) Send(node, $"{node.Id.Index}.{i}", isSafe: i % 10 == 0);
            cluster.Run(TimeSpan.FromMicroseconds(300));
        }

        cluster.RunSeconds(1);
        var heard = members.Select((call, node) => Heard(cluster.Nodes[node], call)[3..]).ToArray();
        Assert.Equal(150, heard[0].Length);
        Assert.All(heard, each => Assert.Equal(heard[0], each));
        Assert.Equal(
            Enumerable.Range(0, 50).Select(i => $"1.{i}"), heard[0].Where(text => text.StartsWith("1.")));
    }

    /// <summary>Both sides of a cut network go on, and meet again.</summary>
    [Fact]
    public void Both_partitions_go_on_and_merge()
    {
        var cluster = Formed(3);
        var members = cluster.Nodes.Select(node => Join(node, $"{node.Id.Index}")).ToArray();
        cluster.RunSeconds(1);
        cluster.Isolate(0);
        cluster.RunSeconds(3);
        Send(cluster.Nodes[0], "alone");
        Send(cluster.Nodes[1], "together");
        cluster.RunSeconds(1);
        Assert.Equal("alone", Heard(cluster.Nodes[0], members[0])[^1]);
        Assert.Equal("together", Heard(cluster.Nodes[2], members[2])[^1]);
        cluster.Heal();
        cluster.RunSeconds(5);
        Send(cluster.Nodes[2], "again");
        cluster.RunSeconds(1);
        Assert.All(members.Index(), each => Assert.Equal("again", Heard(cluster.Nodes[each.Index], each.Item)[^1]));
        Assert.All(cluster.Nodes, node => Assert.Equal(3, node.Stack?.Of<GroupMessaging>().Status.First().Number));
    }

    /// <summary>While the sequencer is lost, a message is refused or is heard in the next view.</summary>
    [Fact]
    public void A_node_takes_only_so_much_and_drops_nothing_in_a_view_change()
    {
        var cluster = Formed(2);
        var (node, text) = (cluster.Nodes[1], new string('x', GroupItem.MaxContent));
        var member = Join(node, "a", cluster);
        cluster.Nodes[0].Crash();
        ClientCall[] said = [.. Enumerable.Range(0, 513).Select(_ => Send(node, text))];
        Assert.Equal(new GroupServiceTold(32 << 10, 16 << 20, 16 << 20, IsBusy: true), Service());
        Assert.Equal(GroupOutcome.Busy, Outcome(node, said[^1], cluster));
        cluster.RunSeconds(5);
        Assert.Equal(new GroupServiceTold(32 << 10, 16 << 20, 0, IsBusy: false), Service());
        Assert.Equal(512, Heard(node, member).Count(heard => heard == text));
        Assert.Equal(GroupOutcome.Done, Outcome(node, Send(node, text), cluster));

        GroupServiceTold Service() =>
            node.Told<GroupServiceTold>(StateClients.Ask(node, call => new AskGroupService { Call = call })).Single();
    }
}
