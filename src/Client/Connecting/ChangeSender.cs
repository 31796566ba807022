using System.Collections.Concurrent;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>Makes the request of one attempt, which the node is to answer within the timeout.</summary>
internal delegate ClientRequest ChangeRequestFactory(SessionSequence? session, TimeSpan timeout);

/// <summary>
/// Which table of client sessions recognises the retry of a change, so that the change is applied only once.
/// </summary>
internal enum SessionScope
{
    /// <summary>For the replicated keys.</summary>
    Cluster,

    /// <summary>For keys under <c>local/</c>.</summary>
    Node,

    /// <summary>The request is not retried once it may have taken effect.</summary>
    None,
}

/// <summary>
/// Sends changes of the replicated state, and retries them by the rules of <see cref="ChangeRetry"/>. It keeps a pool
/// of sessions, one for each concurrent change, and reuses the most recent one first, because that is the last to
/// expire.
/// </summary>
/// <remarks>
/// A session is a random id that the cluster remembers, with a sequence number that grows with each change. A retry
/// carries the same pair, so the cluster applies the change only once. A change is <i>in doubt</i> when an attempt got
/// no result, and so may have taken effect. Once a change has a definite result, its session is <i>idle</i>
/// (<c>retry.Idle</c>), and can serve another change.
/// </remarks>
internal sealed class ChangeSender(INodeLink link, SessionScope scope)
{
    /// <summary>
    /// The fraction of the timeout that is given to the node, so that its own answer arrives before the client's limit.
    /// </summary>
    public const double NodeShare = 0.9;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentStack<SessionSequence> _idleSessions = new();
    private readonly IdleConnections _connections = new(link.Time);

    /// <summary>Sends a change, and retries it until there is a result or the timeout expires.</summary>
    /// <exception cref="NodeUnavailableException">No node answers, and no attempt can have taken effect.</exception>
    public async Task<StateResult> SendAsync(
        ChangeRequestFactory createRequest, TimeSpan timeout, CancellationToken cancellation)
    {
        var retry = new ChangeRetry(_idleSessions.TryPop(out var idleSession) ? idleSession : null);
        var startedAt = ClientEnvironment.Timestamp;
        using var deadline = ClientEnvironment.CreateLinkedSource(cancellation);
        deadline.CancelAfter(timeout);
        var nodeTimeout = timeout * NodeShare;
        // The error of the latest attempt, if that attempt found no node.
        NodeUnavailableException? unavailable = null;
        try
        {
            for (var remaining = nodeTimeout;
                remaining > TimeSpan.Zero;
                remaining = nodeTimeout - ClientEnvironment.ElapsedSince(startedAt))
            {
                try
                {
                    unavailable = null;
                    var result =
                        await AttemptAsync(retry, createRequest, remaining, deadline.Token).ConfigureAwait(false);
                    if (result is { } final)
                    {
                        if (retry.Idle is { } freedSession) _idleSessions.Push(freedSession);
                        return final;
                    }
                }
                catch (NodeUnavailableException fault)
                {
                    unavailable = fault;
                    // If nothing can have taken effect, wait for a missing node no longer than a query would.
                    if (!retry.IsInDoubt && ClientEnvironment.ElapsedSince(startedAt) >= link.Node.QueryLimit) break;
                }

                await ClientEnvironment.DelayAsync(RetryDelay, deadline.Token).ConfigureAwait(false);
            }
        }
        catch (RequestRefusedException refused) when (retry.IsInDoubt)
        {
            throw new OutcomeUnknownException($"the node ended before it answered, and then: {refused.Message}");
        }
        catch (OperationCanceledException)
        {
            // Unless the caller has cancelled, this is the timeout, which is handled below.
            cancellation.ThrowIfCancellationRequested();
        }

        if (unavailable is not null && !retry.IsInDoubt) throw unavailable;
        // The time is up. The outcome is "unknown" if the change is in doubt, and otherwise "unavailable".
        return retry.AtTimeout;
    }

    /// <summary>Makes one attempt on a pooled or new connection. Returns null if the change must be retried.</summary>
    private async Task<StateResult?> AttemptAsync(
        ChangeRetry retry, ChangeRequestFactory createRequest, TimeSpan timeout, CancellationToken cancellation)
    {
        // Reuse an idle connection only with a session: the node may close it at any moment, and only a session makes
        // the retry safe.
        var connection = (retry.NeedsSession ? null : _connections.Rent())
            ?? await link.ConnectAsync(cancellation).ConfigureAwait(false);
        try
        {
            return await ExchangeAsync(connection, retry, createRequest, timeout, cancellation).ConfigureAwait(false);
        }
        finally
        {
            // Pool the connection only if the session is idle, so that no call is open on the connection. Do not pool
            // it after the session's first change, because many clients make only one.
            var isWorthPooling = retry.Idle is { Sequence: > 1 };
            if (!isWorthPooling || !_connections.TryReturn(connection)) connection.Dispose();
        }
    }

    /// <summary>Opens a session if the change needs one, then sends the change and reads its answer.</summary>
    private async Task<StateResult?> ExchangeAsync(
        Connection connection, ChangeRetry retry, ChangeRequestFactory createRequest, TimeSpan timeout,
        CancellationToken cancellation)
    {
        if (retry.NeedsSession && scope != SessionScope.None)
        {
            var open = new OpenClientSession(IsLocal: scope == SessionScope.Node);
            await connection.SendAsync(open, cancellation).ConfigureAwait(false);
            var response = await connection.ReadAnyAsync(cancellation).ConfigureAwait(false);
            // The connection has closed or the call was lost, before the change was sent. Retry.
            if (response is null or { Status: ClientStatus.Lost }) return null;
            // A node of an earlier release finds the request invalid, and gets the change without a session.
            var supportsSessions = response.Status != ClientStatus.Invalid;
            if (supportsSessions && Connection.EnsureAccepted(response)?.Answer is ClientSessionOpened opened)
                retry.OnOpened(opened, ClientEnvironment.NewRandomNumber());
        }

        try
        {
            await connection.SendAsync(createRequest(retry.Session, timeout), cancellation).ConfigureAwait(false);
            var answer = (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer;
            if (answer is ProgramRefused refused) throw new RequestRefusedException(refused.Why);
            return retry.OnAttempt((answer as StateChanged)?.Result);
        }
        catch (OperationCanceledException)
        {
            // The change may have been sent, so record an attempt without an answer, which puts it in doubt.
            retry.OnAttempt(answer: null);
            throw;
        }
    }
}
