using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Decodes the records that a starting node reads from its disk, with a cache. Records are immutable, and the disks of
/// a cluster hold mostly the same log, so equal bytes are decoded only once.
/// </summary>
internal sealed class RecordDecodeCache(IWireFormat format)
{
    /// <summary>The maximum number of bytes that stay cached from one start to the next.</summary>
    private const int MaxBytes = 16 << 20;

    // This table is never enumerated, so its order cannot affect a run.
    private readonly Dictionary<byte[], Record?> _decoded = new(new ByteArrayComparer());
    private long _cachedByteCount;

    public Record[] Decode(StoreOpenResult reading)
    {
        var records = new Record[reading.Records.Count];
        for (var i = 0; i < records.Length; i++)
        {
            var bytes = reading.Records[i];
            ref var record = ref CollectionsMarshal.GetValueRefOrAddDefault(_decoded, bytes, out var isCached);
            if (!isCached) _cachedByteCount += bytes.Length;
            record ??= format.DecodeRecord(bytes)
                ?? throw new InvariantViolation($"a record of {bytes.Length} bytes cannot be read back");
            records[i] = record;
        }

        if (_cachedByteCount <= MaxBytes) return records;
        _decoded.Clear();
        _cachedByteCount = 0;
        return records;
    }

    private sealed class ByteArrayComparer : IEqualityComparer<byte[]>
    {
        public bool Equals(byte[]? left, byte[]? right) => left.AsSpan().SequenceEqual(right);

        public int GetHashCode(byte[] bytes) => unchecked((int)Trace.ComputeDigest(bytes));
    }
}
