using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

public sealed class FencerTests
{
    private static readonly NodeId Lost = new(2);

    [Fact]
    public void A_lost_node_is_off_only_after_the_switch_confirms_it()
    {
        var cluster = Split();
        Want(cluster, NodeSet.Of(Lost));
        Assert.True(cluster.Nodes[0].Stack?.Fencer.KnownOff.IsEmpty);
        cluster.RunSeconds(1);
        Assert.False(cluster.Nodes[2].IsOn);
        Assert.Equal(NodeSet.Of(Lost), cluster.Nodes[0].Stack?.Fencer.KnownOff);
        Assert.Equal(NodeSet.Of(Lost), cluster.Nodes[1].Stack?.Fencer.KnownOff); // Every member knows.
    }

    [Theory]
    [InlineData(PowerOutcome.Failed)]
    [InlineData(PowerOutcome.Unknown)]
    [InlineData(PowerOutcome.On)]
    public void Anything_but_off_is_tried_again_and_never_taken_for_off(PowerOutcome outcome)
    {
        var cluster = Split();
        foreach (var node in cluster.Nodes) node.Switch = _ => outcome;
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(30);
        var fencer = cluster.Nodes[0].Stack?.Fencer;
        Assert.NotNull(fencer);
        Assert.True(fencer.KnownOff.IsEmpty);
        var history = cluster.Nodes[0].Stack?.Fencings ?? [];
        Assert.InRange(history.Count, 3, 12);
        Assert.Contains(history, entry => entry.Executor == "n1"); // Another member had its turn.
        foreach (var node in cluster.Nodes) node.Switch = null;
        cluster.RunSeconds(31);
        Assert.Equal(NodeSet.Of(Lost), fencer.KnownOff);
    }

    [Fact]
    public void A_switch_that_says_off_but_shows_power_is_not_believed()
    {
        var cluster = Split();
        cluster.Nodes[0].Switch = call => call.Action == PowerAction.Off ? PowerOutcome.Off : PowerOutcome.On;
        Want(cluster, NodeSet.Of(Lost));
        cluster.Run(TimeSpan.FromMilliseconds(400));
        Assert.True(cluster.Nodes[0].Stack?.Fencer.KnownOff.IsEmpty);
    }

    [Fact]
    public void Off_is_remembered_through_a_crash_of_every_node()
    {
        var cluster = Split();
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(1);
        cluster.Nodes[0].Crash();
        cluster.Nodes[1].Crash();
        cluster.RunSeconds(1);
        cluster.Nodes[0].Boot();
        cluster.Nodes[1].Boot();
        cluster.RunSeconds(3);
        Assert.Equal(NodeSet.Of(Lost), cluster.Nodes[0].Stack?.Fencer.KnownOff);
        Assert.NotEmpty(cluster.Nodes[1].Stack?.Fencings ?? []);
    }

    [Fact]
    public void Off_is_out_of_date_once_the_node_was_a_member_again()
    {
        var cluster = Split();
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(1);
        Want(cluster, NodeSet.Empty);
        cluster.Heal();
        cluster.Nodes[2].Boot();
        cluster.RunSeconds(3);
        Assert.Equal(3, cluster.Nodes[0].View?.Nodes.Count);
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        Assert.True(cluster.Nodes[0].Stack?.Fencer.KnownOff.IsEmpty);
    }

    [Fact]
    public void A_request_withdrawn_during_the_delay_fences_no_node()
    {
        var cluster = Split(delay: TimeSpan.FromSeconds(2));
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(1);
        Want(cluster, NodeSet.Empty);
        cluster.RunSeconds(5);
        Assert.True(cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void Another_member_fences_the_coordinator_and_all_learn_it()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        Want(cluster, NodeSet.Of(new NodeId(0))); // It could not stop a resource.
        cluster.RunSeconds(3);
        Assert.False(cluster.Nodes[0].IsOn);
        Assert.All(cluster.Nodes[1..], node => Assert.Equal(NodeSet.Of(new NodeId(0)), node.Stack?.Fencer.KnownOff));
        Assert.Contains(cluster.Nodes[2].Stack?.Fencings ?? [], entry => entry.Executor == "n1");
    }

    [Fact]
    public void A_fenced_member_is_not_fenced_again_before_its_silence_is_noticed()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(3);
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(3);
        Assert.Single(cluster.Nodes[0].Stack?.Fencings ?? []);
    }

    [Fact]
    public void A_partition_without_quorum_does_not_fence()
    {
        var cluster = Split();
        cluster.Nodes[2].Raise(new FenceWanted(NodeSet.FirstNodes(2), "test"));
        cluster.RunSeconds(10);
        Assert.True(cluster.Nodes[0].IsOn && cluster.Nodes[1].IsOn);
    }

