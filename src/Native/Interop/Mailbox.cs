namespace Ocf.Native;

/// <summary>
/// A queue of callbacks that wait for the client's dispatch call and run in order. Its file descriptor is readable
/// while any are pending.
/// </summary>
internal sealed class Mailbox : IDisposable
{
    private const int Capacity = 1024;

    private readonly Lock _gate = new();
    private readonly Lock _running = new();
    private readonly Queue<Action> _pending = [];
    private TaskCompletionSource? _room;
    private Exception? _failure;
    private bool _isDisposed;

    // Counts the owner and each thread in Dispatch, so that the descriptor is not closed and reused while one polls it.
    private int _users = 1;

    public int Fd { get; } = Libc.OpenEventFd();

    /// <summary>Whether this thread runs a callback, so that no other thread can run the next.</summary>
    public bool IsInCallback => _running.IsHeldByCurrentThread;

    /// <summary>
    /// Queues a callback without a limit, even after a failure. Use it where the client's own calls bound the number of
    /// callbacks.
    /// </summary>
    public void Post(Action callback)
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _pending.Enqueue(callback);
            if (_pending.Count == 1) Libc.EventFdWrite(Fd, 1);
        }
    }

    /// <summary>
    /// Queues a callback of a stream. The task waits while the mailbox is full, so that the node sees a slow reader.
    /// </summary>
    public Task PostAsync(Action callback, CancellationToken cancellation)
    {
        lock (_gate)
        {
            Post(callback);
            if (_pending.Count < Capacity) return Task.CompletedTask;
            _room ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _room.Task.WaitAsync(cancellation);
        }
    }

    /// <summary>From now on a dispatch that finds no callback throws this.</summary>
    public void Fail(Exception failure)
    {
        lock (_gate)
        {
            if (_failure is not null) return;
            _failure = failure;
            Libc.EventFdWrite(Fd, 1);
        }
    }

    /// <summary>Waits for a callback, and runs the pending ones. Returns their number, 0 after the timeout.</summary>
    public int Dispatch(int milliseconds, int atMost = Capacity)
    {
        lock (_gate)
        {
            if (_isDisposed) throw Closed();
            _users++;
        }

        try
        {
            var deadline = Environment.TickCount64 + milliseconds;
            while (true)
            {
                var count = RunPending(atMost);
                var left = milliseconds < 0 ? -1 : (int)Math.Max(0, deadline - Environment.TickCount64);
                if (count > 0 || left == 0 || !Libc.AwaitReadable(Fd, left)) return count;
            }
        }
        finally
        {
            Release();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            _failure = Closed();
            _pending.Clear();
            _room?.TrySetResult();
            Libc.EventFdWrite(Fd, 1);
            Release();
        }
    }

    private static ErrnoException Closed() => new(Errno.EBADF, "the handle was closed");

    private int RunPending(int atMost)
    {
        lock (_running)
        {
            var count = 0;
            for (; count < atMost && Take(mayFail: count == 0) is { } callback; count++) callback();
            return count;
        }
    }

    private Action? Take(bool mayFail)
    {
        lock (_gate)
        {
            if (!_pending.TryDequeue(out var callback)) return mayFail && _failure is not null ? throw _failure : null;
            if (_pending.Count == 0 && _failure is null) Libc.EventFdRead(Fd, out _);
            if (_pending.Count <= Capacity / 2)
            {
                _room?.SetResult();
                _room = null;
            }

            return callback;
        }
    }

    private void Release()
    {
        lock (_gate)
            if (--_users == 0)
                Libc.Close(Fd);
    }
}
