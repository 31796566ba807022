using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Tests.Groups;

/// <summary>Entries that the cluster removes after a time.</summary>
public sealed class TimeToLiveTests
{
    private MiniCluster _cluster = TestClient.Formed(3);

    [Fact]
    public void A_later_write_replaces_the_time_or_clears_it()
    {
        foreach (var key in (string[])["ka", "kb", "kc"]) Set(key, 4);
        Assert.Equal("ka=x kb=x kc=x", After(3));
        Set("kb", 4);
        _cluster.Nodes[0].Set("kc", "y");
        Assert.Equal(("kb=x kc=y", "kc=y"), (After(3), After(2)));
    }

    [Fact]
    public void Neither_a_new_leader_nor_a_wall_clock_moves_the_end()
    {
        Set("k", 20);
        After(10);
        foreach (var node in _cluster.Nodes) node.DateOffset = 100_000;
        _cluster.Nodes[0].PowerOff();
        Assert.Equal(("k=x", ""), (After(10), After(2)));
    }

    [Fact]
    public void Restarts_do_not_keep_an_entry_for_ever_and_its_records_are_no_changes()
    {
        _cluster = TestClient.Formed(1);
        var revision = Set("k", 200).Last<StateChanged>().Result.Revision;
        for (var i = 0; i < 3; i++)
        {
            var watch = new TestClient(_cluster, 0).Ask(new ReadState("k", false, IsNewest: true, IsWatch: true, 0));
            After(66);
            Assert.Single(watch.Told);
            Assert.Equal(revision, watch.Last<StateTold>().Entries.Single().Changed);
            _cluster.Nodes[0].Crash();
            _cluster.BootAll();
        }

        Assert.Equal("", After(30));
    }

    [Fact]
    public void Many_entries_end_together()
    {
        var client = new TestClient(_cluster, 1);
        for (var i = 0; i < 300; i++) client.Begin(Change($"k{i}", 1));
        Assert.Equal((300, ""), (After(1).Split(' ').Length, After(1)));
    }

    [Theory]
    [InlineData("k", 0)]
    [InlineData("k", 366 * 86_400)]
    [InlineData("local/k", 1)]
    [InlineData("cluster/k", 1)]
    public void What_cannot_be_obeyed_is_refused(string key, int seconds) =>
        Assert.Equal(RefusalReason.Invalid, Set(key, seconds).Refusal);

    [Fact]
    public void A_cluster_with_an_earlier_release_refuses_it()
    {
        _cluster = new MiniCluster(_cluster.Configuration);
        foreach (var node in _cluster.Nodes.Skip(1)) node.Speaks = new LevelRange(1, 3);
        _cluster.BootAll().RunSeconds(5);
        Assert.EndsWith("upgrade all nodes", Set("k", 1).Last<ProgramRefused>().Why);
    }

    private static ChangeStateFor Change(string key, int seconds) =>
        new([], [new StateWrite(key, "x")], TimeSpan.FromSeconds(seconds), "", TimeSpan.FromSeconds(9));

    private TestClient Set(string key, int seconds) => new TestClient(_cluster, 0).Ask(Change(key, seconds));

    private string After(int seconds)
    {
        _cluster.RunSeconds(seconds);
        return _cluster.Nodes[^1].Read("k");
    }
}
