using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Durable queues that give each message to one of several clients.</summary>
public sealed class WorkQueueTests
{
    private MiniCluster _cluster = TestClient.Formed(3);

    private IEnumerable<string> Warnings => _cluster.Nodes[0].Stack!.Of<ReplicatedState>().Warnings;

    [Fact]
    public void Each_message_goes_to_the_worker_that_has_waited_longest()
    {
        TestClient[] workers = [Join(0), Join(1), Join(2)];
        foreach (var index in (int[])[2, 0, 1]) Take(workers[index]);
        foreach (var text in (string[])["a", "b", "c", "d"]) Put(text);
        Assert.Equal(["b", "c", "a"], workers.Select(worker => worker.Told.OfType<QueuedMessage>().Single().Text));
        Assert.Equal(new QueueTold(3), Finish(workers[1]).Told[^1]);
        Assert.Equal(("d", 1UL), Got(Take(workers[1])));
    }

    [Fact]
    public void Messages_outlive_all_nodes_and_come_by_priority_and_then_by_age()
    {
        foreach (var (text, priority) in ((string, int)[])[("c", 3), ("a", 0), ("d", 3), ("b", 1)]) Put(text, priority);
        Take(Join(2));
        Restart();
        var worker = Join(1);
        for (var i = 0; i < 4; i++) Finish(Take(worker));
        Assert.Equal(["a", "b", "c", "d"], worker.Told.OfType<QueuedMessage>().Select(told => told.Text));
        worker.End(hasDied: false);
        Assert.Equal("", _cluster.Nodes[0].Read("queue"));
    }

    [Fact]
    public void A_message_that_is_not_finished_goes_to_the_next_worker_with_a_greater_token()
    {
        Put("a");
        TestClient[] workers = [Take(Join(0)), Take(Join(1)), Take(Join(2))];
        workers[0].End(hasDied: true);
        Take(workers[1]);
        Assert.Equal(RefusalReason.NotAsked, Finish(workers[1]).Refusal);
        _cluster.Isolate(2);
        _cluster.RunSeconds(5);
        Assert.Equal([("a", 1UL), ("a", 4), ("a", 3)], workers.Select(Got));
        Assert.True(workers[1].Last<QueuedMessage>().Token > workers[2].Last<QueuedMessage>().Token);
    }

    [Fact]
    public void A_worker_that_waits_no_longer_gets_nothing()
    {
        var (first, second) = (Take(Join(0)), Take(Join(1)));
        first.Cancel();
        Assert.Equal(RefusalReason.Busy, Take(second).Refusal);
        Put("a");
        Assert.Equal(("a", 1UL), Got(second));
    }

    [Fact]
    public void Queues_leave_half_of_the_state_to_the_cluster()
    {
        _cluster = TestClient.Formed(1);
        var text = new string('x', StateLimits.Value);
        var taken = Enumerable.Range(0, 300).Count(_ => Put(text).Last<StateChanged>().Result.Outcome == default);
        Assert.InRange(taken, 250, 256);
        Assert.Equal(RefusalReason.Invalid, Put("a", priority: 4).Refusal);
    }

    [Fact]
    public void A_message_keeps_its_place_at_first_and_is_then_retried_with_growing_pauses()
    {
        foreach (var text in (string[])["bad", "good"]) Put(text);
        var worker = Take(Join(1), times: 10);
        Assert.Equal(("bad", 10UL), Got(worker));
        Assert.Empty(Warnings);
        Assert.Equal(("good", 1UL), Got(Finish(Take(worker))));
        Assert.True(List().Messages.Single().HasFailed);
        Assert.Contains("failed in the queue 'q'", Assert.Single(Warnings));
        foreach (var seconds in (int[])[1, 2, 4, 8, 16, 30, 30])
        {
            var before = Got(Take(worker));
            _cluster.Run(TimeSpan.FromSeconds(seconds - 0.5));
            Assert.Equal(before, Got(worker));
            _cluster.RunSeconds(1);
            Assert.NotEqual(before, Got(worker));
        }

        Assert.Equal(("bad", 17UL), Got(Finish(worker)));
        Assert.Empty(Warnings);
    }

