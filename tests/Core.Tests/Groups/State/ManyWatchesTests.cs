using Ocf.Groups;

namespace Ocf.Tests.Groups;

/// <summary>A node that gets a snapshot tells it to all watches, and to no more than a few in one step.</summary>
public sealed class ManyWatchesTests
{
    [Fact]
    public void A_snapshot_is_told_to_many_watches_in_many_steps()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        var away = cluster.Nodes[2];
        var watches = Enumerable.Range(0, 50).Select(_ => away.Watch("key000")).ToList();
        cluster.Isolate(2);
        cluster.RunSeconds(5);
        for (var i = 0; i < 100; i++) cluster.Nodes[0].Set($"key{i:d3}", new string('x', 2000));
        cluster.RunSeconds(5);

        var (told, most) = (away.Answers.Count, 0);
        cluster.AfterStep = _ =>
        {
            if (most == 0 && away.Answers.Count > told) most = away.Answers.Count - told;
        };
        cluster.Heal();
        cluster.RunSeconds(10);
        cluster.Nodes[0].Set("key000", "new");
        cluster.RunSeconds(1);
        Assert.InRange(most, 1, watches.Count / 2);
        Assert.All(watches, watch => Assert.Equal(
            [(true, 0), (true, 2000), (false, 3)],
            away.Told<StateTold>(watch).Select(each => (each.IsWhole, each.Entries.Sum(entry => entry.Value.Length)))));
    }
}
