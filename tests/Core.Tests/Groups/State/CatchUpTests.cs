using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Groups;

/// <summary>What a member that lags may contribute to the log, and when its copy of the state is current.</summary>
public sealed class CatchUpTests
{
    private static readonly NodeId Self = new(0);
    private static readonly NodeId Peer = new(1);
    private static readonly View Both = new(new ViewId(9, Self), [new(Self, 1, 1), new(Peer, 1, 2)], [1, 1, 1], 3);

    [Theory]
    [InlineData(4, true)]
    [InlineData(5, true)]
    [InlineData(6, false)]
    [InlineData(0, false)]
    public void A_member_on_a_new_disk_counts_once_a_log_reaches_the_term_of_its_join(ulong joinedIn, bool isLed)
    {
        var node = Coordinator(new BehindRecord(true, joinedIn));
        node.Deliver(Peer, new LogReport(Both.Id, new LogPoint(5, 7), default, IsBehind: false));
        Assert.Equal(isLed, node.Take<LogLed>().Length > 0);
    }

    [Fact]
    public void A_restart_applies_little_again_although_the_log_is_far_from_twice_the_state()
    {
        var cluster = TestClient.Formed(3);
        var client = new TestClient(cluster, 0);
        foreach (var count in new[] { 300, 30 })
        {
            for (var i = 0; i < count; i++)
                client.Ask(new ChangeState([], [new($"{i}", new string('x', 1000))], "", TimeSpan.FromSeconds(9)));
            cluster.Run(2 * ReplicatedLog.SnapshotDelay);
        }

        foreach (var node in cluster.Nodes) node.Crash();
        cluster.Nodes[1].Boot();
        // Without a quorum it has applied only its snapshot.
        var read = new TestClient(cluster, 1).Ask(new ReadState("29", false, IsNewest: false, false, 0));
        Assert.Equal(client.Last<StateChanged>().Result.Revision, read.Last<StateTold>().Revision);
    }

    [Fact]
    public void A_copy_is_not_current_while_it_lacks_what_was_committed_during_its_catch_up()
    {
        var node = Coordinator();
        LogPoint[] log = [new(Both.Id.Packed, 1), new(Both.Id.Packed, 2)];
        node.Deliver(Peer, new EntriesGiven(Both.Id, default, [new(log[0], null, StateCommand.Nothing)], Agreed: 2, 0));
        Assert.Empty(node.Take<StateCurrent>());

        // Later commits do not move the goal.
        node.Deliver(Peer, new EntriesGiven(Both.Id, log[0], [new(log[1], null, StateCommand.Nothing)], Agreed: 3, 0));
        Assert.Single(node.Take<StateCurrent>());
    }

    [Fact]
    public void The_goal_of_a_catch_up_is_set_by_the_first_commit_that_it_learns_of()
    {
        var node = Coordinator();
        LogPoint[] log = [new(5, 1), new(Both.Id.Packed, 2), new(Both.Id.Packed, 3)];
        var write = new StateCommand([], [new StateAction(StateActionKind.Set, "a", "1")], "");
        LogEntry[] first = [new(log[0], new ProgramCall(Peer, 1, 1), write), new(log[1], null, StateCommand.Nothing)];
        node.Deliver(Peer, new EntriesGiven(Both.Id, default, first, Agreed: 0, 0));
        node.Deliver(Peer, new EntriesGiven(Both.Id, log[1], [], Agreed: 3, 0));
        Assert.Empty(node.Take<StateCurrent>());
        node.Deliver(Peer, new EntriesGiven(Both.Id, log[1], [new(log[2], null, StateCommand.Nothing)], Agreed: 3, 0));
        Assert.Single(node.Take<StateCurrent>());
    }

    private static ComponentBench Coordinator(params Ocf.Kernel.Record[] records) =>
        new ComponentBench(new ReplicatedState(Self, TestConfiguration.Of(3, new QuorumOptions()), []), Self)
            .Deliver(new Started(1, records)).Deliver(new ViewInstalled(Both)).Deliver(new QuorumDecided(Both, true));
}
