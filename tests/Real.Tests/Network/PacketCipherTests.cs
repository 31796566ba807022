using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Nodes that call OpenSSL directly and nodes that cannot must understand each other.</summary>
public sealed class PacketCipherTests
{
    [Theory]
    [InlineData(true, 6)]
    [InlineData(false, 6)]
    [InlineData(false, 1160)]
    public void Each_opens_what_the_other_has_sealed_and_nothing_else(bool isSenderPortable, int length)
    {
        var (key, header, plain) = (new byte[32], new byte[56], new byte[length]);
        foreach (var bytes in (byte[][])[key, header, plain]) new Random(bytes.Length).NextBytes(bytes);
        using PacketCipher sender = new(key, isSenderPortable), receiver = new(key, !isSenderPortable);
        var (packet, opened) = (new byte[length + PacketCipher.TagLength], new byte[length]);
        for (var counter = 1UL; counter <= 3; counter++)
        {
            sender.Seal(counter, header, plain, packet);
            Assert.False(receiver.TryOpen(counter + 1, header, packet, opened));
            foreach (var (bytes, at) in ((byte[], Index)[])[(header, 0), (packet, 0), (packet, ^1)])
            {
                bytes[at] ^= 1;
                Assert.False(receiver.TryOpen(counter, header, packet, opened));
                bytes[at] ^= 1;
            }

            Assert.True(receiver.TryOpen(counter, header, packet, opened));
            Assert.Equal(plain, opened);
        }
    }
}
