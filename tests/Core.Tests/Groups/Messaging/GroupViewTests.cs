using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>What clients are told when a view ends and the next one begins.</summary>
public sealed class GroupViewTests
{
    private readonly MiniCluster _cluster = Formed(3);

    private MiniNode First => _cluster.Nodes[0];

    /// <summary>A safe message waits for a lost node, with which the quorum of the group may go.</summary>
    [Theory]
    [InlineData(GroupQuorumRule.Majority, 2, "ends no message gone")]
    [InlineData(GroupQuorumRule.Majority, 3, "ends message gone")]
    [InlineData(GroupQuorumRule.LastView, 3, "ends no message gone yes")]
    public void A_loss_of_quorum_is_told_before_the_last_messages(GroupQuorumRule rule, int members, string told)
    {
        var calls = ((int[])[0, 2, 1])[..members].Select(node => JoinWith(rule, node)).ToArray();
        _cluster.Isolate(2);
        Send(First, "last", isSafe: true);
        _cluster.RunSeconds(3);
        Assert.Equal(told, SinceTheEnd(calls[0]));
    }

    /// <summary>A member goes among the last items, and the lost node has none.</summary>
    [Theory]
    [InlineData(false, "ends gone no message")]
    [InlineData(true, "ends gone no message gone out")]
    public void A_loss_among_the_last_items_is_told_before_the_next_message(bool isExpelled, string told)
    {
        var (staying, leaving) = (JoinWith(GroupQuorumRule.Majority, 0), JoinWith(GroupQuorumRule.Majority, 1));
        var own = First.Told<ClientAnswer>(staying).OfType<GroupChanged>().First().Joined.Single().Id;
        _cluster.Isolate(2);
        StateClients.Ask(First, call => new SayInGroup("other", 0, [default], IsSafe: true, false) { Call = call });
        _cluster.Nodes[1].Raise(new CallEnded(leaving));
        _cluster.Run(TimeSpan.FromMilliseconds(50));
        Send(First, "last");
        if (isExpelled) Act(First, staying, GroupItemKind.Expelled, own);
        _cluster.RunSeconds(3);
        Assert.Equal(told, SinceTheEnd(staying));
    }

    /// <summary>The group has no member on the lost node.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_member_that_asks_is_told_the_view_at_its_start_and_each_new_one(bool wantsViews)
    {
        var member = new TestClient(_cluster, 0).Ask(new JoinGroup("g", "", true, WantsViews: wantsViews));
        var first = First.View?.Id.Packed;
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(3);
        Assert.Equal(first, Assert.IsType<GroupChanged>(member.Told[0]).View);
        Assert.Equal(
            wantsViews ? [$"{first}: n0 n1 n2", $"{First.View?.Id.Packed}: n0 n1"] : [],
            member.Told.Skip(1).Cast<GroupViewBegins>().Select(view => $"{view.View}: {string.Join(' ', view.Nodes)}"));
    }

    /// <summary>The order of a view begins only when a client needs it.</summary>
    [Fact]
    public void The_first_listener_is_told_the_present_view()
    {
        var listener = new TestClient(_cluster, 0).Ask(new JoinGroup("g", "", IsMember: false));
        Assert.Equal(First.View?.Id.Packed, Assert.IsType<GroupChanged>(Assert.Single(listener.Told)).View);
    }

    private ClientCall JoinWith(GroupQuorumRule rule, int node) =>
        Join(_cluster.Nodes[node], "", _cluster, new GroupRules(false, false, rule));

    private string SinceTheEnd(ClientCall member) => string.Join(
        ' ', First.Told<ClientAnswer>(member).SkipWhile(told => told is not GroupViewEnds).Select(told => told switch
        {
            GroupViewEnds => "ends",
            GroupQuorumTold quorum => quorum.IsQuorate ? "yes" : "no",
            GroupSaid => "message",
            GroupChanged => "gone",
            _ => "out",
        }));
}
