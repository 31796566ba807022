using Ocf.Groups;

namespace Ocf.Tests.Groups;

/// <summary>A watch goes on after a snapshot if it has missed nothing, and only then.</summary>
public sealed class QuietWatchTests
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);

    private MiniNode Node => _cluster.Nodes[2];

    [Theory]
    [InlineData("config/")]
    [InlineData("noise/1/")] // The removals beside it blur its marks.
    [InlineData("local/config/")]
    public void It_outlives_a_restart_and_gets_what_came_before_its_return(string prefix)
    {
        Set(Node, prefix + "a", "1");
        var watch = Node.Watch(prefix);
        MakeNoise(300);
        Set(Node, "local/other", "1");
        var known = Node.Told<StateTold>(watch).Last().Revision;
        Node.Crash();
        Node.Boot();
        _cluster.RunSeconds(10);
        Set(Node, prefix + "a", null);
        var told = Node.Told<StateTold>(Node.Watch(prefix, known)).First();
        Assert.Equal((false, prefix + "a"), (told.IsWhole, told.Gone.Single().Key));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("a=2", true)]
    [InlineData("a", true)]
    [InlineData("b=1 b", true)]
    public void It_has_a_gap_only_if_it_has_missed_a_change(string changes, bool isGap)
    {
        Set(Node, "config/a", "1");
        var known = Node.Told<StateTold>(Node.Watch("config/")).Last().Revision;
        Node.PowerOff();
        _cluster.RunSeconds(5);
        foreach (var change in changes.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(it => it.Split('=')))
            Set(_cluster.Nodes[0], "config/" + change[0], change.ElementAtOrDefault(1));
        MakeNoise(600);
        Node.Boot();
        _cluster.RunSeconds(10);
        Set(Node, "config/a", "3");
        Assert.Contains(Node.Raised, raised => raised is StateApplied { IsFetched: true });
        foreach (var node in _cluster.Nodes)
            Assert.Equal(isGap, node.Told<StateTold>(node.Watch("config/", known)).First().IsWhole);
    }

    [Fact]
    public void The_marks_miss_no_removal()
    {
        var (random, marks, keys) = (new Random(1), new RemovalMarks(0), new List<string>());
        for (var revision = 1UL; revision <= 500; revision++)
        {
            keys.Add(string.Concat(random.GetItems<string>(["a", "b", "/", "😀", "😁"], random.Next(4, 50))));
            marks.RecordRemovals([new StateChange(keys[^1], null, null, StateChangeReason.Removed)], revision);
            marks = new RemovalMarks(revision, marks.ToStored());
            var earlier = random.Next(keys.Count);
            Assert.True(
                marks.GetLastRemovalRevision(keys[earlier][..random.Next(keys[earlier].Length + 1)]) > (ulong)earlier);
        }

        Assert.Equal(0UL, marks.GetLastRemovalRevision("c"));
    }

    private void Set(MiniNode node, string key, string? value)
    {
        node.Set(key, value);
        _cluster.Run(TimeSpan.FromMilliseconds(30));
    }

    private void MakeNoise(int keys)
    {
        for (var i = 0; i < keys; i++)
        {
            _cluster.Nodes[0].Set($"noise/{i}", new string('x', 2000));
            Set(_cluster.Nodes[0], $"noise/{i}", null);
        }
    }
}
