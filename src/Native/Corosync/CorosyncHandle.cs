using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary><c>cs_dispatch_flags_t</c>.</summary>
internal enum DispatchMode
{
    One = 1,
    All = 2,
    Blocking = 3,
    OneNonblocking = 4,
}

/// <summary>
/// The base of the handles of all Corosync-compatible libraries. It holds a connection to the node, which the client's
/// own threads read, and the queue of callbacks that wait for a dispatch.
/// </summary>
/// <remarks>
/// <para>
/// A request and its answers form a call, which has a number. <see cref="Receive"/> runs the call's handler for each
/// answer, and a handler may queue callbacks with <see cref="Post"/>. The client runs them with <see cref="Dispatch"/>,
/// usually when the socket's descriptor polls as readable.
/// </para>
/// <para>
/// The descriptor must therefore stay readable while callbacks are queued, even if all answers have been read. For that
/// the socket leaves the last byte that it received in the kernel. The socket is then "held", until
/// <see cref="ReleaseIfIdle"/> consumes that byte.
/// </para>
/// </remarks>
internal abstract class CorosyncHandle : IDisposable
{
    /// <summary>A node that does not answer a call within this time counts as lost.</summary>
    public const int TimeoutMilliseconds = 60_000;

    /// <summary>
    /// Limits the socket reads of a dispatch of all callbacks, so that it returns even under a flood of messages.
    /// </summary>
    private const int MaxReadsPerDispatch = 16;

    private const int AnswerPollMilliseconds = 5;

    private readonly PolledSocket _socket;

    // The handler of each unfinished call, by the number of the call.
    private readonly Dictionary<ulong, Action<ClientTold>> _answerHandlers = [];
    private readonly Queue<Action> _pendingCallbacks = [];

    // Held while callbacks run, so that two dispatching threads do not run them at the same time.
    private readonly Lock _callbackLock = new();
    private readonly CancellationTokenSource _ended = new();
    private ulong _lastCall;

    // Why the connection has ended. Null while the handle is usable.
    private Exception? _failure;
    private volatile bool _isDisposed;

    // Whether the client has asked for the descriptor, and so probably polls it from a main loop.
    private bool _isPolled;

    // Whether a request is under way whose only purpose is to make the descriptor readable.
    private bool _isWaking;

    protected CorosyncHandle() => _socket = new PolledSocket(SocketPath);

    public string SocketPath { get; } = NodeSocket.Find();

    /// <summary>The handle value that the client uses.</summary>
    public long Id { get; set; }

    /// <summary>A pointer that the client stores with the handle, for its own use.</summary>
    public nint Context { get; set; }

    /// <summary>Is cancelled when the handle is finalized, or has noticed the loss of its node.</summary>
    public CancellationToken Ended => _ended.Token;

    /// <summary>Held while answers are handled, and never while a callback runs.</summary>
    protected Lock Gate { get; } = new();

    /// <summary>
    /// Whether the node has announced the next callback, so that waiting for it cannot stall a main loop.
    /// </summary>
    protected virtual bool IsCallbackImminent => false;

    /// <summary>Returns the descriptor that the client polls for pending callbacks.</summary>
    public int ShareFd()
    {
        _isPolled = true;
        return _socket.Fd;
    }

    /// <summary>Queues a callback. May be called from any thread.</summary>
    public void Post(Action callback)
    {
        lock (Gate)
        {
            if (_failure is not null) return;
            _pendingCallbacks.Enqueue(callback);
            if (_socket.IsHeld || _isWaking) return;
            // Only the node can make the descriptor readable, so send it a request. Any answer will do.
            _isWaking = true;
            BeginCall(new AskGroupService(), _ => _isWaking = false);
        }
    }

    /// <summary>Begins a call and returns its number. A handler that throws fails the handle.</summary>
    public ulong BeginCall(ClientRequest request, Action<ClientTold> onAnswer)
    {
        lock (Gate)
        {
            _lastCall++;
            _answerHandlers[_lastCall] = onAnswer;
            Send(new ClientAsk(_lastCall, request));
            return _lastCall;
        }
    }

    public void Cancel(ulong call)
    {
        lock (Gate)
            if (_answerHandlers.Remove(call))
                // A message with the number of a call and no request cancels that call.
                Send(new ClientAsk(call));
    }

    /// <summary>Waits for the first answer to a request.</summary>
    public T Ask<T>(ClientRequest request) where T : ClientAnswer
    {
        ClientTold? first = null;
        var call = BeginCall(request, response => first ??= response);
        WaitUntil(() => first is not null);
        Cancel(call);
        return Connection.EnsureAccepted(first)?.Answer as T
            ?? throw new NodeUnavailableException("the answer was lost");
    }

