using System.Runtime.InteropServices;

namespace Ocf.Real;

/// <summary>
/// Changes of files that must survive a power failure. Each method returns when its change is on the disk, or throws.
/// </summary>
/// <remarks>
/// .NET drops the errors of fsync and close, so these are called directly. A failed fsync is never repeated: Linux
/// marks the lost pages as clean, and reports success the second time. Those pages stay readable until the next boot,
/// so a process that recovers a file must write what it has read once more before it relies on that.
/// </remarks>
internal static class DurableFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>
    /// Creates a file that only its owner can read. Never replaces an existing file, and leaves no file behind on
    /// failure.
    /// </summary>
    public static void Create(string path, ReadOnlySpan<byte> content)
    {
        using (var file = OpenNew(path)) WriteAndClose(file, content, templatePath: null, extraBytes: 0);
        RunOrUndo(() => SyncEntry(path), () => File.Delete(path));
    }

    /// <summary>
    /// Replaces a file atomically: after a crash or an exception it has either the old or the new content. Its mode is
    /// kept, and so are its owner and group as far as this user may set them.
    /// </summary>
    /// <param name="extraBytes">Bytes that are allocated after the content, for later appends.</param>
    /// <exception cref="NoSpaceException">The disk is full. The file is unchanged.</exception>
    public static void Replace(string path, ReadOnlySpan<byte> content, long extraBytes = 0)
    {
        string temporaryPath;
        try
        {
            using var file = TemporaryFile.Create(path, OpenNew);
            temporaryPath = file.Name;
            WriteAndClose(file, content, File.Exists(path) ? path : null, extraBytes);
        }
        catch (IOException fault) when (Libc.IsNoSpace(fault.HResult))
        {
            throw new NoSpaceException($"{path}: {Marshal.GetPInvokeErrorMessage(fault.HResult)}");
        }

        RunOrUndo(
            () => ThrowIfFailed(Libc.Rename(temporaryPath, path), path, "rename"), () => File.Delete(temporaryPath));
        SyncEntry(path);
    }

    public static void Delete(string path)
    {
        if (!File.Exists(path)) return;
        File.Delete(path);
        SyncEntry(path);
    }

    /// <summary>
    /// Durably creates a directory and its missing parents. Even a synced file is lost if the entry of its directory
    /// was never synced.
    /// </summary>
    public static void CreateDirectory(string path)
    {
        path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Directory.Exists(path)) return;
        CreateDirectory(Path.GetDirectoryName(path) ?? "/");
        Directory.CreateDirectory(path);
        RunOrUndo(() => SyncEntry(path), () => Directory.Delete(path));
    }

    /// <summary>
    /// Writes at the file's current position, and syncs it. After an exception the file must not be written again.
    /// </summary>
    public static void Write(FileStream file, ReadOnlySpan<byte> content)
    {
        try
        {
            file.Write(content);
            file.Flush();
        }
        catch (ArgumentOutOfRangeException fault)
        {
            // This is how .NET reports EFBIG.
            throw new IOException($"{file.Name}: write: File too large", fault);
        }

        Sync((int)file.SafeFileHandle.DangerousGetHandle(), file.Name);
        GC.KeepAlive(file);
    }

    /// <summary>Closes the file and, unlike <c>Dispose</c>, throws if that fails.</summary>
    public static void Close(FileStream file)
    {
        using var handle = file.SafeFileHandle;
        var descriptor = (int)handle.DangerousGetHandle();
        // Take the descriptor over from .NET, so that it is not closed twice.
        handle.SetHandleAsInvalid();
        // Linux releases the descriptor even if close fails, so do not retry.
        ThrowIfFailed(Libc.Close(descriptor), file.Name, "close");
    }

    /// <summary>
    /// Syncs the parent directory, which makes the creation, renaming or deletion of this path durable.
    /// </summary>
    public static void SyncEntry(string path)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/";
        var descriptor = Libc.Open(directory, Libc.ReadOnly | Libc.CloseOnExec);
        ThrowIfFailed(descriptor, directory, "open");
        RunOrUndo(() => Sync(descriptor, directory), () => _ = Libc.Close(descriptor));
        ThrowIfFailed(Libc.Close(descriptor), directory, "close");
    }

    /// <summary>Creates and opens an unbuffered file that only its owner can read.</summary>
    public static FileStream OpenNew(string path)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        return new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            BufferSize = 0,
            UnixCreateMode = OwnerOnly,
        });
    }

    /// <summary>Writes, syncs and closes a new file, and deletes it on failure.</summary>
    /// <param name="templatePath">The file whose owner and mode are copied; null for none.</param>
    private static void WriteAndClose(
        FileStream file, ReadOnlySpan<byte> content, string? templatePath, long extraBytes)
    {
        if (OperatingSystem.IsWindows()) throw new PlatformNotSupportedException();
        var path = file.Name;
        try
        {
            if (extraBytes > 0
                && !FileSpace.TryAllocate(file.SafeFileHandle, path, from: 0, content.Length + extraBytes))
                throw new NoSpaceException($"{path}: No space left on device");
            if (templatePath is not null)
            {
                CopyOwner(templatePath, (int)file.SafeFileHandle.DangerousGetHandle());
                File.SetUnixFileMode(file.SafeFileHandle, File.GetUnixFileMode(templatePath));
            }

            Write(file, content);
            Close(file);
        }
        catch
        {
            Undo(() => File.Delete(path));
            throw;
        }
    }

    /// <summary>
    /// Copies a file's owner and group. Only root can change the owner, so other users fall back to setting just the
    /// group, which works if they belong to it.
    /// </summary>
    private static void CopyOwner(string from, int descriptor)
    {
        const uint unchanged = uint.MaxValue;
        if (Libc.GetOwner(from) is var (user, group) && Libc.SetOwner(descriptor, user, group) < 0)
            _ = Libc.SetOwner(descriptor, unchanged, group);
    }

    public static void Sync(int descriptor, string path)
    {
        int result;
        do result = Libc.Sync(descriptor);
        while (result < 0 && Marshal.GetLastPInvokeError() == Libc.Interrupted);
        ThrowIfFailed(result, path, "fsync");
    }

    private static void ThrowIfFailed(int result, string path, string call)
    {
        if (result >= 0) return;
        var error = Marshal.GetLastPInvokeError();
        throw new IOException($"{path}: {call}: {Marshal.GetPInvokeErrorMessage(error)}", error);
    }

    private static void RunOrUndo(Action step, Action undo)
    {
        try
        {
            step();
        }
        catch (IOException)
        {
            Undo(undo);
            throw;
        }
    }

    /// <summary>Runs a cleanup after a failure, and ignores the cleanup's own I/O errors.</summary>
    public static void Undo(Action undo)
    {
        try
        {
            undo();
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            // The caller reports the first error, which is the cause.
        }
    }
}
