using System.Net.Sockets;

namespace Ocf.Real;

/// <summary>
/// Lets one reader and one writer wait until a client's socket is ready. A waiter resumes on the thread of the
/// <see cref="Poller"/>, and must not block there.
/// </summary>
/// <remarks>
/// The socket's own asynchronous methods are avoided: after a single such call, each of its events would wake two
/// runtime threads. The socket stays armed from one wait to the next, which saves a system call for each request.
/// </remarks>
internal sealed class WatchedSocket : IDisposable
{
    // A gate instead of a lock, to avoid priority inversion: arming the socket wakes the node's realtime thread, which
    // then needs the gate while the arming thread still holds it.
    private readonly SystemGate _gate = new();
    private readonly Poller _poller;
    private readonly Socket _socket;
    private readonly long _id;
    private readonly CancellationTokenRegistration _cancellationRegistration;
    private TaskCompletionSource? _readWaiter;
    private TaskCompletionSource? _writeWaiter;

    /// <summary>The events for which the poller currently watches the socket.</summary>
    private int _armedEvents;
    private bool _isDisposed;

    /// <summary>Registers the socket with the poller.</summary>
    /// <param name="cancellation">Cancels all waits. Closing the socket does not.</param>
    public WatchedSocket(Poller poller, Socket socket, CancellationToken cancellation)
    {
        _poller = poller;
        _socket = socket;
        _id = poller.Watch(socket.SafeHandle, OnReady);
        _cancellationRegistration = cancellation.Register(Dispose);
    }

    /// <summary>Completes when the socket is readable, or the client has disconnected.</summary>
    public Task WhenReadableAsync() => WaitAsync(ref _readWaiter);

    public Task WhenWritableAsync() => WaitAsync(ref _writeWaiter);

    /// <summary>Cancels all waits, and leaves the socket open.</summary>
    public void Dispose()
    {
        _cancellationRegistration.Unregister();
        TaskCompletionSource? reader, writer;
        using (_gate.Hold())
        {
            if (_isDisposed) return;
            reader = _readWaiter;
            writer = _writeWaiter;
            _readWaiter = null;
            _writeWaiter = null;
            _isDisposed = true;
            _poller.Unwatch(_socket.SafeHandle, _id);
        }

        reader?.SetCanceled();
        writer?.SetCanceled();
    }

    private Task WaitAsync(ref TaskCompletionSource? waiter)
    {
        using var held = _gate.Hold();
        if (_isDisposed) throw new OperationCanceledException();
        waiter = new TaskCompletionSource();
        Arm();
        return waiter.Task;
    }

    /// <summary>Makes the poller watch for exactly the events that have a waiter.</summary>
    private void Arm()
    {
        var awaited = (_readWaiter is null ? 0 : Libc.Readable) | (_writeWaiter is null ? 0 : Libc.Writable);
        if (awaited != _armedEvents) _poller.Arm(_socket.SafeHandle, _id, awaited);
        _armedEvents = awaited;
    }

    private void OnReady(int events)
    {
        TaskCompletionSource? reader = null, writer = null;
        try
        {
            using (_gate.Hold())
            {
                // Another thread may have disposed this since the event, and a forgotten socket cannot be armed.
                if (_isDisposed) return;
                // Disarm events that nobody awaits any more, which would otherwise keep waking the node's thread.
                Arm();
                // An error or a hang-up wakes both the reader and the writer.
                if (events != Libc.Writable)
                {
                    reader = _readWaiter;
                    _readWaiter = null;
                }
                if (events != Libc.Readable)
                {
                    writer = _writeWaiter;
                    _writeWaiter = null;
                }
            }
        }
        catch (ObjectDisposedException)
        {
            Dispose();
        }

        writer?.SetResult();
        reader?.SetResult();
    }
}
