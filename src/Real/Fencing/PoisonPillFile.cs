using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The layout of the shared disk or file on which nodes write poison pills, which are requests that an incarnation of
/// another node must end (paper 4.4.3). Each node has one block in which it registers its own current incarnation, and
/// one block for each other node, in which that node writes the latest incarnation that it wants ended. No block has
/// two writers, because an older pill could then overwrite a newer one.
/// </summary>
/// <remarks>Block: magic 8, incarnation 8, length of the cluster's name 4, that name, crc 4. Little endian.</remarks>
/// <param name="self">The node that writes.</param>
/// <param name="disk">Null to open the path for each request.</param>
internal sealed class PoisonPillFile(string path, string cluster, NodeId self, ISharedDisk? disk = null)
{
    /// <summary>A multiple of the sectors of every disk, so that a block is written as a whole or not at all.</summary>
    public const int BlockLength = DirectFile.BlockLength;

    /// <summary>The number of blocks for one node.</summary>
    private const int Blocks = 1 + NodeSet.Capacity;

    private const ulong Magic = 0x0a_6c_6c_69_70_66_63_6f;
    private const int NameAt = 20;

    private readonly byte[] _name = Encoding.UTF8.GetBytes(cluster);

    /// <param name="incarnation">The incarnation to register as the reader of this disk; zero to register none.</param>
    /// <returns>
    /// The incarnation of that node which has registered, and the last one that is to end; zero for none.
    /// </returns>
    public (ulong Reader, ulong Pill) ReadPill(NodeId node, ulong incarnation) => DirectFile.Use(path, disk, file =>
    {
        var (present, pill) = Read(file, node);
        if (incarnation > 0 && present != incarnation) Write(file, node, block: 0, incarnation);
        return (incarnation > 0 ? incarnation : present, pill);
    });

    /// <summary>Writes a poison pill for an incarnation of that node.</summary>
    /// <param name="incarnation">Zero for the incarnation that the node itself has registered.</param>
    /// <returns>The incarnation of that node which has registered; zero for none.</returns>
    public ulong Condemn(NodeId node, ulong incarnation) => DirectFile.Use(path, disk, file =>
    {
        var (present, pill) = Read(file, node);
        if (incarnation == 0) incarnation = present;
        if (pill < incarnation) Write(file, node, 1 + self.Index, incarnation);
        return present;
    });

    /// <returns>
    /// The incarnation that the node has written itself, and the last one that some node wants to end.
    /// </returns>
    private (ulong Present, ulong Pill) Read(ISharedDisk file, NodeId node)
    {
        using var buffer = new AlignedBlocks(Blocks);
        var content = buffer.Bytes;
        // Validate the first block too: a file system in use has other data there, though its later blocks may be
        // empty.
        IncarnationIn(content[..file.Read(content[..BlockLength], at: 0)]);
        var length = file.Read(content, PlaceOf(node, block: 0));
        var pill = 0UL;
        for (var at = BlockLength; at < length; at += BlockLength)
            pill = Math.Max(pill, IncarnationIn(content[at..Math.Min(length, at + BlockLength)]));
        return (IncarnationIn(content[..Math.Min(length, BlockLength)]), pill);
    }

    /// <returns>Zero if nothing was written there.</returns>
    private ulong IncarnationIn(ReadOnlySpan<byte> block)
    {
        if (!block.ContainsAnyExcept((byte)0)) return 0;
        var end = NameAt + _name.Length;
        if (block.Length < BlockLength || BinaryPrimitives.ReadUInt64LittleEndian(block) != Magic)
            throw new IOException($"{path} has other data; if it is free, fill its first 17 megabytes with zeros");
        if (Crc32.HashToUInt32(block[..end]) != BinaryPrimitives.ReadUInt32LittleEndian(block[end..])
            || !block[NameAt..end].SequenceEqual(_name))
            throw new IOException($"{path} is damaged, or belongs to another cluster than {cluster}");
        return BinaryPrimitives.ReadUInt64LittleEndian(block[8..]);
    }

    private void Write(ISharedDisk file, NodeId node, int block, ulong incarnation)
    {
        using var buffer = new AlignedBlocks(1);
        var content = buffer.Bytes;
        content.Clear();
        var end = NameAt + _name.Length;
        BinaryPrimitives.WriteUInt64LittleEndian(content, Magic);
        BinaryPrimitives.WriteUInt64LittleEndian(content[8..], incarnation);
        BinaryPrimitives.WriteInt32LittleEndian(content[16..], _name.Length);
        _name.CopyTo(content[NameAt..]);
        BinaryPrimitives.WriteUInt32LittleEndian(content[end..], Crc32.HashToUInt32(content[..end]));
        file.Write(content, PlaceOf(node, block));
    }

    private static long PlaceOf(NodeId node, int block) => (long)(node.Index * Blocks + block) * BlockLength;
}
