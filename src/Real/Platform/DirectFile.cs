using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

/// <summary>
/// A disk or file that several machines share. It handles one request at a time, and any request may hang.
/// </summary>
internal interface ISharedDisk : IDisposable
{
    /// <summary>Begins a series of reads and writes on whatever the path refers to now.</summary>
    /// <returns>The length of the disk in bytes.</returns>
    long Open();

    /// <returns>The number of bytes read, which is less than requested only at the end of the disk.</returns>
    int Read(Span<byte> blocks, long offset);

    void Write(ReadOnlySpan<byte> blocks, long offset);
}

/// <summary>
/// A shared disk that this process reads and writes itself. It is opened with O_DIRECT, because the page cache would
/// hide what the others write, and with O_SYNC.
/// </summary>
/// <remarks>
/// The file stays open, because udev probes a device after each close. It is reopened after an error, and when the path
/// has come to name another device or inode. A device that returns after a failure therefore works again.
/// </remarks>
internal sealed class DirectFile(string path) : ISharedDisk
{
    /// <summary>A multiple of the sector size of every disk.</summary>
    public const int BlockLength = 4096;

    private const int Synchronous = 0x101000; // O_SYNC
    private const int InvalidArgument = 22; // EINVAL

    // O_DIRECT, whose value depends on the processor.
    private static readonly int Direct = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 0x4000 : 0x10000;

    private SafeFileHandle? _file;
    private (ulong Device, ulong Inode)? _identity;

    private SafeFileHandle Handle => _file ?? throw new IOException($"{path} is closed after an error");

    /// <summary>Opens the disk and runs one series of reads and writes on it.</summary>
    /// <param name="openDisk">
    /// A disk that stays open between calls, or null to open the path for this call only.
    /// </param>
    public static T Use<T>(string path, ISharedDisk? openDisk, Func<ISharedDisk, T> exchange)
    {
        using var temporary = new DirectFile(path);
        var disk = openDisk ?? temporary;
        disk.Open();
        return exchange(disk);
    }

    public long Open()
    {
        var identity = Libc.GetIdentity(path);
        if (identity is null || identity != _identity) Dispose();
        _file ??= OpenHandle();
        _identity = identity;
        return Libc.Seek(_file, offset: 0, SeekOrigin.End);
    }

    public int Read(Span<byte> blocks, long offset)
    {
        try
        {
            var length = RandomAccess.Read(Handle, blocks, offset);
            // An empty read is the only sign that a block device has been removed.
            if (length == 0 && offset == 0 && Libc.IsBlockDevice(path)) throw new IOException($"{path} is gone");
            return length;
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public void Write(ReadOnlySpan<byte> blocks, long offset)
    {
        try
        {
            RandomAccess.Write(Handle, blocks, offset);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Closes the disk. A later <see cref="Open"/> reopens it.</summary>
    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    private SafeFileHandle OpenHandle()
    {
        var descriptor = Libc.Open(path, Libc.ReadAndWrite | Synchronous | Libc.CloseOnExec | Direct);
        if (descriptor >= 0) return new SafeFileHandle(descriptor, ownsHandle: true);
        if (Marshal.GetLastPInvokeError() == InvalidArgument)
            throw new IOException($"{path} has no direct I/O (O_DIRECT); use a block device");
        throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }
}

/// <summary>
/// An aligned buffer for O_DIRECT. Each request has its own, because an earlier request may still be blocked.
/// </summary>
internal readonly unsafe ref struct AlignedBlocks(int count)
{
    private readonly void* _start =
        NativeMemory.AlignedAlloc((nuint)(count * DirectFile.BlockLength), DirectFile.BlockLength);

    public Span<byte> Bytes => new(_start, count * DirectFile.BlockLength);

    public void Dispose() => NativeMemory.AlignedFree(_start);
}
