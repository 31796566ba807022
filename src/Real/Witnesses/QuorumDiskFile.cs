using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Reads and writes a quorum disk (paper 4.2.4). The disk has a header block, and then one block for each node, which
/// only that node writes.
/// </summary>
/// <remarks>
/// A block has a CRC (4 bytes) over the rest of its first 512 bytes, a length (4), the disk's identity (8), the
/// content, and zeros. Numbers are little-endian. All data lies in one sector, so a write is atomic on every disk. The
/// header's content is a magic text and the cluster's name. The identity is a random number that changes whenever the
/// disk is erased; zero means that the disk is not initialised.
/// </remarks>
/// <param name="disk">An already open device, or null to open the path for each request.</param>
internal sealed class QuorumDiskFile(string path, string cluster, ISharedDisk? disk = null)
{
    public const int MinBytes = 1 << 20;

    private const int BlockLength = DirectFile.BlockLength;

    // The positions of the fields in a block. The CRC is at offset zero.
    private const int LengthOffset = 4;
    private const int IdentityOffset = 8;
    private const int ContentOffset = 16;
    private const int SectorLength = ContentOffset + QuorumDiskCall.MaxSectorBytes;
    private const string Magic = "ocf quorum disk 1 ";

    /// <summary>
    /// How much of the start of a new device must be empty. This covers the signatures of file systems and volume
    /// managers, and a disk of poison pills.
    /// </summary>
    private const int CheckedBytes = 17 << 20;

    /// <summary>
    /// How often a bad block is read, because a read that overlaps another node's write may return a mix of both
    /// versions.
    /// </summary>
    private const int MaxReads = 3;

    private byte[] HeaderContent => Encoding.UTF8.GetBytes(Magic + cluster);

    /// <summary>Gives an empty device a header. Never writes to one with other data.</summary>
    /// <param name="overwrite">Whether an existing quorum disk may be erased.</param>
    public void Initialise(bool overwrite)
    {
        using var file = new DirectFile(path);
        var length = file.Open();
        if (length < MinBytes) throw new IOException($"{path} is too small: a quorum disk has at least 1 MiB");
        if (ReadHeader(file) is { } header)
        {
            if (!overwrite)
                throw new IOException(
                    $"{path} is the quorum disk of cluster {header.Cluster} already; --force erases it");
        }
        else
        {
            CheckEmpty(file, length);
        }

        // Write identity zero first, so that a running node cannot use the disk until all blocks are erased.
        WriteBlock(file, index: 0, identity: 0, HeaderContent);
        using var zeros = new AlignedBlocks(NodeSet.Capacity);
        zeros.Bytes.Clear();
        file.Write(zeros.Bytes, BlockLength);
        WriteBlock(file, index: 0, NewIdentity(), HeaderContent);
    }

    /// <summary>
    /// Writes this node's block, or erases the disk if the call asks for that. Then returns the blocks of all nodes.
    /// </summary>
    public QuorumDiskReply Exchange(NodeId self, QuorumDiskCall call) => DirectFile.Use(path, disk, file =>
    {
        var identity = ReadIdentity(file);
        // Write only if the caller knows the disk's current identity. A new identity invalidates every node's block.
        if (call.Identity == identity && call.Erases)
        {
            // Erasing needs only a new identity in the header, because blocks with the old identity read as empty.
            identity = NewIdentity();
            WriteBlock(file, index: 0, identity, HeaderContent);
        }
        else if (call.Identity == identity)
        {
            WriteBlock(file, 1 + self.Index, identity, call.Sector.Bytes.Span);
        }

        using var blocks = new AlignedBlocks(NodeSet.Capacity);
        ReadBlocks(file, blocks.Bytes, BlockLength);
        var sectors = new Payload[NodeSet.Capacity];
        for (var node = 0; node < sectors.Length; node++)
            sectors[node] =
                new Payload(GetNodeContent(file, node, blocks.Bytes.Slice(node * BlockLength, BlockLength), identity));
        if (ReadIdentity(file) != identity) throw new IOException($"{path} has just been initialised again");
        return new QuorumDiskReply(call.Id, identity, sectors);
    });

    private static ulong NewIdentity() => (ulong)Random.Shared.NextInt64(1, long.MaxValue);

