using Ocf.Events;
using Ocf.Groups;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>The coordinator is lost while it publishes, and the topics of the cluster miss nothing.</summary>
public sealed class LostPublisherTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    // It fences no node, so a node that was cut off comes back with what it had yet to publish.
    private readonly MiniCluster _cluster = new MiniCluster(5).BootAll();

    public LostPublisherTests()
    {
        _cluster.RunSeconds(5);
        foreach (var topic in (string[])[Topics.Membership, Topics.Liveness, Topics.Groups, Topics.Configuration])
            new TestClient(_cluster, 1).Ask(new UseTopic(topic, TopicAct.Open, "", null, "", TimeSpan.FromSeconds(9)));
    }

    /// <summary>Milliseconds from the change to the loss: from before the first command to after the last.</summary>
    public static TheoryData<int> Delays => [.. Enumerable.Range(0, 20)];

    [Theory]
    [MemberData(nameof(Delays))]
    public void Each_view_is_published_once_and_in_order(int delay)
    {
        var first = _cluster.Views.FindLastIndex(each => each.Node.Index == 1);
        _cluster.Nodes[4].Crash();
        while (_cluster.Nodes[1].View?.Members.Count != 4) _cluster.Run(Tick);
        LoseCoordinator(delay);
        var views = _cluster.Views.Skip(first).Where(each => each.Node.Index == 1).Select(each => each.View).ToArray();
        Assert.Equal([5, 4, 3], views.Select(view => view.Members.Count));
        Assert.Equal(views.Select(view => $"view={view.Id}"), LinesOf(Topics.Membership).Select(KeyOf));
        Assert.Equal(["node=n0 condition=dead", "node=n4 condition=dead"], LastOf(Topics.Liveness));
    }

    [Theory]
    [MemberData(nameof(Delays))]
    public void A_change_of_the_file_and_a_new_member_are_published_once(int delay)
    {
        _cluster.Nodes[2].Set(ConfigurationChanges.KeyOf(7), "file");
        StateClients.Ask(_cluster.Nodes[2], call => new JoinGroup("g", "", IsMember: true) { Call = call });
        LoseCoordinator(delay);
        Assert.Equal(["change=7"], LinesOf(Topics.Configuration));
        Assert.Equal(["group=\"g\" members=1"], LinesOf(Topics.Groups));
    }

    [Fact]
    public void A_coordinator_that_was_cut_off_publishes_nothing_outdated()
    {
        new TestClient(_cluster, 2).Ask(new JoinGroup("g", "", IsMember: true));
        _cluster.Isolate(0);
        _cluster.RunSeconds(10);
        _cluster.Heal();
        _cluster.RunSeconds(15);
        Assert.Equal(["node=n0 condition=alive"], LastOf(Topics.Liveness));
        Assert.Equal(["group=\"g\" members=1"], LinesOf(Topics.Groups));
    }

    [Fact]
    public void A_burst_of_changes_is_published_whole()
    {
        for (var i = 0; i < 300; i++)
        {
            var join = new JoinGroup($"g{i}", "", IsMember: true);
            StateClients.Ask(_cluster.Nodes[2], call => join with { Call = call });
        }

        LoseCoordinator(delay: 12);
        Assert.Equal((300, 300), (LinesOf(Topics.Groups).Length, LastOf(Topics.Groups).Length));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public void Cleared_events_do_not_come_again_in_the_next_view(int lost)
    {
        new TestClient(_cluster, 2).Ask(new JoinGroup("g", "", IsMember: true));
        _cluster.Nodes[4].Crash();
        _cluster.RunSeconds(5);
        foreach (var topic in (string[])[Topics.Membership, Topics.Liveness, Topics.Groups])
        {
            Assert.NotEmpty(EventsOf(topic));
            foreach (var told in EventsOf(topic))
                new TestClient(_cluster, 1).Ask(
                    new UseTopic(topic, TopicAct.Clear, "", told.Number, "", TimeSpan.FromSeconds(9)));
        }

        _cluster.Nodes[lost].Crash();
        _cluster.RunSeconds(5);
        Assert.Equal([$"view={_cluster.Nodes[1].View?.Id}"], LinesOf(Topics.Membership).Select(KeyOf));
        Assert.Equal([$"node=n{lost} condition=dead"], LastOf(Topics.Liveness));
        Assert.Empty(LinesOf(Topics.Groups));
    }

    [Fact]
    public void Each_group_of_a_lost_member_gets_its_last_event()
    {
        const int groups = Topics.MaxEvents + 100;
        for (var i = 0; i < groups; i++)
        {
            var join = new JoinGroup($"g{i}", "", IsMember: true);
            StateClients.Ask(_cluster.Nodes[2], call => join with { Call = call });
            if (i % 100 == 99) _cluster.Run(100 * Tick);
        }

        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(5);
        Assert.Equal(2UL * groups, EventsOf(Topics.Groups)[^1].Number);
    }

    [Fact]
    public void A_coordinator_that_falls_behind_leaves_no_group_out()
    {
        const int groups = 4 * Topics.MaxEvents + 100;
        for (var i = 0; i < groups; i++) _cluster.Nodes[0].Raise(new GroupSizeChanged($"g{i}", 1));
        _cluster.RunSeconds(3);
        Assert.Equal((ulong)groups, EventsOf(Topics.Groups)[^1].Number);
    }

    [Theory]
    [MemberData(nameof(Delays))]
    public void A_group_that_returns_to_an_earlier_size_ends_with_that_size(int delay)
    {
        // The second change of the group is the last command that the coordinator has under way at first.
        GroupSizeChanged[] changes =
            [new("g", 1), .. Enumerable.Range(0, 62).Select(i => new GroupSizeChanged($"h{i}", 1)), new("g", 2)];
        foreach (var node in _cluster.Nodes)
        foreach (var change in changes.Append(changes[0]))
            node.Raise(change);
        LoseCoordinator(delay);
        Assert.Contains("group=\"g\" members=1", LastOf(Topics.Groups));
    }

    private static string KeyOf(string line) => line.Split(' ')[0];

    private void LoseCoordinator(int delay)
    {
        _cluster.Run(delay * Tick);
        Assert.True(_cluster.Nodes[1].View?.Coordinator.Index == 0);
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(5);
    }

    private IReadOnlyList<EventTold> EventsOf(string topic) =>
        _cluster.Nodes[1].Stack?.Of<IEvents>().EventsOf(topic) ?? [];

    private string[] LinesOf(string topic) => [.. EventsOf(topic).Select(each => each.Text)];

    private string[] LastOf(string topic) => [.. LinesOf(topic).GroupBy(KeyOf).Select(lines => lines.Last()).Order()];
}
