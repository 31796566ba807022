using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Groups;

/// <summary>How many messages the changes of clients cost.</summary>
public sealed class BatchTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);
    private readonly List<Message> _sent = [];
    private ulong _sequence;

    public BatchTests() => _cluster.Lose = (_, _, message) =>
    {
        if (message is Data { Payload: var payload and (EntriesGiven or EntriesKept or CommitAdvanced) })
            _sent.Add(payload);
        return false;
    };

    [Fact]
    public void The_changes_of_a_turn_are_one_message_to_each_follower()
    {
        TestClient[] clients = [.. Enumerable.Range(0, 3).Select(_ => Begin(node: 0))];
        _cluster.RunSeconds(1);
        Assert.All(clients, each => Assert.Equal(StateOutcome.Done, each.Last<StateChanged>().Result.Outcome));
        Assert.Equal([3, 3], _sent.OfType<EntriesGiven>().Select(each => each.Entries.Count));
        Assert.Equal((2, 2), (_sent.OfType<EntriesKept>().Count(), _sent.OfType<CommitAdvanced>().Count()));
    }

    [Theory, InlineData(0), InlineData(1)]
    public void The_last_change_of_a_stream_reaches_every_copy(int node)
    {
        for (var i = 0; i < 20; i++)
            for (var client = Begin(node); client.Told is [];)
                _cluster.Run(TimeSpan.FromMicroseconds(100));
        _cluster.Run(TimeSpan.FromMilliseconds(10));
        Assert.All(_cluster.Nodes, each => Assert.Equal("key=20", each.Read()));
        Assert.Equal(40, _sent.OfType<EntriesKept>().Count());
        if (node == 0) Assert.InRange(_sent.OfType<CommitAdvanced>().Count(), 2, 10);
    }

    private TestClient Begin(int node)
    {
        var client = new TestClient(_cluster, node);
        client.Begin(new ChangeState([], [new("key", $"{++_sequence}")], "", TimeSpan.FromSeconds(9))
        {
            Session = new SessionSequence(_sequence, 0, 1),
        });
        return client;
    }
}
