using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Real;

/// <summary>
/// A disk or file that several machines share. It is opened with O_DIRECT, because the page cache would hide what the
/// others write, and with O_SYNC.
/// </summary>
internal static class DirectFile
{
    /// <summary>A multiple of the sector size of every disk.</summary>
    public const int BlockLength = 4096;

    private const int ReadAndWrite = 2;
    private const int Synchronous = 0x101000;
    private const int InvalidArgument = 22;

    private static readonly int Direct = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 0x4000 : 0x10000;

    /// <param name="mayCache">Accepts a file system without O_DIRECT, which is right on a single machine.</param>
    public static SafeFileHandle Open(string path, bool mayCache = false)
    {
        const int flags = ReadAndWrite | Synchronous | Libc.CloseOnExec;
        var descriptor = Libc.Open(path, flags | Direct);
        if (descriptor < 0 && Marshal.GetLastPInvokeError() == InvalidArgument)
            descriptor = mayCache
                ? Libc.Open(path, flags)
                : throw new IOException($"{path} has no direct I/O (O_DIRECT); use a block device");
        return descriptor >= 0
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }
}

/// <summary>A buffer for O_DIRECT. Each request has its own, because an earlier one may still wait.</summary>
internal readonly unsafe ref struct AlignedBlocks(int count)
{
    private readonly void* _start =
        NativeMemory.AlignedAlloc((nuint)(count * DirectFile.BlockLength), DirectFile.BlockLength);

    public Span<byte> Bytes => new(_start, count * DirectFile.BlockLength);

    public void Dispose() => NativeMemory.AlignedFree(_start);
}
