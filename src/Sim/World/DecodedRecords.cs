using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Decodes the records that a starting node reads from its disk, with a cache. Records are immutable, and the disks of
/// a cluster hold mostly the same log, so equal bytes are decoded only once.
/// </summary>
internal sealed class DecodedRecords(IWireFormat format)
{
    /// <summary>The maximum number of bytes that stay cached from one start to the next.</summary>
    private const int MaxBytes = 16 << 20;

    // This table is never enumerated, so its order cannot affect a run.
    private readonly Dictionary<byte[], Record?> _decoded = new(new ByContent());
    private long _bytes;

    public Record[] Decode(StoreReading reading)
    {
        var records = new Record[reading.Records.Count];
        for (var i = 0; i < records.Length; i++)
        {
            var bytes = reading.Records[i];
            ref var record = ref CollectionsMarshal.GetValueRefOrAddDefault(_decoded, bytes, out var isKnown);
            if (!isKnown) _bytes += bytes.Length;
            record ??= format.DecodeRecord(bytes)
                ?? throw new InvariantViolation($"a record of {bytes.Length} bytes cannot be read back");
            records[i] = record;
        }

        if (_bytes <= MaxBytes) return records;
        _decoded.Clear();
        _bytes = 0;
        return records;
    }

    private sealed class ByContent : IEqualityComparer<byte[]>
    {
        public bool Equals(byte[]? left, byte[]? right) => left.AsSpan().SequenceEqual(right);

        public int GetHashCode(byte[] bytes) => unchecked((int)Trace.DigestOf(bytes));
    }
}
