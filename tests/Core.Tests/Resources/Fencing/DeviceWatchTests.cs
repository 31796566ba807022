using Ocf.Configuration;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Resources;

/// <summary>Fence devices are asked before they are needed.</summary>
public sealed class DeviceWatchTests
{
    [Fact]
    public void Every_member_asks_the_device_when_it_joins_and_then_they_take_turns()
    {
        var cluster = new MiniCluster(3);
        var checks = new int[3];
        foreach (var node in cluster.Nodes)
            node.Switch = call =>
            {
                if (call.Action == PowerAction.Check) checks[node.Id.Index]++;
                return PowerOutcome.On;
            };
        cluster.BootAll().RunSeconds(30);
        // One check has a question for each of the two other members.
        Assert.Equal([2, 2, 2], checks);
        cluster.RunSeconds(3 * 60);
        Assert.Equal([4, 4, 4], checks);
        Assert.All(cluster.Nodes, node => Assert.NotNull(Assert.Single(HealthOf(node)).AnsweredAt));
    }

    [Fact]
    public void All_members_know_which_one_cannot_use_a_device()
    {
        var cluster = new MiniCluster(3);
        foreach (var node in cluster.Nodes)
            node.Switch = _ => node.Id.Index == 1 ? PowerOutcome.Failed : PowerOutcome.On;
        cluster.BootAll().RunSeconds(30);
        Assert.All(cluster.Nodes, node => Assert.Equal("n1: Failed", Assert.Single(HealthOf(node)).Problem));
        Assert.Contains("cannot rely on the fence device switch", Assert.Single(WatchOf(cluster.Nodes[1]).Warnings));
        Assert.Empty(WatchOf(cluster.Nodes[0]).Warnings);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void A_member_whose_check_of_the_device_failed_is_asked_last(int doubter, int other)
    {
        var cluster = new MiniCluster(TestResources.Cluster(3, 1));
        var asked = new List<int>();
        foreach (var node in cluster.Nodes)
            node.Switch = call =>
            {
                if (call.Action == PowerAction.Off) asked.Add(node.Id.Index);
                var works = call.Action == PowerAction.Check && node.Id.Index != doubter;
                return works ? PowerOutcome.On : PowerOutcome.Failed;
            };
        cluster.BootAll().RunSeconds(30);
        cluster.Nodes[2].PowerOff();
        cluster.RunSeconds(10);
        Assert.Equal([other, doubter, other], asked.Take(3));
    }

    [Fact]
    public void A_device_that_calls_a_member_off_is_found_before_it_cuts_the_wrong_node()
    {
        var cluster = new MiniCluster(2);
        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.Off;
        cluster.BootAll().RunSeconds(30);
        Assert.Contains("may fence another node instead", Assert.Single(HealthOf(cluster.Nodes[0])).Problem);
    }

    [Fact]
    public void A_device_that_a_new_configuration_has_mended_is_published_as_answering()
    {
        var cluster = TestClient.Formed(2);
        var node = cluster.Nodes[0];
        var client = new TestClient(cluster, 0);
        client.Ask(new UseTopic(Topics.Nodes, TopicAct.Open, "", null, "", TimeSpan.FromSeconds(9)));
        node.Switch = _ => PowerOutcome.Failed;
        client.Ask(new TestDevices(""));
        cluster.RunSeconds(1);
        node.Switch = _ => PowerOutcome.On;
        for (var i = 0; i < 2; i++) node.Raise(new Reconfigured(cluster.Configuration, 0));
        client.Ask(new TestDevices("")).Ask(new TestDevices(""));
        cluster.RunSeconds(1);
        var events = node.Stack?.Of<IEvents>().EventsOf(Topics.Nodes) ?? [];
        Assert.Equal(["fails", "answers"], events.Select(each => each.Text.Split("state=")[1]));
    }

    [Fact]
    public void A_test_is_answered_for_each_device()
    {
        var cluster = new MiniCluster(2).BootAll();
        cluster.RunSeconds(3);
        cluster.Nodes[0].Raise(new TestDevices("") { Call = new ClientCall(1, 1) });
        cluster.Nodes[0].Raise(new TestDevices("none") { Call = new ClientCall(1, 2) });
        cluster.RunSeconds(1);
        var answers = cluster.Nodes[0].Answers.ToDictionary(each => each.Call.Number, each => each.Answer);
        Assert.Equal(new DeviceTested("switch", "n1", "", ["n1", "n0"]), answers[1]);
        Assert.Equal(new DeviceTested("none", "", "there is no such fence device"), answers[2]);
    }

    /// <summary>With nine nodes one check covers only half of the plugs.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(9)]
    public void A_wrong_plug_is_found_by_the_first_checks_and_stays_known_until_it_is_corrected(int nodes)
    {
        var cluster = new MiniCluster(nodes);
        foreach (var node in cluster.Nodes)
            node.Switch = call => call.Target.Index == 2 ? PowerOutcome.Failed : PowerOutcome.On;
        cluster.BootAll().RunSeconds(30);
        for (var minute = 0; minute <= 2 * nodes; minute++)
        {
            Assert.Contains("n1: for n2: Failed", Assert.Single(HealthOf(cluster.Nodes[0])).Problem);
            cluster.RunSeconds(60);
        }

        foreach (var node in cluster.Nodes) node.Switch = _ => PowerOutcome.On;
        cluster.RunSeconds(60 * nodes);
        Assert.Equal("", Assert.Single(HealthOf(cluster.Nodes[0])).Problem);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void A_test_covers_every_plug_and_has_a_peer_ask_for_the_own_one(int wrong)
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        foreach (var node in cluster.Nodes)
            node.Switch = call => call.Target.Index == wrong || call.Target == node.Id
                ? PowerOutcome.Failed
                : PowerOutcome.On;
        cluster.Nodes[0].Raise(new TestDevices("") { Call = new ClientCall(1, 1) });
        cluster.RunSeconds(1);
        Assert.Equal(
            new DeviceTested("switch", "n1", $"for n{wrong}: Failed", ["n1", "n2", "n0"]),
            Assert.Single(cluster.Nodes[0].Answers).Answer);
    }

    [Fact]
    public void A_test_is_answered_if_the_peer_that_checks_the_own_plug_is_lost()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        cluster.Nodes[1].PowerOff();
        cluster.Nodes[0].Raise(new TestDevices("") { Call = new ClientCall(1, 1) });
        cluster.RunSeconds(20);
        var answer = Assert.IsType<DeviceTested>(Assert.Single(cluster.Nodes[0].Answers).Answer);
        Assert.Contains("repeat the test", answer.Problem);
    }

    [Fact]
    public void A_test_in_a_cluster_without_devices_says_that_there_are_none()
    {
        var cluster = new MiniCluster(TestConfiguration.Of(2, new QuorumOptions()) with { Fencing = [] }).BootAll();
        cluster.RunSeconds(3);
        cluster.Nodes[0].Raise(new TestDevices("") { Call = new ClientCall(1, 1) });
        cluster.RunSeconds(1);
        Assert.Equal(
            new DeviceTested("", "", "the cluster has no fence device to ask"),
            Assert.Single(cluster.Nodes[0].Answers).Answer);
    }

    private static DeviceWatch WatchOf(MiniNode node) =>
        node.Stack?.Of<DeviceWatch>() ?? throw new InvalidOperationException();

    private static IReadOnlyList<DeviceHealth> HealthOf(MiniNode node) => WatchOf(node).Health;
}
