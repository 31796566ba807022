using Ocf.Groups;

namespace Ocf.Tests.Groups;

/// <summary>Durable queues that give each message to one of several clients.</summary>
public sealed class WorkQueueTests
{
    private MiniCluster _cluster = TestClient.Formed(3);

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
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll().RunSeconds(10);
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
    public void A_message_that_fails_goes_behind_all_others_until_its_attempts_are_used_up()
    {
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

    private static TestClient Take(TestClient worker) => worker.Ask(new TakeFromQueue(1));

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
}
