using System.Threading.Channels;

namespace Ocf.Client;

/// <summary>
/// Buffers the events of a process group that a client has received and the application has not read yet.
/// </summary>
/// <remarks>
/// Events and the confirmations of sends arrive on the same connection, so a full inbox is handled in three stages:
/// <list type="number">
/// <item>At <see cref="MaxEvents"/> events, the client stops reading the connection.</item>
/// <item>If a send waits for its confirmation, reading continues up to a second limit, in bytes.</item>
/// <item>If no event is removed in time at that limit, the inbox discards all events, so the send can finish.</item>
/// </list>
/// </remarks>
/// <param name="timeout">How long a send waits at the second limit for a reader that makes no progress.</param>
internal sealed class GroupInbox(TimeSpan timeout)
{
    private const int MaxEvents = 4096;

    /// <summary>
    /// Replaces the timeout while nobody is reading. It is not zero, as the application may just be between two reads.
    /// </summary>
    private static readonly TimeSpan TimeoutWithoutReader = TimeSpan.FromSeconds(1);

    private readonly Channel<GroupEvent> _events = Channel.CreateUnbounded<GroupEvent>();
    private TaskCompletionSource? _wakeUp;
    private int _count;
    private long _bytes;
    private int _readerCount;
    private volatile bool _isDiscarding;

    public bool IsFull => Volatile.Read(ref _count) >= MaxEvents;

    /// <summary>Whether the inbox has overflowed. It has then dropped its events, and accepts no more.</summary>
    public bool IsDiscarding => _isDiscarding;

    public void Add(GroupEvent groupEvent)
    {
        if (!_events.Writer.TryWrite(groupEvent)) return;
        Interlocked.Add(ref _bytes, GroupReader.EstimateSize(groupEvent));
        Interlocked.Increment(ref _count);
    }

    public void Complete(Exception? fault = null) => _events.Writer.TryComplete(fault);

    public void BeginReading() => Interlocked.Increment(ref _readerCount);

    public void EndReading() => Interlocked.Decrement(ref _readerCount);

    public ValueTask<bool> WaitForEventAsync(CancellationToken cancellation) =>
        _events.Reader.WaitToReadAsync(cancellation);

    /// <summary>Removes the next event. Returns null if there is none, or if the inbox has overflowed.</summary>
    public GroupEvent? Dequeue()
    {
        // Check for overflow after the read: a concurrent discard may have dropped the previous event, leaving a gap.
        if (!_events.Reader.TryRead(out var groupEvent) || _isDiscarding) return null;
        Interlocked.Add(ref _bytes, -GroupReader.EstimateSize(groupEvent));
        Interlocked.Decrement(ref _count);
        Wake();
        return groupEvent;
    }

    /// <summary>Wakes the wait for room, after an event was removed or a send began to wait.</summary>
    public void Wake()
    {
        if (Volatile.Read(ref _wakeUp) is not null) Interlocked.Exchange(ref _wakeUp, null)?.SetResult();
    }

    /// <summary>Waits until the connection may be read again, which includes the case of an overflow.</summary>
    public async ValueTask WaitForRoomAsync(GroupSender sender, CancellationToken cancellation)
    {
        while (true)
        {
            var wakeUp = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            // Register before checking the conditions, so that a concurrent Wake is not missed.
            Interlocked.Exchange(ref _wakeUp, wakeUp);
            var isSending = sender.HasOpenRequests;
            if (!IsFull) return;
            if (isSending && Volatile.Read(ref _bytes) < GroupMembership.MaxQueuedBytes) return;
            var limit = isSending ? GetBlockedSendTimeout() : Timeout.InfiniteTimeSpan;
            try
            {
                await wakeUp.Task.WaitAsync(limit, ClientEnvironment.Time, cancellation).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                Discard();
            }
        }
    }

    private TimeSpan GetBlockedSendTimeout() => Volatile.Read(ref _readerCount) > 0 ? timeout : TimeoutWithoutReader;

    private void Discard()
    {
        _isDiscarding = true;
        Complete();
        while (_events.Reader.TryRead(out _)) Interlocked.Decrement(ref _count);
    }
}
