using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The system calls that .NET lacks, or that it would retry after a signal.</summary>
internal static partial class Libc
{
    private const int CloseOnExec = 0x80000, NonBlocking = 0x800;
    private const short Readable = 1, Writable = 4;

    public static int OpenEventFd() =>
        EventFd(initial: 0, CloseOnExec | NonBlocking) is >= 0 and var fd ? fd : throw Fault();

    /// <summary>
    /// Waits until a descriptor is readable. Returns false on a timeout, and throws <c>EINTR</c> on a signal.
    /// </summary>
    public static bool AwaitReadable(int fd, int milliseconds)
    {
        var entry = new PollEntry(fd, Readable, Found: 0);
        return Poll(ref entry, count: 1, milliseconds) is >= 0 and var ready ? ready > 0 : throw Fault();
    }

    /// <summary>Returns when one is readable, or after a signal.</summary>
    public static void AwaitEither(int first, int second)
    {
        Span<PollEntry> entries = [new(first, Readable, Found: 0), new(second, Readable, Found: 0)];
        if (Poll(ref entries[0], count: 2, milliseconds: -1) < 0 && Fault() is { Errno: not Errno.EINTR } fault)
            throw fault;
    }

    public static void WriteIfReady(int fd, ReadOnlySpan<byte> bytes)
    {
        var entry = new PollEntry(fd, Writable, Found: 0);
        if (Poll(ref entry, count: 1, milliseconds: 0) > 0 && entry.Found == Writable) Write(fd, bytes, bytes.Length);
    }

    [LibraryImport("libc", EntryPoint = "_exit")]
    public static partial void Exit(int status);

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int SetVariable(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "eventfd_write")]
    public static partial int EventFdWrite(int fd, ulong value);

    [LibraryImport("libc", EntryPoint = "eventfd_read")]
    public static partial int EventFdRead(int fd, out ulong value);

    [LibraryImport("libc", EntryPoint = "close")]
    public static partial int Close(int fd);

    [LibraryImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static partial int EventFd(uint initial, int flags);

    [LibraryImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static partial int Poll(ref PollEntry entries, nuint count, int milliseconds);

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(int fd, ReadOnlySpan<byte> bytes, nint length);

    private static ErrnoException Fault() =>
        new((Errno)Marshal.GetLastPInvokeError(), Marshal.GetLastPInvokeErrorMessage());

    private readonly record struct PollEntry(int Fd, short Wanted, short Found);
}
