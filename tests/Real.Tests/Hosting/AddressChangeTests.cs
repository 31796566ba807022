using System.Net;
using System.Net.NetworkInformation;
using System.Text;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Each node takes other addresses up at a moment of its own.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Ipv6)]
public sealed class AddressChangeTests
{
    /// <summary>The first change is to IPv6. The last goes back to addresses at which the nodes listen still.</summary>
    [Fact]
    public async Task No_node_is_dropped_although_the_nodes_move_further_apart_than_a_token()
    {
        using var cluster = new LoopbackCluster(3, IPAddress.Loopback);
        cluster.StartAll();
        await cluster.AgreeOnAsync(0, 1, 2);
        var first = LoopbackCluster.FreeEndPoints(3, IPAddress.IPv6Loopback);
        var second = LoopbackCluster.FreeEndPoints(3, IPAddress.Parse("127.0.0.3"));
        foreach (var (endPoints, tokens) in new[] { (first, 0.6), (second, 0.1), (first, 0.1) })
            for (var i = 0; i < 3; i++)
            {
                var node = cluster[i];
                node.ApplyConfiguration(node.Configuration, node.Network.PrepareFor(new EndPoints([endPoints])));
                await cluster.PassAsync(node.Configuration.Timing.Token * tokens);
            }

        await cluster.UntilAsync(
            () => !IPGlobalProperties.GetIPGlobalProperties().GetActiveUdpListeners().Intersect(second).Any(),
            "the former addresses are free");
        await cluster.AgreeOnAsync(0, 1, 2);
        Assert.DoesNotMatch("lost contact| error: ", Encoding.UTF8.GetString(cluster.Log.ToArray()));
    }
}
