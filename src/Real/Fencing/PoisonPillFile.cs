using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Reads and writes poison pills on a shared disk or file. A pill is a request that an incarnation of another node must
/// end (paper 4.4.3). The disk has one area of blocks for each node. In block 0 of its area, the node registers its
/// current incarnation. Block 1 + N belongs to the node with index N, which writes there the latest incarnation of the
/// area's owner that must end. No block has two writers, because an older pill could then overwrite a newer one.
/// </summary>
/// <remarks>
/// A block holds, little-endian: the magic number (8 bytes), the incarnation (8), the length of the cluster's name (4),
/// that name, and a CRC-32 (4).
/// </remarks>
/// <param name="self">The node that writes.</param>
/// <param name="disk">Null to open the path for each request.</param>
internal sealed class PoisonPillFile(string path, string cluster, NodeId self, ISharedDisk? disk = null)
{
    /// <summary>A multiple of the sectors of every disk, so that a block is written as a whole or not at all.</summary>
    public const int BlockLength = DirectFile.BlockLength;

    /// <summary>The number of blocks for one node.</summary>
    private const int BlocksPerNode = 1 + NodeSet.Capacity;

    /// <summary>The text "ocfpill" and a line feed.</summary>
    private const ulong Magic = 0x0a_6c_6c_69_70_66_63_6f;
    private const int IncarnationOffset = 8, NameLengthOffset = 16, NameOffset = 20;

    private readonly byte[] _clusterName = Encoding.UTF8.GetBytes(cluster);

    /// <summary>Reads the pills for a node, and optionally registers its incarnation.</summary>
    /// <param name="incarnation">The incarnation to register in the node's block 0; zero to register none.</param>
    /// <returns>
    /// The node's registered incarnation, and the latest incarnation for which there is a pill; each is zero for none.
    /// </returns>
    public (ulong Reader, ulong Pill) ReadPill(NodeId node, ulong incarnation) => DirectFile.Use(path, disk, file =>
    {
        var (registered, pill) = ReadArea(file, node);
        if (incarnation > 0 && registered != incarnation) WriteBlock(file, node, block: 0, incarnation);
        return (incarnation > 0 ? incarnation : registered, pill);
    });

    /// <summary>Writes a poison pill for an incarnation of that node.</summary>
    /// <param name="incarnation">Zero for the incarnation that the node itself has registered.</param>
    /// <returns>The node's registered incarnation; zero for none.</returns>
    public ulong WritePill(NodeId node, ulong incarnation) => DirectFile.Use(path, disk, file =>
    {
        var (registered, pill) = ReadArea(file, node);
        if (incarnation == 0) incarnation = registered;
        if (pill < incarnation) WriteBlock(file, node, 1 + self.Index, incarnation);
        return registered;
    });

    /// <summary>Returns the node's registered incarnation, and the latest one for which there is a pill.</summary>
    private (ulong Registered, ulong Pill) ReadArea(ISharedDisk file, NodeId node)
    {
        using var buffer = new AlignedBlocks(BlocksPerNode);
        var content = buffer.Bytes;
        // Validate the disk's first block too, which throws on foreign data. A file system that is in use has data
        // there, although its later blocks may be empty.
        var firstBlockLength = file.Read(content[..BlockLength], offset: 0);
        ParseBlock(content[..firstBlockLength]);

        var length = file.Read(content, GetBlockOffset(node, block: 0));
        var pill = 0UL;
        for (var blockStart = BlockLength; blockStart < length; blockStart += BlockLength)
            pill = Math.Max(pill, ParseBlock(content[blockStart..Math.Min(length, blockStart + BlockLength)]));
        var registered = ParseBlock(content[..Math.Min(length, BlockLength)]);
        return (registered, pill);
    }

    /// <summary>Validates a block, and returns the incarnation in it; zero if the block was never written.</summary>
    private ulong ParseBlock(ReadOnlySpan<byte> block)
    {
        if (!block.ContainsAnyExcept((byte)0)) return 0;
        var checksumOffset = NameOffset + _clusterName.Length;
        if (block.Length < BlockLength || BinaryPrimitives.ReadUInt64LittleEndian(block) != Magic)
            throw new IOException($"{path} has other data; if it is free, fill its first 17 megabytes with zeros");
        var isIntact = Crc32.HashToUInt32(block[..checksumOffset]) == BinaryPrimitives.ReadUInt32LittleEndian(
            block[checksumOffset..]);
        if (!isIntact || !block[NameOffset..checksumOffset].SequenceEqual(_clusterName))
            throw new IOException($"{path} is damaged, or belongs to another cluster than {cluster}");
        return BinaryPrimitives.ReadUInt64LittleEndian(block[IncarnationOffset..]);
    }

    private void WriteBlock(ISharedDisk file, NodeId node, int block, ulong incarnation)
    {
        using var buffer = new AlignedBlocks(1);
        var content = buffer.Bytes;
        content.Clear();
        var checksumOffset = NameOffset + _clusterName.Length;
        BinaryPrimitives.WriteUInt64LittleEndian(content, Magic);
        BinaryPrimitives.WriteUInt64LittleEndian(content[IncarnationOffset..], incarnation);
        BinaryPrimitives.WriteInt32LittleEndian(content[NameLengthOffset..], _clusterName.Length);
        _clusterName.CopyTo(content[NameOffset..]);
        BinaryPrimitives.WriteUInt32LittleEndian(
            content[checksumOffset..], Crc32.HashToUInt32(content[..checksumOffset]));
        file.Write(content, GetBlockOffset(node, block));
    }

    private static long GetBlockOffset(NodeId node, int block) =>
        (long)(node.Index * BlocksPerNode + block) * BlockLength;
}
