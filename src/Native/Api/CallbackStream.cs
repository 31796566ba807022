namespace Ocf.Native;

/// <summary>
/// A handle with a stream of callbacks, of which the last reports why it has ended. Its source never waits for the
/// program, because a program that sends from a callback would then wait for itself.
/// </summary>
internal abstract class CallbackStream(Session session)
{
    private const int MaxBacklogBytes = 64 << 20, CallbackBytes = 256;

    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource<bool> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenRegistration _onEnded, _onClosed;
    private long _backlogBytes;
    private volatile bool _isClosed;
    private volatile Exception? _fault;

    protected Session Session => session;

    protected int Handle { get; private set; }

    /// <summary>Returns the handle once the first callback is pending. After a failure no callback comes.</summary>
    public int Open(TimeSpan timeout)
    {
        Handle = Handles.Add(this);
        _onEnded = session.Ended.Register(() => End(session.EndedFault()));
        _onClosed = session.Closed.Register(Cancel);
        _ = RunUntilEndAsync();
        try
        {
            session.Wait(_first.Task.WaitAsync, timeout);
        }
        catch (Exception fault)
        {
            lock (_gate)
                if (!_first.TrySetException(fault) && _first.Task.IsCompletedSuccessfully)
                    return Handle;
            Cancel();
            throw;
        }

        return Handle;
    }

    /// <summary>Drops pending callbacks, and waits briefly for the source, in case the program exits next.</summary>
    public void Close()
    {
        Cancel();
        _stopped.Task.Wait(Session.CloseTimeout);
    }

    protected abstract Task RunAsync(CancellationToken cancellation);

    /// <summary>The last callback.</summary>
    protected abstract void OnEnd(Errno error);

    protected void Post(int bytes, Action callback)
    {
        lock (_gate)
        {
            if (_fault is not null || _first.Task.IsFaulted) return;
            if (Interlocked.Add(ref _backlogBytes, bytes + CallbackBytes) > MaxBacklogBytes)
            {
                End(new ErrnoException(Errno.ENOBUFS, "64 MiB of callbacks were pending; call ocf_dispatch sooner"));
                return;
            }

            session.Mailbox.Post(() =>
            {
                Interlocked.Add(ref _backlogBytes, -bytes - CallbackBytes);
                if (!_isClosed) callback();
            });
            _first.TrySetResult(true);
        }
    }

    protected void ThrowIfEnded()
    {
        if (_fault is { } fault) throw fault;
    }

    private void Cancel()
    {
        _isClosed = true;
        Handles.TryRemove(Handle);
        _onEnded.Unregister();
        _onClosed.Unregister();
        End(new ErrnoException(Errno.EBADF, "the handle was closed"));
        session.DelayClose(_stopped.Task);
    }

    private void End(Exception fault)
    {
        lock (_gate)
        {
            if (_fault is not null) return;
            _fault = fault;
            _ = _stop.CancelAsync();
            _first.TrySetException(fault);
            if (_first.Task.IsFaulted || _isClosed) return;
            session.Mailbox.Post(() =>
            {
                if (!_isClosed) OnEnd(Posix.Report(fault));
            });
        }
    }

    private async Task RunUntilEndAsync()
    {
        try
        {
            await RunAsync(_stop.Token);
        }
        catch (Exception fault)
        {
            End(fault);
        }

        _stopped.SetResult();
    }
}
