using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Reassembles the long messages of one sender from their fragments (chunks). At most <see cref="MaxOpen"/> messages
/// can be incomplete at once. Beyond that the oldest is dropped, as if the network had lost it.
/// </summary>
/// <param name="chunkLength">The length of each chunk but the last.</param>
internal sealed class Reassembly(int chunkLength)
{
    public const int MaxOpen = 8;

    /// <summary>
    /// The maximum number of chunks in a message, chosen so that a set of chunks fits in one 64-bit word.
    /// </summary>
    public const int MaxChunks = 64;

    private readonly List<PartialMessage> _incomplete = [];
    private readonly Stack<PartialMessage> _pool = new();

    /// <summary>
    /// Adds a chunk. Returns the whole message if this was its last missing chunk, and otherwise null. The result is
    /// valid only until the next call, because its buffer is reused: allocating one per message costs more than
    /// decrypting it.
    /// </summary>
    public ReadOnlyMemory<byte>? Add(uint messageNumber, int index, int count, ReadOnlySpan<byte> chunk)
    {
        Invariant.That(index < count && count <= MaxChunks);
        Invariant.That(chunk.Length == chunkLength || (index == count - 1 && chunk.Length < chunkLength));
        var partial = Find(messageNumber, count) ?? Begin(messageNumber, count);
        chunk.CopyTo(partial.Bytes.AsSpan(index * chunkLength));
        partial.Missing &= ~(1UL << index);
        if (index == count - 1) partial.Length = index * chunkLength + chunk.Length;
        if (partial.Missing != 0) return null;
        _incomplete.Remove(partial);
        _pool.Push(partial);
        return partial.Bytes.AsMemory(0, partial.Length);
    }

    private PartialMessage? Find(uint messageNumber, int count)
    {
        foreach (var open in _incomplete)
            if (open.MessageNumber == messageNumber && open.ChunkCount == count)
                return open;
        return null;
    }

    private PartialMessage Begin(uint messageNumber, int count)
    {
        if (_incomplete.Count == MaxOpen)
        {
            _pool.Push(_incomplete[0]);
            _incomplete.RemoveAt(0);
        }

        var partial = _pool.TryPop(out var spare) ? spare : new PartialMessage();
        partial.Begin(messageNumber, count, count * chunkLength);
        _incomplete.Add(partial);
        return partial;
    }

    private sealed class PartialMessage
    {
        public byte[] Bytes { get; private set; } = [];

        public uint MessageNumber { get; private set; }

        public int ChunkCount { get; private set; }

        public int Length { get; set; }

        /// <summary>A bit mask of the chunks that have not arrived yet.</summary>
        public ulong Missing { get; set; }

        public void Begin(uint messageNumber, int count, int length)
        {
            MessageNumber = messageNumber;
            ChunkCount = count;
            Length = 0;
            Missing = ulong.MaxValue >> (MaxChunks - count);
            if (Bytes.Length < length) Bytes = new byte[length];
        }
    }
}
