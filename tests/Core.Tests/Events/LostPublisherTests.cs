using Ocf.Events;
using Ocf.Groups;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>EV10: the coordinator is lost while it publishes, and the topics of the cluster miss nothing.</summary>
public sealed class LostPublisherTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    // It fences no node, so a node that was cut off comes back with what it had yet to publish.
    private readonly MiniCluster _cluster = new MiniCluster(5).BootAll();

    public LostPublisherTests()
    {
        _cluster.RunSeconds(5);
        foreach (var topic in (string[])[Topics.Membership, Topics.Liveness, Topics.Groups, Topics.Configuration])
            new TestProgram(_cluster, 1).Ask(new UseTopic(topic, TopicAct.Open, "", null, "", TimeSpan.FromSeconds(9)));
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
        StatePrograms.Ask(_cluster.Nodes[2], call => new JoinGroup("g", "", IsMember: true) { Call = call });
        LoseCoordinator(delay);
        Assert.Equal(["change=7"], LinesOf(Topics.Configuration));
        Assert.Equal(["group=\"g\" members=1"], LinesOf(Topics.Groups));
    }

    [Fact]
    public void A_coordinator_that_was_cut_off_publishes_nothing_outdated()
    {
        new TestProgram(_cluster, 2).Ask(new JoinGroup("g", "", IsMember: true));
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
            StatePrograms.Ask(_cluster.Nodes[2], call => join with { Call = call });
        }

        LoseCoordinator(delay: 12);
        Assert.Equal((300, 300), (LinesOf(Topics.Groups).Length, LastOf(Topics.Groups).Length));
    }

    private static string KeyOf(string line) => line.Split(' ')[0];

    private void LoseCoordinator(int delay)
    {
        _cluster.Run(delay * Tick);
        Assert.True(_cluster.Nodes[1].View?.Coordinator.Index == 0);
        _cluster.Nodes[0].Crash();
        _cluster.RunSeconds(5);
    }

    private string[] LinesOf(string topic) =>
        [.. _cluster.Nodes[1].Stack?.Of<IEvents>().EventsOf(topic).Select(each => each.Text) ?? []];

    private string[] LastOf(string topic) => [.. LinesOf(topic).GroupBy(KeyOf).Select(lines => lines.Last()).Order()];
}
