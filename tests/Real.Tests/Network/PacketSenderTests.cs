using System.Net;
using System.Net.Sockets;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class PacketSenderTests : IDisposable
{
    private readonly UdpClient _own = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly UdpClient[] _peers = [Peer(), Peer()];
    private readonly PacketSender _sender;
    private int _refused;

    public PacketSenderTests() => _sender = new PacketSender(_own.Client, packets => _refused += packets);

    public void Dispose()
    {
        foreach (var socket in _peers.Append(_own)) socket.Dispose();
    }

    [Fact]
    public void Packets_wait_for_the_flush_or_until_the_batch_is_full()
    {
        _sender.Add(AddressOf(0), [0]);
        Assert.Equal(0, _peers[0].Available);
        for (byte number = 1; number < 100; number++) _sender.Add(AddressOf(number % 2), [number]);
        _sender.Flush();
        for (byte number = 0; number < 100; number++) Assert.Equal([number], Receive(number % 2));
    }

    [Fact]
    public void A_refused_datagram_is_counted_and_the_next_one_leaves()
    {
        _sender.Add(AddressOf(0), [1]);
        var broadcast = new IPEndPoint(IPAddress.Parse("127.255.255.255"), 9);
        _sender.Add(broadcast.Serialize(), new byte[FrameHeader.MaxFrame + 1]);
        _sender.Add(AddressOf(1), [2]);
        _sender.Flush();
        Assert.Equal((1, 2, 2), (Receive(0)[0], Receive(1)[0], _refused));
    }

    /// <summary>The kernel cuts nothing for a socket without checksums.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_train_arrives_as_its_packets(int lacksChecksums)
    {
        _own.Client.SetRawSocketOption(1, 11, BitConverter.GetBytes(lacksChecksums));
        byte[] frames = [.. Enumerable.Range(0, 3 * FrameHeader.MaxFrame + 5).Select(at => (byte)(at % 251))];
        for (var peer = 0; peer < 2; peer++) _sender.Add(AddressOf(peer), frames);
        _sender.Flush();
        for (var peer = 0; peer < 2; peer++)
            foreach (var packet in frames.Chunk(FrameHeader.MaxFrame))
                Assert.Equal(packet, Receive(peer));
    }

    private static UdpClient Peer() =>
        new(new IPEndPoint(IPAddress.Loopback, 0)) { Client = { ReceiveTimeout = 60_000 } };

    private SocketAddress AddressOf(int peer) => _peers[peer].Client.LocalEndPoint?.Serialize() ?? new(default);

    private byte[] Receive(int peer)
    {
        IPEndPoint? from = null;
        return _peers[peer].Receive(ref from);
    }
}
