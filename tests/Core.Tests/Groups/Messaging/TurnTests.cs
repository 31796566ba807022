using Ocf.Groups;
using Ocf.Kernel;
using static Ocf.Tests.Groups.GroupSteps;

namespace Ocf.Tests.Groups;

/// <summary>Paper 4.3.3: the nodes put their messages in order in turns. The first node is the sequencer.</summary>
public sealed class TurnTests
{
    private static readonly TimeSpan Hop = TimeSpan.FromMilliseconds(1);

    private readonly MiniCluster _cluster = Formed(3);
    private readonly ClientCall[] _members;

    public TurnTests() => _members = [.. _cluster.Nodes.Select(node => Join(node, "", _cluster))];

    public static MatrixTheoryData<int, int> Cuts => new([0, 1, 2], Enumerable.Range(0, 7));

    /// <summary>A node is cut off at each step of the turns, while all nodes speak.</summary>
    [Theory]
    [MemberData(nameof(Cuts))]
    public void Partitions_hear_beginnings_of_one_order_and_no_message_in_two_views(int cut, int hops)
    {
        foreach (var node in _cluster.Nodes.Reverse()) Send(node, $"first of {node.Id.Index}");
        _cluster.Run(Hop * hops + Hop / 2);
        _cluster.Isolate(cut);
        foreach (var node in _cluster.Nodes) Send(node, $"second of {node.Id.Index}");
        var view = _cluster.Nodes[0].View?.Id.Packed;
        _cluster.RunSeconds(3);
        _cluster.Heal();
        _cluster.RunSeconds(5);

        MessageTold[][] heard = [.. _cluster.Nodes.Select(MessagesAt)];
        Assert.All(heard.SelectMany(each => each).GroupBy(message => message.Content), hearings =>
            Assert.Single(hearings.DistinctBy(message => message.View)));
        var early = heard.Select(each => each.Where(message => message.View == view).ToArray()).ToArray();
        Assert.All(early, each => Assert.Equal(early.MaxBy(other => other.Length)?[..each.Length], each));
        Assert.All(_cluster.Nodes, node => Assert.Equal(
            [$"first of {node.Id.Index}", $"second of {node.Id.Index}"],
            TextsAt(node.Id.Index).Where(text => text.EndsWith($" of {node.Id.Index}"))));
    }

    /// <summary>The first batch is lost on its way to the last node, and comes again after the second.</summary>
    [Fact]
    public void A_batch_that_passes_an_earlier_turn_waits_for_it()
    {
        _cluster.Cut = (from, to) => (from.Index, to.Index) == (1, 2);
        Send(_cluster.Nodes[1], "first");
        _cluster.Run(Hop * 10);
        Send(_cluster.Nodes[0], "second");
        _cluster.Run(Hop * 10);
        Assert.Equal(["first", "second"], TextsAt(0));
        Assert.Empty(TextsAt(2));
        _cluster.Heal();
        _cluster.RunSeconds(1);
        Assert.Equal(["first", "second"], TextsAt(2));
    }

    [Fact]
    public void No_turn_is_given_while_a_member_is_far_behind()
    {
        _cluster.Cut = (_, to) => to.Index == 2;
        for (var i = 0; i < 400; i++)
        {
            Send(_cluster.Nodes[0], "more");
            _cluster.Run(Hop / 2);
        }

        Assert.InRange(TextsAt(0).Length, 240, 256);
        _cluster.Heal();
        _cluster.RunSeconds(2);
        Assert.Equal(400, TextsAt(2).Length);
    }

    /// <summary>A turn has at most 32 batches, and each of these long messages fills one.</summary>
    [Fact]
    public void A_node_with_much_to_send_leaves_turns_to_the_others()
    {
        for (var i = 0; i < 200; i++) Send(_cluster.Nodes[1], new string('x', GroupItem.MaxContent));
        Send(_cluster.Nodes[2], "short");
        _cluster.RunSeconds(1);
        Assert.Equal((201, 32), (TextsAt(0).Length, Array.IndexOf(TextsAt(0), "short")));
    }

    private MessageTold[] MessagesAt(MiniNode node) =>
        [.. node.Told<ClientAnswer>(_members[node.Id.Index]).OfType<GroupSaid>().SelectMany(said => said.Messages)];

    private string[] TextsAt(int node) =>
        [.. Heard(_cluster.Nodes[node], _members[node]).Where(text => text[0] is not ('+' or '-'))];
}
