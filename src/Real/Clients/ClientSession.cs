using System.Net.Sockets;
using System.Runtime.InteropServices;
using Ocf.Changes;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Serves one client on the local socket: reads its requests, passes them through <see cref="ProgramCalls"/>, and
/// writes the answers in batches. A call is one request with all its answers.
/// </summary>
/// <remarks>
/// <para>
/// A wait for the socket continues on the node's thread. After any other wait the session continues on the thread pool,
/// so <c>calls</c> also serves as the lock for the session's output.
/// </para>
/// <para>
/// While the client keeps up, an answer is encoded straight into the batch. Once the socket's buffer is full, further
/// answers wait in the bounded queue of <c>calls</c>. If that overflows, the call is "lost": it ends without further
/// answers, and the client and the components are notified.
/// </para>
/// </remarks>
internal sealed class ClientSession(
    ClientPort port, Socket socket, WatchedSocket socketWatcher, ProgramCalls calls, Action<ProgramCalls> onRequest)
    : IClientSession
{
    /// <summary>A batch of answers is written as soon as it reaches this size.</summary>
    private const int MaxBatchBytes = 32 << 10;

    /// <summary>
    /// The most answers that are batched into one write. It limits how many answers the kernel holds for a client that
    /// never reads. The kernel buffers about 280 small writes, whatever their size. At three answers per write, that is
    /// still fewer answers than the session's own queue may hold (<see cref="ProgramCalls.MaxWaiting"/>).
    /// </summary>
    private const int MaxBatchAnswers = 3;

    /// <summary>An answer of at least this many bytes causes the socket's buffer to be enlarged.</summary>
    private const int LongAnswerBytes = 8 << 10;

    /// <summary>
    /// A larger buffer is released after use, so that one long answer does not hold memory for the whole session.
    /// </summary>
    private const int MaxRetainedCapacity = 256 << 10;

    // Encoded answers that are not yet written. They are older than the answers in the queue of 'calls'. After a
    // partial write, the batch begins in the middle of an answer.
    private readonly List<byte> _batch = [];

    // Whether no write is in progress, because the kernel has accepted everything that was written.
    private bool _isIdle = true;
    private Task _writeTask = Task.CompletedTask;
    private int _answersInBatch;
    private bool _hasLongAnswers;
    private bool _isSocketBufferEnlarged;

    // The client's process, and the person behind it. Each is null until a request needs it.
    private ProgramProcess? _process;
    private LoginUser? _user;

    /// <summary>
    /// Whether the client has more than read access. A read-only client gets little of the node's thread and memory.
    /// </summary>
    public bool HasUseAccess { get; init; }

    /// <summary>
    /// Whether the client is an administrator. Only administrators may send cluster files, which need larger frames.
    /// </summary>
    public bool MayAdminister { get; init; }

    private int MaxFrameBytes => ClientFrames.MaxAsk + (MayAdminister ? ChangeConfiguration.MaxFile : 0);

    /// <summary>Reads and handles requests until the client disconnects, or must be disconnected.</summary>
    public async Task ServeAsync(CancellationToken stopping)
    {
        // A socket that blocked would stop the node's thread, which reads and writes it.
        socket.Blocking = false;
        var frames = new FrameReader(socket, socketWatcher, MaxFrameBytes);
        var isTooLong = false;
        try
        {
            for (var requestCount = 1; await frames.ReadAsync().ConfigureAwait(false) is { } frame; requestCount++)
            {
                onRequest(calls);
                // Move to the thread pool, so that a read-only client uses little of the node's thread.
                if (!HasUseAccess) await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
                // The request is null if it cannot be decoded. ProgramCalls handles that case too.
                var envelope =
                    ClientFrames.TryDecode<ClientAsk>(frame.Span, port.Codec, out var decoded) ? decoded : null;
                var mayCarryClusterFile = envelope?.Request is ChangeConfiguration or PreviewChange or RecoverCluster;
                isTooLong = frame.Length > ClientFrames.MaxAsk && !mayCarryClusterFile;
                if (isTooLong) break;
                // Attach the client's process to a request that joins a process group, and to a group message from a
                // client that has not joined (its member number is 0).
                if (HasUseAccess && envelope?.Request is JoinGroup or SayInGroup { Member: 0 })
                {
                    // Reading /proc needs locks that the node's thread must not wait for.
                    _process ??= await Task.Run(() => PeerAccess.GetProcess(socket), stopping).ConfigureAwait(false);
                    if (envelope.Request is JoinGroup join)
                        envelope = envelope with { Request = join with { Process = _process } };
                    if (envelope.Request is SayInGroup send)
                        envelope = envelope with { Request = send with { Process = _process } };
                }

                await IdentifyUserAsync(envelope, stopping).ConfigureAwait(false);
                // Back pressure: a request that stores something in the cluster waits while a component is congested.
                if (envelope?.Request is ClientRequest { Needs: ClientAccess.Use })
                    await port.WaitUntilUncongestedAsync(stopping).ConfigureAwait(false);
                // The periodic wait below limits only one connection. Without this check, a client could still fill
                // the node's queue by sending a few requests on each of many new connections.
                if (port.IsNodeQueueFull())
                    await port.WaitForNodeThreadAsync().WaitAsync(stopping).ConfigureAwait(false);
                if (!TryHandle(AddAuthor(envelope))) break;
                // Periodically let the node's thread catch up, so that this connection cannot fill its queue.
                if (requestCount % ProgramCalls.MaxOpen == 0)
                    await port.WaitForNodeThreadAsync().WaitAsync(stopping).ConfigureAwait(false);
            }

            if (isTooLong || frames.IsFrameTooLong) Refuse($"a request has at most {ClientFrames.MaxAsk} bytes");
        }
        finally
        {
            // Move to the thread pool: closing the socket needs locks that the node's thread must not wait for.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            // Send the last answers, such as the reason for the disconnection.
            Flush();
            await _writeTask.ConfigureAwait(false);
        }
    }

    /// <summary>Queues an answer for the client. Called on the node's thread.</summary>
    public void Notify(Answered answered, Standing standing)
    {
        lock (calls)
        {
            if (calls.Answer(answered, standing) is not { } response) return;
            // While a write is in progress, Keep queues the answer. It returns an event if the queue overflows.
            if (_isIdle) AddToBatch(response);
            else PostAndFlush(calls.Keep(response));
        }
    }

    /// <summary>Writes the pending answers: at once as far as the kernel accepts them, and the rest later.</summary>
    public void Flush()
    {
        lock (calls)
            if (_isIdle)
                _writeTask = WriteAsync();
    }

    /// <summary>Ends a call as lost, because no answer will come.</summary>
    public void Lose(ulong call)
    {
        lock (calls) PostAndFlush(calls.Lose(call));
    }

    /// <summary>Ends the open calls of a client that has disconnected.</summary>
    public async Task EndCallsAsync(CancellationToken stopping)
    {
        IReadOnlyList<CallEnded> ended;
        lock (calls) ended = calls.End();
        for (var count = 1; count <= ended.Count; count++)
        {
            port.Post(ended[count - 1]);
            // A client with many locks must not keep other clients waiting for all of them.
            if (count % ProgramCalls.MaxWaiting == 0)
                await port.WaitForNodeThreadAsync().WaitAsync(stopping)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Looks up who the client is, if this request depends on it.</summary>
    private async ValueTask IdentifyUserAsync(ClientAsk? envelope, CancellationToken stopping)
    {
        // The system user of the monitor service may make some requests without being an administrator, unless it
        // connects as a gateway on behalf of someone else (a delegation).
        var isAllowedForMonitor = envelope?.Request is ClientRequest { IsUnrestrictedForMonitor: true };
        if (!MayAdminister && isAllowedForMonitor && Delegation.FromPeer(socket) is null)
            calls.IsMonitor = await Task.Run(() => MonitorUser.IsPeer(socket), stopping).ConfigureAwait(false);

        // The person behind the client is looked up once, at the first request that is audited or administrative.
        if (_user is not null || !HasUseAccess) return;
        var needsLogin =
            envelope?.Request is ClientRequest { AuditText: not null }
                or ChangeState { Needs: ClientAccess.Administer };
        if (!needsLogin) return;
        _user = await LoginUser.IdentifyAsync(socket, MayAdminister).ConfigureAwait(false);
        calls.LoginSuffix = _user.AuditSuffix;
    }

    /// <summary>Adds the client's identity to a request that records its author.</summary>
    private ClientAsk? AddAuthor(ClientAsk? envelope)
    {
        if (envelope?.Request is IAuditedRequest change)
            envelope = envelope with { Request = change.WithAuthor(CreateAuthor()) };
        if (envelope?.Request is ChangeConfiguration file)
            envelope = envelope with { Request = file with { By = _user?.AppendToAuthor(file.By) ?? file.By } };
        if (envelope?.Request is RunProcedure run)
            envelope = envelope with { Request = run with { By = _user?.AppendToAuthor(run.By) ?? run.By } };
        return envelope;
    }

    private StateAuthor CreateAuthor() =>
        new(_user?.FormatAuthor(calls.Caller) ?? calls.Caller, DateTimeOffset.UtcNow.ToUnixTimeSeconds());

    /// <summary>Adds an answer to the batch, which is written when it is full or the node's turn ends.</summary>
    private void AddToBatch(ClientTold response)
    {
        if (_batch.Count == 0)
        {
            _answersInBatch = 0;
            port.ScheduleFlush(this);
        }

        AppendEncoded(response);
        _answersInBatch++;
        if (_answersInBatch == MaxBatchAnswers || _batch.Count >= MaxBatchBytes) Flush();
    }

    private void AppendEncoded(ClientTold response)
    {
        Span<byte> header = stackalloc byte[ClientFrames.HeaderLength];
        var content = ClientFrames.EncodeForNow(response, header);
        _hasLongAnswers |= HasUseAccess && content.Length >= LongAnswerBytes;
        _batch.AddRange(header);
        _batch.AddRange(content);
    }

    /// <summary>Handles a request. Returns false if the client must be disconnected.</summary>
    private bool TryHandle(ClientAsk? envelope)
    {
        lock (calls)
        {
            PostAndFlush(calls.Take(envelope));
            // A client is hopeless if it keeps sending requests and never reads that its calls were lost.
            return !calls.IsHopeless;
        }
    }

    private void Refuse(string reason)
    {
        lock (calls) PostAndFlush(calls.Refuse(call: 0, ClientStatus.Invalid, reason));
    }

    /// <summary>Posts the event, if any, to the components, and flushes pending answers to the client.</summary>
    private void PostAndFlush(Event? clientEvent)
    {
        if (clientEvent is not null) port.Post(clientEvent);
        // HasNews means that there is something to write to the client.
        if (calls.HasNews) Flush();
    }

    private async Task WriteAsync()
    {
        _isIdle = false;
        try
        {
            while (!TryWriteAll())
                await socketWatcher.WhenWritableAsync().WaitAsync(ProgramCalls.Patience).ConfigureAwait(false);
        }
        catch (Exception exception) when (
            exception is SocketException or OperationCanceledException or ObjectDisposedException or TimeoutException)
        {
            // The client no longer reads. Close the socket, so that the request loop ends too.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            socketWatcher.Dispose();
            socket.Dispose();
        }
    }

    /// <summary>Writes all pending answers. Returns false if the socket's buffer is full.</summary>
    private bool TryWriteAll()
    {
        lock (calls)
        {
            while (true)
            {
                while (_batch.Count < MaxBatchBytes && calls.Next() is { } response) AppendEncoded(response);
                if (_batch.Count == 0)
                {
                    _isIdle = true;
                    return true;
                }

                // One turn of a busy node can produce more than the default socket buffer holds, so without a larger
                // one the client could never catch up.
                if (_hasLongAnswers && !_isSocketBufferEnlarged) SocketBuffers.Enlarge(socket);
                _isSocketBufferEnlarged = _hasLongAnswers;
                var sentBytes = Send(CollectionsMarshal.AsSpan(_batch));
                _batch.RemoveRange(0, sentBytes);
                if (_batch.Count > 0) return false;
                if (_batch.Capacity > MaxRetainedCapacity) _batch.TrimExcess();
            }
        }
    }

    /// <summary>Writes to the socket without blocking.</summary>
    /// <returns>
    /// The number of bytes that the kernel has accepted; all of them if the client has closed its end.
    /// </returns>
    private int Send(ReadOnlySpan<byte> bytes)
    {
        var sent = socket.Send(bytes, SocketFlags.None, out var error);
        if (error is SocketError.Success or SocketError.WouldBlock) return Math.Max(0, sent);
        if (error is not (SocketError.Shutdown or SocketError.ConnectionReset)) throw new SocketException((int)error);
        // The client has closed its end, so its answers are discarded. Do not close the socket yet: it may still hold
        // unread requests, such as one to leave a process group, without which the client would seem to have died.
        socket.Shutdown(SocketShutdown.Receive);
        return bytes.Length;
    }
}
