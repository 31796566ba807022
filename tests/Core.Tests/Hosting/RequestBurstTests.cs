using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>Clients ask for more at once than a link can queue, and their node stays a member.</summary>
public sealed class RequestBurstTests
{
    private const int Many = Link.MaxQueued + 100;

    private static readonly ClientRequest[] Requests =
    [
        new JoinVoting("v", "", 0), new HoldEntry("k", "", false), new ReadState("k", false, true, false, 0),
        new BeginTransaction(TimeSpan.FromMinutes(1), ""), new ListSubordinates("p"), new ListLocks("", null),
        new PurgeLocks(0, "", "", ""), new GetStatus(),
    ];

    private readonly MiniCluster _cluster = TestClient.Formed(3);

    public static MatrixTheoryData<string, bool> Bursts =>
        new(Requests.Select(request => request.GetType().Name), [false, true]);

    private MiniNode Node => _cluster.Nodes[2];

    [Theory]
    [MemberData(nameof(Bursts))]
    public void Each_request_is_answered_or_withdrawn(string kind, bool isWithdrawn)
    {
        var request = Requests.Single(each => each.GetType().Name == kind);
        var open = new List<ClientCall>();
        for (var i = 0; i < Many; i++)
            if (isWithdrawn && i < Many - 1) Node.Raise(new CallEnded(Ask(request)));
            else open.Add(Ask(request));
        RunInOneView();
        Assert.Empty(open.Except(Node.Answers.Select(each => each.Call)));
    }

    /// <summary>No call stays open, and yet the commands pile up.</summary>
    [Fact]
    public void Withdrawn_requests_congest_a_node_until_the_cluster_has_caught_up()
    {
        var state = Assert.IsType<ReplicatedState>(Node.Stack?.Of<ReplicatedState>());
        for (var i = 0; i < 4100; i++) Node.Raise(new CallEnded(Ask(new ListSubordinates("p"))));
        Assert.True(state.IsCongested);
        RunInOneView();
        Assert.False(state.IsCongested);
    }

    [Fact]
    public void Many_parties_die_together()
    {
        var parties = new List<ClientCall>();
        for (var i = 0; i < Many; i++)
        {
            parties.Add(Ask(new JoinBarrier($"b{i / 4}", BarrierParties.Joined, 0, [], PartyLoss.Shrink)));
            if (i % 100 == 0) _cluster.Run(TimeSpan.FromMilliseconds(100));
        }

        foreach (var party in parties) Node.Raise(new CallEnded(party, HasDied: true));
        RunInOneView();
        Assert.Equal("", Node.Read("barriers/"));
    }

    [Theory]
    [InlineData(GroupItemKind.Replied, GroupOutcome.Busy)]
    [InlineData(GroupItemKind.StateGiven, GroupOutcome.Done)]
    public void A_member_of_a_group_gives_many_megabytes(GroupItemKind kind, GroupOutcome ofLast)
    {
        var member = Ask(new JoinGroup("g", "", true));
        RunInOneView();
        var content = new Payload(new byte[GroupItem.MaxContent]);
        var act = new ActInGroup("g", member.Number, kind, default, content, false, About: 1);
        for (var call = 2UL; call <= Many; call++) Node.Raise(act with { Call = member with { Number = call } });
        RunInOneView();
        Assert.Equal([new SaidInGroup(ofLast)], Node.Told<SaidInGroup>(member with { Number = Many }));
    }

    /// <summary>Each suspicion waits for a slow disk, and a node with thousands of these gives itself up.</summary>
    [Fact]
    public void Transactions_that_wait_together_suspect_a_deadlock_once_a_second()
    {
        var count = 0;
        _cluster.Lose = (_, _, message) =>
        {
            if (message is Data { Payload: DeadlockSuspected }) count++;
            return false;
        };
        for (var i = 0; i < 20; i++) Ask(new TakeLock("x", LockMode.Exclusive, Timeout.InfiniteTimeSpan, "", $"t{i}"));
        _cluster.Run(2.5 * PendingLockRequests.DeadlockSuspicionDelay);
        Assert.Equal(2, count);
    }

