using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// The member has the new key. The removed node, and a node that poses as a member, have the old one.
/// </summary>
public sealed class RetiredChannelsTests : IDisposable
{
    private static readonly NodeId Member = new(0);
    private static readonly NodeId Removed = new(1);

    private readonly Wire _wire = new(3);
    private readonly RetiredChannels _retired;

    public RetiredChannelsTests()
    {
        _wire.Channels[0] = _wire.Open(0, Wire.Key(2));
        _retired = new RetiredChannels(
            Member, _wire.Channels[0], (to, _, frame) => _wire.Deliver(to.Index, frame.ToArray()));
        _retired.Replace([(Removed, Wire.Key(3)), (Removed, Wire.Key())]);
    }

    public void Dispose() => _retired.Dispose();

    [Fact]
    public void The_retired_key_opens_only_the_packets_of_its_own_node()
    {
        Assert.NotNull(_retired.Find(GreetingOf(1), NodeSet.Empty));
        Assert.Null(_retired.Find(GreetingOf(2), NodeSet.Empty));
    }

    [Fact]
    public void It_does_not_speak_for_a_node_that_was_added_again() =>
        Assert.Null(_retired.Find(GreetingOf(1), NodeSet.Of(Removed)));

    [Fact]
    public void It_is_not_used_while_the_members_have_that_key()
    {
        _wire.Channels[0].ReplaceKey(Wire.Key(2) with { Former = Wire.Key() });
        Assert.Null(_retired.Find(GreetingOf(1), NodeSet.Empty));
    }

    [Fact]
    public void Only_the_report_of_the_removal_is_sent_under_it()
    {
        for (var frame = GreetingOf(1); frame is not null; frame = NextForMember())
            _retired.Find(frame, NodeSet.Empty)?.Accept(frame, out _);
        _retired.Send(Removed, new StageReport(NodeStage.Learner, "b", 0, 1, 1, false), "learner"u8);
        _retired.Send(Removed, new StageStored(), "other"u8);
        _retired.Send(Removed, new StageReport(NodeStage.Removed, "b", 0, 1, 1, false), "removed"u8);
        Assert.Equal([(1, 0, "removed")], _wire.Arrived);
    }

    private byte[] GreetingOf(int node)
    {
        _wire.InFlight.Clear();
        _wire.Channels[node].GreetAll();
        return NextForMember() ?? throw new InvalidOperationException("the node has not greeted");
    }

    private byte[]? NextForMember()
    {
        var index = _wire.InFlight.FindIndex(each => each.To == 0);
        if (index < 0) return null;
        var frame = _wire.InFlight[index].Frame;
        _wire.InFlight.RemoveAt(index);
        return frame;
    }
}
