using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;
using static Ocf.Nodes.LeaveStep;

namespace Ocf.Tests.Nodes;

/// <summary>Two clients on n2 are asked before that node leaves.</summary>
public sealed class LeaveWatchTests
{
    private const string Objection = "the client 'backup' objects: it runs";

    private readonly MiniCluster _cluster = TestClient.Formed(3);
    private readonly TestClient _backup;
    private readonly TestClient _web;

    public LeaveWatchTests() => (_backup, _web) = (Watch("backup"), Watch("web"));

    private bool IsLeaving => _cluster.Nodes[2].Raised.Exists(raised => raised is NodeLeaving);

    private IEnumerable<string> Warnings => _cluster.Nodes[2].Stack?.Of<LeaveWatch>().Warnings ?? ["no node"];

    [Fact]
    public void The_node_leaves_when_all_have_agreed_and_finished_their_work()
    {
        Order(0);
        Finish(_backup);
        Assert.Equal(["asks the client 'web' whether it may leave"], Warnings);
        Finish(_web);
        Finish(_web);
        _cluster.RunSeconds(20);
        Assert.Equal(["waits for the client 'backup' before it leaves"], Warnings);
        Assert.False(IsLeaving);
        Finish(_backup, "a veto comes too late now");
        Assert.True(IsLeaving);
        _cluster.RunSeconds(5);
        Assert.Equal([Staying, Validate, Start, Completed], StepsOf(_web));
        Assert.Equal([(OperatorOutcome.Done, "")], AnswersOf(0));
    }

    /// <summary>In a shutdown of all nodes, the last one would be reset by its watchdog while it waits.</summary>
    [Fact]
    public void A_node_that_loses_quorum_waits_no_longer_for_the_work_of_clients()
    {
        Order(2);
        Finish(_backup);
        Finish(_web);
        Assert.False(IsLeaving);
        _cluster.Isolate(2);
        _cluster.RunSeconds(2);
        Assert.True(IsLeaving);
    }

