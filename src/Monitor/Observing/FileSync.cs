using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ocf.Monitor;

/// <summary>Calls fsync directly, because .NET drops its errors.</summary>
internal static class FileSync
{
    private const int ReadOnlyAndCloseOnExec = 0x80000;

    /// <exception cref="IOException">The content may not be on the disk.</exception>
    public static void SyncFile(SafeFileHandle file) => ThrowIfFailed(Fsync(file), "fsync");

    /// <summary>Syncs the parent directory, so that creating this path or renaming a file to it is durable.</summary>
    public static void SyncParentDirectory(string path)
    {
        var descriptor = Open(Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/", ReadOnlyAndCloseOnExec);
        ThrowIfFailed(descriptor, "open");
        using var directory = new SafeFileHandle(descriptor, ownsHandle: true);
        SyncFile(directory);
    }

    private static void ThrowIfFailed(int result, string call)
    {
        if (result >= 0) return;
        var reason = Marshal.GetLastPInvokeErrorMessage();
        throw new IOException($"{call}: {reason}");
    }

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int Fsync(SafeFileHandle file);

    [DllImport("libc", EntryPoint = "open", SetLastError = true, BestFitMapping = false)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);
}
