using System.Runtime.InteropServices;

namespace Ocf.Native;

/// <summary>The system calls that .NET lacks, or that it would retry after a signal.</summary>
internal static partial class Libc
{
    // EFD_CLOEXEC and EFD_NONBLOCK.
    private const int CloseOnExec = 0x80000, NonBlocking = 0x800;

    // POLLIN and POLLOUT.
    private const short Readable = 1, Writable = 4;

    public static int OpenEventFd()
    {
        var fd = EventFd(initial: 0, CloseOnExec | NonBlocking);
        if (fd < 0) throw LastErrorAsException();
        return fd;
    }

    /// <summary>
    /// Waits until a descriptor is readable. Returns false on a timeout, and throws <c>EINTR</c> on a signal.
    /// </summary>
    public static bool AwaitReadable(int fd, int milliseconds)
    {
        var entry = new PollEntry(fd, Readable, ReturnedEvents: 0);
        var readyCount = Poll(ref entry, count: 1, milliseconds);
        if (readyCount < 0) throw LastErrorAsException();
        return readyCount > 0;
    }

    /// <summary>Waits until either descriptor is readable, or a signal arrives.</summary>
    public static void WaitUntilEitherReadable(int first, int second)
    {
        Span<PollEntry> entries = [new(first, Readable, ReturnedEvents: 0), new(second, Readable, ReturnedEvents: 0)];
        var readyCount = Poll(ref entries[0], count: 2, milliseconds: -1);
        if (readyCount >= 0) return;
        var fault = LastErrorAsException();
        if (fault.Errno != Errno.EINTR) throw fault;
    }

    /// <summary>Writes the bytes if the descriptor is writable right now, and otherwise drops them.</summary>
    public static void WriteIfReady(int fd, ReadOnlySpan<byte> bytes)
    {
        var entry = new PollEntry(fd, Writable, ReturnedEvents: 0);
        var readyCount = Poll(ref entry, count: 1, milliseconds: 0);
        if (readyCount > 0 && entry.ReturnedEvents == Writable) Write(fd, bytes, bytes.Length);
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

    private static ErrnoException LastErrorAsException() =>
        new((Errno)Marshal.GetLastPInvokeError(), Marshal.GetLastPInvokeErrorMessage());

    /// <summary>Mirrors <c>struct pollfd</c>.</summary>
    private readonly record struct PollEntry(int Fd, short RequestedEvents, short ReturnedEvents);
}
