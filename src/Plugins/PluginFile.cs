using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Plugins;

/// <summary>
/// Reads a plug-in's file after checking its owner and permissions, because the plug-in becomes part of a process that
/// runs as root. The checks are made on the open file and not on its path, so the file cannot be swapped between the
/// check and the read.
/// </summary>
internal static partial class PluginFile
{
    private const int MaxBytes = 64 << 20;

    // AT_EMPTY_PATH makes statx() examine the descriptor itself. The mask is STATX_TYPE | STATX_UID.
    private const int EmptyPath = 0x1000;
    private const uint TypeAndOwnerMask = 1 | 8;

    // The size of struct statx, and the offsets of stx_uid and stx_mode. They are the same on every processor.
    private const int StatusLength = 256;
    private const int OwnerOffset = 20;
    private const int ModeOffset = 28;

    // S_IFMT and S_IFREG.
    private const int FileTypeMask = 0xF000;
    private const int RegularFile = 0x8000;

    // O_NONBLOCK and O_CLOEXEC. Without O_NONBLOCK, opening a FIFO would block until it has a writer.
    private const int NonBlockingOpenFlags = 0x800 | 0x80000;

    /// <exception cref="PluginRefused">The path is not a regular file, or another user may have written it.</exception>
    public static byte[] Read(string path)
    {
        using var handle = OperatingSystem.IsLinux() ? OpenChecked(path) : File.OpenHandle(path);
        using var file = new FileStream(handle, FileAccess.Read);
        if (file.Length > MaxBytes) throw new PluginRefused($"{path} is larger than {MaxBytes >> 20} MiB");
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    [SupportedOSPlatform("linux")]
    private static SafeFileHandle OpenChecked(string path)
    {
        var file = Open(path, NonBlockingOpenFlags);
        if (file.IsInvalid) throw new PluginRefused($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
        CheckTypeAndPermissions(path, file);
        return file;
    }

    [SupportedOSPlatform("linux")]
    private static void CheckTypeAndPermissions(string path, SafeFileHandle file)
    {
        Span<byte> status = stackalloc byte[StatusLength];
        if (StatX(file, path: "", EmptyPath, TypeAndOwnerMask, ref status[0]) != 0)
            throw new PluginRefused($"the owner of {path} is unknown: error {Marshal.GetLastPInvokeError()}");
        if ((BitConverter.ToUInt16(status[ModeOffset..]) & FileTypeMask) != RegularFile)
            throw new PluginRefused($"{path} is not a regular file");
        if ((File.GetUnixFileMode(file) & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) != 0)
            throw new PluginRefused($"other users can write to {path}; run: chmod go-w {path}");
        var owner = BitConverter.ToUInt32(status[OwnerOffset..]);
        if (owner != 0 && owner != GetEffectiveUserId())
            throw new PluginRefused($"{path} belongs to user {owner}; it must be root's or this process's");
    }

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial SafeFileHandle Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatX(SafeFileHandle folder, string path, int flags, uint mask, ref byte status);

    [LibraryImport("libc", EntryPoint = "geteuid")]
    private static partial uint GetEffectiveUserId();
}
