using System.Text;
using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>GS5: a message in parts that cannot be said to its end.</summary>
public sealed class LongMessageTests
{
    private readonly MiniCluster _cluster = Formed(3);
    private readonly ClientCall _hearer;
    private readonly TestProgram _sender;

    public LongMessageTests()
    {
        _hearer = Join(Node, "a", _cluster, keepsState: true);
        _sender = new TestProgram(_cluster, 1).Ask(new JoinGroup("g", "b", IsMember: true)).Ask(Part("begin", true));
    }

    private MiniNode Node => _cluster.Nodes[1];

    /// <summary>A program would join the beginning and the end to a message that was never sent.</summary>
    [Fact]
    public void Its_end_is_not_told_if_a_change_of_the_view_has_dropped_its_middle()
    {
        DropInChange(Part("middle", isPart: true));
        _sender.Ask(Part("end", isPart: false)).Ask(Part("next", isPart: false));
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

    private static SayInGroup Part(string text, bool isPart) =>
        new("g", 1, [new Payload(Encoding.UTF8.GetBytes(text))], IsSafe: false, isPart, NeedsQuorum: true);

    private void Expel() => Act(Node, _hearer, GroupItemKind.Expelled, _sender.Last<GroupSaid>().Messages[0].From);

    /// <summary>The part is given to a sequencer that is cut off.</summary>
    private void DropInChange(SayInGroup part)
    {
        _cluster.Isolate(0);
        _sender.Ask(part);
        _cluster.RunSeconds(3);
        Assert.Equal(GroupOutcome.Unknown, _sender.Last<SaidInGroup>().Outcome);
    }
}
