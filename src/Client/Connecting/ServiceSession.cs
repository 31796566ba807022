using System.Collections.Concurrent;
using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// A client's session with a barrier, voting group or queue. It has one connection, which carries the join and all
/// later requests.
/// </summary>
/// <remarks>
/// A call is one request and its answers, which carry the call's number. The join is the first call, and its answers
/// are the session's notifications. A background task reads the connection, and puts each answer into its call's
/// channel. The session ends with the last answer to the join, with the connection, or by disposal.
/// </remarks>
internal sealed class ServiceSession : IAsyncDisposable
{
    /// <summary>The call number of the join, which stays open for the whole session.</summary>
    public const ulong JoinCall = 1;

    /// <summary>The maximum number of unread answers of one call. Beyond that the call ends as lost.</summary>
    private const int MaxUnreadAnswers = 4096;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly Connection _connection;

    // The unread answers of each open call, by call number.
    private readonly ConcurrentDictionary<ulong, Channel<Message>> _openCalls = new();

    // The set of unanswered calls whose request an earlier release may not know. The values are unused.
    private readonly ConcurrentDictionary<ulong, bool> _optionalCalls = new();

    // The unread answers to the join, after the first.
    private readonly Channel<Message> _joinAnswers;

    // Held from the numbering of a call until it is sent, so that calls reach the node in numerical order.
    private readonly SemaphoreSlim _sendLock = new(1);
    private readonly Task _receiving;

    // Set when the session has ended. Calls that are still open, and all later ones, get it as their answer.
    private volatile Message? _finalAnswer;
    private ulong _lastCall = JoinCall;
    private bool _isDisposed;

    private ServiceSession(Connection connection, Message joinAnswer)
    {
        _connection = connection;
        JoinAnswer = joinAnswer;
        _joinAnswers = OpenCall(JoinCall);
        _receiving = ReceiveAsync();
    }

    /// <summary>The first answer to the join.</summary>
    public Message JoinAnswer { get; }

    public Connection Connection => _connection;

