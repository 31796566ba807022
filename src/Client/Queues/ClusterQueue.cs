using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// A durable queue (paper 4.3.3): clients put messages into it, and each message goes to one of its workers.
/// </summary>
public sealed class ClusterQueue : IClusterQueue
{
    private readonly Cluster _cluster;
    private readonly string _name;

    internal ClusterQueue(Cluster cluster, string name)
    {
        TextLimit.Check(name, SessionLimits.Name, "the name of a queue");
        (_cluster, _name) = (cluster, name);
    }

    /// <summary>Adds a message, once. The errors are those of a change of the <see cref="ClusterState"/>.</summary>
    /// <param name="text">At most 32 KiB.</param>
    /// <param name="priority">From 0, the highest, to 3.</param>
    /// <param name="cancellation">Ends the wait, not the change.</param>
    /// <returns>Its number, when the message is on the disks of a majority.</returns>
    public async Task<ulong> PutAsync(
        string text, int priority = PutInQueue.LowestPriority, CancellationToken cancellation = default)
    {
        TextLimit.Check(text, StateLimits.Value, "the text of a message");
        var result = await _cluster.State.ChangeAsync(
            (session, rest) => new PutInQueue(_name, text, priority, "", rest, session), cancellation)
            .ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>The same for a message that has failed after so many attempts, instead of ten.</summary>
    [OverloadResolutionPriority(-1), SuppressMessage("ApiDesign", "RS0026", Justification = LaterMember.Overload)]
    public async Task<ulong> PutAsync(
        string text, int priority, int maxAttempts, CancellationToken cancellation = default)
    {
        TextLimit.Check(text, StateLimits.Value, "the text of a message");
        var result = await _cluster.State.ChangeAsync(
            (session, rest) => new PutWithLimit(_name, text, priority, maxAttempts, "", rest, session), cancellation)
            .ConfigureAwait(false);
        return result.Revision;
    }

    /// <summary>The messages that are not finished, oldest first. A long queue is read in several steps.</summary>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    public async Task<IReadOnlyList<QueueItem>> ListAsync(CancellationToken cancellation = default)
    {
        var all = new List<QueueItem>();
        using var connection = await _cluster.ConnectAsync(cancellation).ConfigureAwait(false);
        for (var after = 0UL; ; after = all[^1].Number)
        {
            await connection.AskAsync(new ListQueue(_name, after), cancellation).ConfigureAwait(false);
            var answer = (await connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer;
            if (answer is ProgramRefused refused) throw new RequestRefusedException(refused.Why);
            if (answer is not QueueListed listed) throw new NodeUnavailableException(connection.WhyUnanswered);
            all.AddRange(listed.Messages.Select(ItemOf));
            if (!listed.IsMore) return all;
        }
    }

    /// <summary>Removes a message. A worker that has it is not stopped, but no other one gets it.</summary>
    /// <returns>False if the queue has no message of that number.</returns>
    public Task<bool> RemoveAsync(ulong number, CancellationToken cancellation = default) =>
        EditAsync(number, retries: false, cancellation);

    /// <summary>Queues a message that has failed, with all its attempts again.</summary>
    /// <returns>False if the queue has no failed message of that number.</returns>
    public Task<bool> RetryAsync(ulong number, CancellationToken cancellation = default) =>
        EditAsync(number, retries: true, cancellation);

    /// <summary>Becomes a worker. Without quorum the call waits until there is one.</summary>
    public async Task<QueueWorker> JoinAsync(CancellationToken cancellation = default) =>
        new(await ServiceSession.OpenAsync(_cluster, new JoinQueue(_name), cancellation).ConfigureAwait(false));

    async Task<IQueueWorker> IClusterQueue.JoinAsync(CancellationToken cancellation) =>
        await JoinAsync(cancellation).ConfigureAwait(false);

    private static QueueItem ItemOf(ListedMessage listed) => new(
        listed.Number, listed.Text, listed.Priority, listed.Attempts,
        listed.HasFailed ? QueueItemState.Failed : listed.Node == "" ? QueueItemState.Waiting : QueueItemState.Taken,
        listed.Node);

    private async Task<bool> EditAsync(ulong number, bool retries, CancellationToken cancellation)
    {
        var result = await _cluster.State.ChangeAsync(
            (session, rest) => new EditQueue(_name, number, retries, "", rest, session), cancellation)
            .ConfigureAwait(false);
        return result.Outcome == StateOutcome.Done;
    }
}

/// <summary>
/// A worker of a queue, which has one message at a time. Its methods throw an <see cref="OutcomeUnknownException"/>
/// once the node has ended or lost quorum. Another worker may then get the message, and the client joins anew.
/// </summary>
public sealed class QueueWorker : IQueueWorker
{
    private readonly ServiceSession _session;

    internal QueueWorker(ServiceSession session) => _session = session;

    internal Connection Connection => _session.Connection;

    /// <summary>Waits for a message. The last one goes behind all others, unless it was finished.</summary>
    public Task<QueuedMessage> TakeAsync(CancellationToken cancellation = default) =>
        _session.AskAsync<QueuedMessage>(new TakeFromQueue(ServiceSession.Place), cancellation);

    /// <summary>Removes the message from the queue. No worker gets it again.</summary>
    /// <exception cref="RequestRefusedException">The worker does not have that message any more.</exception>
    public Task FinishAsync(QueuedMessage message, CancellationToken cancellation = default) =>
        _session.AskAsync<QueueTold>(new FinishInQueue(ServiceSession.Place, message.Token), cancellation);

    /// <summary>Leaves the queue, and gives back a message that is not finished.</summary>
    public ValueTask DisposeAsync() => _session.DisposeAsync();
}
