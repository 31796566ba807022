using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Text;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>A node sends each packet on all its networks.</summary>
public sealed class SeveralNetworksTests
{
    private static readonly IPAddress Second = IPAddress.Parse("127.0.0.4");

    /// <summary>No machine has this address, which is for documentation.</summary>
    private static readonly IPEndPoint Absent = new(IPAddress.Parse("192.0.2.1"), 5415);

    [Fact]
    [Needs(Need.Ipv6)]
    public async Task A_network_is_added_and_the_first_one_is_removed_while_the_nodes_run()
    {
        using var cluster = new LoopbackCluster(3, IPAddress.Loopback);
        cluster.StartAll();
        await cluster.AgreeOnAsync(0, 1, 2);
        var (first, second) = (cluster.Networks[0], LoopbackCluster.FreeEndPoints(3, IPAddress.IPv6Loopback));
        await TakeAsync(["old", "new"], new EndPoints(first, second));
        await cluster.PassAsync(cluster[0].Configuration.Timing.Token * 1.5);
        await cluster.UntilAsync(async () => await ImpairedAsync(cluster[0]) == 0, "both networks are well");
        await TakeAsync([], new EndPoints([second]));

        await cluster.UntilAsync(
            () => !IPGlobalProperties.GetIPGlobalProperties().GetActiveUdpListeners().Intersect(first).Any(),
            "the addresses of the removed network are free");
        await cluster.AgreeOnAsync(0, 1, 2);
        Assert.DoesNotMatch("lost contact| error: ", LogOf(cluster));

        async Task TakeAsync(string[] names, EndPoints endPoints)
        {
            for (var i = 0; i < 3; i++)
            {
                var node = cluster[i];
                node.ApplyConfiguration(
                    node.Configuration with { Networks = names }, node.Network.PrepareFor(endPoints));
                await cluster.PassAsync(node.Configuration.Timing.Token / 5);
            }
        }
    }

    /// <summary>The first node sends to a port of the second network at which no node listens.</summary>
    [Fact]
    public async Task A_closed_port_counts_only_when_every_network_reports_it()
    {
        using var cluster = new LoopbackCluster(2, IPAddress.Loopback, Second);
        cluster.Start(1);
        cluster.Networks[1][1] = LoopbackCluster.FreeEndPoints(1, Second)[0];
        cluster.Start(0);
        var hints = 0;
        cluster[0].Network.ClosedPortFound += _ => Interlocked.Increment(ref hints);

        await cluster.UntilAsync(
            () => LogOf(cluster).Contains("n1: alive: it misses packets of this node on the network net1"),
            "the sender is told of the bad network");
        Assert.Equal(0, hints);
        cluster.Crash(1);
        await cluster.UntilAsync(() => hints > 0, "the closed port is a hint");
    }

    [Fact]
    public void A_node_starts_if_it_has_one_of_its_addresses()
    {
        var (self, present) = (new NodeId(0), new IPEndPoint(IPAddress.Loopback, 0));
        using var paths = new NetworkPaths(self, new EndPoints([Absent], [present]), _ => { });
        Assert.Equal(2, paths.Sockets.Length);

        var none = new EndPoints([Absent], [new IPEndPoint(IPAddress.Parse("192.0.2.2"), 5415)]);
        var fault = Assert.Throws<ConfigurationFault>(() => new NetworkPaths(self, none, _ => { }));
        Assert.StartsWith("cannot listen on 192.0.2.1:5415", fault.Message);
    }

    [Fact]
    public void A_change_that_cannot_bind_all_its_ports_binds_none()
    {
        using var other = new UdpClient(new IPEndPoint(Second, 0));
        var (kept, added) = (new IPEndPoint(IPAddress.Loopback, 0), LoopbackCluster.FreeEndPoints(1, Second));
        using var paths = new NetworkPaths(new NodeId(0), new EndPoints([[kept]]), _ => { });
        var taken = other.Client.LocalEndPoint as IPEndPoint;
        Assert.Throws<ConfigurationFault>(() => paths.PrepareFor(new EndPoints([kept], added, [taken])));
        using var again = paths.PrepareFor(new EndPoints([kept], added, [Absent]));
        Assert.Equal([added[0], Absent], again?.Bound.Select(socket => socket.LocalEndPoint));
    }

    [Fact]
    public void Former_addresses_are_kept_while_a_change_that_goes_back_to_them_is_prepared()
    {
        var (first, second) = (Pair(IPAddress.Loopback), Pair(Second));
        using var paths = new NetworkPaths(new NodeId(0), first, _ => { });
        paths.SwitchTo(paths.PrepareFor(second)!, until: 10);
        using (paths.PrepareFor(first))
        {
            paths.ForgetPrevious(now: 20);
            Assert.Equal(2, paths.QueuePackets(new NodeId(1), null, [0]));
        }

        paths.ForgetPrevious(now: 20);
        Assert.Equal(1, paths.QueuePackets(new NodeId(1), null, [0]));

        static EndPoints Pair(IPAddress address) => new([LoopbackCluster.FreeEndPoints(2, address)]);
    }

    private static Task<long?> ImpairedAsync(RealNode node) =>
        node.AskAsync(stack => stack.StatusOf("liveness")?.NumberOf("impaired links"));

    private static string LogOf(LoopbackCluster cluster) => Encoding.UTF8.GetString(cluster.Log.ToArray());
}
