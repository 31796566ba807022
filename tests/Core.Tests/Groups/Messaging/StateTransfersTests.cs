using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>A new member asks a donor that is cut off and comes back, and so asks twice.</summary>
public sealed class StateTransfersTests
{
    private static readonly ProgramCall Donor = new(new NodeId(0), 1, 1);
    private static readonly ProgramCall Joiner = new(new NodeId(1), 1, 1);

    private readonly Effects _told = new();
    private readonly StateTransfers _transfers;

    public StateTransfersTests()
    {
        var (table, seats) = (new GroupTable(), new SubscriptionList());
        table.TryAdd("g", Donor, new MemberEntry(default, default, MemberState.Kept));
        table.TryAdd("g", Joiner, new MemberEntry(default, default, MemberState.Wanted));
        var seat = new GroupSubscription(
            StateClients.NextCall(), Joiner, new JoinGroup("g", "", true),
            new ComponentContext(Joiner.Node, TestConfiguration.Of(2, new())));
        var view = new Ocf.Nodes.View(new(1, Joiner.Node), [new(Joiner.Node, 1, 1)], [1, 1]);
        seat.ReportMemberList(view, table.MembersOf("g"), new Effects());
        seats.Add(seat);
        _transfers = new StateTransfers(
            table, seats, new OutgoingItemQueue(Joiner.Node), new LongMessageTracker(seats));
    }

    private string Steps => string.Join(' ', Enumerable.Range(0, _told.Count).Select(index =>
        ((GroupStateTold)((Answered)_told[index].Event).Answer).Step));

    [Fact]
    public void Only_the_answer_to_the_last_request_counts()
    {
        Want(5);
        Want(6);
        Give(5);
        Assert.Equal("Begins Begins", Steps);
        Give(6);
        Assert.Equal("Begins Begins Ends", Steps);
    }

    [Fact]
    public void A_member_that_has_the_state_does_not_wait_for_it_again()
    {
        Want(5);
        Give(5);
        Want(6);
        Assert.Equal("Begins Ends", Steps);
    }

    private void Want(ulong number) =>
        _transfers.OnStateRequested(new(GroupItemKind.StateWanted, "g", Joiner, number, default, To: Donor), _told);

    private void Give(ulong request) =>
        _transfers.OnStateReceived(
            new(GroupItemKind.StateGiven, "g", Donor, 9, default, To: Joiner, About: request), _told);
}
