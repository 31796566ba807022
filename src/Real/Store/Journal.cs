using System.Buffers.Binary;
using System.IO.Hashing;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Encodes and decodes the two files of a node's store, the journal and the snapshot. Each consists of a header
/// followed by batches of changes. One fsync covers one batch, so a crash can leave only the last batch incomplete (a
/// torn write). Damage that is followed by a good batch with a higher number, or that lies in a completely written
/// batch, is not a torn write. It means that the disk lost confirmed data, and the store then refuses to open.
/// </summary>
/// <remarks>
/// The layout, with sizes in bytes and little-endian numbers:
/// <code>
/// file header   magic 8, version 4, CRC 4 (of the first 12 bytes)
/// batch         mark 4, length 4, CRC 4 (of the rest of the batch), number 8, changes
/// change        tag 4, key 8, length 4, the record's bytes
/// deletion      tag 4, first deleted key 8, length 4 (always -1), last deleted key 8
/// old change    tag 1, key 4, length 4, the record's bytes (format 1, which is only read)
/// </code>
/// </remarks>
internal static class Journal
{
    public const uint Version = 2;
    public const int HeaderLength = 16;
    public const int BatchHeaderLength = 20;

    /// <summary>The first eight bytes of a file: the ASCII text "OFstore" and a line feed.</summary>
    private const ulong Magic = 0x0a_65_72_6f_74_73_46_4f;

    /// <summary>The first four bytes of every batch, by which a batch can be found behind a damaged area.</summary>
    private const uint BatchMark = 0x8d_b7_ba_c4;

    /// <summary>The value of a change's length field that marks a deletion.</summary>
    private const int DeletionLength = -1;

    private const int SectorSize = 512;

    // The offsets of the fields in a batch header. The CRC covers the batch from its number on.
    private const int BatchLengthOffset = 4;
    private const int BatchCrcOffset = 8;
    private const int BatchNumberOffset = 12;

