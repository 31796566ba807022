using Ocf.Client;
using static Ocf.LockFiles.FuseSession;

namespace Ocf.LockFiles;

/// <summary>A file, which stands for a lock, or a folder, which stands for a lockspace.</summary>
internal sealed class LockInode(ulong number, string name, LockInode? parent, uint mode)
{
    public const uint TypeMask = 0xf000; // S_IFMT
    public const uint FolderType = 0x4000; // S_IFDIR
    public const uint FileType = 0x8000; // S_IFREG

    public ulong Number => number;

    /// <summary>Empty for the root, which is the default lockspace.</summary>
    public string Name => name;

    public LockInode? Parent => parent;

    /// <summary>The file type and permission bits, as in <c>st_mode</c>.</summary>
    public uint Mode { get; set; } = mode;

    public uint User { get; set; }

    public uint Group { get; set; }

    public Dictionary<string, LockInode> Children { get; } = [];

    /// <summary>How many times the file, or a file in the folder, is open or being opened.</summary>
    public int OpenCount { get; set; }

    /// <summary>The open lockspace, for a folder below the root.</summary>
    public Lockspace? Space { get; set; }

    /// <summary>
    /// A cluster lock in mode Null, which conflicts with no other lock. Holding it preserves the value that is stored
    /// with the lock while the file is closed.
    /// </summary>
    public LockHold? ValueKeeperLock { get; set; }

    public ByteLocks RangeLocks { get; } = new();

    /// <summary>The encoded <c>fuse_attr_out</c>. Its validity is zero, so the kernel does not cache it.</summary>
    public byte[] AttributesReply => [.. EncodeUInt64s(0, 0), .. Attributes];

    /// <summary>The encoded <c>fuse_entry_out</c>. Its validity is zero, so the kernel does not cache it.</summary>
    public byte[] EntryReply => [.. EncodeUInt64s(number, 0, 0, 0, 0), .. Attributes];

    /// <summary>The encoded <c>fuse_attr</c>, with a size and times of zero, and a link count of one.</summary>
    private byte[] Attributes =>
        [.. EncodeUInt64s(number, 0, 0, 0, 0, 0), .. EncodeUInt32s(0, 0, 0, Mode, 1, User, Group, 0, 0, 0)];
}