    [Fact]
    public void A_pause_ends_without_a_worker_and_after_a_restart_of_all_nodes()
    {
        Put("a");
        Take(Join(1), times: 11);
        Restart();
        Assert.Equal(("a", 11UL), Got(Take(Join(2))));
    }

    [Fact]
    public void A_failing_message_can_be_retried_in_its_pause_and_while_a_worker_has_it()
    {
        var number = Put("a").Last<StateChanged>().Result.Revision;
        var worker = Take(Join(1), times: 11);
        Assert.Equal((StateOutcome.Done, StateOutcome.Conflict), (Edit(number, true), Edit(number, true)));
        Assert.Equal(("a", 20UL), Got(Take(worker, times: 10)));
        _cluster.RunSeconds(2);
        Assert.Equal(StateOutcome.Done, Edit(number, true));
        Assert.Equal(("a", 30UL), Got(Take(worker, times: 10)));
    }

    [Fact]
    public void No_worker_gets_a_message_behind_a_strict_one()
    {
        Put("first", QueueOrder.Strict);
        Put("second");
        var (one, other) = (Take(Join(1), times: 11), Take(Join(2)));
        _cluster.RunSeconds(2);
        Assert.Equal(("first", 11UL), Got(one));
        Assert.Empty(other.Told.OfType<QueuedMessage>());
        Assert.Single(Warnings);
        Finish(one);
        Assert.Equal(("second", 1UL), Got(other));
    }

    [Theory]
    [InlineData(QueueOrder.Loose, 1)]
    [InlineData(QueueOrder.Default, 10)]
    [InlineData(QueueOrder.Strict, 12)]
    public void A_message_with_a_limit_is_passed_as_its_order_says_and_then_set_aside(QueueOrder order, int ahead)
    {
        Put("bad", order, attempts: 12);
        Put("good");
        var worker = Finish(Take(Join(1), times: ahead + 1));
        Assert.Equal(("good", 1UL), Got(worker));
        Take(worker, times: 13 - ahead);
        _cluster.RunSeconds(40);
        Assert.True(List().Messages is [{ Attempts: 12, HasFailed: true, Node: "" }]);
    }

    [Theory]
    [InlineData(4, 2UL)]
    [InlineData(5, 1UL)]
    public void A_message_that_is_returned_unseen_keeps_its_place_and_its_attempt(int level, ulong attempt)
    {
        FormAt(level);
        new TestClient(_cluster, 0).Ask(new PutWithLimit("q", "a", 3, 1, "", TimeSpan.FromSeconds(9)));
        Put("b");
        var worker = Take(Take(Join(1)).Ask(new ReturnToQueue(2)));
        Assert.Equal(("a", attempt), Got(worker));
        Assert.Equal(new QueueTold(1), Finish(worker.Ask(new ReturnToQueue(2))).Told[^1]);
    }

    [Fact]
    public void A_worker_that_dies_before_its_node_has_the_message_uses_no_attempt()
    {
        Put("a", QueueOrder.Default, attempts: 1);
        var worker = Join(1);
        worker.Begin(new TakeFromQueue(1));
        worker.End(hasDied: true);
        Assert.True(List().Messages is [{ Attempts: 0, HasFailed: false }]);
    }

    /// <summary>What level 4 has set aside stays so: an operator may have done that work by hand.</summary>
    [Theory]
    [InlineData(3, 12UL)]
    [InlineData(4, 10UL)]
    public void A_failing_message_of_an_earlier_level_is_reported_after_the_upgrade(int level, ulong attempts)
    {
        FormAt(level);
        Assert.Equal(RefusalReason.Invalid, Put("a", QueueOrder.Strict).Refusal);
        Put("a");
        Take(Join(1), times: 11);
        _cluster.Nodes[2].Speaks = LevelRange.Ours;
        Restart();
        Take(Join(1), times: 2);
        Assert.Equal(attempts, List().Messages.Single().Attempts);
        Assert.Single(Warnings);
    }

