using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Client;

/// <summary>
/// One group membership on a <see cref="GroupConnection"/>, which may be shared. It sends the member's requests and
/// receives its answers.
/// </summary>
/// <remarks>
/// On an unshared connection the member reads its answers directly. On a shared one, the connection reads for all of
/// its members, and puts each answer into that member's queue. A member that lets its queue overflow is evicted: it
/// leaves the group as failed, so that it does not hold up the others.
/// </remarks>
internal sealed class GroupMembership(GroupConnection groupConnection)
{
    /// <summary>
    /// The limit on the bytes of unread answers on a shared connection: four times the longest message.
    /// </summary>
    public const int MaxQueuedBytes = 4 * SayInGroup.MaxLength;

    /// <summary>
    /// The limit on unread answers on a shared connection: about what the node and the kernel buffer for an unshared
    /// one.
    /// </summary>
    private const int MaxQueuedAnswers = 2 * ProgramCalls.MaxWaiting;

    // Null on an unshared connection, from which the member reads directly.
    private readonly Channel<Answer>? _answers =
        groupConnection.IsShared ? Channel.CreateBounded<Answer>(MaxQueuedAnswers) : null;

    // Cancelled when the membership ends.
    private readonly CancellationTokenSource _ending = new();

    // The total length of the answers in _answers.
    private long _queuedBytes;
    private bool _hasLeft;
    private volatile bool _isEvicted;

    /// <summary>The call number of the join, which identifies this membership.</summary>
    public ulong Call { get; private set; }

    public bool HasEnded => _ending.IsCancellationRequested;

    /// <summary>A prefix for the error message about a lost membership. Empty unless the node is frozen.</summary>
    public string ErrorPrefix =>
        groupConnection.Connection.IsFrozen ? $"{groupConnection.Connection.WhyUnanswered}; " : "";

    /// <summary>Whether the next read needs no system call. Valid only on an unshared connection.</summary>
    public bool HasAnswer => groupConnection.Connection.HasAnswer;

    /// <summary>Sends the join. If the wait is cancelled, leaves the group again.</summary>
    public async Task JoinAsync(JoinGroup join, CancellationToken cancellation)
    {
        var joining = groupConnection.TryCallAsync(this, WriteJoinAsync, cancellation);
        try
        {
            await joining.WaitAsync(cancellation).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            _ = LeaveAfterJoinAsync(joining);
            throw;
        }

        Task WriteJoinAsync(Connection connection, ulong call)
        {
            Call = call;
            return connection.SendAsync(join, cancellation: default, call);
        }
    }

    /// <summary>
    /// Begins a call that has one answer, as soon as the node would accept another request. <paramref name="write"/>
    /// is given the connection and the call's number, and writes the request.
    /// </summary>
    /// <returns>False if the membership has ended.</returns>
    public async Task<bool> TrySendRequestAsync(Func<Connection, ulong, Task> write) =>
        await groupConnection.WaitForRequestSlotAsync(_ending.Token).ConfigureAwait(false)
        && await groupConnection.TryCallAsync(this, write, cancellation: default).ConfigureAwait(false);

    /// <inheritdoc cref="Connection.ReadAsync(CancellationToken)"/>
    public Task<ClientTold?> ReadAsync(CancellationToken cancellation) =>
        _answers is null
            ? groupConnection.Connection.ReadAsync(cancellation)
            : DequeueAnswerAsync(_answers, cancellation);

    /// <summary>
    /// Queues an answer from a shared connection. A member whose queue overflows is evicted from the group.
    /// </summary>
    public void Receive(ClientTold response, int length)
    {
        if (_answers is null || HasEnded) return;
        var queuedBytes = Interlocked.Add(ref _queuedBytes, length);
        if (queuedBytes <= MaxQueuedBytes && _answers.Writer.TryWrite(new Answer(response, length))) return;
        _isEvicted = true;
        _ = LeaveAsync(hasFailed: true);
        while (_answers.Reader.TryRead(out _))
        {
            // Free the answers, because the client may keep the group object for a long time without reading.
        }
    }

    /// <summary>Marks the membership as ended: no more answers will come.</summary>
    public void End()
    {
        _answers?.Writer.TryComplete();
        _ = _ending.CancelAsync();
    }

    /// <summary>Breaks an unshared connection, so that the node treats the client as dead.</summary>
    public void Break() => groupConnection.Connection.Break();

    /// <summary>
    /// Leaves the group, once. With <paramref name="hasFailed"/> the client is reported as failed, and not as having
    /// left on purpose.
    /// </summary>
    public Task LeaveAsync(bool hasFailed)
    {
        if (Interlocked.Exchange(ref _hasLeft, true)) return Task.CompletedTask;
        End();
        return groupConnection.LeaveAsync(Call, hasFailed);
    }

    /// <summary>
    /// Leaves once the join has been written. A partly written frame must be completed, because other groups share the
    /// connection.
    /// </summary>
    private async Task LeaveAfterJoinAsync(Task joining)
    {
        await joining.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await LeaveAsync(hasFailed: false).ConfigureAwait(false);
    }

    private async Task<ClientTold?> DequeueAnswerAsync(Channel<Answer> answers, CancellationToken cancellation)
    {
        if (!await answers.Reader.WaitToReadAsync(cancellation).ConfigureAwait(false)) return null;
        // After an eviction deliver nothing, because it may have dropped an earlier answer, which would leave a gap.
        if (!answers.Reader.TryRead(out var next) || _isEvicted) return null;
        Interlocked.Add(ref _queuedBytes, -next.Length);
        return Connection.EnsureAccepted(next.Response);
    }

    private readonly record struct Answer(ClientTold Response, int Length);
}
