using System.Text;
using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>A message in parts that cannot be said to its end.</summary>
public sealed class LongMessageTests
{
    private readonly MiniCluster _cluster = Formed(3);
    private readonly ClientCall _hearer;
    private readonly TestClient _sender;

    public LongMessageTests()
    {
        _hearer = Join(Node, "a", _cluster, keepsState: true);
        _sender = new TestClient(_cluster, 1).Ask(new JoinGroup("g", "b", IsMember: true)).Ask(Part("begin", true));
    }

    private MiniNode Node => _cluster.Nodes[1];

    /// <summary>A client would join the beginning and the end to a message that was never sent.</summary>
    [Fact]
    public void Its_end_is_not_told_if_a_change_of_the_view_has_dropped_its_middle()
    {
        DropInChange(Part("middle", isPart: true));
        Assert.Equal(GroupOutcome.Busy, _sender.Ask(Part("end", isPart: false)).Last<SaidInGroup>().Outcome);
        _sender.Ask(Part("next", isPart: false));
        Assert.Equal(["+a", "+b", "begin", "next"], Heard(Node, _hearer));
    }

    [Fact]
    public void A_new_member_does_not_wait_for_an_end_that_a_change_of_the_view_has_dropped()
    {
        DropInChange(Part("end", isPart: false));
        Assert.Contains(GroupStateStep.Begins, Steps(Node, Join(Node, "new", _cluster, keepsState: true)));
    }

    [Fact]
    public void The_end_that_an_expelled_member_sends_is_no_message()
    {
        Expel();
        _cluster.RunSeconds(1);
        _sender.Ask(Part("end", isPart: false));
        Assert.Equal(["+a", "+b", "begin", "-Expelled"], Heard(Node, _hearer));
        Assert.Equal(GroupOutcome.Invalid, _sender.Last<SaidInGroup>().Outcome);
    }

    [Fact]
    public void A_new_member_does_not_wait_for_the_end_from_an_expelled_member()
    {
        // The part is taken before its sender hears of the expulsion, and gets its place after it.
        Expel();
        _sender.Ask(Part("middle", isPart: true));
        Assert.Contains(GroupStateStep.Begins, Steps(Node, Join(Node, "new", _cluster, keepsState: true)));
    }

    [Fact]
    public void A_new_member_does_not_wait_for_the_end_from_a_client_that_hangs()
    {
        var joiner = Join(Node, "new", _cluster, keepsState: true);
        Assert.DoesNotContain(GroupStateStep.Begins, Steps(Node, joiner));
        _cluster.RunSeconds(10);
        Assert.Contains(GroupStateStep.Begins, Steps(Node, joiner));
        Assert.Single(Node.Told<ClientAnswer>(_hearer).OfType<MessageAbandoned>());
        Assert.Equal(GroupOutcome.TimedOut, _sender.Ask(Part("end", isPart: false)).Last<SaidInGroup>().Outcome);
        _sender.Ask(Part("next", isPart: false));
        Assert.Equal(["+a", "+b", "begin", "+new", "next"], Heard(Node, _hearer));
    }

    [Fact]
    public void A_program_that_goes_on_may_take_long()
    {
        for (var i = 0; i < 10; i++)
        {
            _cluster.RunSeconds(3);
            Assert.Equal(GroupOutcome.Done, _sender.Ask(Part("more", isPart: true)).Last<SaidInGroup>().Outcome);
        }
    }

    [Fact]
    public void A_message_above_the_limit_is_abandoned()
    {
        var part = Part(new string('x', GroupItem.MaxContent), isPart: true);
        for (var i = 1; i < SayInGroup.MaxLength / GroupItem.MaxContent; i++) _sender.Ask(part);
        Assert.Equal(GroupOutcome.Done, _sender.Last<SaidInGroup>().Outcome);
        Assert.Equal(GroupOutcome.Invalid, _sender.Ask(part).Last<SaidInGroup>().Outcome);
        Assert.Equal(GroupOutcome.Invalid, _sender.Ask(Part("end", isPart: false)).Last<SaidInGroup>().Outcome);
        Assert.Single(Node.Told<ClientAnswer>(_hearer).OfType<MessageAbandoned>());
    }

    /// <summary>The member that gives the state will hear the message, and the new member will not.</summary>
    [Fact]
    public void A_new_member_waits_for_the_end_of_a_message_that_began_in_another_partition()
    {
        _cluster.Isolate(2);
        _cluster.RunSeconds(2);
        _sender.Ask(Part("middle", isPart: true));
        _cluster.Heal();
        _cluster.RunSeconds(3);
        var joiner = Join(_cluster.Nodes[2], "new", _cluster, keepsState: true);
        Assert.DoesNotContain(GroupStateStep.Begins, Steps(_cluster.Nodes[2], joiner));
        Assert.Equal(GroupOutcome.Done, _sender.Ask(Part("end", isPart: false)).Last<SaidInGroup>().Outcome);
        Assert.Contains(GroupStateStep.Begins, Steps(_cluster.Nodes[2], joiner));
    }

    /// <summary>The members that get this state would hear the message, and the first one would not.</summary>
    [Fact]
    public void A_new_member_begins_no_state_within_a_message()
    {
        Node.Raise(new CallEnded(_hearer));
        var joiner = Join(Node, "new", _cluster, keepsState: true);
        Assert.Equal([GroupStateStep.Coming], Steps(Node, joiner));
        _sender.Ask(Part("end", isPart: false));
        Assert.Equal([GroupStateStep.Coming, GroupStateStep.Lost], Steps(Node, joiner));
    }

    /// <summary>A client may use the number of a call again once that call has had its last answer.</summary>
    [Fact]
    public void The_timer_of_an_expelled_member_does_not_count_for_its_next_join()
    {
        var call = Node.Answers.First(each => each is { Answer: GroupChanged } && each.Call != _hearer).Call;
        Expel();
        _cluster.RunSeconds(1);
        Node.Raise(new JoinGroup("g", "again", IsMember: true) { Call = call });
        _cluster.RunSeconds(12);
        Assert.Equal("+again", Heard(Node, _hearer)[^1]);
    }

    private static SayInGroup Part(string text, bool isPart) =>
        new("g", 1, [new Payload(Encoding.UTF8.GetBytes(text))], IsSafe: false, isPart, NeedsQuorum: true);

    private void Expel() => Act(Node, _hearer, GroupItemKind.Expelled, _sender.Last<GroupSaid>().Messages[0].From);

    /// <summary>The part waits for a turn from a sequencer that is cut off.</summary>
    private void DropInChange(SayInGroup part)
    {
        _cluster.Isolate(0);
        _sender.Ask(part);
        _cluster.RunSeconds(3);
        Assert.Equal(GroupOutcome.Busy, _sender.Last<SaidInGroup>().Outcome);
    }
}