    public static byte[] CreateHeader()
    {
        var header = new byte[HeaderLength];
        BinaryPrimitives.WriteUInt64LittleEndian(header, Magic);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(8), Version);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(12), Crc32.HashToUInt32(header.AsSpan(0, 12)));
        return header;
    }

    public static void WriteBatch(MemoryStream target, long number, IEnumerable<StoreChange> changes)
    {
        var start = (int)target.Position;
        // Reserve room for the batch header. It is filled in below, once the length and checksum are known.
        Span<byte> headerPlaceholder = stackalloc byte[BatchHeaderLength];
        target.Write(headerPlaceholder);
        Span<byte> changeHeader = stackalloc byte[StoreChange.HeaderLength];
        Span<byte> lastKey = stackalloc byte[sizeof(ulong)];
        foreach (var change in changes)
        {
            BinaryPrimitives.WriteInt32LittleEndian(changeHeader, change.Key.Tag);
            BinaryPrimitives.WriteUInt64LittleEndian(changeHeader[4..], change.Key.Key);
            BinaryPrimitives.WriteInt32LittleEndian(changeHeader[12..], change.Bytes?.Length ?? DeletionLength);
            BinaryPrimitives.WriteUInt64LittleEndian(lastKey, change.Last);
            target.Write(changeHeader);
            // A deletion has no record, and stores the last deleted key in its place.
            target.Write(change.Bytes ?? lastKey);
        }

        var batch = target.GetBuffer().AsSpan(start, (int)target.Position - start);
        BinaryPrimitives.WriteUInt32LittleEndian(batch, BatchMark);
        BinaryPrimitives.WriteInt32LittleEndian(batch[BatchLengthOffset..], batch.Length);
        BinaryPrimitives.WriteInt64LittleEndian(batch[BatchNumberOffset..], number);
        var crc = Crc32.HashToUInt32(batch[BatchNumberOffset..]);
        BinaryPrimitives.WriteUInt32LittleEndian(batch[BatchCrcOffset..], crc);
    }

    /// <summary>
    /// Reads a whole file. Bytes after the last good batch count as a torn write, unless they prove to be corruption.
    /// </summary>
    public static JournalContent Read(string path, ReadOnlySpan<byte> file)
    {
        var version = ReadVersion(path, file);
        var batches = new List<JournalBatch>();
        var offset = HeaderLength;
        while (TryReadBatch(file[offset..], version, out var batch))
        {
            batches.Add(batch);
            offset += batch.Length;
        }

        // Search the remaining bytes for a good batch with a higher number, which proves that confirmed data was lost.
        var lastGoodNumber = batches.Count == 0 ? 0 : batches[^1].Number;
        for (var laterOffset = offset + 1; laterOffset + BatchHeaderLength <= file.Length; laterOffset++)
        {
            if (!TryReadBatch(file[laterOffset..], version, out var batch) || batch.Number <= lastGoodNumber) continue;
            throw new StoreFault(
                $"{path}: damaged at byte {offset}: batch {lastGoodNumber + 1} is lost, but batch {batch.Number} at "
                + $"byte {laterOffset} " +
                "is whole. The disk lost what it had confirmed. " + StoreFault.NodeRemedy);
        }

        if (WasWrittenWhole(file[offset..], offset))
            throw new StoreFault(
                $"{path}: damaged at byte {offset}: the last batch was written whole, but its checksum is wrong. " +
                "The disk lost what it had confirmed. " + StoreFault.NodeRemedy);
        return new JournalContent(version, batches, offset);
    }

    /// <summary>
    /// Returns whether a bad batch was written completely, and so is corrupt rather than torn. A crash leaves a batch
    /// too short, or with a sector of zeros. Any other bad batch may have been confirmed, and a node that truncated it
    /// would forget a vote or a commit.
    /// </summary>
    /// <param name="rest">The bytes from the start of the bad batch to the end of the file.</param>
    /// <param name="offset">The offset of <c>rest</c> in the file.</param>
    private static bool WasWrittenWhole(ReadOnlySpan<byte> rest, int offset)
    {
        if (rest.Length < BatchHeaderLength) return false;
        var length = BinaryPrimitives.ReadInt32LittleEndian(rest[BatchLengthOffset..]);
        // There are two signs that the batch has its full length. The checksum may match all remaining bytes, so that
        // only the mark or the length is damaged. Or the mark and the length are valid, and the damage is behind them.
        var storedCrc = BinaryPrimitives.ReadUInt32LittleEndian(rest[BatchCrcOffset..]);
        var isCrcValid = storedCrc == Crc32.HashToUInt32(rest[BatchNumberOffset..]);
        var isFramed = BinaryPrimitives.ReadUInt32LittleEndian(rest) == BatchMark
            && length >= BatchHeaderLength && length <= rest.Length;
        if (!isCrcValid && !isFramed) return false;
        // Without a matching checksum, only the length field says where the batch ends.
        if (!isCrcValid) rest = rest[..length];
        // Look for a sector of zeros. The first piece examined ends at the next sector boundary of the file.
        for (var size = SectorSize - offset % SectorSize; rest.Length > 0; size = SectorSize)
        {
            var sector = rest[..Math.Min(size, rest.Length)];
            if (!sector.ContainsAnyExcept((byte)0)) return false;
            rest = rest[sector.Length..];
        }

        return true;
    }

    private static uint ReadVersion(string path, ReadOnlySpan<byte> file)
    {
        if (file.Length < HeaderLength || BinaryPrimitives.ReadUInt64LittleEndian(file) != Magic)
            throw new StoreFault($"{path}: this is not a store of ours");
        var version = BinaryPrimitives.ReadUInt32LittleEndian(file[8..]);
        if (BinaryPrimitives.ReadUInt32LittleEndian(file[12..]) != Crc32.HashToUInt32(file[..12]))
            throw new StoreFault($"{path}: damaged at byte 0: the header's checksum is wrong");
        if (version is 0 or > Version)
            throw new StoreFault($"{path}: format {version}, this program reads 1 to {Version}; run a newer one");
        return version;
    }

    private static bool TryReadBatch(ReadOnlySpan<byte> bytes, uint version, out JournalBatch batch)
    {
        batch = default;
        if (bytes.Length < BatchHeaderLength || BinaryPrimitives.ReadUInt32LittleEndian(bytes) != BatchMark)
            return false;
        var length = BinaryPrimitives.ReadInt32LittleEndian(bytes[BatchLengthOffset..]);
        if (length < BatchHeaderLength || length > bytes.Length) return false;
        // The body is the batch number, followed by the changes.
        var body = bytes[BatchNumberOffset..length];
        if (BinaryPrimitives.ReadUInt32LittleEndian(bytes[BatchCrcOffset..]) != Crc32.HashToUInt32(body)) return false;
        var changes = new List<StoreChange>();
        for (var rest = body[sizeof(long)..]; rest.Length > 0;)
        {
            var isRead = version == 1 ? TryReadFormat1(ref rest, out var change) : TryReadChange(ref rest, out change);
            if (!isRead) return false;
            changes.Add(change);
        }

        batch = new JournalBatch(BinaryPrimitives.ReadInt64LittleEndian(body), length, changes);
        return true;
    }

    /// <summary>Reads one change of format 1, and advances <paramref name="rest"/> past it.</summary>
    private static bool TryReadFormat1(ref ReadOnlySpan<byte> rest, out StoreChange change)
    {
        const int headerLength = 9;
        change = default;
        if (rest.Length < headerLength) return false;
        var size = BinaryPrimitives.ReadInt32LittleEndian(rest[5..]);
        if (size < 0 || size > rest.Length - headerLength) return false;
        change = StoreChange.Write(
            rest[0], BinaryPrimitives.ReadUInt32LittleEndian(rest[1..]), rest.Slice(headerLength, size).ToArray());
        rest = rest[(headerLength + size)..];
        return true;
    }

    /// <summary>Reads one change, and advances <paramref name="rest"/> past it. False if it is malformed.</summary>
    private static bool TryReadChange(ref ReadOnlySpan<byte> rest, out StoreChange change)
    {
        change = default;
        if (rest.Length < StoreChange.HeaderLength) return false;
        var key = new RecordKey(
            BinaryPrimitives.ReadInt32LittleEndian(rest), BinaryPrimitives.ReadUInt64LittleEndian(rest[4..]));
        var length = BinaryPrimitives.ReadInt32LittleEndian(rest[12..]);
        var isDeletion = length == DeletionLength;
        var size = isDeletion ? sizeof(ulong) : length;
        rest = rest[StoreChange.HeaderLength..];
        if (size < 0 || size > rest.Length) return false;
        var lastKey = isDeletion ? BinaryPrimitives.ReadUInt64LittleEndian(rest) : key.Key;
        change = new StoreChange(key, lastKey, isDeletion ? null : rest[..size].ToArray());
        rest = rest[size..];
        return key.Key <= lastKey;
    }
}

/// <summary>The changes that one fsync made durable. <c>Length</c> is in bytes, and includes the header.</summary>
internal readonly record struct JournalBatch(long Number, int Length, List<StoreChange> Changes);

/// <summary>The decoded content of a journal or snapshot file.</summary>
/// <param name="Batches">The good batches.</param>
/// <param name="GoodLength">The offset at which the torn tail begins, or the file's length if nothing is torn.</param>
internal sealed record JournalContent(uint Version, List<JournalBatch> Batches, int GoodLength);
