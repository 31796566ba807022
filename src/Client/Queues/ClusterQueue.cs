using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// A durable queue: clients put messages into it, and each message goes to one of its workers.
/// </summary>
public sealed class ClusterQueue : IClusterQueue
{
    private readonly ClusterState _state;
    private readonly string _name;

    internal ClusterQueue(ClusterState state, string name)
    {
        TextLimit.Check(name, SessionLimits.Name, "the name of a queue");
        _state = state;
        _name = name;
    }

    /// <summary>
    /// Adds a message exactly once. Fails in the same ways as a change of the <see cref="ClusterState"/>.
    /// </summary>
    /// <param name="text">At most 32 KiB.</param>
    /// <param name="priority">From 0, the highest, to 3.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>The message's number, once the message is on the disks of a majority.</returns>
    public Task<ulong> PutAsync(
        string text, int priority = PutInQueue.LowestPriority, CancellationToken cancellation = default) =>
        PutAsync(text, QueueOrder.Default, priority, maxAttempts: null, cancellation);

    /// <summary>Adds a message that is set aside as failed after the given number of attempts.</summary>
    [OverloadResolutionPriority(-1),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    public Task<ulong> PutAsync(string text, int priority, int maxAttempts, CancellationToken cancellation = default) =>
        PutAsync(text, QueueOrder.Default, priority, maxAttempts, cancellation);

    /// <summary>Adds a message, and specifies when later messages may overtake it.</summary>
    [OverloadResolutionPriority(-2),
        SuppressMessage("ApiDesign", "RS0026", Justification = ApiCompatibility.OverloadJustification)]
    public async Task<ulong> PutAsync(
        string text, QueueOrder order, int priority = PutInQueue.LowestPriority, int? maxAttempts = null,
        CancellationToken cancellation = default)
    {
        if (!Enum.IsDefined(order))
            throw new ArgumentOutOfRangeException(nameof(order), order, "must be Default, Strict or Loose");
        TextLimit.Check(text, StateLimits.Value, "the text of a message");
        // Use the oldest request type that can express the options, so that it also works with nodes of earlier
        // releases.
        var result = await _state.ChangeAsync(
            (session, timeout) => (order, maxAttempts) switch
            {
                (QueueOrder.Default, null) => new PutInQueue(_name, text, priority, Once: "", timeout, session),
                (QueueOrder.Default, { } attemptLimit) =>
                    new PutWithLimit(_name, text, priority, attemptLimit, Once: "", timeout, session),
                _ => new PutWithOrder(_name, text, priority, order, maxAttempts, Once: "", timeout, session),
            },
            cancellation).ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>Lists the unfinished messages, oldest first. A long queue is read in several requests.</summary>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    public async Task<IReadOnlyList<QueueItem>> ListAsync(CancellationToken cancellation = default)
    {
        var items = new List<QueueItem>();
        using var connection = await _state.Link.ConnectAsync(cancellation).ConfigureAwait(false);
        var after = 0UL;
        while (true)
        {
            await connection.SendAsync(new ListQueue(_name, after), cancellation).ConfigureAwait(false);
            var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
            var answer = response?.Answer;
            if (answer is ProgramRefused refused) throw new RequestRefusedException(refused.Why);
            if (answer is not QueueListed listed) throw new NodeUnavailableException(connection.WhyUnanswered);
            items.AddRange(listed.Messages.Select(ToQueueItem));
            if (!listed.IsMore) return items;
            after = items[^1].Number;
        }
    }

    /// <summary>Removes a message. A worker that has it is not stopped, but no other one gets it.</summary>
    /// <returns>False if the queue has no message of that number.</returns>
    public Task<bool> RemoveAsync(ulong number, CancellationToken cancellation = default) =>
        RetryOrRemoveAsync(number, isRetry: false, cancellation);

    /// <summary>Requeues a failed message, and resets its attempts.</summary>
    /// <returns>False if the queue has no failed message of that number.</returns>
    public Task<bool> RetryAsync(ulong number, CancellationToken cancellation = default) =>
        RetryOrRemoveAsync(number, isRetry: true, cancellation);

    /// <summary>Joins the queue as a worker. Without quorum the call waits until there is one.</summary>
    public async Task<QueueWorker> JoinAsync(CancellationToken cancellation = default)
    {
        var session = await ServiceSession.OpenAsync(_state.Link, new JoinQueue(_name), cancellation)
            .ConfigureAwait(false);
        return new QueueWorker(session);
    }

    async Task<IQueueWorker> IClusterQueue.JoinAsync(CancellationToken cancellation) =>
        await JoinAsync(cancellation).ConfigureAwait(false);

    private static QueueItem ToQueueItem(ListedMessage listed) =>
        new(listed.Number, listed.Text, listed.Priority, listed.Attempts, GetItemState(listed), listed.Node);

    private static QueueItemState GetItemState(ListedMessage listed)
    {
        if (listed.HasFailed) return QueueItemState.Failed;
        // Node is that of the worker that has the message, and is empty if none has.
        return listed.Node == "" ? QueueItemState.Waiting : QueueItemState.Taken;
    }

    private async Task<bool> RetryOrRemoveAsync(ulong number, bool isRetry, CancellationToken cancellation)
    {
        var result = await _state.ChangeAsync(
            (session, timeout) => new EditQueue(_name, number, isRetry, Once: "", timeout, session), cancellation)
            .ConfigureAwait(false);
        return result.Outcome == StateOutcome.Done;
    }
}

/// <summary>
/// A worker of a queue, which holds one message at a time. Its methods throw an <see cref="OutcomeUnknownException"/>
/// once the node has ended or lost quorum. Another worker may then get the message, and the client must join again.
/// </summary>
public sealed class QueueWorker : IQueueWorker
{
    /// <summary>How long disposal waits for the node to confirm that a message was returned to the queue.</summary>
    private static readonly TimeSpan ReturnTimeout = TimeSpan.FromSeconds(2);

    private readonly ServiceSession _session;

    // The latest request that gives a message back to the queue. Disposal waits for it.
    private Task _pendingReturn = Task.CompletedTask;

    // The number of the call that received the latest message. It identifies that delivery.
    private ulong _lastReceiveCall;

    internal QueueWorker(ServiceSession session) => _session = session;

    internal Connection Connection => _session.Connection;

    /// <summary>Waits for the next message. The previous one returns to the queue unless it was finished.</summary>
    /// <param name="cancellation">
    /// Ends the wait. A message that was already in flight returns to the queue, and no attempt is counted.
    /// </param>
    public async Task<QueuedMessage> TakeAsync(CancellationToken cancellation = default)
    {
        // The call number of the request, which identifies the delivery. Zero until the request is sent.
        var receiveCall = 0UL;
        try
        {
            var message = await _session.CallAsync<QueuedMessage>(
                new TakeFromQueue(ServiceSession.JoinCall), cancellation, onSent: call => receiveCall = call)
                .ConfigureAwait(false);
            _lastReceiveCall = receiveCall;
            return message;
        }
        catch (OperationCanceledException) when (receiveCall > 0)
        {
            // The node may already have sent a message in answer to the cancelled call, so give that back.
            _pendingReturn = ReturnAsync(receiveCall);
            throw;
        }
    }

    /// <summary>Removes the message from the queue. No worker gets it again.</summary>
    /// <exception cref="RequestRefusedException">The worker does not have that message any more.</exception>
    public Task FinishAsync(QueuedMessage message, CancellationToken cancellation = default) =>
        _session.CallAsync<QueueTold>(new FinishInQueue(ServiceSession.JoinCall, message.Token), cancellation);

    /// <summary>Leaves the queue, and gives back a message that is not finished.</summary>
    public async ValueTask DisposeAsync()
    {
        // Wait for a pending return, because a node that finds the connection closed may not read it any more.
        await _pendingReturn.WaitAsync(ReturnTimeout, ClientEnvironment.Time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _session.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Gives back the last message without counting an attempt. The gRPC gateway calls this if it could not pass the
    /// message on to its client. The worker may be disposed at once.
    /// </summary>
    internal void ReturnUndeliveredMessage() => _pendingReturn = ReturnAsync(_lastReceiveCall);

    /// <summary>Returns the message that the given call received to the queue, without counting an attempt.</summary>
    private async Task ReturnAsync(ulong receiveCall)
    {
        try
        {
            await _session.CallAsync<QueueReturned>(
                new ReturnToQueue(receiveCall), cancellation: default, isOptional: true)
                .ConfigureAwait(false);
        }
        catch (Exception exception) when (
            exception is OutcomeUnknownException or RequestRefusedException or ObjectDisposedException)
        {
            // The session is over, or the node is of an earlier release. The attempt may count then.
        }
    }
}