    [Fact]
    public void Beside_a_node_of_level_4_a_message_that_fails_goes_behind_all_others_and_has_ten_attempts()
    {
        FormAt(4);
        var number = Put("bad", priority: 0).Last<StateChanged>().Result.Revision;
        Put("good");
        var worker = Finish(Take(Take(Join(1))));
        Assert.Equal(("good", 1UL), Got(worker));
        for (var i = 0; i < 10; i++) Take(worker);
        Assert.Equal(("bad", 10UL), Got(worker));
        Assert.Equal([new ListedMessage(number, "bad", 0, 10, HasFailed: true, "")], List().Messages);
        Assert.Equal((StateOutcome.Done, StateOutcome.Conflict), (Edit(number, true), Edit(number, true)));
        Assert.Equal(("bad", 12UL), Got(Take(worker)));
    }

    [Fact]
    public void Messages_fail_with_the_node_of_their_last_attempt()
    {
        foreach (var text in (string[])["a", "b"])
        {
            new TestClient(_cluster, 0).Ask(new PutWithLimit("q", text, 3, 1, "", TimeSpan.FromSeconds(9)));
            Take(Join(2));
        }

        _cluster.Isolate(2);
        _cluster.RunSeconds(5);
        Assert.Equal([true, true], List().Messages.Select(message => message.HasFailed));
    }

    [Fact]
    public void A_message_can_be_removed_while_a_worker_has_it()
    {
        var number = Put("a").Last<StateChanged>().Result.Revision;
        var worker = Take(Join(1));
        Assert.NotEmpty(List().Messages.Single().Node);
        Assert.Equal((StateOutcome.Done, StateOutcome.Conflict), (Edit(number, false), Edit(number, false)));
        Assert.Equal(new QueueTold(0), Finish(worker).Told[^1]);
        worker.End(hasDied: false);
        Assert.Equal("", _cluster.Nodes[0].Read("queue"));
    }

    private static TestClient Take(TestClient worker, int times = 1)
    {
        for (var i = 0; i < times; i++) worker.Ask(new TakeFromQueue(1));
        return worker;
    }

    private static TestClient Finish(TestClient worker) =>
        worker.Ask(new FinishInQueue(1, worker.Last<QueuedMessage>().Token));

    private static (string, ulong) Got(TestClient worker) =>
        (worker.Last<QueuedMessage>().Text, worker.Last<QueuedMessage>().Attempt);

    private QueueListed List() => new TestClient(_cluster, 0).Ask(new ListQueue("q", 0)).Last<QueueListed>();

    private StateOutcome Edit(ulong number, bool retries) => new TestClient(_cluster, 0)
        .Ask(new EditQueue("q", number, retries, "", TimeSpan.FromSeconds(9))).Last<StateChanged>().Result.Outcome;

    private TestClient Join(int node) => new TestClient(_cluster, node).Ask(new JoinQueue("q"));

    private TestClient Put(string text, int priority = 3) =>
        new TestClient(_cluster, 0).Ask(new PutInQueue("q", text, priority, "", TimeSpan.FromSeconds(9)));

    private TestClient Put(string text, QueueOrder order, int? attempts = null) =>
        new TestClient(_cluster, 0).Ask(new PutWithOrder("q", text, 3, order, attempts, "", TimeSpan.FromSeconds(9)));

    private void FormAt(int level)
    {
        _cluster = new MiniCluster(_cluster.Configuration);
        _cluster.Nodes[2].Speaks = new LevelRange(1, level);
        _cluster.BootAll().RunSeconds(5);
    }

    private void Restart()
    {
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll().RunSeconds(10);
    }
}
