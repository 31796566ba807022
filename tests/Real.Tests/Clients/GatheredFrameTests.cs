using System.Buffers;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Plugins;

namespace Ocf.Tests;

/// <summary>A program sends from several buffers, and without a copy.</summary>
public sealed class GatheredFrameTests
{
    [Theory]
    [InlineData(2UL, 0, false)]
    [InlineData(127UL, 124, false)]
    [InlineData(128UL, 2048, true)]
    [InlineData(ulong.MaxValue, 16_380, true)]
    public void The_kernel_is_given_the_buffers_of_the_program(ulong call, int length, bool isBorrowed)
    {
        byte[] body = [.. Enumerable.Range(0, length).Select(index => (byte)(index % 251))];
        ReadOnlySequence<byte>[] messages =
            [BufferChain.ToSequence([new byte[] { 1, 2, 3, 4 }, default, body]), new(body)];
        var say = new SayInGroup("g", 1, [], IsSafe: true, IsPart: false);
        var buffers = new GroupFrameEncoder().Encode(call, say, messages);
        Assert.Equal(isBorrowed ? 2 : 0, buffers.Count(buffer => ReferenceEquals(buffer.Array, body)));
        byte[] frame = [.. buffers.SelectMany(buffer => buffer)];
        Assert.Equal(frame.Length - ClientFrames.HeaderLength, ClientFrames.LengthOf(frame, ClientFrames.MaxAsk));
        Assert.True(ClientFrames.TryDecode<ClientAsk>(frame.AsSpan(4), Composition.Codec, out var ask));
        Assert.Equal(new(call, say with { Messages = [.. messages.Select(each => new Payload(each.ToArray()))] }), ask);
    }
}
