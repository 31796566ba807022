using System.Buffers;

namespace Ocf.Sim;

/// <summary>
/// The random choices of one simulated run, recorded so that the run can be replayed. Each part of the simulation has
/// its own stream of choices, and the streams are stored in the order in which they were opened. A choice is a varint
/// of one to ten bytes. A second varint follows with the count of alternatives, if that count differs from the count of
/// the stream's previous choice.
/// </summary>
public sealed class ChoiceRecording
{
    internal List<Stream> Streams { get; } = [];

    /// <summary>The number of choices in all streams.</summary>
    public long Choices { get; internal set; }

    /// <summary>Adds an empty stream, and returns its index.</summary>
    internal int OpenStream(string domain, string owner)
    {
        Streams.Add(new Stream($"{domain}/{owner}"));
        return Streams.Count - 1;
    }

    /// <summary>Adds a stream from its encoded bytes.</summary>
    internal void AddEncodedStream(string name, ReadOnlySpan<byte> bytes)
    {
        Streams.Add(new Stream(name));
        Streams[^1].Bytes.Write(bytes);
    }

    /// <summary>Appends a choice among <paramref name="count"/> alternatives to the stream with that index.</summary>
    internal void Add(int stream, long count, long choice)
    {
        Choices++;
        Streams[stream].Add(count, choice);
    }

    /// <summary>The encoded choices of one part of the simulation.</summary>
    internal sealed class Stream(string name)
    {
        private long _lastCount;

        public string Name { get; } = name;

        public ArrayBufferWriter<byte> Bytes { get; } = new();

        /// <summary>
        /// Appends a choice among <c>count</c> alternatives. The lowest bit of its varint says whether a new count
        /// follows.
        /// </summary>
        public void Add(long count, long choice)
        {
            var hasNewCount = count != _lastCount;
            WriteVarint((ulong)choice << 1 | (hasNewCount ? 1UL : 0));
            if (hasNewCount) WriteVarint((ulong)count);
            _lastCount = count;
        }

        /// <summary>Writes seven bits per byte, lowest first. The top bit of a byte means that more follow.</summary>
        private void WriteVarint(ulong value)
        {
            var span = Bytes.GetSpan(10);
            var length = 0;
            while (value >= 0x80)
            {
                span[length++] = (byte)(value & 0x7f | 0x80);
                value >>= 7;
            }

            span[length++] = (byte)value;
            Bytes.Advance(length);
        }
    }
}
