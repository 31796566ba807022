using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// An epoll wrapper that lets one thread wait for sockets and for wake-ups from other threads, and serve the sockets
/// itself. Handing received data to another thread would cost more than processing it.
/// </summary>
/// <remarks>
/// The thread calls <c>Wait</c> and <c>Serve</c> in a loop; one round is a turn. A socket is registered with
/// <c>Watch</c>, and <c>Arm</c> then chooses its events.
/// </remarks>
internal sealed partial class Poller : IDisposable
{
    /// <summary>
    /// The maximum number of sockets served in one turn. The kernel reports the remaining ones first in the next turn.
    /// </summary>
    public const int MaxReady = 64;

    private const int EpollAdd = 1; // EPOLL_CTL_ADD
    private const int EpollDelete = 2; // EPOLL_CTL_DEL
    private const int EpollModify = 3; // EPOLL_CTL_MOD
    private const int OneShot = 1 << 30; // EPOLLONESHOT
    private const int EdgeTriggered = 1 << 31; // EPOLLET

    // The ids of the eventfd and of the priority sockets. Other sockets count from 1.
    private const long WakeId = -1;
    private const long PriorityId = 0;

    /// <summary>
    /// The size of <c>struct epoll_event</c>, which has the events in its first four bytes and an id in its last eight.
    /// </summary>
    private static readonly int EventLength = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 12 : 16;

    private readonly SafeFileHandle _epoll = ToHandle(CreateEpoll(Libc.CloseOnExec));
    private readonly SafeFileHandle _wakeEventFd = ToHandle(CreateEventFd(0, Libc.CloseOnExec | Libc.NonBlocking));
    private readonly ConcurrentDictionary<long, Action<int>> _watchers = new();
    private readonly byte[] _events = new byte[MaxReady * EventLength];
    private Action? _servePriority;
    private long _lastId;

    // How many events the last wait has found; negative if there was no wait since the sockets were served.
    private int _readyCount = -1;

    // The eventfd is edge-triggered and every write is an edge, so it never has to be read.
    public Poller() => Control(EpollAdd, _wakeEventFd, Libc.Readable | EdgeTriggered, WakeId);

    /// <summary>
    /// Registers the priority socket, which is served before all others in every turn in which it is readable.
    /// </summary>
    public void WatchPriority(SafeHandle socket, Action read)
    {
        var previous = Interlocked.Exchange(ref _servePriority, read);
        Invariant.That(previous is null);
        Control(EpollAdd, socket, Libc.Readable, PriorityId);
    }

    /// <summary>
    /// Registers another socket that triggers the priority socket's callback. It stays registered until it is closed.
    /// </summary>
    public void AddPrioritySocket(SafeHandle socket) => Control(EpollAdd, socket, Libc.Readable, PriorityId);

    /// <summary>
    /// Registers a socket, at first with no events to wait for (see <see cref="Arm"/>). The callback
    /// <paramref name="serve"/> receives the socket's epoll event bits in each turn in which it has any.
    /// </summary>
    /// <returns>The socket's id in this poller.</returns>
    public long Watch(SafeHandle socket, Action<int> serve)
    {
        var id = Interlocked.Increment(ref _lastId);
        Control(EpollAdd, socket, OneShot, id);
        _watchers[id] = serve;
        return id;
    }

    /// <summary>
    /// Sets the epoll events to wait for. The kernel reports a hang-up even if no events are requested. So zero events
    /// are registered as one-shot, which keeps a hang-up from being reported in every turn.
    /// </summary>
    public void Arm(SafeHandle socket, long id, int events) =>
        Control(EpollModify, socket, events == 0 ? OneShot : events, id);

    public void Unwatch(SafeHandle socket, long id)
    {
        try
        {
            Control(EpollDelete, socket, events: 0, id);
        }
        catch (ObjectDisposedException)
        {
            // The kernel has already removed the closed socket.
        }

        _watchers.TryRemove(id, out _);
    }

    /// <summary>Ends the present wait, or the next one. Called on any thread.</summary>
    public void Wake()
    {
        try
        {
            var written = Write(_wakeEventFd, 1, sizeof(long));
            Invariant.That(written == sizeof(long));
        }
        catch (ObjectDisposedException)
        {
            // The thread that waited has ended.
        }
    }

    /// <summary>Waits for a socket or a wake-up. A signal may end the wait early.</summary>
    /// <param name="milliseconds">The timeout, or -1 for none.</param>
    public void Wait(int milliseconds) => _readyCount = Wait(_epoll, _events, MaxReady, milliseconds);

    /// <summary>Serves the sockets that the last wait has found ready, or else those that are ready now.</summary>
    public void Serve()
    {
        if (_readyCount < 0) Wait(0);
        var readyCount = _readyCount;
        _readyCount = -1;
        // If the list is full, the priority socket may be ready without being in it.
        var isPriorityReady = readyCount == MaxReady;
        for (var i = 0; i < readyCount; i++) isPriorityReady |= IdAt(i) == PriorityId;
        if (isPriorityReady) _servePriority?.Invoke();
        for (var i = 0; i < readyCount; i++)
            if (_watchers.TryGetValue(IdAt(i), out var serve))
                serve(BitConverter.ToInt32(_events, i * EventLength));
    }

    public void Dispose()
    {
        _epoll.Dispose();
        _wakeEventFd.Dispose();
    }

    private static SafeFileHandle ToHandle(int descriptor) => descriptor >= 0
        ? new SafeFileHandle(descriptor, ownsHandle: true)
        : throw new IOException($"cannot wait for sockets: {Marshal.GetLastPInvokeErrorMessage()}");

    private long IdAt(int index) => BitConverter.ToInt64(_events, (index + 1) * EventLength - sizeof(long));

    private void Control(int operation, SafeHandle socket, int events, long id)
    {
        Span<byte> epollEvent = stackalloc byte[EventLength];
        BitConverter.TryWriteBytes(epollEvent, events);
        BitConverter.TryWriteBytes(epollEvent[^sizeof(long)..], id);
        if (Control(_epoll, operation, socket, epollEvent) != 0)
            throw new IOException($"cannot wait for a socket: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "epoll_create1", SetLastError = true)]
    private static partial int CreateEpoll(int flags);

    [LibraryImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static partial int CreateEventFd(uint value, int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    private static partial int Control(SafeHandle poll, int what, SafeHandle socket, ReadOnlySpan<byte> wanted);

    [LibraryImport("libc", EntryPoint = "epoll_wait")]
    private static partial int Wait(SafeHandle poll, Span<byte> events, int most, int milliseconds);

    [LibraryImport("libc", EntryPoint = "write")]
    private static partial nint Write(SafeHandle counter, in long value, nint length);
}
