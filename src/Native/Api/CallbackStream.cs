using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// The base of handles that deliver a stream of callbacks to a C client. There is no backpressure, because a client
/// that sends from a callback would then wait for itself. Instead the handle fails when too many callbacks are pending.
/// </summary>
internal abstract class CallbackStream(Session session) : SessionHandle(session)
{
    private const int MaxBacklogBytes = 64 << 20;

    /// <summary>The overhead that is counted for each pending callback, besides its data.</summary>
    private const int CallbackOverheadBytes = 256;

    // Completes when the first callback is posted. It faults if the open fails first, and then nothing is ever posted.
    private readonly TaskCompletionSource<bool> _firstCallback =
        new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private long _backlogBytes;

    /// <summary>
    /// Starts the stream, and returns the handle once the first callback is pending. If it throws, no callback follows.
    /// </summary>
    public int Open(TimeSpan timeout)
    {
        // The base class registers the handle, and starts HoldAsync in the background.
        Open();
        try
        {
            Session.Wait(_firstCallback.Task.WaitAsync, timeout);
        }
        catch (Exception fault)
        {
            // If a callback was posted just in time, the open counts as successful.
            if (!TryFailOpen(fault)) return Id;
            CloseWithoutWaiting();
            throw;
        }

        return Id;
    }

    /// <summary>Produces the stream, and passes each callback to <see cref="Post"/>.</summary>
    protected abstract Task RunAsync(CancellationToken cancellation);

    /// <summary>Makes the final callback, which reports why the stream ended.</summary>
    protected abstract void OnEnd(Errno error);

    /// <summary>The handle's background task. If it throws, the handle is lost.</summary>
    protected sealed override async Task HoldAsync()
    {
        try
        {
            await RunAsync(Stopped);
        }
        catch (Exception fault) when (!Stopped.IsCancellationRequested)
        {
            // Report a lost connection as an unknown outcome and not as an ended node, because the node may have
            // dropped only this connection.
            throw await Session.TranslateErrorAsync(
                fault is NodeUnavailableException ? new OutcomeUnknownException(fault.Message) : fault);
        }
    }

    protected sealed override void OnLost(Exception fault)
    {
        // Before the first callback, Open throws the error. After it, the client learns of the error through OnEnd.
        if (!TryFailOpen(fault)) PostLoss(fault, OnEnd);
    }

    /// <summary>Queues a callback whose data takes <paramref name="bytes"/> bytes of the backlog.</summary>
    protected void Post(int bytes, Action callback)
    {
        var backlogBytes = Interlocked.Add(ref _backlogBytes, bytes + CallbackOverheadBytes);
        if (backlogBytes > MaxBacklogBytes)
        {
            MarkLost(new ErrnoException(Errno.ENOBUFS, "64 MiB of callbacks were pending; call ocf_dispatch sooner"));
            return;
        }

        lock (_gate)
        {
            if (_firstCallback.Task.IsFaulted) return;
            Session.Mailbox.Post(WrapToRunOnlyWhileOpen(() =>
            {
                Interlocked.Add(ref _backlogBytes, -bytes - CallbackOverheadBytes);
                callback();
            }));
            _firstCallback.TrySetResult(true);
        }
    }

    /// <summary>Makes the open fail. Returns false if that is too late, because a callback has been posted.</summary>
    private bool TryFailOpen(Exception fault)
    {
        lock (_gate) return _firstCallback.TrySetException(fault) || _firstCallback.Task.IsFaulted;
    }
}
