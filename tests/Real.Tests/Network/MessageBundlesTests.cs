using Ocf.Kernel;
using Ocf.Nodes;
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
    [InlineData(1, 500, SecureChannel.MaxChunk - 505)]
    [InlineData(2, 500, SecureChannel.MaxChunk - 504)]
    [InlineData(3, 10, SecureChannel.MaxChunk - 2, 10)]
    [InlineData(3, 10, 10, 30_000, 10, 10)]
    public void Messages_arrive_in_order_and_share_a_packet_while_they_fit(int packets, params int[] lengths)
    {
        byte[][] messages = [.. lengths.Select((length, i) => Enumerable.Repeat((byte)(i + 1), length).ToArray())];
        foreach (var (index, message) in messages.Index()) Send(index + 1, message);
        _bundles.FlushAll();
        Assert.Equal(messages, _packets.SelectMany(Open));
        Assert.Equal(packets, _packets.Count);
        Assert.True(_bundles.Peers.IsEmpty);
    }

    [Fact]
    public void What_is_sent_again_goes_alone()
    {
        foreach (var sequence in new byte[] { 1, 2, 1, 2, 3, 4 }) Send(sequence, [sequence]);
        _bundles.FlushAll();
        Assert.Equal([2, 1, 1, 2], _packets.Select(each => Open(each).Count));
    }

    [Theory]
    [InlineData(new byte[] { 1 })]
    [InlineData(new byte[] { 2, 0, 7 })]
    public void A_bundle_that_is_cut_short_yields_nothing(byte[] bytes)
    {
        ReadOnlySpan<byte> rest = bytes;
        Assert.False(MessageBundles.TryReadMessage(ref rest, out _));
    }

    private void Send(int sequence, byte[] bytes)
    {
        var data = new Data(1, 1, 1, (ulong)sequence, new Ocf.Groups.LocalStateKept());
        if (!_bundles.TryAdd(new NodeId(1), data, bytes)) _packets.Add(bytes);
    }

    private static List<byte[]> Open(byte[] packet)
    {
        if (!MessageBundles.IsBundle(packet)) return [packet];
        Assert.InRange(packet.Length, 1, SecureChannel.MaxChunk);
        List<byte[]> messages = [];
        for (ReadOnlySpan<byte> rest = packet.AsSpan(1); MessageBundles.TryReadMessage(ref rest, out var message);)
            messages.Add(message.ToArray());
        return messages;
    }
}
