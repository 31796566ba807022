using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A multiplexed connection to the node. It carries either all locks of a <see cref="ClusterLocks"/>, so that one lock
/// can name another as its parent, or several candidates of elections. To save thread switches, a requesting thread may
/// borrow the socket's reader and read its own answer ("in place"). The connection closes after a second without use.
/// </summary>
internal sealed class LockConnection
{
    /// <summary>
    /// The limit of open calls for reading in place. A client with more may be sending a burst, which must not block
    /// for each answer.
    /// </summary>
    private const int MaxOpenCallsForInPlaceRead = 4;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(1);

    private readonly Connection _connection;

    // The open calls, by number. This is also the lock for changes of _isClosed and _wasRecentlyUsed.
    private readonly Dictionary<ulong, LockCall> _calls = [];

    // Held from numbering a call until it is written, because the node accepts calls only in ascending order.
    private readonly SemaphoreSlim _writeLock = new(1);
    private ulong _lastCallNumber;
    private bool _wasRecentlyUsed = true;
    private volatile bool _isClosed;

    // The call whose thread has borrowed the reader, and so may be running the receive loop.
    private volatile LockCall? _inPlaceCall;

    public LockConnection(Connection connection)
    {
        _connection = connection;
        _ = RunReceiveLoopAsync(ReadAsync());
        _ = CloseWhenIdleAsync();
    }

    public bool IsClosed => _isClosed;

    public Connection Connection => _connection;

    /// <summary>The error message if the connection was ended because its node is frozen; otherwise null.</summary>
    public string? FrozenError => _connection.IsFrozen ? _connection.WhyUnanswered : null;

    /// <summary>Marks the connection as used, so that it stays open for a request that follows.</summary>
    /// <returns>False if it is closed.</returns>
    public bool TryKeepOpen()
    {
        lock (_calls)
        {
            _wasRecentlyUsed = !_isClosed;
            return _wasRecentlyUsed;
        }
    }

    /// <summary>Sends a request.</summary>
    /// <param name="request">The request to send.</param>
    /// <param name="listener">
    /// Receives each answer in order, and null if the connection ends. It must not block.
    /// </param>
    public async ValueTask<LockCall> SendRequestAsync(ClientRequest request, Action<ClientTold?>? listener = null)
    {
        await _writeLock.WaitAsync().ConfigureAwait(false);
        var call = new LockCall(++_lastCallNumber, listener) { IsUnknownToOlderNodes = request is Groups.HoldPermit };
        bool isOpen;
        lock (_calls) isOpen = !_isClosed && _calls.TryAdd(call.Number, call);
        // Borrow the reader before the write, or the answer could wake another thread first.
        var reader = isOpen ? TryBorrowReader(call) : null;
        var written = WriteAndUnlockAsync();
        if (reader is not null)
        {
            // If the answer comes within a fraction of a millisecond, this runs the receive loop on this thread.
            reader.ReadOrReturn();
            _inPlaceCall = null;
        }

        await written.ConfigureAwait(false);
        return call;

        async ValueTask WriteAndUnlockAsync()
        {
            try
            {
                if (isOpen) await WriteAsync(request, call.Number).ConfigureAwait(false);
                else call.Abort();
            }
            finally
            {
                _writeLock.Release();
            }
        }
    }

    /// <summary>Ends a call, so that it gets no more answers.</summary>
    public async ValueTask EndCallAsync(ulong call)
    {
        await _writeLock.WaitAsync().ConfigureAwait(false);
        try
        {
            // Write before removing the call. While the call is listed, the connection is not idle and so is not
            // closed, which the node would treat as the client's death.
            await WriteAsync(request: null, call).ConfigureAwait(false);
            TryKeepOpen(); // Keep the connection open for the request that confirms the end.
            lock (_calls) _calls.Remove(call);
        }
        finally
        {
            _writeLock.Release();
        }
    }

    /// <summary>
    /// Borrows the reader for a call if possible. Only the thread that holds the write semaphore calls this.
    /// </summary>
    private ReaderLoan? TryBorrowReader(LockCall call)
    {
        lock (_calls)
            if (_inPlaceCall is not null || _calls.Count > MaxOpenCallsForInPlaceRead)
                return null;
        if (_connection.Reader is not { } reader || !reader.TryBorrow()) return null;
        _inPlaceCall = call;
        return reader;
    }

    private async ValueTask WriteAsync(ClientRequest? request, ulong call)
    {
        try
        {
            await _connection.SendAsync(request, cancellation: default, call).ConfigureAwait(false);
        }
        catch (ObjectDisposedException)
        {
            // The connection has ended. The receive loop aborts all open calls.
        }
    }

    private async Task<ClientTold?> ReadAsync()
    {
        try
        {
            return await _connection.ReadAnyAsync(default).ConfigureAwait(false);
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }

    /// <summary>The receive loop. Dispatches each answer to its call, and aborts all calls at the end.</summary>
    /// <param name="nextRead">The read of the next answer, which has already been started.</param>
    private async Task RunReceiveLoopAsync(Task<ClientTold?> nextRead)
    {
        while (await nextRead.ConfigureAwait(false) is { } response)
        {
            // Find the answer's call. The call number is zero if an older node could not decode the request, and so
            // could not read its number.
            if (response.Call == 0) response = response with { Call = FindCallUnknownToOlderNodes() };
            LockCall? call;
            lock (_calls)
                if (_calls.TryGetValue(response.Call, out call) && response.IsLast)
                    _calls.Remove(response.Call);
            // Every answer goes to the call's listener. Only the first also completes the task that the client awaits.
            var isFirstAnswer = call?.Receive(response) == true;
            nextRead = ReadAsync();
            if (call is null || !isFirstAnswer) continue;

            // Completing the call runs the client's continuation, which may block. Leave it to the thread pool in two
            // cases. If the next answer is already there, the continuation would delay that answer. If another call is
            // reading in place, this thread may be that caller's: it may hold a C# lock, or the continuation may be
            // waiting for it.
            if (nextRead.IsCompleted || IsAnotherCallReadingInPlace(call))
            {
                _ = Task.Run(() => call.Complete(response));
                continue;
            }

            // Otherwise run the continuation on this thread, which saves a switch. It may block, so this run of the
            // loop ends here, and a new one starts when the next answer arrives.
            nextRead.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(() => _ = RunReceiveLoopAsync(nextRead));
            call.Complete(response);
            return;
        }

        lock (_calls)
        {
            _isClosed = true;
            foreach (var call in _calls.Values) call.Abort();
            _calls.Clear();
        }

        _connection.Dispose();
    }

    /// <summary>Returns the number of the first open call that an older node cannot decode, or zero.</summary>
    private ulong FindCallUnknownToOlderNodes()
    {
        lock (_calls) return _calls.FirstOrDefault(each => each.Value.IsUnknownToOlderNodes).Key;
    }

    private bool IsAnotherCallReadingInPlace(LockCall call) => _inPlaceCall is { } inPlaceCall && inPlaceCall != call;

    private async Task CloseWhenIdleAsync()
    {
        while (!_isClosed)
        {
            await ClientEnvironment.DelayAsync(IdleTimeout).ConfigureAwait(false);
            lock (_calls)
            {
                var isIdle = _calls.Count == 0 && !_wasRecentlyUsed;
                if (isIdle) _isClosed = true;
                _wasRecentlyUsed = false;
            }
        }

        _connection.Dispose();
    }
}