    /// <summary>Joins as soon as a node with quorum answers.</summary>
    public static async Task<ServiceSession> OpenAsync(
        INodeLink link, ClientRequest join, CancellationToken cancellation)
    {
        while (true)
        {
            var connection = await link.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            ServiceSession? session = null;
            try
            {
                await connection.SendAsync(join, cancellation, JoinCall).ConfigureAwait(false);
                var answer = (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer;
                // Try again if the node has ended (no answer), or cannot accept the join just now.
                var isTemporaryRefusal =
                    answer is ProgramRefused { Reason: RefusalReason.TryAgain or RefusalReason.Lost };
                if (answer is not null && !isTemporaryRefusal)
                {
                    session = new ServiceSession(connection, ThrowIfRefused(answer));
                    return session;
                }
            }
            finally
            {
                if (session is null) await LeaveAsync(connection).ConfigureAwait(false);
            }

            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>The next answer to the join.</summary>
    public Task<Message> ReadAnswerAsync(CancellationToken cancellation) => ReadAnswerAsync(_joinAnswers, cancellation);

    /// <summary>
    /// Sends a request and waits for its last answer. Cancels the call at the node if the wait ends earlier.
    /// </summary>
    /// <param name="request">What the client asks for in its session.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <param name="expectsMore">Handles an answer, and returns whether another one follows.</param>
    /// <param name="onSent">Is given the number of the call.</param>
    /// <param name="isOptional">
    /// If true, the session continues even if the node's release does not know the request.
    /// </param>
    public async Task<T> CallAsync<T>(
        ClientRequest request, CancellationToken cancellation, Func<T, bool>? expectsMore = null,
        Action<ulong>? onSent = null,
        bool isOptional = false)
        where T : ClientAnswer
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        // SendAsync releases the semaphore.
        await _sendLock.WaitAsync(cancellation).ConfigureAwait(false);
        var call = ++_lastCall;
        var answers = OpenCall(call);
        if (isOptional) _optionalCalls[call] = true;
        try
        {
            await SendAsync(request, call).ConfigureAwait(false);
            onSent?.Invoke(call);
            while (true)
            {
                var response = (T)await ReadAnswerAsync(answers, cancellation).ConfigureAwait(false);
                if (expectsMore is null || !expectsMore(response)) return response;
            }
        }
        finally
        {
            // If the call is still open, its last answer has not arrived. A null request cancels it at the node.
            if (_openCalls.TryRemove(call, out _))
            {
                await _sendLock.WaitAsync(CancellationToken.None).ConfigureAwait(false);
                await SendAsync(request: null, call).ConfigureAwait(false);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true)) return;
        await _sendLock.WaitAsync().ConfigureAwait(false);
        _finalAnswer ??= new ProgramRefused(RefusalReason.Lost, "the client has left");
        await LeaveAsync(_connection).ConfigureAwait(false);
        _sendLock.Release();
        await _receiving.ConfigureAwait(false);
    }

    /// <summary>
    /// Leaves explicitly and closes the connection. Otherwise the other clients would treat this one as dead.
    /// </summary>
    private static async Task LeaveAsync(Connection connection)
    {
        // A null request cancels the call, and cancelling the join is how a client leaves.
        await connection.SendAsync(request: null, cancellation: default, JoinCall).ConfigureAwait(false);
        connection.Dispose();
    }

    private static Message ThrowIfRefused(Message answer) => answer switch
    {
        ProgramRefused { Reason: RefusalReason.Lost } lost => throw new OutcomeUnknownException(lost.Why),
        ProgramRefused refused => throw new RequestRefusedException(refused.Why) { Reason = refused.Reason },
        _ => answer,
    };

    /// <summary>Creates the channel for a call's answers. It is closed at once if the session has ended.</summary>
    private Channel<Message> OpenCall(ulong call)
    {
        var answers = System.Threading.Channels.Channel.CreateBounded<Message>(MaxUnreadAnswers);
        _openCalls[call] = answers;
        if (_finalAnswer is not null) answers.Writer.TryComplete();
        return answers;
    }

    /// <summary>
    /// Sends a request, and releases the semaphore that the caller holds. Calls must reach the node in numerical order.
    /// </summary>
    private async Task SendAsync(ClientRequest? request, ulong call)
    {
        try
        {
            if (_finalAnswer is null)
                await _connection.SendAsync(request, cancellation: default, call).ConfigureAwait(false);
        }
        finally
        {
            _sendLock.Release();
        }
    }

    private async Task<Message> ReadAnswerAsync(Channel<Message> answers, CancellationToken cancellation)
    {
        while (await answers.Reader.WaitToReadAsync(cancellation).ConfigureAwait(false))
            if (answers.Reader.TryRead(out var answer))
                return ThrowIfRefused(answer);
        // The channel was closed, either because the session has ended or because it overflowed.
        return ThrowIfRefused(
            _finalAnswer ?? new ProgramRefused(RefusalReason.Lost, "this client did not read in time"));
    }

    /// <summary>Reads the connection until the session ends, and routes each answer to its call.</summary>
    private async Task ReceiveAsync()
    {
        try
        {
            while (_finalAnswer is null
                && await _connection.ReadAnyAsync(default).ConfigureAwait(false) is { } response)
            {
                // A node of an earlier release refuses a request that it cannot decode with the call number zero. It
                // refuses such requests in order, so the refusal belongs to the oldest unanswered optional call.
                var isUndecodable = response is { Call: 0, Status: ClientStatus.Invalid };
                if (isUndecodable && !_optionalCalls.IsEmpty)
                    response = response with { Call = _optionalCalls.Keys.Min() };
                _optionalCalls.TryRemove(response.Call, out _);
                var answer = response.Answer ?? ToRefusal(response);
                // The last answer to the join ends the session, and so does a refusal without a call number (zero).
                if (response is { Call: 0 or JoinCall, IsLast: true }) _finalAnswer = answer;
                if (!_openCalls.TryGetValue(response.Call, out var answers)) continue;
                if (response.IsLast) _openCalls.TryRemove(response.Call, out _);
                // If the channel is full, close it, so that its reader finds the call lost.
                if (!answers.Writer.TryWrite(answer)) answers.Writer.TryComplete();
            }
        }
        catch (ObjectDisposedException)
        {
            // DisposeAsync has closed the connection.
        }

        _finalAnswer ??= new ProgramRefused(RefusalReason.Lost, _connection.WhyUnanswered);
        foreach (var answers in _openCalls.Values.Append(_joinAnswers)) answers.Writer.TryComplete();
    }

    /// <summary>Describes a response that carries no answer as a refusal.</summary>
    private static ProgramRefused ToRefusal(ClientTold response) => response.Status == ClientStatus.Lost
        ? new ProgramRefused(RefusalReason.Lost, "the node could not keep the answers of this client")
        : new ProgramRefused(RefusalReason.Invalid, response.Why);
}
