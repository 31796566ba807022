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
internal sealed class GroupSender(GroupPlace place, string group, Action? onWaiting = null) : IThreadPoolWorkItem
{
    /// <summary>The maximum number of unanswered requests.</summary>
    public const int MaxOpen = 32;

    private const int MaxQueuedItems = 4096;

    private readonly Channel<Item> _waiting = System.Threading.Channels.Channel.CreateBounded<Item>(MaxQueuedItems);

    // The items of each unanswered request, by call number.
    private readonly ConcurrentDictionary<ulong, Item[]> _open = new();
    private readonly SemaphoreSlim _turn = new(1);
    private readonly GatheredFrame _frame = new();
    private readonly int _overhead = GroupItem.Overhead + Encoding.UTF8.GetByteCount(group);
    private int _unanswered;
    private bool _isDue;
    private bool _isWriting;
    private bool _isOver;

    // The id of the thread that is batching its sends and will flush them itself; zero for none.
    private volatile int _gatherer;

    /// <summary>Whether any request still waits for its answer.</summary>
    public bool IsWaiting => Volatile.Read(ref _unanswered) > 0;

    private bool CanAsk => Volatile.Read(ref _unanswered) < MaxOpen && _waiting.Reader.Count > 0;

    /// <summary>Sends a message, or another item of the given kind, such as a reply or an expulsion.</summary>
    /// <param name="content">The bytes to send.</param>
    /// <param name="kind">The kind of item. <see cref="GroupItemKind.Said"/> is an ordinary message.</param>
    /// <param name="to">The client that an item other than a message is addressed to, or acts on.</param>
    /// <param name="how">The delivery guarantee of a message.</param>
    /// <param name="about">The number of the message or state request that this item answers.</param>
    /// <param name="key">The deduplication key of a message, if any.</param>
    public Task SendAsync(
        ReadOnlySequence<byte> content, GroupItemKind kind, ProgramCall to = default, GroupSend how = GroupSend.Agreed,
        ulong about = 0, DeduplicationKey? key = null)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var whole = new Item(content, done, kind, to, how, about, key);
        // Fast path: an async method would queue one more work item on the thread pool for each message.
        if (content.Length > GroupItem.MaxContent || !_turn.Wait(0)) return SendInTurnAsync(whole);
        var isTaken = _waiting.Writer.TryWrite(whole);
        _turn.Release();
        if (!isTaken) return SendInTurnAsync(whole);
        FlushSoon();
        return done.Task;
    }

    /// <summary>The slow path of a send: splits a long item into parts, and waits for room in the queue.</summary>
    private async Task SendInTurnAsync(Item whole)
    {
        var content = whole.Content;
        // The parts of two long messages must not mix.
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            while (content.Length > GroupItem.MaxContent)
            {
                var part = content.Slice(0, GroupItem.MaxContent);
                await AddAsync(whole with { Content = part, IsPart = true }).ConfigureAwait(false);
                content = content.Slice(GroupItem.MaxContent);
            }

            await AddAsync(whole with { Content = content }).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }

        await whole.Done.Task.ConfigureAwait(false);
    }

    /// <summary>
    /// Makes the calling thread's sends wait for its <see cref="Flush"/>, instead of waking a pool thread. On a busy
    /// machine such a thread takes milliseconds to be scheduled for microseconds of work.
    /// </summary>
    public void Gather() => _gatherer = Environment.CurrentManagedThreadId;

    /// <summary>Writes the queued items, as far as the node accepts more requests. Does not block.</summary>
    public void Flush()
    {
        _gatherer = 0;
        _ = WriteAsync();
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _isDue, false);
        _ = WriteAsync();
    }

    public void OnSendResult(ulong call, GroupOutcome outcome)
    {
        if (!_open.TryRemove(call, out var items)) return;
        Interlocked.Decrement(ref _unanswered);
        if (CanAsk) FlushSoon();
        foreach (var item in items)
            if (outcome != GroupOutcome.Done) item.Done.TrySetException(FaultOf(outcome));
            else if (!item.IsPart) item.Done.TrySetResult();
    }

    /// <summary>Fails all queued and unanswered items, because no more answers will come.</summary>
    public void End()
    {
        Interlocked.Exchange(ref _isOver, true);
        _waiting.Writer.TryComplete(Lost());
        foreach (var items in _open.Values) Fail(items);
        while (_waiting.Reader.TryRead(out var item)) Fail([item]);
    }

    private NodeUnavailableException Lost() =>
        new($"{place.Cause}the place in the group is lost; the message may have been delivered");

    private void Fail(Item[] items)
    {
        foreach (var item in items) item.Done.TrySetException(Lost());
    }

    private void FlushSoon()
    {
        if (_gatherer == Environment.CurrentManagedThreadId) return;
        var wasScheduled = Interlocked.Exchange(ref _isDue, true);
        if (!wasScheduled) ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>
    /// Writes the queued items, on one thread at a time. The writer checks again after it finishes, for items of
    /// threads that found it busy.
    /// </summary>
    private async Task WriteAsync()
    {
        while (CanAsk && !Interlocked.Exchange(ref _isWriting, true))
        {
            while (CanAsk && TakeRequest() is [_, ..] items)
            {
                var isSent = await place.TryAskAsync((connection, call) => AskAsync(connection, call, items))
                    .ConfigureAwait(false);
                // If the membership has just ended, its cleanup may have missed these items.
                if (!isSent || Volatile.Read(ref _isOver)) Fail(items);
            }

            Interlocked.Exchange(ref _isWriting, false);
        }
    }

    private async ValueTask AddAsync(Item item)
    {
        try
        {
            await _waiting.Writer.WriteAsync(item).ConfigureAwait(false);
            FlushSoon();
        }
        catch (ChannelClosedException end)
        {
            throw new NodeUnavailableException(end.InnerException?.Message ?? "the client has left the group");
        }
    }

    public static RefusalReason ReasonOf(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Busy or GroupOutcome.TimedOut => RefusalReason.TryAgain,
        GroupOutcome.NoQuorum => RefusalReason.TooFewVoters,
        GroupOutcome.NoMember or GroupOutcome.Refused => RefusalReason.NotAdmitted,
        GroupOutcome.OtherRules => RefusalReason.OtherRules,
        GroupOutcome.Expelled => RefusalReason.Expelled,
        GroupOutcome.Full => RefusalReason.Full,
        _ => RefusalReason.Invalid,
    };

    private Task AskAsync(Connection connection, ulong call, Item[] items)
    {
        _open[call] = items;
        Interlocked.Increment(ref _unanswered);
        onWaiting?.Invoke();
        // All items of a batch have the same kind and guarantee, and only the last can be a part of a long message.
        var (content, _, kind, to, how, about, key, isPart) = items[^1];
        if (kind != GroupItemKind.Said)
            return connection.AskAsync(
                new ActInGroup(group, place.Call, kind, to, new(content.ToArray()), isPart, about),
                cancellation: default,
                call);
        var say = new SayInGroup(
            group, place.Call, Messages: [], how.HasFlag(GroupSend.Safe), isPart, how.HasFlag(GroupSend.WithQuorum));
        if (key is not null) say = say with { Once = key.Text, Node = key.Node, Life = key.Incarnation };
        return connection.AskAsync(_frame.Of(call, say, Array.ConvertAll(items, item => item.Content)));
    }

    private static Exception FaultOf(GroupOutcome outcome) => outcome == GroupOutcome.Unknown
        ? new OutcomeUnknownException(
            "it may have been delivered: the members have changed, or its key is repeated or of another incarnation")
        : new RequestRefusedException(WhyNot(outcome)) { Reason = ReasonOf(outcome) };

    private static string WhyNot(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Busy => "the node has too much under way, or the members have changed; try again",
        GroupOutcome.TimedOut => "the client has paused within a long message; try again",
        GroupOutcome.NoQuorum => "the group has no quorum here",
        GroupOutcome.NoMember => "only members may do that in this group",
        _ => "the client is not a member yet, or not any more",
    };

    /// <summary>
    /// Dequeues as many items as fit into one message between nodes. A part of a long message ends the batch, and a
    /// message with a key is sent alone.
    /// </summary>
    private Item[] TakeRequest()
    {
        var items = new List<Item>();
        var bytes = 0;
        while (items.Count < SayInGroup.MaxMessages && _waiting.Reader.TryPeek(out var next))
        {
            bytes += _overhead + (int)next.Content.Length;
            var canJoinBatch = items.Count == 0
                || (next.Kind == items[0].Kind && next.How == items[0].How && next.Key is null);
            if (!canJoinBatch) break;
            if (bytes > ItemsOrdered.Length || !_waiting.Reader.TryRead(out var item)) break;
            items.Add(item);
            if (item.IsPart || item.Key is not null || item.Kind != GroupItemKind.Said) break;
        }

        return [.. items];
    }

    /// <summary>
    /// A message or one part of it. A message fails if any part fails, and completes with its last part.
    /// </summary>
    private sealed record Item(
        ReadOnlySequence<byte> Content, TaskCompletionSource Done, GroupItemKind Kind, ProgramCall To, GroupSend How,
        ulong About, DeduplicationKey? Key, bool IsPart = false);
}
