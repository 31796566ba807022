using Ocf.Events;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Tests.Groups;

namespace Ocf.Tests;

/// <summary>Commands, changes by administrators and other changes are one topic with three retentions.</summary>
public sealed class AuditTrailTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(9);

    private static readonly string Prefix = StateTopic.PrefixOf(Topics.Audit);

    private readonly MiniCluster _cluster = TestClient.Formed(3);

    [Theory, InlineData("cluster/key"), InlineData("key")]
    public void A_flood_of_changes_pushes_out_no_command(string key)
    {
        Command("standby n1");
        Write(key, times: AuditTrail.MaxRecords + 10);
        Command("unstandby n1");
        var trail = Trail(1);
        Assert.Equal(AuditTrail.MaxRecords + 2, trail.Count);
        Assert.Contains("\"standby n1\"", trail[0].Text);
        Assert.Contains("\"unstandby n1\"", trail[^1].Text);
        Assert.Equal([1, 12, 13], trail.Take(3).Select(each => (int)each.Number));
        var gap = Ask(new ReadEvents(Topics.Audit, 1, [])).Last<EventsTold>();
        Assert.Equal((10UL, 12UL), (gap.Lost, gap.Events[0].Number));
    }

    [Theory]
    [InlineData("cluster/attributes/database/db/copy-1", false)]
    [InlineData("cluster/postgresql/db/archived", false)]
    [InlineData("cluster/postgresql/db/kept-from", false)]
    [InlineData("cluster/attributes/database/db/record", true)]
    [InlineData("cluster/postgresql/db/password", true)]
    [InlineData("cluster/attributes/forever/n0/copy-1", true)]
    [InlineData("app/archived", true)]
    public void The_progress_of_a_database_is_not_audited(string key, bool isAudited)
    {
        Write(key);
        Assert.Equal(isAudited ? 1 : 0, Trail(0).Count);
    }

    [Fact]
    public void The_trail_survives_in_snapshots_and_reaches_a_new_disk()
    {
        Write("cluster/key");
        Command("standby n1");
        Write("key", times: 500);
        var before = Trail(0);
        _cluster.Nodes[2].Restart(hasNewDisk: true);
        _cluster.RunSeconds(10);
        Assert.Equal(before, Trail(2).Take(before.Count));
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll().RunSeconds(10);
        Assert.Equal(before, Trail(1).Take(before.Count));
    }

    [Fact]
    public void A_waiting_reader_gets_a_change_and_its_cursor_follows()
    {
        var reader = Ask(new ReadEvents(Topics.Audit, 0, []));
        Write("key");
        var told = Assert.Single(reader.Last<EventsTold>().Events);
        Assert.Equal(1UL, Use(TopicAct.Open, 0) + Use(TopicAct.Acknowledge, told.Number));
        Write("key");
        Assert.Equal((1UL, 2UL), (Use(TopicAct.Open, null), Trail(0)[^1].Number));

        ulong Use(TopicAct act, ulong? number) =>
            Ask(new UseTopic(Topics.Audit, act, "copy", number, "", Timeout)).Last<StateChanged>().Result.Revision;
    }

    [Fact]
    public void A_client_lists_all_events_of_the_trail_as_entries()
    {
        Write("key");
        Command("standby n1");
        Write("cluster/key");
        var expected = Trail(0).Select(each => (StateTopic.KeyOf(Topics.Audit, each.Number), each.Text, each.Id));
        Assert.Equal(3, expected.Count());
        Assert.Equal(expected, Listed(Prefix, isPrefix: true));
        Assert.Equal(expected.Take(1), Listed(StateTopic.KeyOf(Topics.Audit, 1), isPrefix: false));
        Assert.Equal(expected, Listed("cluster/", isPrefix: true).Where(each => each.Key.Contains("audit#")));
        Assert.Equal(["key"], Listed("", isPrefix: true).Select(each => each.Key));

        IEnumerable<(string Key, string, ulong)> Listed(string key, bool isPrefix) =>
            Ask(new ReadState(key, isPrefix, IsNewest: true, IsWatch: false, 0)).Last<StateTold>().Entries
                .Select(each => (each.Key, each.Value, each.Created));
    }

    [Fact]
    public void A_watch_of_those_entries_sees_each_change_come_and_go()
    {
        Write("key", times: AuditTrail.MaxRecords);
        var watch = Ask(new ReadState(Prefix, IsPrefix: true, IsNewest: true, IsWatch: true, 0));
        var before = watch.Last<StateTold>().Revision;
        Write("other");
        var told = watch.Last<StateTold>();
        Assert.EndsWith("change=set key=\"other\"", Assert.Single(told.Entries).Value);
        Assert.Equal(StateTopic.KeyOf(Topics.Audit, 1), Assert.Single(told.Gone).Key);
        var resumed = Ask(new ReadState(Prefix, IsPrefix: true, IsNewest: true, IsWatch: true, before));
        Assert.Equal(told, resumed.Told[0]);
    }

    private TestClient Ask(ClientRequest request) => new TestClient(_cluster, 0).Ask(request);

    private void Write(string key, int times = 1)
    {
        for (var i = 0; i < times; i++)
            Ask(new ChangeState([], [new(key, "x")], "", Timeout) { Author = new StateAuthor("uid=7", 1234) });
    }

    private void Command(string command)
    {
        _cluster.Nodes[0].Raise(new CommandAudited("uid=0", command, "done", 1234, false));
        _cluster.RunSeconds(1);
    }

    private IReadOnlyList<EventTold> Trail(int node) =>
        _cluster.Nodes[node].Stack?.Of<IEvents>().EventsOf(Topics.Audit) ?? [];
}