    /// <summary>Handles answers until the condition holds, which is checked under <see cref="Gate"/>.</summary>
    public void WaitUntil(Func<bool> condition)
    {
        var deadline = Environment.TickCount64 + TimeoutMilliseconds;
        while (true)
        {
            bool hasRead;
            lock (Gate)
            {
                hasRead = Receive();
                ReleaseIfIdle();
                if (condition()) return;
                if (Environment.TickCount64 > deadline) Fail(new TimeoutException("the node does not answer"));
                ThrowIfFailed();
            }

            // Wait only briefly, because another thread may read the answer. A descriptor that is held readable cannot
            // be polled for new data.
            if (!_socket.IsHeld) _socket.Poll(AnswerPollMilliseconds);
            else if (!hasRead) Thread.Sleep(1);
        }
    }

    /// <summary>
    /// Reads from the node and runs callbacks on the calling thread: one, all that are available, or all until the
    /// handle is finalized, depending on the mode.
    /// </summary>
    public CsError Dispatch(DispatchMode mode)
    {
        var isSingle = mode is DispatchMode.One or DispatchMode.OneNonblocking;
        if (!isSingle && mode is not (DispatchMode.All or DispatchMode.Blocking)) return CsError.InvalidParam;
        var wasReadableAtStart = false;
        for (var reads = 0L; ; reads++)
        {
            bool hasRead;
            lock (Gate)
            {
                // Queued callbacks count like data that has just been read: in both cases there may be more to do.
                hasRead = _pendingCallbacks.Count > 0 || Receive();
                if (reads == 0) wasReadableAtStart = _socket.IsHeld;
            }

            var hasRunCallback = RunPending(isSingle);
            if ((hasRunCallback && isSingle) || _isDisposed) break;
            if (mode == DispatchMode.All && (!hasRead || reads == MaxReadsPerDispatch)) break;
            if (hasRead) continue;

            // There is nothing to run and nothing to read, and mode One would normally block now. But a client with a
            // main loop dispatches in that mode whenever the descriptor is readable, and not every answer yields a
            // callback. Blocking would stall its loop, so return, unless a callback is known to follow.
            var isCalledByMainLoop = mode == DispatchMode.One && _isPolled && wasReadableAtStart;
            if (isCalledByMainLoop && !IsCallbackImminent) break;
            if (mode == DispatchMode.OneNonblocking) return CsError.TryAgain;
            _socket.Poll(Timeout.Infinite);
        }

        return _isDisposed ? CsError.BadHandle : CsError.Ok;
    }

    /// <summary>
    /// Closes the connection. From now on calls throw <c>failure</c>, and so does a dispatch once no callbacks are
    /// left.
    /// </summary>
    public void Fail(Exception failure)
    {
        lock (Gate)
        {
            if (_failure is not null) return;
            _failure = failure;
            _socket.Shutdown();
            _ = _ended.CancelAsync();
        }
    }

    public virtual void Dispose()
    {
        lock (Gate)
        {
            _isDisposed = true;
            _pendingCallbacks.Clear();
            Fail(new CsException(CsError.BadHandle, "the handle was finalized"));
            _socket.Dispose();
        }
    }

    protected void ThrowIfFailed()
    {
        if (_failure is not null) throw _failure;
    }

    /// <summary>
    /// Handles the answers that have arrived, and returns false if there was no data. The caller must hold
    /// <see cref="Gate"/>.
    /// </summary>
    protected bool Receive()
    {
        try
        {
            if (_failure is not null || !_socket.Fill()) return false;
            while (_socket.DecodeNext() is { } response)
            {
                // No call has the number 0, so such a response is a refusal that concerns the whole connection.
                if (response.Call == 0) throw new CsException(CsError.NotSupported, response.Why);
                if (!_answerHandlers.TryGetValue(response.Call, out var onAnswer)) continue;
                if (response.IsLast) _answerHandlers.Remove(response.Call);
                onAnswer(response);
            }
        }
        catch (Exception fault)
        {
            Fail(fault);
        }

        return true;
    }

    private void Send(ClientAsk request)
    {
        try
        {
            if (_failure is null) _socket.Send(request);
        }
        catch (NodeUnavailableException fault)
        {
            Fail(fault);
        }
    }

    /// <summary>Runs at most the callbacks that are pending now. Returns false if there is none.</summary>
    private bool RunPending(bool isSingle)
    {
        lock (_callbackLock)
        {
            var count = 0;
            // Try at least once even if the queue is empty, so that DequeueCallback can throw the handle's failure.
            var maxCallbacks = isSingle ? 1 : Math.Max(1, _pendingCallbacks.Count);
            while (count < maxCallbacks)
            {
                var callback = DequeueCallback();
                if (callback is null) break;
                callback();
                count++;
            }

            return count > 0;
        }
    }

    /// <summary>Returns the next callback, or null. Throws the handle's failure once no callback is left.</summary>
    private Action? DequeueCallback()
    {
        lock (Gate)
        {
            if (!_pendingCallbacks.TryDequeue(out var callback) && !_isDisposed) ThrowIfFailed();
            ReleaseIfIdle();
            return callback;
        }
    }

    /// <summary>Lets the descriptor stop being readable when there is nothing left to dispatch.</summary>
    private void ReleaseIfIdle()
    {
        if (_pendingCallbacks.Count == 0 && _failure is null) _socket.Release();
    }
}
