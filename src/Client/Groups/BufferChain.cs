using System.Buffers;

namespace Ocf.Client;

/// <summary>Links several buffers into one byte sequence without copying them, to be sent as one message.</summary>
internal sealed class BufferChain : ReadOnlySequenceSegment<byte>
{
    public static ReadOnlySequence<byte> ToSequence(IEnumerable<ReadOnlyMemory<byte>> buffers)
    {
        var first = new BufferChain();
        var last = first;
        foreach (var buffer in buffers)
        {
            var next = new BufferChain { Memory = buffer, RunningIndex = last.RunningIndex + last.Memory.Length };
            last.Next = next;
            last = next;
        }

        return new ReadOnlySequence<byte>(first, 0, last, last.Memory.Length);
    }
}
