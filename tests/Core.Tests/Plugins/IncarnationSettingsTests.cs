using Ocf.Configuration;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>Which changes of the configuration start the nodes again.</summary>
public sealed class IncarnationSettingsTests
{
    private static readonly ClusterConfiguration Plain = TestResources.Cluster(3, 1);

    [Fact]
    public void Resources_switches_timeouts_addresses_and_votes_change_within_an_incarnation() =>
        Assert.Empty(LifeSettings.Between(Plain, TestResources.Cluster(3, 2, 1) with
        {
            Nodes = [.. Plain.Nodes.Select(node => node with { Votes = 2, Address = "10.0.0.1" })],
            Quorum = new QuorumOptions(WaitForAll: true),
            Timing = Plain.Timing with { Token = TimeSpan.FromSeconds(3) },
            Properties = Plain.Properties with { NoQuorumPolicy = NoQuorumPolicy.Freeze },
            Fencing = [Plain.Fencing[0] with { Id = "other" }],
        }));

    [Fact]
    public void Fencing_and_nodes_need_a_restart_only_beside_an_earlier_release()
    {
        var four = TestResources.Cluster(4, 1);
        var pair = TestResources.Cluster(2, 1) with { Quorum = new QuorumOptions(true, true) };
        AssertLive(Plain, Plain with { Properties = Plain.Properties with { FencingEnabled = false } });
        AssertLive(TestResources.Cluster(1, 1), pair);
        AssertLive(pair, Plain);
        AssertLive(Plain, four with { Nodes = [.. Plain.Nodes, new("edge", 0) { IsRemote = true }] });
        AssertLive(WithWatchdog(Plain), WithWatchdog(four));

        static void AssertLive(ClusterConfiguration one, ClusterConfiguration other)
        {
            Assert.Empty(LifeSettings.Between(one, other).Concat(LifeSettings.Between(other, one)));
            Assert.NotEmpty(LifeSettings.FindRestartSettings(one, other, 2));
        }

        static ClusterConfiguration WithWatchdog(ClusterConfiguration cluster) =>
            cluster with { Fencing = [cluster.Fencing[0] with { Agent = FencingDevice.WatchdogAgent }] };
    }

    [Fact]
    public void A_new_node_needs_another_incarnation_where_it_cannot_be_taken_up()
    {
        var four = TestResources.Cluster(4, 1);
        var plugIn = NodeQuorum.Majority with { Name = "other" };
        AssertKept(TestResources.Cluster(2, 1), four);
        AssertKept(Plain with { Components = [plugIn] }, four with { Components = [plugIn] });
        AssertKept(four, four with { Nodes = [.. Plain.Nodes, new("heir")] });

        static void AssertKept(ClusterConfiguration now, ClusterConfiguration next) =>
            Assert.Contains($"nodes.{next.Nodes[^1].Name}.number", LifeSettings.Between(now, next));
    }

    [Theory]
    [InlineData(FencingDevice.WatchdogAgent, FencingScope.Power)]
    [InlineData("fence_scsi", FencingScope.Storage)]
    public void A_device_that_a_node_itself_depends_on_is_kept_for_incarnation(string agent, FencingScope cuts)
    {
        var device = Plain.Fencing[0] with { Id = "own", Agent = agent, Cuts = cuts };
        var now = Plain with { Fencing = [device] };
        var next = Plain with { Fencing = [device with { Timeout = TimeSpan.FromSeconds(7) }] };
        Assert.Equal(["fencing.own.timeout"], LifeSettings.Between(now, next));
        Assert.Empty(LifeSettings.Between(now, TestResources.Cluster(3, 1, 1) with { Fencing = [device] }));
    }

    [Fact]
    public void A_plug_in_that_does_not_hear_of_changes_keeps_every_setting()
    {
        var deaf = NodeQuorum.Majority with { Name = "deaf", Hears = [typeof(ViewInstalled), typeof(NodesKnownOff)] };
        var now = Plain with { Components = [deaf] };
        var next = now with { Timing = now.Timing with { Token = TimeSpan.FromSeconds(3) } };
        Assert.Equal(["timing.token"], LifeSettings.Between(now, next));
    }
}
