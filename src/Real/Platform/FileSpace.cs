using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

/// <summary>The space of a file system, as <c>df</c> shows it.</summary>
/// <param name="FreeBytes">The free bytes, excluding those reserved for root.</param>
/// <param name="UsableBytes">
/// The free bytes that this process can use, including the reserved ones if it runs as root.
/// </param>
/// <param name="Files">The number of inodes, or zero if the file system does not count them.</param>
internal readonly partial record struct FileSpace(
    long Bytes, long FreeBytes, long UsableBytes, long Files, long FreeFiles)
{
    private const int KeepSize = 1; // FALLOC_FL_KEEP_SIZE
    private const int NotSupported = 95; // EOPNOTSUPP

    // Indexes of the 64-bit fields of struct statvfs on Linux.
    private const int BlockSizeAt = 1; // f_frsize
    private const int BlocksAt = 2; // f_blocks
    private const int FreeBlocksAt = 3; // f_bfree, which includes the blocks reserved for root
    private const int AvailableBlocksAt = 4; // f_bavail
    private const int InodesAt = 5; // f_files
    private const int AvailableInodesAt = 7; // f_favail

    /// <summary>
    /// Measures the file system that contains a path. All values are zero if it does not report them.
    /// </summary>
    public static FileSpace Measure(string path)
    {
        Span<ulong> status = stackalloc ulong[16];
        if (StatVfs(path, status) != 0) return default;
        var blockSize = Math.Max(1, status[BlockSizeAt]);
        var usableBlocksAt = Libc.EffectiveUser() == 0 ? FreeBlocksAt : AvailableBlocksAt;

        // The values are capped, because some file systems report "no limit" as the largest number.
        long BytesOf(ulong blocks) => (long)(Math.Min(blocks, long.MaxValue / blockSize) * blockSize);
        return new FileSpace(
            Bytes: BytesOf(status[BlocksAt]),
            FreeBytes: BytesOf(status[AvailableBlocksAt]),
            UsableBytes: BytesOf(status[usableBlocksAt]),
            Files: (long)Math.Min(status[InodesAt], long.MaxValue),
            FreeFiles: (long)Math.Min(status[AvailableInodesAt], long.MaxValue));
    }

    /// <summary>
    /// Preallocates blocks for later writes without changing the file's length. If the file system does not support
    /// that, only checks that it has enough free space.
    /// </summary>
    /// <returns>False if there is no space.</returns>
    public static bool TryAllocate(SafeFileHandle file, string path, long from, long upTo)
    {
        if (upTo <= from) return true;
        int error;
        do error = Allocate(file, KeepSize, from, upTo - from) == 0 ? 0 : Marshal.GetLastPInvokeError();
        while (error == Libc.Interrupted);

        // Errors other than a full disk are left for the write to report.
        if (error != NotSupported) return !Libc.IsNoSpace(error);
        var space = Measure(path);
        var isUnknown = space.Bytes == 0;
        return isUnknown || space.UsableBytes >= upTo - from;
    }

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatVfs(string path, Span<ulong> status);

    [LibraryImport("libc", EntryPoint = "fallocate", SetLastError = true)]
    private static partial int Allocate(SafeFileHandle file, int mode, long offset, long length);
}

/// <summary>A file could not be replaced because the disk is full. The file is unchanged.</summary>
internal sealed class NoSpaceException(string message) : IOException(message);
