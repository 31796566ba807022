using System.Reflection;
using System.Security.Cryptography;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Two packets under one key and nonce would give away their contents and the authentication key.</summary>
public sealed class NonceTests
{
    private const string Text = "the same text in every packet";

    [Theory, InlineData(1), InlineData(Peer.MaxUsedPeerIds)]
    public void A_session_that_returns_gets_new_keys(int sessionsBetween)
    {
        var wire = new Wire(2);
        var first = wire.Channels[1];
        Meet(wire, first);
        var (sent, received) = (Pass(wire, 0, 1), Pass(wire, 1, 0));
        for (var i = 0; i < sessionsBetween; i++) Meet(wire, wire.Open(1, Wire.Key()));
        Meet(wire, first);
        wire.Arrived.Clear();
        wire.Deliver(0, received);
        Assert.Empty(wire.Arrived);
        var again = Pass(wire, 0, 1);
        Pass(wire, 1, 0);
        Assert.NotEqual(FrameHeader.Session(sent).ToArray(), FrameHeader.Session(again).ToArray());
        Assert.NotEqual(EncryptedText(sent), EncryptedText(again));
        Assert.Equal([(1, 0, Text), (0, 1, Text)], wire.Arrived);
    }

    [Fact]
    public void A_sender_that_is_restored_from_a_snapshot_repeats_its_counter_but_not_its_key_stream()
    {
        using var session = new PeerSession(Wire.Key(), 0, 0, 1, new byte[16], new byte[16], FrameKind.DigestData);
        var copy = typeof(object).GetMethod(nameof(MemberwiseClone), BindingFlags.Instance | BindingFlags.NonPublic);
        var restored = Assert.IsType<PeerSession>(copy?.Invoke(session, null));
        var (before, after) = (new byte[128], new byte[128]);
        session.Seal(before, "the same beginning, then one"u8);
        restored.Seal(after, "the same beginning, then two"u8);
        Assert.Equal(before[..FrameHeader.DigestAt], after[..FrameHeader.DigestAt]);
        Assert.NotEqual(before[FrameHeader.Length..][..16], after[FrameHeader.Length..][..16]);
    }

    [Fact]
    public void Nodes_of_this_release_use_digests()
    {
        var wire = new Wire(2);
        wire.Connect();
        FrameHeader.Read(Pass(wire, 0, 1), Wire.Key().Id, out var header);
        Assert.Equal(FrameKind.DigestData, header.Kind);
    }

    /// <summary>The test plays node 1, in the released format.</summary>
    [Fact]
    public void The_digest_depends_on_each_byte_and_does_not_expose_its_linear_hash()
    {
        using PacketDigest digest = new(), other = new();
        var zeros = Of(digest);
        Assert.Equal(zeros, Of(digest));
        Assert.NotEqual(zeros, Of(other));
        Assert.All(Enumerable.Range(0, 1200), place => Assert.NotEqual(zeros, Of(digest, place)));
        Assert.NotEqual(zeros ^ Of(digest, 100), Of(digest, 200) ^ Of(digest, 100, 200));

        static long Of(PacketDigest digest, params int[] ones)
        {
            var packet = new byte[1200];
            foreach (var place in ones) packet[place] = 1;
            return BitConverter.ToInt64(
                [.. digest.Compute(packet.AsSpan(..FrameHeader.Length), packet.AsSpan(FrameHeader.Length..)), 0, 0]);
        }
    }

    [Fact]
    public void A_peer_of_an_earlier_release_gets_and_sends_the_counter_alone_as_the_nonce()
    {
        var (wire, key, old) = (new Wire(2), Wire.Key(), new byte[16]);
        wire.Channels[0].GreetAll();
        var (hello, answer) = (wire.InFlight[0].Frame, new byte[56]);
        var own = FrameHeader.Session(hello);
        new FrameHeader(FrameKind.Answer, 1, 0, 0).Write(answer, key.Id, old, FrameHeader.Bound(hello));
        wire.Deliver(0, [.. answer, .. HMACSHA256.HashData(key.Derive("hello", [], 32), answer)]);
        wire.Send(0, 1, "hi");
        Assert.Equal(FirstReleasedPacket(0, 1, own, old), wire.InFlight[^1].Frame);
        wire.Deliver(0, FirstReleasedPacket(1, 0, old, own));
        Assert.Equal([(0, 1, "hi")], wire.Arrived);
    }

    private static byte[] FirstReleasedPacket(byte from, byte to, ReadOnlySpan<byte> own, ReadOnlySpan<byte> theirs)
    {
        byte[] header = new byte[56], cipher = new byte[8], tag = new byte[16];
        new FrameHeader(FrameKind.Data, from, to, 1).Write(header, Wire.Key().Id, own, theirs);
        using var gcm = new AesGcm(Wire.Key().Derive("data", [from, to, .. own, .. theirs], 32), tag.Length);
        byte[] nonce = [0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0], plain = [0, 1, 0, 0, 0, 0, .. "hi"u8];
        gcm.Encrypt(nonce, plain, cipher, tag, header);
        return [.. header, .. cipher, .. tag];
    }

    /// <summary>A node greets once in 20 ms, and a new session id takes a second round.</summary>
    private static void Meet(Wire wire, SecureChannel peer)
    {
        wire.Channels[1] = peer;
        for (var round = 0; round < 2; round++)
        {
            Thread.Sleep(25);
            wire.Connect();
        }
    }

    private static byte[] Pass(Wire wire, int from, int to)
    {
        wire.Send(from, to, Text);
        var frame = wire.InFlight[^1].Frame;
        wire.Settle();
        return frame;
    }

    private static byte[] EncryptedText(byte[] frame) => frame[..^PeerSession.TagLength][^Text.Length..];
}
