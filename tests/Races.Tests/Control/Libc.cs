using Ocf.Tests;

namespace Ocf.Native;

/// <summary>The one eventfd of a mailbox. Once it is closed, its number may be that of the program's file.</summary>
internal static class Libc
{
    private const int Number = 3;

    private static readonly AsyncLocal<EventFd> Opened = new();

    public static EventFd Descriptor => Opened.Value ?? throw new InvalidOperationException("no mailbox is open");

    public static int OpenEventFd()
    {
        Opened.Value = new EventFd();
        return Number;
    }

    public static bool AwaitReadable(int fd, int milliseconds)
    {
        var (descriptor, time) = (Use(fd), Iteration.Current.Time);
        var isOver = false;
        using var timer = time.Inline.CreateTimer(
            _ => isOver = true, null, TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);
        Iteration.Current.BlockUntil(() => descriptor.IsReadable || descriptor.IsClosed || isOver);
        return Use(fd).IsReadable;
    }

    public static int EventFdWrite(int fd, ulong value)
    {
        Use(fd).IsReadable |= value > 0;
        return 0;
    }

    public static int EventFdRead(int fd, out ulong value)
    {
        var descriptor = Use(fd);
        (value, descriptor.IsReadable) = (descriptor.IsReadable ? 1UL : 0, false);
        return value > 0 ? 0 : -1;
    }

    public static int Close(int fd)
    {
        Use(fd).IsClosed = true;
        return 0;
    }

    private static EventFd Use(int fd) => fd == Number && !Descriptor.IsClosed
        ? Descriptor
        : throw Iteration.Current.Fail("the descriptor is used after it was closed");

    internal sealed class EventFd
    {
        public bool IsReadable { get; set; }

        public bool IsClosed { get; set; }
    }
}
