using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using System.Threading.Channels;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Sends messages to a group. While the node works on earlier ones, later ones gather and travel in one request.
/// </summary>
internal sealed class GroupSender(Connection connection, string group, ulong place)
{
    /// <summary>Requests without an answer yet.</summary>
    public const int MaxOpen = 32;

    private readonly Channel<Item> _waiting = System.Threading.Channels.Channel.CreateBounded<Item>(4096);
    private readonly ConcurrentDictionary<ulong, Item[]> _open = new();
    private readonly SemaphoreSlim _mayAsk = new(MaxOpen);
    private readonly SemaphoreSlim _turn = new(1);
    private readonly GatheredFrame _frame = new();
    private readonly int _overhead = GroupItem.Overhead + Encoding.UTF8.GetByteCount(group);
    private ulong _requests;

    /// <summary>Says something, or does something else that is about a member.</summary>
    public Task SendAsync(
        ReadOnlySequence<byte> content, GroupItemKind kind, ProgramCall to = default, GroupSend how = GroupSend.Agreed,
        ulong about = 0)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var whole = new Item(content, done, kind, to, how, about);
        // An asynchronous method would give the pool one more piece of work for each message.
        if (content.Length > GroupItem.MaxContent || !_turn.Wait(0)) return SendInTurnAsync(whole);
        var isTaken = _waiting.Writer.TryWrite(whole);
        _turn.Release();
        return isTaken ? done.Task : SendInTurnAsync(whole);
    }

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

    /// <summary>Sends what waits, until the program leaves the group.</summary>
    public async Task RunAsync(CancellationToken ending)
    {
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(ending).ConfigureAwait(false))
            {
                await _mayAsk.WaitAsync(ending).ConfigureAwait(false);
                var items = Gather();
                if (items.Length == 0) break; // The end of the connection has taken them.
                var call = place + ++_requests;
                _open[call] = items;
                await AskAsync(items, call, ending).ConfigureAwait(false);
            }
        }
        catch (Exception end) when (
            end is NodeUnavailableException or OperationCanceledException or ObjectDisposedException)
        {
            // The program leaves, or the connection has ended.
        }

        // The reader tells all that wait, but not those that were gathered at that moment.
        End();
    }

    public void OnSaid(ulong call, GroupOutcome outcome)
    {
        if (!_open.TryRemove(call, out var items)) return;
        _mayAsk.Release();
        foreach (var item in items)
            if (outcome != GroupOutcome.Done) item.Done.TrySetException(FaultOf(outcome));
            else if (!item.IsPart) item.Done.TrySetResult();
    }

    /// <summary>No more answers will come.</summary>
    public void End()
    {
        var fault = new NodeUnavailableException("the place in the group is lost; the message may have been heard");
        _waiting.Writer.TryComplete(fault);
        foreach (var items in _open.Values)
        foreach (var item in items)
            item.Done.TrySetException(fault);
        while (_waiting.Reader.TryRead(out var item)) item.Done.TrySetException(fault);
    }

    private async ValueTask AddAsync(Item item)
    {
        try
        {
            await _waiting.Writer.WriteAsync(item).ConfigureAwait(false);
        }
        catch (ChannelClosedException end)
        {
            throw new NodeUnavailableException(end.InnerException?.Message ?? "the program has left the group");
        }
    }

    private Task AskAsync(Item[] items, ulong call, CancellationToken ending)
    {
        var (content, _, kind, to, how, about, isPart) = items[^1];
        if (kind != GroupItemKind.Said)
            return connection.AskAsync(
                new ActInGroup(group, place, kind, to, new Payload(content.ToArray()), isPart, about), ending, call);
        var say = new SayInGroup(
            group, place, [], how.HasFlag(GroupSend.Safe), isPart, how.HasFlag(GroupSend.WithQuorum));
        return connection.AskAsync(_frame.Of(call, say, Array.ConvertAll(items, item => item.Content)));
    }

    private static Exception FaultOf(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Unknown => new OutcomeUnknownException("the members have changed, and some may have heard it"),
        GroupOutcome.Busy => new RequestRefusedException("the node has too much under way; try again"),
        GroupOutcome.TimedOut => new RequestRefusedException("the program has paused within a long message; try again"),
        GroupOutcome.NoQuorum => new RequestRefusedException("the group has no quorum here"),
        GroupOutcome.NoMember => new RequestRefusedException("only members may do that in this group"),
        _ => new RequestRefusedException("the program is not a member yet, or not any more"),
    };

    /// <summary>As much as fits one message between nodes; a part of a long message ends it.</summary>
    private Item[] Gather()
    {
        var items = new List<Item>();
        var bytes = 0;
        while (items.Count < SayInGroup.MaxMessages && _waiting.Reader.TryPeek(out var next))
        {
            bytes += _overhead + (int)next.Content.Length;
            if (items is [var first, ..] && (next.Kind, next.How) != (first.Kind, first.How)) break;
            if (bytes > ItemsOrdered.Length || !_waiting.Reader.TryRead(out var item)) break;
            items.Add(item);
            if (item.IsPart || item.Kind != GroupItemKind.Said) break;
        }

        return [.. items];
    }

    /// <summary>What is said, or a part of it. A message fails with any part, and is done with the last.</summary>
    private sealed record Item(
        ReadOnlySequence<byte> Content, TaskCompletionSource Done, GroupItemKind Kind, ProgramCall To, GroupSend How,
        ulong About, bool IsPart = false);
}
