using Ocf.Configuration;
using Ocf.Events;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Tests.Groups;
using Ocf.Tests.Resources;

namespace Ocf.Tests;

/// <summary>The topics to which the cluster publishes. Each line is held against its schema.</summary>
public sealed class ClusterTopicTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(9);

    private MiniCluster _cluster = TestClient.Formed(3);

    [Fact]
    public void The_components_publish_their_changes()
    {
        foreach (var topic in ClusterTopic.All) Ask(new UseTopic(topic.Name, TopicAct.Open, "", null, "", Timeout));
        Ask(new JoinGroup("g", "", IsMember: true), node: 2);
        Ask(new HoldEntry("elections/e", "me \"too\"", IsExclusive: true), node: 2);
        Ask(new JoinVoting("v", "", 1)).Ask(new ProposeVote(1, new Ocf.Groups.Proposal("", null, "v2")));
        Ask(new JoinBarrier("b", BarrierParties.Count, 2, [], PartyLoss.Break));
        Ask(new BeginTransaction(Timeout, "t"));
        Ask(new PutInQueue("q", "text", 0, "", Timeout));
        _cluster.Nodes[0].Set(new AttributeName("forever", "n0", "rack").Key, "7");
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(10);
        Assert.Equal(["group=\"g\" members=1", "group=\"g\" members=0"], LinesOf(Topics.Groups));
        Assert.Equal(
            ["change=set key=\"elections/e\" value=\"me 'too'\"", "change=removed key=\"elections/e\""],
            LinesOf("cluster/elections"));
        Assert.Equal("change=set key=\"votes/v\" value=\"v2\"", LinesOf("cluster/votes")[^1]);
        Assert.Equal(["change=set key=\"queues/q\" value=\"1\""], LinesOf("cluster/queues"));
        Assert.EndsWith("/n0/rack\" value=\"7\"", LinesOf("cluster/attributes")[0]);
        string[] others = ["cluster/barriers", "cluster/transactions", Topics.Membership, Topics.Fencing];
        Assert.All(others, topic => Assert.NotEmpty(LinesOf(topic)));
    }

    [Fact]
    public void A_node_that_was_cut_off_is_published_as_dead_and_tells_of_its_lost_quorum()
    {
        _cluster = new MiniCluster(3).BootAll(); // It fences no node.
        _cluster.RunSeconds(5);
        foreach (var topic in (string[])[Topics.Liveness, Topics.Quorum])
            Ask(new UseTopic(topic, TopicAct.Open, "", null, "", Timeout));
        _cluster.Isolate(2);
        _cluster.RunSeconds(5);
        Assert.Equal(["node=n2 condition=suspect", "node=n2 condition=dead"], LinesOf(Topics.Liveness));
        _cluster.Heal();
        _cluster.RunSeconds(10);
        Assert.Equal("node=n2 condition=alive", LinesOf(Topics.Liveness)[^1]);
        Assert.StartsWith("node=n2 lost=", Assert.Single(LinesOf(Topics.Quorum)));
    }

    [Fact]
    public void A_deadlock_is_published()
    {
        Ask(new UseTopic(Topics.Locks, TopicAct.Open, "", null, "", Timeout));
        foreach (var (name, owner) in ((string, string)[])[("x", "a"), ("y", "b"), ("y", "a"), ("x", "b")])
            Ask(new TakeLock(name, LockMode.Exclusive, TimeSpan.FromMinutes(1), "", owner));
        _cluster.RunSeconds(5);
        Assert.Single(LinesOf(Topics.Locks), line => line.Contains("deadlock="));
    }

    [Fact]
    public void Lockspaces_and_recoveries_are_published()
    {
        Ask(new UseTopic(Topics.Locks, TopicAct.Open, "", null, "", Timeout));
        Ask(new OpenLockspace("none", null, false, false, ""), node: 1);
        var user = Ask(new OpenLockspace("files", new(32, false, false, []), false, false, ""), node: 1);
        _cluster.Nodes[2].Crash();
        _cluster.RunSeconds(10);
        user.Ask(new TakeLock("x", LockMode.Exclusive, Timeout, "", "")).End(hasDied: true);
        Assert.Equal(
            ["node=n1 lockspace=\"files\" change=opened", "node=n1 lockspace=\"files\" change=closed"],
            LinesOf(Topics.Locks).Where(line => line.Contains("lockspace=")));
        Assert.Contains(LinesOf(Topics.Locks), line => line.Contains($"recovered={_cluster.Nodes[0].View?.Id} "));
    }

    [Fact]
    public void Each_node_publishes_what_its_components_find()
    {
        Ask(new UseTopic(Topics.Nodes, TopicAct.Open, "", null, "", Timeout));
        Ask(new JoinGroup("g", "", true, new GroupRules(false, false, GroupQuorumRule.Majority)), node: 1);
        var (self, other, device) = (new NodeId(1), new NodeId(0), _cluster.Configuration.Fencing[0].Id);
        Event[] found =
        [
            new DeviceDoubted(0, NodeSet.Of(self), self), new DeviceDoubted(0, NodeSet.Of(self) + other, other),
            new ConfigurationDiffers(other, IsKeptOut: true, ""), new LeaseChanged(false),
            new StorageChanged(StorageAccess.Open, []),
        ];
        foreach (var happened in found) _cluster.Nodes[1].Raise(happened);
        _cluster.RunSeconds(1);
        Assert.Equal(
            [
                "group name=\"g\" state=inquorate", $"device name=\"{device}\" state=fails",
                "peer name=\"n0\" state=kept-out", "lease name=\"\" state=none", "storage name=\"\" state=open",
            ],
            LinesOf(Topics.Nodes).Where(line => line.StartsWith("node=n1")).Select(line => line.Split("part=")[1]));
    }

    /// <summary>The node that runs the resource leaves, and another node takes the resource over.</summary>
    [Fact]
    public void Each_node_publishes_the_states_of_its_resources_and_that_it_leaves()
    {
        var resources = ResourceCluster.Up(TestResources.Cluster(3, 1));
        _cluster = resources.World;
        Assert.Empty(_cluster.Nodes.SelectMany(node => node.Raised).OfType<StateEntered>());
        Ask(new UseTopic(Topics.Nodes, TopicAct.Open, "", null, "", Timeout));
        resources.Command(1, OperatorAction.Leave, 0);
        _cluster.RunSeconds(10);
        var told = Ask(new ReadEvents(Topics.Nodes, 0, []), node: 1).Last<EventsTold>();
        Assert.Equal(
            [
                "node=n0 part=daemon name=\"\" state=leaving", Line(0, "stopping"), Line(0, "stopped"),
                Line(1, "starting"), Line(1, "started"),
            ],
            told.Events.Select(each => each.Text));

        static string Line(int node, string state) => $"node=n{node} part=resource name=\"r0\" state={state}";
    }

    /// <summary>More lines than a node takes commands.</summary>
    [Fact]
    public void A_burst_of_news_leaves_room_for_clients_and_keeps_its_last_line()
    {
        Ask(new UseTopic(Topics.Nodes, TopicAct.Open, "", null, "", Timeout));
        for (var i = 0; i < 1100; i++) _cluster.Nodes[0].Raise(new StateEntered($"r{i}", ResourceState.Stopped));
        var opened = Ask(new UseTopic("mine", TopicAct.Open, "", null, "", Timeout)).Last<StateChanged>();
        Assert.Equal(StateOutcome.Done, opened.Result.Outcome);
        _cluster.RunSeconds(2);
        var told = Ask(new ReadEvents(Topics.Nodes, 1099, [])).Last<EventsTold>();
        Assert.EndsWith("name=\"r1099\" state=stopped", told.Events[^1].Text);
    }

    [Fact]
    public void A_view_names_its_remote_nodes()
    {
        var usual = TestConfiguration.Of(4, new QuorumOptions());
        NodeConfiguration[] nodes = [.. usual.Nodes.Take(3), usual.Nodes[3] with { IsRemote = true, Votes = 0 }];
        _cluster = new MiniCluster(new ClusterConfiguration(
            usual.Name, nodes, usual.Quorum, usual.Timing, usual.Properties, usual.Fencing, [])).BootAll();
        _cluster.RunSeconds(10);
        Ask(new UseTopic(Topics.Membership, TopicAct.Open, "", null, "", Timeout));
        _cluster.Nodes[3].Crash();
        _cluster.RunSeconds(10);
        Assert.Equal([true, false], LinesOf(Topics.Membership).Select(line => line.EndsWith(" remotes=n3")));
    }

    /// <summary>A repetition and a refused change leave no trace, and no user can erase one.</summary>
    [Fact]
    public void Each_change_is_in_the_audit_trail_with_its_user_node_and_time()
    {
        var change = Change("a") with { Once = "once" };
        var revision = Ask(change, node: 1).Last<StateChanged>().Result.Revision;
        Ask(change);
        Ask(Change("b") with { Conditions = [new("a", 0)] });
        Ask(new UseTopic(Topics.Audit, TopicAct.Remove, "", 1, "", Timeout));
        Ask(Change(StateTopic.KeyOf(Topics.Audit, 1)));
        foreach (var node in _cluster.Nodes) node.Crash();
        _cluster.BootAll().RunSeconds(10);
        var read = new ReadEvents(Topics.Audit, 0, []);
        var line = $"revision={revision} change=set key=\"a\"";
        Assert.Equal(
            [new EventTold(1, line, "state", 3, "uid=7", "n1", 1234, revision)], Ask(read).Last<EventsTold>().Events);
        Assert.Equal((ClientAccess.Administer, "a=x"), (read.Needs, _cluster.Nodes[0].Read()));
    }

    [Fact]
    public void A_flood_of_changes_does_not_push_that_of_an_administrator_out()
    {
        _cluster = TestClient.Formed(1);
        Ask(Change("cluster/secret"));
        for (var i = 0; i <= AuditTrail.MaxRecords; i++) Ask(Change("a"));
        Assert.EndsWith("key=\"cluster/secret\"", Assert.Single(LinesOf(Topics.Audit)));
    }

    /// <summary>Beyond half of the state each event must make room for itself.</summary>
    [Fact]
    public void A_long_event_does_not_take_its_room_from_that_of_an_administrator()
    {
        _cluster = TestClient.Formed(1);
        Ask(Change("cluster/secret"));
        var large = new string('x', StateLimits.Value);
        for (var i = 0; i <= StateLimits.Total / 2 / large.Length; i++)
            Ask(Change("") with { Writes = [new($"large{i}", large)] });
        Ask(Change("") with { Writes = [.. Enumerable.Range(0, 24).Select(i => new StateWrite($"{i:D250}", "x"))] });
        Assert.EndsWith("key=\"cluster/secret\"", LinesOf(Topics.Audit)[0]);
    }

    /// <summary>A change is made before its event, so the event must not be refused for want of room.</summary>
    [Fact]
    public void A_change_of_a_full_state_is_in_the_audit_trail()
    {
        _cluster = TestClient.Formed(1);
        Ask(Change("cluster/secret")).Ask(Change("a") with { Author = null });
        _cluster.Fill();
        Assert.Equal(StateOutcome.Full, Ask(Change(new string('b', 20))).Last<StateChanged>().Result.Outcome);
        Ask(Change("") with { Writes = [new("a", null)] });
        Assert.Equal(
            ["change=set key=\"cluster/secret\"", "change=removed key=\"a\""],
            LinesOf(Topics.Audit).Select(line => line[(line.IndexOf(' ') + 1)..]));
    }

    private static ChangeState Change(string key) =>
        new([], [new(key, "x")], "", Timeout) { Author = new StateAuthor("uid=7", 1234) };

    private TestClient Ask(ClientRequest request, int node = 0) => new TestClient(_cluster, node).Ask(request);

    /// <summary>Up to the first gap.</summary>
    private string[] LinesOf(string topic)
    {
        var told = Ask(new ReadEvents(topic, 0, [])).Last<EventsTold>();
        string[] lines = [.. told.Events.SelectMany(each => each.Text.Split('\n'))];
        Assert.All(lines, line => Assert.Matches($"^{ClusterTopic.Find(topic)?.Schema}$", line));
        return lines;
    }
}
