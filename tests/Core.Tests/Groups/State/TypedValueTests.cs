using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Values are texts, bytes or integers.</summary>
public sealed class TypedValueTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);

    private MiniNode First => _cluster.Nodes[0];

    /// <summary>The coordinator does not check the value, and each reader would fail on it.</summary>
    [Theory]
    [InlineData(StateType.Text, true)]
    [InlineData(StateType.Integer, false)]
    [InlineData(StateType.Bytes, false)]
    public void A_remote_node_writes_only_texts(StateType type, bool isRelayed)
    {
        var action = new StateAction(StateActionKind.Set, $"{AttributeName.Prefix}x", "abc", Type: type);
        Assert.Equal(isRelayed, AttributeRelay.IsRelayable(new StateCommand([], [action], "")));
    }

    [Fact]
    public void Types_outlive_a_snapshot_and_a_power_cut()
    {
        var bytes = new Payload(Enumerable.Range(0, StateLimits.Bytes).Select(i => (byte)(i % 256)).ToArray());
        for (var i = 0; i < 10; i++)
            Write(new("b", null, bytes), new("e", null, default(Payload)), new("i", null, Integer: -7), new("t", "7"));
        Assert.Contains(First.Written, change => change.Key.Tag == SnapshotRecord.Wire.Tag);
        foreach (var node in _cluster.Nodes) node.PowerOff();
        _cluster.BootAll().RunSeconds(10);
        var told = _cluster.Nodes[2].Told<StateTold>(_cluster.Nodes[2].Watch("")).SelectMany(each => each.Entries);
        Assert.Equal(
            [
                (StateType.Bytes, "", bytes, 0), (StateType.Bytes, "", default, 0),
                (StateType.Integer, "-7", default, -7), (StateType.Text, "7", default, 0),
            ],
            told.Select(entry => (entry.Type, entry.Value, entry.Bytes, entry.Integer)));
    }

    [Fact]
    public void Additions_on_all_nodes_at_once_each_get_a_sum_of_their_own_and_a_repetition_adds_nothing()
    {
        var calls = Enumerable.Range(0, 30)
            .Select(i => (Node: _cluster.Nodes[i % 3], Call: _cluster.Nodes[i % 3].Write($"{i / 2}", Add("n", 1))))
            .ToArray();
        _cluster.RunSeconds(1);
        Assert.Equal(
            Enumerable.Range(2, 30).Select(i => (long)(i / 2)),
            calls.Select(each => each.Node.Told<StateChanged>(each.Call).Single().Result.Sum).Order());
        Assert.All(_cluster.Nodes, node => Assert.Equal("n=15", node.Read()));
    }

    [Fact]
    public void An_addition_without_a_sum_refuses_the_whole_change()
    {
        Write(new("text", "1"), Add("high", long.MaxValue), Add("low", long.MinValue));
        var before = First.Read();
        foreach (var add in new[] { Add("text", 1), Add("high", 1), Add("low", -1) })
            Assert.Equal(StateOutcome.NoSum, Write(new("other", "x"), add));
        Assert.Equal(StateOutcome.Invalid, Write(new("n", "x"), Add("n", 1)));
        Assert.Equal(StateOutcome.Invalid, Write(new StateWrite("n", "x", Integer: 1)));
        Assert.Equal(StateOutcome.Invalid, Write(new StateWrite("n", null, IsAdded: true)));
        Assert.Equal(before, First.Read());
    }

    private static StateWrite Add(string key, long amount) => new(key, null, Integer: amount, IsAdded: true);

    private StateOutcome? Write(params StateWrite[] writes)
    {
        var call = First.Write("", writes);
        _cluster.RunSeconds(1);
        return First.OutcomeOf(call);
    }
}
