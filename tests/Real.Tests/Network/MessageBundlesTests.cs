using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class MessageBundlesTests
{
    private readonly List<byte[]> _packets = [];
    private readonly MessageBundles _bundles;

    public MessageBundlesTests() => _bundles = new((_, bytes) => _packets.Add(bytes.ToArray()));

    [Theory]
    [InlineData(1, 10)]
    [InlineData(1, 10, 20, 30)]
    [InlineData(1, 500, SecureChannel.MaxPiece - 505)]
    [InlineData(2, 500, SecureChannel.MaxPiece - 504)]
    [InlineData(3, 10, SecureChannel.MaxPiece - 2, 10)]
    [InlineData(3, 10, 10, 30_000, 10, 10)]
    public void Messages_arrive_in_order_and_share_a_packet_while_they_fit(int packets, params int[] lengths)
    {
        byte[][] messages = [.. lengths.Select((length, i) => Enumerable.Repeat((byte)(i + 1), length).ToArray())];
        foreach (var message in messages) _bundles.Add(new NodeId(1), message);
        _bundles.ReleaseAll();
        Assert.Equal(messages, _packets.SelectMany(Open));
        Assert.Equal(packets, _packets.Count);
        Assert.True(_bundles.Peers.IsEmpty);
    }

    [Theory]
    [InlineData(new byte[] { 1 })]
    [InlineData(new byte[] { 2, 0, 7 })]
    public void A_bundle_that_is_cut_short_yields_nothing(byte[] bytes)
    {
        ReadOnlySpan<byte> rest = bytes;
        Assert.False(MessageBundles.TryTake(ref rest, out _));
    }

    private static List<byte[]> Open(byte[] packet)
    {
        if (!MessageBundles.IsBundle(packet)) return [packet];
        Assert.InRange(packet.Length, 1, SecureChannel.MaxPiece);
        List<byte[]> messages = [];
        for (ReadOnlySpan<byte> rest = packet.AsSpan(1); MessageBundles.TryTake(ref rest, out var message);)
            messages.Add(message.ToArray());
        return messages;
    }
}