    /// <summary>Decodes a block. Returns null if its checksum or length is wrong.</summary>
    private static (ulong Identity, byte[] Content)? ParseBlock(ReadOnlySpan<byte> block)
    {
        var length = BinaryPrimitives.ReadInt32LittleEndian(block[LengthOffset..]);
        var storedCrc = BinaryPrimitives.ReadUInt32LittleEndian(block);
        var isCrcValid = storedCrc == Crc32.HashToUInt32(block[LengthOffset..SectorLength]);
        if (!isCrcValid || length is < 0 or > QuorumDiskCall.MaxSectorBytes) return null;
        var identity = BinaryPrimitives.ReadUInt64LittleEndian(block[IdentityOffset..]);
        return (identity, block.Slice(ContentOffset, length).ToArray());
    }

    private static void WriteBlock(ISharedDisk file, int index, ulong identity, ReadOnlySpan<byte> content)
    {
        using var buffer = new AlignedBlocks(1);
        var block = buffer.Bytes;
        block.Clear();
        BinaryPrimitives.WriteInt32LittleEndian(block[LengthOffset..], content.Length);
        BinaryPrimitives.WriteUInt64LittleEndian(block[IdentityOffset..], identity);
        content.CopyTo(block[ContentOffset..SectorLength]);
        BinaryPrimitives.WriteUInt32LittleEndian(block, Crc32.HashToUInt32(block[LengthOffset..SectorLength]));
        file.Write(block, index * BlockLength);
    }

    /// <summary>
    /// Returns the content of a node's block, which is empty if the block is all zeros. Reads a damaged block again.
    /// </summary>
    private byte[] GetNodeContent(ISharedDisk file, int node, Span<byte> block, ulong identity)
    {
        for (var reads = 1; block.ContainsAnyExcept((byte)0); reads++)
        {
            // Ignore a block with another identity: a delayed write may land after the disk has been initialised again.
            if (ParseBlock(block) is { } sector) return sector.Identity == identity ? sector.Content : [];
            if (reads == MaxReads)
                throw new IOException($"{path}: block {1 + node} is damaged; run: ocf quorum disk init --force {path}");
            ReadBlocks(file, block, (1 + node) * BlockLength);
        }

        return [];
    }

    /// <summary>Returns the disk's identity. Throws unless the disk is initialised for this cluster.</summary>
    private ulong ReadIdentity(ISharedDisk file)
    {
        if (ReadHeader(file) is not { Identity: not 0 } header)
            throw new IOException($"{path} is not initialised; run: ocf quorum disk init {path}");
        var (identity, owner) = header;
        if (owner != cluster)
            throw new IOException($"{path} is the quorum disk of cluster {owner}; each cluster needs its own");
        return identity;
    }

    /// <summary>Reads the header block. Returns null if the device has no valid header of a quorum disk.</summary>
    private (ulong Identity, string Cluster)? ReadHeader(ISharedDisk file)
    {
        using var block = new AlignedBlocks(1);
        ReadBlocks(file, block.Bytes, offset: 0);
        if (ParseBlock(block.Bytes) is not { } header) return null;
        var text = Encoding.UTF8.GetString(header.Content);
        return text.StartsWith(Magic, StringComparison.Ordinal) ? (header.Identity, text[Magic.Length..]) : null;
    }

    /// <summary>
    /// Throws unless the start and the end of the device are all zeros. RAID members and partition tables also have
    /// signatures at the end.
    /// </summary>
    private void CheckEmpty(ISharedDisk file, long length)
    {
        using var chunk = new AlignedBlocks(MinBytes / BlockLength);
        var lastChunkOffset = length / BlockLength * BlockLength - MinBytes;
        for (var chunkStart = 0; chunkStart <= CheckedBytes; chunkStart += MinBytes)
        {
            // The final round checks the end of the device.
            var offset = chunkStart < CheckedBytes ? Math.Min(chunkStart, lastChunkOffset) : lastChunkOffset;
            ReadBlocks(file, chunk.Bytes, offset);
            var nonZeroIndex = chunk.Bytes.IndexOfAnyExcept((byte)0);
            if (nonZeroIndex >= 0)
                throw new IOException(
                    $"{path} has other data at byte {offset + nonZeroIndex}, so nothing was written; "
                    + "if nothing needs that data, fill the device with zeros first");
        }
    }

    private void ReadBlocks(ISharedDisk file, Span<byte> blocks, long offset)
    {
        if (file.Read(blocks, offset) < blocks.Length)
            throw new IOException($"{path} is too small: a quorum disk has at least 1 MiB");
    }
}