    [Fact]
    public void The_coordinator_crashed_at_any_step_of_fencing_never_makes_a_living_node_count_as_off()
    {
        for (var after = 0; after < 40; after++)
        {
            var cluster = Split();
            var steps = cluster.Nodes[0].Steps;
            var stop = after;
            cluster.AfterStep = node =>
            {
                if (node.Id.Index == 0 && node.Steps >= steps + stop) node.Crash();
                foreach (var any in cluster.Nodes)
                    if (any.IsOn && any.Stack?.Fencer.KnownOff.Contains(Lost) == true)
                        Assert.False(cluster.Nodes[2].IsOn);
            };
            Want(cluster, NodeSet.Of(Lost));
            cluster.RunSeconds(2);
            cluster.AfterStep = null;
            if (!cluster.Nodes[0].IsOn) cluster.Nodes[0].Boot();
            cluster.RunSeconds(3);
            Want(cluster, NodeSet.Of(Lost));
            cluster.RunSeconds(3);
            Assert.False(cluster.Nodes[2].IsOn);
        }
    }

    /// <summary>Else a node stays lost whose only sound device is reached by the other member alone.</summary>
    [Fact]
    public void In_time_every_member_tries_every_device()
    {
        var usual = TestConfiguration.Of(3, new QuorumOptions());
        var second = usual.Fencing[0] with { Index = 1, Id = "second" };
        var cluster = Split(usual with { Fencing = [usual.Fencing[0], second] });
        var tried = new HashSet<(NodeId, int)>();
        foreach (var node in cluster.Nodes)
            node.Switch = call =>
            {
                if (call.Action == PowerAction.Off) tried.Add((node.Id, call.Device.Index));
                return PowerOutcome.Failed;
            };
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(10);
        Assert.Equal(4, tried.Count);
    }

    /// <summary>Of two power supplies both are cut before either is asked for the state.</summary>
    [Fact]
    public void All_devices_of_a_level_cut_the_node_before_any_is_asked_for_its_state()
    {
        var cluster = Split(TwoSupplies());
        var calls = new List<(int, PowerAction)>();
        cluster.Nodes[0].Switch = call =>
        {
            calls.Add((call.Device.Index, call.Action));
            return PowerOutcome.Off;
        };
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(1);
        Assert.Equal(
            [(0, PowerAction.Off), (1, PowerAction.Off), (0, PowerAction.Status), (1, PowerAction.Status)], calls);
        Assert.Equal(NodeSet.Of(Lost), cluster.Nodes[1].Stack?.Fencer.KnownOff);
    }

    [Fact]
    public void One_power_supply_of_two_that_is_still_on_keeps_the_node_from_counting_as_off()
    {
        var cluster = Split(TwoSupplies());
        foreach (var node in cluster.Nodes)
            node.Switch = call => call.Device.Index == 0 ? PowerOutcome.Off : PowerOutcome.Failed;
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(10);
        var fencer = cluster.Nodes[0].Stack?.Fencer;
        Assert.NotNull(fencer);
        Assert.True(fencer.KnownOff.IsEmpty);
        var history = cluster.Nodes[0].Stack?.Fencings ?? [];
        Assert.All(history, entry => Assert.Equal("switch+second", entry.Device));
        Assert.Contains(history, entry => entry.Text.StartsWith("second: "));
    }

    [Theory]
    [InlineData(PowerOutcome.Failed, "Off Off Status Status On On")]
    [InlineData(PowerOutcome.On, "Off Off Status Status")]
    public void A_reboot_counts_by_its_off_half_and_gives_no_power_before(PowerOutcome fault, string expected)
    {
        var usual = TwoSupplies();
        FencingDevice[] devices = [.. usual.Fencing.Select(device => device with { Reboots = true })];
        var cluster = Split(usual with { Fencing = devices, Topology = [new FencingLevel(Lost, devices)] });
        var faulty = fault == PowerOutcome.On ? PowerAction.Status : PowerAction.On;
        var calls = new List<PowerAction>();
        cluster.Nodes[0].Switch = call =>
        {
            calls.Add(call.Action);
            return call.Action == faulty ? fault : PowerOutcome.Off;
        };
        cluster.Nodes[1].Switch = _ => PowerOutcome.Failed;
        Want(cluster, NodeSet.Of(Lost));
        cluster.RunSeconds(1);
        Assert.Equal(expected, string.Join(' ', calls));
        Assert.Equal(faulty == PowerAction.On, cluster.Nodes[1].Stack?.Fencer.KnownOff.Contains(Lost));
    }

    private static ClusterConfiguration TwoSupplies()
    {
        var usual = TestConfiguration.Of(3, new QuorumOptions());
        var second = usual.Fencing[0] with { Index = 1, Id = "second" };
        return usual with
        {
            Fencing = [usual.Fencing[0], second],
            Topology = [new FencingLevel(Lost, [usual.Fencing[0], second])],
        };
    }

    private static void Want(MiniCluster cluster, NodeSet targets)
    {
        var coordinator = cluster.Nodes.First(node => node.IsQuorate && node.View?.Coordinator == node.Id);
        coordinator.Raise(new FenceWanted(targets, "test"));
    }

    private static MiniCluster Split(TimeSpan delay = default) =>
        Split(TestConfiguration.Of(3, new QuorumOptions(), delay));

    private static MiniCluster Split(ClusterConfiguration configuration)
    {
        var cluster = new MiniCluster(configuration).BootAll();
        cluster.RunSeconds(3);
        cluster.Isolate(2);
        cluster.RunSeconds(3);
        Assert.Equal(2, cluster.Nodes[0].View?.Nodes.Count);
        return cluster;
    }
}
