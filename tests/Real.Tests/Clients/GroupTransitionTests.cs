using System.Net.Sockets;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>
/// Transitional views, as a .NET program gets them. The test plays the node, because a real one would have to lose
/// another node at the right moment. <c>GroupPartitionTests</c> show that a node answers like this.
/// </summary>
public sealed class GroupTransitionTests
{
    [Fact]
    public async Task Only_the_messages_between_a_transition_and_the_next_view_are_transitional()
    {
        using var folder = new TemporaryFolder();
        using var listener = Listen(folder);
        await using var group = await new Cluster(folder.At("node.sock")).JoinAsync("g");
        using var node = await listener.AcceptAsync();
        var (own, lost) = (new ProgramCall(new NodeId(0), 1, 1), new ProgramCall(new NodeId(1), 1, 1));
        ClientAnswer[] answers =
        [
            new GroupChanged(7, [new(own, "a", "", WasThere: false), new(lost, "b", "", WasThere: true)], []),
            SaidIn(7), new GroupViewEnds(7, NodeSet.Of(own.Node)), SaidIn(7),
            new GroupChanged(8, [], [new(lost, GoneReason.NodeGone)]), SaidIn(8),
        ];
        foreach (var answer in answers)
            await node.SendAsync(
                ClientFrames.Encode(new ClientTold(1, ClientStatus.Answered, "", default, IsLast: false, answer)));
        var heard = await group.ReadAsync().Take(answers.Length).ToArrayAsync();
        Assert.Equal([false, true, false], heard.OfType<GroupMessage>().Select(message => message.IsTransitional));
        var transition = Assert.IsType<GroupTransition>(heard[2]);
        Assert.Equal((7UL, "a"), (transition.View, Assert.Single(transition.Together).Node));

        GroupSaid SaidIn(ulong view) => new([new MessageTold(own, default, false, false, 1, view, true, 0)]);
    }

    /// <summary>The first part fails, and the program can tell why.</summary>
    [Theory]
    [InlineData(GroupOutcome.Unknown, null)]
    [InlineData(GroupOutcome.Busy, RefusalReason.TryAgain)]
    [InlineData(GroupOutcome.NoQuorum, RefusalReason.TooFewVoters)]
    public async Task A_long_message_is_not_done_if_a_part_of_it_was_dropped(GroupOutcome first, RefusalReason? reason)
    {
        using var folder = new TemporaryFolder();
        using var listener = Listen(folder);
        await using var group = await new Cluster(folder.At("node.sock")).JoinAsync("g");
        using var node = new NetworkStream(await listener.AcceptAsync(), ownsSocket: true);
        var sending = group.SendAsync(new byte[GroupItem.MaxContent + 1], GroupSend.WithQuorum);
        var header = new byte[ClientFrames.HeaderLength];
        for (var call = 1UL; call <= 3; call++)
        {
            await node.ReadExactlyAsync(header);
            await node.ReadExactlyAsync(new byte[ClientFrames.LengthOf(header, ClientFrames.MaxTold) ?? 0]);
            if (call == 1) continue;
            var said = new SaidInGroup(call == 2 ? first : GroupOutcome.Done);
            await node.WriteAsync(
                ClientFrames.Encode(new ClientTold(call, ClientStatus.Answered, "", default, IsLast: true, said)));
        }

        if (reason is null) await Assert.ThrowsAsync<OutcomeUnknownException>(() => sending);
        else Assert.Equal(reason, (await Assert.ThrowsAsync<RequestRefusedException>(() => sending)).Reason);
    }

    /// <summary>A member speaks and leaves while the state is on its way.</summary>
    [Fact]
    public void What_happens_after_the_place_of_the_state_follows_the_state_in_its_order()
    {
        var (reader, other) = (new GroupReader("g", skipsOwn: false), new ProgramCall(new NodeId(1), 1, 1));
        var said = new GroupSaid([new MessageTold(other, default, false, false, 1, 7, false, 0)]);
        ClientAnswer[] answers =
        [
            StateStep(GroupStateStep.Coming), new GroupChanged(7, [new(other, "b", "", WasThere: true)], []), said,
            StateStep(GroupStateStep.Begins), said, new GroupChanged(7, [], [new(other, GoneReason.Left)]),
            StateStep(GroupStateStep.Ends),
        ];
        Assert.True(
            answers.SelectMany(reader.Read).ToArray()
                is [GroupMembers { Joined.Count: 1 }, GroupState, GroupMessage, GroupMembers { Gone.Count: 1 }]);

        static GroupStateTold StateStep(GroupStateStep step) => new(step, default, default);
    }

    /// <summary>A frame that the kernel has taken only in part is finished before the next begins.</summary>
    [Fact]
    public async Task The_request_to_leave_waits_for_a_frame_that_is_half_written()
    {
        using var folder = new TemporaryFolder();
        using var listener = Listen(folder);
        var line = new GroupConnection(await Connection.OpenAsync(folder.At("node.sock"), default), isShared: false);
        using var node = new NetworkStream(await listener.AcceptAsync(), ownsSocket: true);
        var (place, rest) = (new GroupMembership(line), new TaskCompletionSource());
        var join = new JoinGroup("g", "", IsMember: true);
        var part = new SayInGroup("g", 1, [new Payload(new byte[GroupItem.MaxContent])], false, IsPart: true);
        await place.JoinAsync(join, default);
        var asking = place.TrySendRequestAsync(async (connection, call) =>
        {
            var frame = ClientFrames.Encode(new ClientAsk(call, part));
            await connection.SendAsync([frame[..1000]]);
            await rest.Task;
            await connection.SendAsync([frame[1000..]]);
        });
        var leaving = place.LeaveAsync(hasFailed: false);
        rest.SetResult();
        using var written = new MemoryStream();
        await Task.WhenAll(node.CopyToAsync(written), asking, leaving);
        ClientAsk[] asks = [new(1, join), new(2, part), new(1)];
        Assert.Equal(asks.SelectMany(ClientFrames.Encode), written.ToArray());
    }

    private static Socket Listen(TemporaryFolder folder)
    {
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(folder.At("node.sock")));
        listener.Listen();
        return listener;
    }
}