    [Fact]
    public void A_view_that_brings_quorum_and_ends_the_vote_waits_for_the_work_of_clients()
    {
        var context = Assert.IsType<ComponentContext>(_cluster.Nodes[2].Stack?.Context);
        var watch = new LeaveWatch(context);
        var node = new ComponentBench(watch, context.Self);
        var minority = TestViews.View(1, 1, 2);
        var call = new ClientCall(1, 1);
        node.Deliver(new QuorumDecided(minority, false));
        node.Deliver(new WatchLeave("web") { Call = call });
        node.Deliver(new NodeId(1), new LeaveWatched(minority.Id, IsWatched: true, "remote"));
        node.Deliver(new LeaveProposed(MayBeVetoed: true, TimeSpan.FromMinutes(1)));
        node.Deliver(new FinishLeaveStep(1, 1, "") { Call = call with { Number = 2 } });

        // The last client that had yet to vote was on the node that this view lacks.
        node.Deliver(new QuorumDecided(TestViews.View(2, 0, 2), true));

        Assert.Equal(["waits for the client 'web' before it leaves"], watch.Warnings);
        Assert.Empty(node.Take<LeaveDecided>());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_veto_has_the_order_refused_and_the_next_order_asks_again(int listener)
    {
        Order(listener);
        Finish(_backup, "it\nruns");
        _cluster.RunSeconds(70);
        Assert.Equal([(OperatorOutcome.Refused, Objection)], AnswersOf(listener));
        Assert.False(IsLeaving);
        Order(listener);
        Assert.Equal([Staying, Validate, Aborted, Validate], StepsOf(_web));
    }

    [Fact]
    public void A_repetition_that_crosses_the_veto_asks_no_client_again()
    {
        Order(0);
        _cluster.Lose = (_, _, message) => message is Data { Payload: OperatorRequestDone };
        Finish(_backup, "it runs");
        _cluster.RunSeconds(2);
        _cluster.Lose = (_, _, _) => false;
        _cluster.RunSeconds(70);
        Assert.Equal([Staying, Validate, Aborted], StepsOf(_web));
        Assert.Equal([(OperatorOutcome.Refused, Objection)], AnswersOf(0));
    }

    [Fact]
    public void A_veto_reaches_the_operator_in_a_later_view()
    {
        Order(0);
        _cluster.Nodes[1].Restart();
        _cluster.RunSeconds(4);
        Finish(_backup, "it runs");
        Assert.Equal([(OperatorOutcome.Refused, Objection)], AnswersOf(0));
    }

    [Fact]
    public void Clients_that_hang_are_waited_for_a_tenth_and_a_half_of_the_time_of_the_order()
    {
        Order(0);
        _cluster.RunSeconds(35);
        Assert.False(IsLeaving);
        _cluster.RunSeconds(1);
        Assert.True(IsLeaving);
    }

    [Fact]
    public void The_log_names_the_clients_of_each_step_and_those_that_are_too_late()
    {
        Order(0);
        Finish(_web);
        _cluster.RunSeconds(7);
        Assert.Equal(
            [
                "asks the client 'backup' whether it may leave", "asks the client 'web' whether it may leave",
                "waits no longer for the client 'backup'",
                "waits for the client 'backup' before it leaves", "waits for the client 'web' before it leaves",
            ],
            _cluster.Nodes[2].Raised.OfType<LeaveHeldUp>().Select(held => held.Text));
    }

    [Fact]
    public void A_client_that_dies_is_not_waited_for_and_a_new_one_is()
    {
        Order(0, isForced: true);
        var late = Watch("late");
        _backup.End(hasDied: true);
        _web.End(hasDied: true);
        Assert.False(IsLeaving);
        Finish(late);
        Assert.True(IsLeaving);
    }

    [Fact]
    public void A_forced_order_overtakes_the_question_and_a_late_reply_does_not_end_the_work()
    {
        Order(0);
        var question = _backup.Last<LeaveStepTold>();
        Order(2, isForced: true);
        _backup.Ask(new FinishLeaveStep(1, question.Number, "it runs"));
        Assert.Equal([Staying, Validate, Start], StepsOf(_web));
        Assert.Equal(2, Warnings.Count());
    }

    [Fact]
    public void A_stop_with_less_time_shortens_the_wait()
    {
        Order(0, isForced: true, seconds: 3600);
        Order(2, isForced: true, seconds: 4);
        _cluster.RunSeconds(2);
        Assert.True(IsLeaving);
        Assert.DoesNotContain(Validate, StepsOf(_web));
    }

    [Fact]
    public void Watches_that_have_ended_leave_nothing_behind()
    {
        var calls = Enumerable.Range(0, 1024).Select(i => new ClientCall(ulong.MaxValue, (ulong)i)).ToList();
        foreach (var call in calls) _cluster.Nodes[2].Raise(new WatchLeave("many") { Call = call });
        foreach (var call in Enumerable.Reverse(calls)) _cluster.Nodes[2].Raise(new CallEnded(call));
        Assert.Equal(2, _cluster.Nodes[2].Stack?.Of<LeaveWatch>().Watchers);
    }

    [Fact]
    public void Fencing_waits_for_no_client()
    {
        Order(0, isForced: true);
        _cluster.Isolate(2);
        _cluster.RunSeconds(3);
        Assert.False(_cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void A_node_without_clients_begins_to_leave_at_once()
    {
        _cluster.Nodes[1].Raise(new OperatorCommand(OperatorAction.Leave, new NodeId(1), 0));
        Assert.Contains(_cluster.Nodes[1].Raised, raised => raised is NodeLeaving);
    }

    private TestClient Watch(string name) => new TestClient(_cluster, 2).Ask(new WatchLeave(name));

    private void Order(int listener, bool isForced = false, int seconds = 60)
    {
        var order = new OperatorCommand(OperatorAction.Leave, new NodeId(2), 0);
        _cluster.Nodes[listener].Raise(order with { IsForced = isForced, Patience = TimeSpan.FromSeconds(seconds) });
        _cluster.Run(TimeSpan.FromMilliseconds(30));
    }

    private static void Finish(TestClient client, string veto = "") =>
        client.Ask(new FinishLeaveStep(1, client.Last<LeaveStepTold>().Number, veto));

    private static IEnumerable<LeaveStep> StepsOf(TestClient client) =>
        client.Told.Cast<LeaveStepTold>().DistinctBy(told => told.Number).Select(told => told.Step);

    private IEnumerable<(OperatorOutcome, string)> AnswersOf(int node) =>
        _cluster.Nodes[node].Raised.OfType<OperatorAnswer>().Select(answer => (answer.Outcome, answer.Why));
}
