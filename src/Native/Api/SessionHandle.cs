namespace Ocf.Native;

/// <summary>
/// The base of the C API's handles that keep something, such as a membership or a watch, alive in a background task.
/// The task runs until the handle is closed or lost. A handle is closed by the client, directly or by closing its
/// session. A handle is lost if its task fails, or if its session ends for another reason.
/// </summary>
internal abstract class SessionHandle(Session session)
{
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lossLock = new();
    private CancellationTokenRegistration _sessionEndedRegistration;
    private CancellationTokenRegistration _sessionClosedRegistration;

    // Why the handle was lost; null while it is not lost.
    private volatile Exception? _loss;

    // Set once the client must get no more callbacks: the handle is closed, or its loss has been reported.
    private volatile bool _suppressCallbacks;
    private bool _isClosed;

    public int Id { get; private set; }

    protected Session Session => session;

    protected CancellationToken Stopped => _stop.Token;

    /// <summary>Registers the handle, starts its background task, and returns its id for the C client.</summary>
    public int Open()
    {
        Id = Handles.Add(this);
        OnOpened();
        _sessionClosedRegistration = session.Closed.Register(CloseWithoutWaiting);
        _sessionEndedRegistration = session.Ended.Register(() => MarkLost(session.CreateEndedError()));
        _ = HoldUntilLostAsync();
        return Id;
    }

    /// <summary>Closes the handle, and waits a limited time for the background task to release what it holds.</summary>
    public void Close()
    {
        CloseWithoutWaiting();
        _released.Task.Wait(Session.CloseTimeout);
    }

    /// <summary>
    /// The background task. It must release what it holds when it is stopped. If it throws, the handle is lost.
    /// </summary>
    protected abstract Task HoldAsync();

    protected virtual void OnOpened()
    {
    }

    protected virtual void OnLost(Exception fault)
    {
    }

    protected virtual void OnClosed()
    {
    }

    /// <summary>Records the first failure of an open handle, reports it, and stops the background task.</summary>
    protected void MarkLost(Exception fault)
    {
        // When the session ends, it calls this method and then fails its mailbox, the queue of the client's callbacks.
        // The lock makes that call wait for a concurrent one, so the loss callback is posted before the mailbox fails.
        lock (_lossLock)
        {
            if (_loss is not null || _isClosed) return;
            _loss = fault;
            OnLost(fault);
        }

        _ = _stop.CancelAsync();
    }

    protected void ThrowIfClosedOrLost()
    {
        if (_isClosed) throw new ErrnoException(Errno.EBADF, "the handle was closed");
        if (_loss is { } loss) throw loss;
    }

    /// <summary>
    /// Runs a call, unless the handle is closed or lost. If the call fails and the handle has been closed or lost by
    /// then, throws the handle's error in place of the call's.
    /// </summary>
    protected T RunGuarded<T>(Func<T> call)
    {
        try
        {
            ThrowIfClosedOrLost();
            return call();
        }
        catch
        {
            ThrowIfClosedOrLost();
            throw;
        }
    }

    /// <summary>
    /// Wraps a callback so that it is dropped once the handle is closed or its loss has been reported.
    /// </summary>
    protected Action WrapToRunOnlyWhileOpen(Action callback) => () =>
    {
        if (!_suppressCallbacks) callback();
    };

    /// <summary>Queues a callback for the client. It is dropped if the handle is closed first.</summary>
    protected Task PostAsync(Action callback) => session.Mailbox.PostAsync(WrapToRunOnlyWhileOpen(callback), Stopped);

    protected unsafe void PostLoss(Exception fault, delegate* unmanaged<int, Errno, nint, void> onLost, nint context) =>
        PostLoss(fault, error => onLost(Id, error, context));

    /// <summary>Queues the callback that reports the loss. It is the last callback that the client gets.</summary>
    protected void PostLoss(Exception fault, Action<Errno> onLost) => session.Mailbox.Post(WrapToRunOnlyWhileOpen(() =>
    {
        _suppressCallbacks = true;
        onLost(Posix.RecordError(fault));
    }));

    /// <summary>Closes the handle without waiting for the background task.</summary>
    protected void CloseWithoutWaiting()
    {
        _suppressCallbacks = true;
        var wasClosed = Interlocked.Exchange(ref _isClosed, true);
        if (wasClosed) return;
        Handles.TryRemove(Id);
        _sessionClosedRegistration.Unregister();
        _sessionEndedRegistration.Unregister();
        _ = _stop.CancelAsync();
        session.DelayClose(_released.Task);
        OnClosed();
    }

    private async Task HoldUntilLostAsync()
    {
        try
        {
            await HoldAsync();
        }
        catch (Exception fault)
        {
            MarkLost(session.Ended.IsCancellationRequested ? session.CreateEndedError() : fault);
        }

        _released.SetResult();
    }
}
