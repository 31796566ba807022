using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>
/// A cancellable wait for a socket to become readable. One thread waits for all sockets with epoll. The .NET runtime's
/// own wait is not used, because it cannot be withdrawn: once a read has had to wait, each later event on the socket
/// wakes two of the runtime's threads, even if another thread reads the data.
/// </summary>
internal sealed partial class SocketWatch(SafeHandle socket) : IDisposable
{
    private const int AddOperation = 1; // EPOLL_CTL_ADD
    private const int RemoveOperation = 2; // EPOLL_CTL_DEL
    private const int ModifyOperation = 3; // EPOLL_CTL_MOD
    private const int Readable = 1; // EPOLLIN, and also POLLIN
    private const int OneShot = 1 << 30; // EPOLLONESHOT
    private const int CloseOnExec = 0x80000; // EPOLL_CLOEXEC
    private const int MaxEventsPerWait = 64;

    /// <summary>
    /// The size of <c>struct epoll_event</c>, which has the events in its first four bytes and an id in its last eight.
    /// </summary>
    private static readonly int EventLength =
        RuntimeInformation.ProcessArchitecture is Architecture.X64 or Architecture.X86 ? 12 : 16;

    private static readonly Lazy<int> Epoll = new(StartEpollThread);

    /// <summary>
    /// The pending callbacks. Each has its own id, so that a late event cannot trigger a later callback of the same
    /// socket.
    /// </summary>
    private static readonly ConcurrentDictionary<long, Action> Callbacks = new();

    private static long _lastId;

    private readonly Lock _gate = new();

    // The id of this socket's latest registration, or zero if the socket has never been added to epoll.
    private long _registrationId;
    private bool _isDisposed;

    /// <inheritdoc cref="ITransport.TryWatch"/>
    public bool TrySet(Action? onReadable)
    {
        lock (_gate)
        {
            if (_isDisposed || Epoll.Value < 0) return false;
            Callbacks.TryRemove(_registrationId, out _);
            var operation = _registrationId == 0 ? AddOperation : ModifyOperation;
            _registrationId = Interlocked.Increment(ref _lastId);
            if (onReadable is not null) Callbacks[_registrationId] = onReadable;
            // Without a callback the socket stays registered, but not for readability.
            var events = onReadable is null ? OneShot : Readable | OneShot;
            if (TryControl(operation, events)) return true;
            Callbacks.TryRemove(_registrationId, out _);
            return false;
        }
    }

    /// <summary>Blocks for less than a second, until the socket is readable. A signal may end the wait early.</summary>
    public bool Poll(int microseconds)
    {
        // If the socket is closed meanwhile, this may watch another file. The read that follows fails all the same.
        var entry = new PollEntry((int)socket.DangerousGetHandle(), Readable, ReturnedEvents: 0);
        // The timeout is a struct timespec: seconds and nanoseconds.
        return Poll(ref entry, count: 1, [0, microseconds * 1000], signals: 0) > 0;
    }

    /// <summary>
    /// Stops watching. Call this before closing the socket, because the kernel keeps watching while a child process has
    /// it open.
    /// </summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_registrationId != 0 && !_isDisposed) TryControl(RemoveOperation, events: 0);
            _isDisposed = true;
            RunCallback(_registrationId);
        }
    }

    /// <summary>Creates the epoll instance and starts its thread. Returns its descriptor, or -1 on failure.</summary>
    private static int StartEpollThread()
    {
        var epoll = OperatingSystem.IsLinux() ? EpollCreate(CloseOnExec) : -1;
        if (epoll >= 0)
            new Thread(() => DispatchEvents(epoll)) { IsBackground = true, Name = "Ocf sockets" }.UnsafeStart();
        return epoll;
    }

    private static void DispatchEvents(int epoll)
    {
        var events = new byte[MaxEventsPerWait * EventLength];
        while (true)
        {
            var readyCount = EpollWait(epoll, events, MaxEventsPerWait, Timeout.Infinite);
            for (var i = 0; i < readyCount; i++)
            {
                var idOffset = (i + 1) * EventLength - sizeof(long);
                RunCallback(BitConverter.ToInt64(events, idOffset));
            }
        }
    }

    private static void RunCallback(long id)
    {
        if (Callbacks.TryRemove(id, out var callback)) _ = Task.Run(callback);
    }

    private bool TryControl(int operation, int events)
    {
        Span<byte> epollEvent = stackalloc byte[EventLength];
        BitConverter.TryWriteBytes(epollEvent, events);
        BitConverter.TryWriteBytes(epollEvent[^sizeof(long)..], _registrationId);
        return EpollControl(Epoll.Value, operation, socket, epollEvent) == 0;
    }

    [LibraryImport("libc", EntryPoint = "epoll_create1")]
    private static partial int EpollCreate(int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl")]
    private static partial int EpollControl(int epoll, int what, SafeHandle socket, ReadOnlySpan<byte> wanted);

    [LibraryImport("libc", EntryPoint = "epoll_wait")]
    private static partial int EpollWait(int epoll, Span<byte> events, int most, int milliseconds);

    [LibraryImport("libc", EntryPoint = "ppoll")]
    private static partial int Poll(ref PollEntry entries, nuint count, ReadOnlySpan<nint> timeout, nint signals);

    /// <summary><c>struct pollfd</c>.</summary>
    private readonly record struct PollEntry(int Descriptor, short Events, short ReturnedEvents);
}
