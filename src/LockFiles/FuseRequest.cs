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

    public uint User => BitConverter.ToUInt32(bytes, 24);

    public uint Group => BitConverter.ToUInt32(bytes, 28);

    public uint Process => BitConverter.ToUInt32(bytes, 32);

    /// <summary>The file handle, for an operation on an open file.</summary>
    public ulong Handle => Long(0);

    public uint Word(int at) => BitConverter.ToUInt32(bytes, HeaderLength + at);

    public ulong Long(int at) => BitConverter.ToUInt64(bytes, HeaderLength + at);

    public ReadOnlySpan<byte> Rest(int at) => bytes.AsSpan(HeaderLength + at);

    /// <summary>Reads a NUL-terminated file name.</summary>
    public string Name(int at)
    {
        var remaining = Rest(at);
        return TextOf(remaining[..remaining.IndexOf((byte)0)]);
    }

    /// <summary>Decodes a file name, and rejects one that is not valid UTF-8.</summary>
    private static string TextOf(ReadOnlySpan<byte> text) =>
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
