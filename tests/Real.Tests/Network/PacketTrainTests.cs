using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class PacketTrainTests
{
    /// <summary>A socket without checksums stands for a card without them, as in <see cref="VirtualMachineTests"/>.
    /// </summary>
    [Fact]
    public async Task A_node_is_heard_where_the_kernel_refuses_to_cut_packets()
    {
        const int socketLevel = 1;
        const int noChecksums = 11;
        using var peer = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        using var network = new UdpNetwork(
            new NodeId(0), new EndPoints([[new(IPAddress.Loopback, 0), peer.Client.LocalEndPoint as IPEndPoint]]),
            ClusterKey.FromSecret(new byte[32], "c"), Composition.Codec, (_, _) => { });
        PathsOf(network).Sockets[0].Socket.SetRawSocketOption(socketLevel, noChecksums, BitConverter.GetBytes(1));
        using var poller = new Poller();
        network.Start(poller);
        Assert.NotEmpty((await peer.ReceiveAsync().WaitAsync(TimeSpan.FromMinutes(2))).Buffer);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_paths")]
    private static extern ref NetworkPaths PathsOf(UdpNetwork network);
}
