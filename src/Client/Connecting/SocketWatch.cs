using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>
/// A cancellable wait for a socket to become readable. One thread waits for all sockets with epoll. The runtime's own
/// wait cannot be withdrawn: once a read has had to wait, each event on the socket wakes two threads, even if another
/// thread reads it.
/// </summary>
internal sealed partial class SocketWatch(SafeHandle socket) : IDisposable
{
    private const int Add = 1; // EPOLL_CTL_ADD
    private const int Remove = 2; // EPOLL_CTL_DEL
    private const int Change = 3; // EPOLL_CTL_MOD
    private const int Readable = 1; // EPOLLIN, and also POLLIN
    private const int Once = 1 << 30; // EPOLLONESHOT
    private const int CloseOnExec = 0x80000; // EPOLL_CLOEXEC
    private const int MaxReady = 64;

    /// <summary>
    /// The size of <c>struct epoll_event</c>, which has the events in its first four bytes and an id in its last eight.
    /// </summary>
    private static readonly int EventLength =
        RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.X86 ? 12 : 16;

    private static readonly Lazy<int> Epoll = new(Start);

    /// <summary>
    /// The pending callbacks. Each has its own id, so that a late event cannot trigger a later callback of the same
    /// socket.
    /// </summary>
    private static readonly ConcurrentDictionary<long, Action> Callbacks = new();

    private static long _lastId;

    private readonly Lock _gate = new();

    // The id of this socket's latest registration, or zero if the socket has never been added to epoll.
    private long _id;
    private bool _isDisposed;

    /// <inheritdoc cref="ITransport.TryWatch"/>
    public bool TrySet(Action? onReadable)
    {
        lock (_gate)
        {
            if (_isDisposed || Epoll.Value < 0) return false;
            Callbacks.TryRemove(_id, out _);
            var what = _id == 0 ? Add : Change;
            _id = Interlocked.Increment(ref _lastId);
            if (onReadable is not null) Callbacks[_id] = onReadable;
            var events = onReadable is null ? Once : Readable | Once;
            if (TryControl(what, events)) return true;
            Callbacks.TryRemove(_id, out _);
            return false;
        }
    }

    /// <summary>Blocks for less than a second, until the socket is readable. A signal may end the wait early.</summary>
    public bool Poll(int microseconds)
    {
        // If the socket is closed meanwhile, this may watch another file. The read that follows fails all the same.
        var wanted = new PollEntry((int)socket.DangerousGetHandle(), Readable, Found: 0);
        // The timeout is a struct timespec: seconds and nanoseconds.
        return Poll(ref wanted, count: 1, [0, microseconds * 1000], signals: 0) > 0;
    }

    /// <summary>
    /// Stops watching. Call this before closing the socket, because the kernel keeps watching while a child process has
    /// it open.
    /// </summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_id != 0 && !_isDisposed) TryControl(Remove, events: 0);
            _isDisposed = true;
            Notify(_id);
        }
    }

    /// <summary>Creates the epoll instance and starts its thread. Returns its descriptor, or -1 on failure.</summary>
    private static int Start()
    {
        var epoll = OperatingSystem.IsLinux() ? Create(CloseOnExec) : -1;
        if (epoll >= 0) new Thread(() => Serve(epoll)) { IsBackground = true, Name = "Ocf sockets" }.UnsafeStart();
        return epoll;
    }

    private static void Serve(int epoll)
    {
        var events = new byte[MaxReady * EventLength];
        while (true)
        {
            var ready = Wait(epoll, events, MaxReady, Timeout.Infinite);
            for (var i = 0; i < ready; i++)
            {
                var idOffset = (i + 1) * EventLength - sizeof(long);
                Notify(BitConverter.ToInt64(events, idOffset));
            }
        }
    }

    private static void Notify(long id)
    {
        if (Callbacks.TryRemove(id, out var callback)) _ = Task.Run(callback);
    }

    private bool TryControl(int what, int events)
    {
        Span<byte> wanted = stackalloc byte[EventLength];
        BitConverter.TryWriteBytes(wanted, events);
        BitConverter.TryWriteBytes(wanted[^sizeof(long)..], _id);
        return Control(Epoll.Value, what, socket, wanted) == 0;
    }

    [LibraryImport("libc", EntryPoint = "epoll_create1")]
    private static partial int Create(int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl")]
    private static partial int Control(int epoll, int what, SafeHandle socket, ReadOnlySpan<byte> wanted);

    [LibraryImport("libc", EntryPoint = "epoll_wait")]
    private static partial int Wait(int epoll, Span<byte> events, int most, int milliseconds);

    [LibraryImport("libc", EntryPoint = "ppoll")]
    private static partial int Poll(ref PollEntry entries, nuint count, ReadOnlySpan<nint> timeout, nint signals);

    /// <summary><c>struct pollfd</c>.</summary>
    private readonly record struct PollEntry(int Descriptor, short Wanted, short Found);
}
