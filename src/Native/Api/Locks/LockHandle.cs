using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_lock_acquire</c> returns. It completes each operation on the lock either by blocking or
/// through a callback.
/// </summary>
internal sealed unsafe class LockHandle
{
    private readonly LockspaceHandle _space;
    private readonly AsyncLock _lock;
    private readonly LockCallbacks _callbacks;
    private readonly nint _context;

    public LockHandle(LockspaceHandle space, string name, LockCallbacks callbacks, nint context)
    {
        _space = space;
        _callbacks = callbacks;
        _context = context;
        _lock = new AsyncLock(space.Client, name, transaction: "", OnBlocking);
    }

    public int Id { get; private set; }

    private object Gate => _space.Client.Gate;

    /// <summary>Requests the lock, and returns the handle's id. Blocks unless <paramref name="isAsync"/>.</summary>
    public int Acquire(LockMode mode, TimeSpan timeout, bool isAsync)
    {
        var waiter = CreateWaiter(isAsync);
        lock (Gate)
        {
            _lock.Acquire(new(fault => OnCompleted(waiter, fault)) { Mode = mode, MaxWait = timeout });
            Id = Handles.Add(this);
            _space.Add(this);
        }

        if (waiter is null) return Id;
        var isAnswered = WaitForResult(waiter, timeout, onUnanswered: () => BeginRelease(waiter: null, value: null));
        if (!isAnswered) throw UnansweredError(Errno.ETIMEDOUT);
        return Id;
    }

    public void Convert(LockMode mode, TimeSpan timeout, bool isAsync, Payload? value)
    {
        var waiter = CreateWaiter(isAsync);
        lock (Gate)
            _lock.Convert(new(fault => OnCompleted(waiter, fault)) { Mode = mode, MaxWait = timeout, Value = value });
        if (waiter is not null && !WaitForResult(waiter, timeout)) throw UnansweredError(Errno.EINPROGRESS);
    }

    public void Release(TimeSpan timeout, Payload? value)
    {
        var waiter = new TaskCompletionSource<ErrnoException?>();
        lock (Gate) BeginRelease(waiter, value);
        if (!WaitForResult(waiter, timeout)) throw UnansweredError(Errno.ETIMEDOUT);
    }

    public void Cancel()
    {
        lock (Gate)
        {
            _space.Client.ThrowIfFailed();
            _lock.Cancel(Errno.ECANCELED);
        }
    }

    public LockTold GetGrant()
    {
        lock (Gate)
        {
            _space.Client.ThrowIfFailed();
            return _lock.Grant ?? throw new ErrnoException(Errno.EBUSY, $"'{_lock.Name}' is not granted");
        }
    }

    /// <summary>Queues the callback 'lost'. It is skipped if the lock is not granted at dispatch.</summary>
    public void OnLost(ErrnoException failure) => PostCallback(_callbacks.Lost, (int)failure.Errno, () =>
    {
        if (_lock.Grant is null) return false;
        Posix.RecordError(failure);
        return true;
    });

    /// <summary>Queues the callback 'blocking', which reports that another request waits for this lock.</summary>
    private void OnBlocking(LockMode requestedMode) =>
        PostCallback(_callbacks.Blocking, (int)requestedMode, () => _lock.Blocks(requestedMode));

    /// <summary>Reports an operation's result to the blocked caller, or else by the callback 'completed'.</summary>
    private void OnCompleted(TaskCompletionSource<ErrnoException?>? waiter, ErrnoException? fault)
    {
        // The lock is ending if its release has begun or its request has failed. The handle is then removed, but only
        // when the result is delivered.
        var hasEnded = _lock.IsEnding;
        if (waiter?.TrySetResult(fault) == true)
        {
            if (hasEnded) _space.Remove(this);
            return;
        }

        PostCallback(_callbacks.Completed, (int?)fault?.Errno ?? 0, () =>
        {
            if (hasEnded) _space.Remove(this);
            if (fault is not null) Posix.RecordError(fault);
            return true;
        });
    }

    private void BeginRelease(TaskCompletionSource<ErrnoException?>? waiter, Payload? value)
    {
        try
        {
            _lock.Release(new(fault => waiter?.TrySetResult(fault)) { Value = value });
        }
        finally
        {
            if (_lock.IsEnding) _space.Remove(this);
        }
    }

    /// <summary>Returns what a blocking call waits on, or null for an asynchronous call.</summary>
    private TaskCompletionSource<ErrnoException?>? CreateWaiter(bool isAsync)
    {
        if (!isAsync) return new TaskCompletionSource<ErrnoException?>();
        if (_callbacks.Completed == 0)
            throw new ErrnoException(Errno.EINVAL, "OCF_LOCK_ASYNC needs the callback 'completed'");
        return null;
    }

    /// <summary>
    /// Waits for an operation, and throws if it failed. An operation that times out is withdrawn, and the node's answer
    /// to that is awaited a little longer. Returns false if that answer does not arrive either.
    /// </summary>
    private bool WaitForResult(
        TaskCompletionSource<ErrnoException?> waiter, TimeSpan timeout, Action? onUnanswered = null)
    {
        if (!waiter.Task.Wait(timeout)) waiter.Task.Wait(LockspaceClient.AnswerTimeout);
        lock (Gate)
        {
            // Cancelling succeeds only if no result has arrived, and keeps a later result from going to this waiter.
            if (waiter.TrySetCanceled())
            {
                onUnanswered?.Invoke();
                return false;
            }

            if (waiter.Task.Result is { } fault) throw fault;
            return true;
        }
    }

    /// <summary>Queues a call of one of the client's callbacks for the next <c>ocf_dispatch</c>.</summary>
    /// <param name="callback">The C function; zero for none.</param>
    /// <param name="argument">The callback's second argument.</param>
    /// <param name="prepare">Runs at dispatch, and returns false if the notification is outdated.</param>
    private void PostCallback(nint callback, int argument, Func<bool> prepare)
    {
        if (callback == 0) return;
        _space.Mailbox.Post(() =>
        {
            lock (Gate)
                if (!_space.Contains(this) || !prepare())
                    return;
            var function = (delegate* unmanaged<int, int, nint, void>)callback;
            function(Id, argument, _context);
        });
    }

    private ErrnoException UnansweredError(Errno errno) =>
        new(errno, $"'{_lock.Name}': the cluster has not answered in time; see 'ocf status'");
}

/// <summary><c>struct ocf_lock_callbacks</c>.</summary>
internal readonly record struct LockCallbacks(nuint Size, nint Completed, nint Blocking, nint Lost);