    /// <summary>A lost call releases its lock, and the client learns that only after all other answers.</summary>
    [Fact]
    public void A_lock_stays_while_the_last_answers_of_many_others_wait_for_its_client()
    {
        var calls = new ProgramCalls(1, ClientAccess.Use, new Routes(Composition.For(_cluster.Configuration)));
        const ulong held = 2 * ProgramCalls.MaxWaiting;
        for (var call = 1UL; call <= held; call++)
            Assert.NotNull(calls.Take(new ClientAsk(call, new TakeLock("x", LockMode.Null, default, "", ""))));
        for (var call = 1UL; call < held; call++) Send(call, LockOutcome.Released);
        Send(held, LockOutcome.Wanted);
        Assert.Equal(0, calls.Losses);

        while (calls.HasNews) calls.Next();
        for (var i = 0; i <= ProgramCalls.MaxWaiting; i++) Send(held, LockOutcome.Wanted);
        Assert.Equal(1, calls.Losses);

        void Send(ulong call, LockOutcome outcome)
        {
            var answered = new Answered(new ClientCall(1, call), LockTold.ForOutcome(outcome), call != held);
            calls.Keep(Assert.IsType<ClientTold>(calls.Answer(answered, default)));
        }
    }

    /// <summary>Groups that share a connection lose their answers alone, and the sum has a limit.</summary>
    [Fact]
    public void A_flood_in_one_group_costs_a_client_no_other_group()
    {
        var calls = new ProgramCalls(1, ClientAccess.Use, Composition.RoutesOf(_cluster.Configuration));
        for (var call = 1UL; call <= ProgramCalls.OwnRooms + 1; call++)
            calls.Take(new ClientAsk(call, new JoinGroup($"g{call}", "", true)));
        Send(1, ProgramCalls.MaxWaiting + 1);
        for (var call = 2UL; call <= ProgramCalls.OwnRooms; call++) Send(call, ProgramCalls.MaxWaiting);
        Assert.Equal(1, calls.Losses);
        Send(ProgramCalls.OwnRooms + 1, 1);
        Assert.Equal(2, calls.Losses);

        void Send(ulong call, int count)
        {
            for (var i = 0; i < count; i++) calls.Keep(new ClientTold(call, ClientStatus.Answered, "", default, false));
        }
    }

    /// <summary>The neighbour never lets the queue become empty.</summary>
    [Theory]
    [InlineData(ClientAccess.Read)]
    [InlineData(ClientAccess.Use)]
    public void A_flooded_listener_is_told_of_its_loss_while_its_neighbour_goes_on(ClientAccess access)
    {
        var calls = new ProgramCalls(1, access, Composition.RoutesOf(_cluster.Configuration));
        for (var call = 1UL; call <= 2; call++) calls.Take(new ClientAsk(call, new JoinGroup($"g{call}", "", false)));
        var news = new ClientTold(1, ClientStatus.Answered, "", default, false);
        for (var i = 0; i <= ProgramCalls.MaxWaiting; i++) calls.Keep(news);
        Assert.Null(calls.Keep(news with { Call = 2 }));
        for (var i = 0; i < ProgramCalls.MaxWaiting; i++) Assert.Equal(news, calls.Next());
        Assert.Equal(news with { Status = ClientStatus.Lost, IsLast = true }, calls.Next());
        Assert.Equal(news with { Call = 2 }, calls.Next());
    }

    /// <summary>Each lost place leaves its answers behind.</summary>
    [Fact]
    public void A_user_that_may_only_read_gains_little_room_by_listening_again_and_again()
    {
        var calls = new ProgramCalls(1, ClientAccess.Read, Composition.RoutesOf(_cluster.Configuration));
        for (var call = 1UL; call <= 1000; call++)
        {
            calls.Take(new ClientAsk(call, new JoinGroup("g", "", false)));
            var news = new ClientTold(call, ClientStatus.Answered, "", default, false);
            while (calls.Losses < (int)call) calls.Keep(news);
        }

        Assert.Equal(2 * ProgramCalls.MaxWaiting + ProgramCalls.MaxOpen, calls.Waiting);
    }

    /// <summary>S7: the writer may be in the middle of its work, so the value of its lock must become stale.</summary>
    [Fact]
    public void A_lost_call_is_no_clean_release()
    {
        var calls = new ProgramCalls(1, ClientAccess.Use, Composition.RoutesOf(_cluster.Configuration));
        calls.Take(new ClientAsk(1, new TakeLock("x", LockMode.Exclusive, default, "", "")));
        Assert.Equal(new CallEnded(new ClientCall(1, 1), HasDied: true), calls.Lose(1));
    }

    private ClientCall Ask(ClientRequest request) => StateClients.Ask(Node, call => request with { Call = call });

    private void RunInOneView()
    {
        var view = Node.View?.Id;
        _cluster.RunSeconds(4);
        Assert.Equal([view, view, view], _cluster.Nodes.Select(node => node.View?.Id));
        Assert.Empty(_cluster.Nodes.SelectMany(node => node.Raised).OfType<PeerStuck>());
    }
}
