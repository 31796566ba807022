using System.Text;

namespace Ocf.LockFiles;

/// <summary>
/// One request from the kernel, in version 7.31 of the FUSE protocol; see fuse(4). The properties read the header,
/// <c>fuse_in_header</c>. The methods read the operation's arguments, at a byte offset from the end of the header.
/// </summary>
internal sealed class FuseRequest(byte[] bytes)
{
    private const int HeaderLength = 40;

    public FuseOperation Operation => (FuseOperation)BitConverter.ToUInt32(bytes, 4);

    public ulong Id => BitConverter.ToUInt64(bytes, 8);

    public ulong Inode => BitConverter.ToUInt64(bytes, 16);

    public uint UserId => BitConverter.ToUInt32(bytes, 24);

    public uint GroupId => BitConverter.ToUInt32(bytes, 28);

    public uint ProcessId => BitConverter.ToUInt32(bytes, 32);

    /// <summary>The file handle, for an operation on an open file.</summary>
    public ulong Handle => ReadUInt64(0);

    public uint ReadUInt32(int offset) => BitConverter.ToUInt32(bytes, HeaderLength + offset);

    public ulong ReadUInt64(int offset) => BitConverter.ToUInt64(bytes, HeaderLength + offset);

    public ReadOnlySpan<byte> ReadRemaining(int offset) => bytes.AsSpan(HeaderLength + offset);

    /// <summary>Reads a NUL-terminated file name.</summary>
    public string ReadName(int offset)
    {
        var remaining = ReadRemaining(offset);
        return DecodeName(remaining[..remaining.IndexOf((byte)0)]);
    }

    /// <summary>Decodes a file name, and rejects one that is not valid UTF-8.</summary>
    private static string DecodeName(ReadOnlySpan<byte> text) =>
        System.Text.Unicode.Utf8.IsValid(text) ? Encoding.UTF8.GetString(text) : throw new FuseError(Errno.Invalid);
}

/// <summary>The FUSE operations that are implemented. The kernel can work without the others.</summary>
internal enum FuseOperation : uint
{
    Lookup = 1,
    Forget = 2,
    GetAttributes = 3,
    SetAttributes = 4,
    MakeFile = 8,
    MakeFolder = 9,
    RemoveFile = 10,
    RemoveFolder = 11,
    Open = 14,
    Read = 15,
    Write = 16,
    Statistics = 17,
    Release = 18,
    Flush = 25,
    Init = 26,
    ReadFolder = 28,
    GetLock = 31,
    SetLock = 32,
    SetLockWaiting = 33,
    Interrupt = 36,
    Poll = 40,
    ForgetMany = 42,
}
