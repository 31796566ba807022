using System.Net;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>The components that the simulator runs, on real sockets, threads, clocks and files.</summary>
public sealed class LoopbackClusterTests
{
    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    public async Task Three_nodes_agree_on_a_view_and_on_the_next_ones(string address)
    {
        if (address == "::1") TestMachine.Require(Need.Ipv6);
        using var cluster = new LoopbackCluster(3, IPAddress.Parse(address));
        cluster.StartAll();
        var first = await cluster.AgreeOnAsync(0, 1, 2);
        cluster.Crash(1);
        var second = await cluster.AgreeOnAsync(0, 2);
        Assert.True(second.Id.CompareTo(first.Id) > 0);
        cluster.Start(1);
        var third = await cluster.AgreeOnAsync(0, 1, 2);
        Assert.True(third.Id.CompareTo(second.Id) > 0);
        Assert.True(third.IncarnationOf(new NodeId(1)) > first.IncarnationOf(new NodeId(1)));
    }

    [Fact]
    public async Task A_component_from_an_assembly_runs_on_real_nodes()
    {
        using var plugins = new SamplePlugins();
        var unanimous = new PluginUniverse(plugins.Folder, []).Load("quorum", "unanimous").Kind;
        using var cluster = new LoopbackCluster(3, IPAddress.Loopback);
        for (var i = 0; i < 3; i++) cluster.Start(i, change: usual => usual with { Components = [unanimous] });
        await cluster.AgreeOnAsync(0, 1, 2);
        Assert.True(await cluster[0].AskAsync(stack => stack.Of<IQuorum>().IsQuorate));
        cluster.Crash(1);
        await cluster.AgreeOnAsync(0, 2);
        Assert.False(await cluster[0].AskAsync(stack => stack.Of<IQuorum>().IsQuorate));
    }

    [Fact]
    public async Task Nodes_with_different_configurations_say_where_they_differ()
    {
        using var cluster = new LoopbackCluster(2, IPAddress.Loopback);
        cluster.Start(0);
        cluster.Start(1, change: usual => usual with { Properties = usual.Properties with { FencingEnabled = true } });
        await cluster.ReceiveAsync(0, "n1 runs another configuration, so the two do not work together: "
            + "properties.fencing-enabled: false here, true at n1");
        await cluster.ReceiveAsync(1, "properties.fencing-enabled: true here, false at n0");
    }

    [Fact]
    public async Task Nodes_with_different_keys_say_so()
    {
        using var cluster = new LoopbackCluster(2, IPAddress.Loopback);
        cluster.Start(0);
        cluster.Start(1, key: 4);
        await cluster.ReceiveAsync(0, "in the name of n1: not made with the key of this node");
        await cluster.ReceiveAsync(1, "in the name of n0: not made with the key of this node");
    }

    [Fact]
    public async Task A_node_that_lost_its_store_is_taken_for_a_newer_incarnation_not_an_older_one()
    {
        using var cluster = new LoopbackCluster(3, IPAddress.Loopback);
        cluster.StartAll();
        var first = await cluster.AgreeOnAsync(0, 1, 2);
        cluster.Crash(1);
        await cluster.AgreeOnAsync(0, 2);
        cluster.LoseStore(1);
        cluster.Start(1);
        var third = await cluster.AgreeOnAsync(0, 1, 2);
        Assert.True(third.IncarnationOf(new NodeId(1)) > first.IncarnationOf(new NodeId(1)));
    }
}
