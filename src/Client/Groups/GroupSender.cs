using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Sends messages to a group. While the node is processing earlier requests, later messages accumulate and are batched
/// into one request.
/// </summary>
/// <remarks>
/// An item is a message, a part of a long message, or an action such as a reply or an expulsion. A send puts its items
/// into a queue, and schedules a flush on the thread pool. The flush writes batches of items as requests, up to
/// <see cref="MaxOpenRequests"/> unanswered ones. The node's answer to a request completes the tasks of its items, and
/// schedules the next flush. <paramref name="onRequestOpened"/> is called whenever a request begins to await its
/// answer.
/// </remarks>
internal sealed class GroupSender(GroupMembership membership, string group, Action? onRequestOpened = null)
    : IThreadPoolWorkItem
{
    /// <summary>The maximum number of unanswered requests.</summary>
    public const int MaxOpenRequests = 32;

    private const int MaxQueuedItems = 4096;

    private readonly Channel<Item> _queue = System.Threading.Channels.Channel.CreateBounded<Item>(MaxQueuedItems);

    // The items of each unanswered request, by call number.
    private readonly ConcurrentDictionary<ulong, Item[]> _openRequests = new();

    // Held while a send queues its items, so that nothing comes between the parts of a long message.
    private readonly SemaphoreSlim _enqueueLock = new(1);
    private readonly GroupFrameEncoder _frameEncoder = new();

    // The bytes that each item needs in a message between nodes, besides its content.
    private readonly int _itemOverhead = GroupItem.Overhead + Encoding.UTF8.GetByteCount(group);
    private int _openRequestCount;
    private bool _isFlushScheduled;

    // Set by the one thread that is currently writing requests.
    private bool _isWriting;
    private bool _hasEnded;

    // The id of the thread that is batching its sends and will flush them itself; zero for none.
    private volatile int _batchingThreadId;

    /// <summary>Whether any request still waits for its answer.</summary>
    public bool HasOpenRequests => Volatile.Read(ref _openRequestCount) > 0;

    private bool CanSendRequest => Volatile.Read(ref _openRequestCount) < MaxOpenRequests && _queue.Reader.Count > 0;

    /// <summary>Sends a message, or another item of the given kind, such as a reply or an expulsion.</summary>
    /// <param name="content">The bytes to send.</param>
    /// <param name="kind">The kind of item. <see cref="GroupItemKind.Said"/> is an ordinary message.</param>
    /// <param name="target">The client that an item other than a message is addressed to, or acts on.</param>
    /// <param name="guarantee">The delivery guarantee of a message.</param>
    /// <param name="inReplyTo">The number of the message or state request that this item answers.</param>
    /// <param name="key">The deduplication key of a message, if any.</param>
    public Task SendAsync(
        ReadOnlySequence<byte> content, GroupItemKind kind, ProgramCall target = default,
        GroupSend guarantee = GroupSend.Agreed,
        ulong inReplyTo = 0, DeduplicationKey? key = null)
    {
        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var whole = new Item(content, completion, kind, target, guarantee, inReplyTo, key);
        // Fast path, for a short item if the lock is free and the queue has room. It avoids an async method, which
        // would queue one more work item on the thread pool for each message.
        if (content.Length > GroupItem.MaxContent || !_enqueueLock.Wait(0)) return SendSlowAsync(whole);
        var isQueued = _queue.Writer.TryWrite(whole);
        _enqueueLock.Release();
        if (!isQueued) return SendSlowAsync(whole);
        ScheduleFlush();
        return completion.Task;
    }

    /// <summary>The slow path of a send: splits a long item into parts, and waits for room in the queue.</summary>
    private async Task SendSlowAsync(Item whole)
    {
        var content = whole.Content;
        // The parts of two long messages must not mix.
        await _enqueueLock.WaitAsync().ConfigureAwait(false);
        try
        {
            while (content.Length > GroupItem.MaxContent)
            {
                var part = content.Slice(0, GroupItem.MaxContent);
                await EnqueueAsync(whole with { Content = part, IsPart = true }).ConfigureAwait(false);
                content = content.Slice(GroupItem.MaxContent);
            }

            await EnqueueAsync(whole with { Content = content }).ConfigureAwait(false);
        }
        finally
        {
            _enqueueLock.Release();
        }

        await whole.Completion.Task.ConfigureAwait(false);
    }

    /// <summary>
    /// Makes the calling thread's sends wait for its <see cref="Flush"/>, instead of waking a pool thread. On a busy
    /// machine such a thread takes milliseconds to be scheduled for microseconds of work.
    /// </summary>
    public void BeginBatch() => _batchingThreadId = Environment.CurrentManagedThreadId;

    /// <summary>Writes the queued items, as far as the node accepts more requests. Does not block.</summary>
    public void Flush()
    {
        _batchingThreadId = 0;
        _ = WriteAsync();
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _isFlushScheduled, false);
        _ = WriteAsync();
    }

    /// <summary>Handles the node's answer to a request, by completing or failing the tasks of its items.</summary>
    public void OnSendResult(ulong call, GroupOutcome outcome)
    {
        if (!_openRequests.TryRemove(call, out var items)) return;
        Interlocked.Decrement(ref _openRequestCount);
        if (CanSendRequest) ScheduleFlush();
        foreach (var item in items)
            if (outcome != GroupOutcome.Done) item.Completion.TrySetException(CreateException(outcome));
            else if (!item.IsPart) item.Completion.TrySetResult();
    }

    /// <summary>Fails all queued and unanswered items, because no more answers will come.</summary>
    public void End()
    {
        Interlocked.Exchange(ref _hasEnded, true);
        _queue.Writer.TryComplete(CreateLostException());
        foreach (var items in _openRequests.Values) Fail(items);
        while (_queue.Reader.TryRead(out var item)) Fail([item]);
    }

    private NodeUnavailableException CreateLostException() =>
        new($"{membership.ErrorPrefix}the place in the group is lost; the message may have been delivered");

    private void Fail(Item[] items)
    {
        foreach (var item in items) item.Completion.TrySetException(CreateLostException());
    }

    private void ScheduleFlush()
    {
        if (_batchingThreadId == Environment.CurrentManagedThreadId) return;
        var wasScheduled = Interlocked.Exchange(ref _isFlushScheduled, true);
        if (!wasScheduled) ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>
    /// Writes the queued items, on one thread at a time. A thread that finds <c>_isWriting</c> set returns at once, and
    /// leaves its items to the current writer. So after clearing the flag the writer checks the queue again, which is
    /// the purpose of the outer loop.
    /// </summary>
    private async Task WriteAsync()
    {
        while (CanSendRequest && !Interlocked.Exchange(ref _isWriting, true))
        {
            while (CanSendRequest && DequeueBatch() is [_, ..] items)
            {
                var isSent = await membership.TrySendRequestAsync(
                    (connection, call) => WriteRequestAsync(connection, call, items))
                    .ConfigureAwait(false);
                // If the membership has just ended, its cleanup may have missed these items.
                if (!isSent || Volatile.Read(ref _hasEnded)) Fail(items);
            }

            Interlocked.Exchange(ref _isWriting, false);
        }
    }

    private async ValueTask EnqueueAsync(Item item)
    {
        try
        {
            await _queue.Writer.WriteAsync(item).ConfigureAwait(false);
            ScheduleFlush();
        }
        catch (ChannelClosedException exception)
        {
            throw new NodeUnavailableException(exception.InnerException?.Message ?? "the client has left the group");
        }
    }

    public static RefusalReason ToRefusalReason(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Busy or GroupOutcome.TimedOut => RefusalReason.TryAgain,
        GroupOutcome.NoQuorum => RefusalReason.TooFewVoters,
        GroupOutcome.NoMember or GroupOutcome.Refused => RefusalReason.NotAdmitted,
        GroupOutcome.OtherRules => RefusalReason.OtherRules,
        GroupOutcome.Expelled => RefusalReason.Expelled,
        GroupOutcome.Full => RefusalReason.Full,
        _ => RefusalReason.Invalid,
    };

    private Task WriteRequestAsync(Connection connection, ulong call, Item[] items)
    {
        _openRequests[call] = items;
        Interlocked.Increment(ref _openRequestCount);
        onRequestOpened?.Invoke();
        // All items of a batch have the same kind and guarantee, and only the last can be a part of a long message.
        var (content, _, kind, target, guarantee, inReplyTo, key, isPart) = items[^1];
        if (kind != GroupItemKind.Said)
            return connection.SendAsync(
                new ActInGroup(group, membership.Call, kind, target, new(content.ToArray()), isPart, inReplyTo),
                cancellation: default,
                call);
        // The request's list of messages stays empty, because the encoder writes the items' contents into the frame.
        var request = new SayInGroup(
            group, membership.Call, Messages: [], guarantee.HasFlag(GroupSend.Safe), isPart,
            guarantee.HasFlag(GroupSend.WithQuorum));
        // On the wire, Once is the text of the deduplication key, and Life is the incarnation that the key belongs to.
        if (key is not null) request = request with { Once = key.Text, Node = key.Node, Life = key.Incarnation };
        return connection.SendAsync(_frameEncoder.Encode(call, request, Array.ConvertAll(items, item => item.Content)));
    }

    private static Exception CreateException(GroupOutcome outcome) => outcome == GroupOutcome.Unknown
        ? new OutcomeUnknownException(
            "it may have been delivered: the members have changed, or its key is repeated or of another incarnation")
        : new RequestRefusedException(DescribeRefusal(outcome)) { Reason = ToRefusalReason(outcome) };

    private static string DescribeRefusal(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Busy => "the node has too much under way, or the members have changed; try again",
        GroupOutcome.TimedOut => "the client has paused within a long message; try again",
        GroupOutcome.NoQuorum => "the group has no quorum here",
        GroupOutcome.NoMember => "only members may do that in this group",
        _ => "the client is not a member yet, or not any more",
    };

    /// <summary>
    /// Dequeues as many items as fit into one message between nodes, whose size limit is <c>ItemsOrdered.Length</c>. A
    /// part of a long message ends the batch. A message with a key, and any item that is not a message, is sent alone.
    /// </summary>
    private Item[] DequeueBatch()
    {
        var items = new List<Item>();
        var bytes = 0;
        while (items.Count < SayInGroup.MaxMessages && _queue.Reader.TryPeek(out var next))
        {
            bytes += _itemOverhead + (int)next.Content.Length;
            var canJoinBatch = items.Count == 0
                || (next.Kind == items[0].Kind && next.Guarantee == items[0].Guarantee && next.Key is null);
            if (!canJoinBatch) break;
            if (bytes > ItemsOrdered.Length || !_queue.Reader.TryRead(out var item)) break;
            items.Add(item);
            var endsBatch = item.IsPart || item.Key is not null || item.Kind != GroupItemKind.Said;
            if (endsBatch) break;
        }

        return [.. items];
    }

    /// <summary>
    /// A message or one part of it, with the arguments of <see cref="SendAsync"/>. <c>IsPart</c> is set on all parts
    /// but the last. The parts share one <c>Completion</c>, which fails if any part fails, and completes with the last.
    /// </summary>
    private sealed record Item(
        ReadOnlySequence<byte> Content, TaskCompletionSource Completion, GroupItemKind Kind, ProgramCall Target,
        GroupSend Guarantee,
        ulong InReplyTo, DeduplicationKey? Key, bool IsPart = false);
}
