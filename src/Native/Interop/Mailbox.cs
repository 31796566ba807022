namespace Ocf.Native;

/// <summary>
/// A queue of callbacks that wait for the client's dispatch call and run in order. Its file descriptor is readable
/// while any are pending.
/// </summary>
internal sealed class Mailbox : IDisposable
{
    private const int Capacity = 1024;

    private readonly Lock _gate = new();

    // Held while callbacks run, so that only one thread runs them at a time.
    private readonly Lock _dispatchLock = new();
    private readonly Queue<Action> _pending = [];

    // Producers wait for this while the queue is full. It completes when the queue has drained to half its capacity.
    private TaskCompletionSource? _spaceAvailable;
    private Exception? _failure;
    private bool _isDisposed;

    // Counts the owner and each thread in Dispatch, so that the descriptor is not closed and reused while one polls it.
    private int _fdReferenceCount = 1;

    public int Fd { get; } = Libc.OpenEventFd();

    /// <summary>Whether this thread is inside a callback. No other thread can run one until it returns.</summary>
    public bool IsInCallback => _dispatchLock.IsHeldByCurrentThread;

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
            _spaceAvailable ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            return _spaceAvailable.Task.WaitAsync(cancellation);
        }
    }

    /// <summary>Makes every later dispatch throw this exception once no callbacks are left.</summary>
    public void Fail(Exception failure)
    {
        lock (_gate)
        {
            if (_failure is not null) return;
            _failure = failure;
            Libc.EventFdWrite(Fd, 1);
        }
    }

    /// <summary>
    /// Waits for a callback, and runs the pending ones. Returns how many ran, which is zero after a timeout. A negative
    /// timeout waits forever.
    /// </summary>
    public int Dispatch(int milliseconds, int maxCallbacks = Capacity)
    {
        lock (_gate)
        {
            if (_isDisposed) throw ClosedError();
            _fdReferenceCount++;
        }

        try
        {
            var deadline = Environment.TickCount64 + milliseconds;
            while (true)
            {
                var count = RunPending(maxCallbacks);
                var remainingMilliseconds =
                    milliseconds < 0 ? -1 : (int)Math.Max(0, deadline - Environment.TickCount64);
                if (count > 0 || remainingMilliseconds == 0) return count;
                if (!Libc.AwaitReadable(Fd, remainingMilliseconds)) return 0;
            }
        }
        finally
        {
            ReleaseFd();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            _failure = ClosedError();
            _pending.Clear();
            _spaceAvailable?.TrySetResult();
            Libc.EventFdWrite(Fd, 1);
            ReleaseFd();
        }
    }

    private static ErrnoException ClosedError() => new(Errno.EBADF, "the handle was closed");

    private int RunPending(int maxCallbacks)
    {
        lock (_dispatchLock)
        {
            var count = 0;
            while (count < maxCallbacks)
            {
                // If callbacks have run, return their count, and leave a failure to the next dispatch.
                var callback = Dequeue(throwsOnFailure: count == 0);
                if (callback is null) break;
                callback();
                count++;
            }

            return count;
        }
    }

    private Action? Dequeue(bool throwsOnFailure)
    {
        lock (_gate)
        {
            if (!_pending.TryDequeue(out var callback))
            {
                if (throwsOnFailure && _failure is not null) throw _failure;
                return null;
            }

            // Reset the descriptor when the queue is empty. After a failure it stays readable, so the client notices.
            if (_pending.Count == 0 && _failure is null) Libc.EventFdRead(Fd, out _);
            if (_pending.Count <= Capacity / 2)
            {
                _spaceAvailable?.SetResult();
                _spaceAvailable = null;
            }

            return callback;
        }
    }

    private void ReleaseFd()
    {
        lock (_gate)
        {
            _fdReferenceCount--;
            if (_fdReferenceCount == 0) Libc.Close(Fd);
        }
    }
}
