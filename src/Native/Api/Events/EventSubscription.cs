using System.Collections.Concurrent;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// An event descriptor of the OCF draft API (paper 4.8.3), which hands events to the client one at a time. Unlike an
/// <see cref="EventFeed"/>, it works with any source, ends with its session, keeps its file descriptor after a failure,
/// and lets a signal interrupt a wait.
/// </summary>
internal sealed class EventSubscription(
    Session session, bool ownsSession, IEventSource source, Action<nint>? callback, nint context)
    : SessionHandle(session)
{
    /// <summary>The events that the client has received but not yet marked as done, by their address.</summary>
    private static readonly ConcurrentDictionary<nint, (Arena Memory, TaskCompletionSource Done)> Outstanding = [];

    // Holds the one pending event. Dispatching the mailbox runs PrepareEvent, which sets _currentEvent.
    private readonly Mailbox _pending = new();
    private readonly Lock _deliveryLock = new();

    // The event being delivered. One field is enough, because the next event is posted only when this one is done.
    private nint _currentEvent;

    public IEventSource Source => source;

    public int Fd => _pending.Fd;

    /// <summary>Frees an event that the client has marked as done, which lets the next one be delivered.</summary>
    public static void Complete(nint eventPointer)
    {
        var isOutstanding = Outstanding.TryRemove(eventPointer, out var outstanding);
        ServiceArguments.Check(isOutstanding, "this is no event, or it is already done");
        outstanding.Memory.Dispose();
        outstanding.Done.SetResult();
    }

    public nint GetNextEvent(int milliseconds) => callback is null
        ? DequeueEvent(milliseconds)
        : throw new ErrnoException(Errno.EEXIST, "this subscription has a callback; use oc_ev_handle_events");

    /// <summary>
    /// Closes the subscription. Waits for a callback that runs on another thread, because the draft allows no event
    /// afterwards.
    /// </summary>
    public void Unsubscribe()
    {
        lock (_deliveryLock) Close();
    }

    protected override void OnOpened()
    {
        if (callback is not null) EventLoop.Add(Id);
    }

    /// <summary>
    /// The background task. It posts one event, waits until the client has marked the event as done, and acknowledges
    /// the event to the source.
    /// </summary>
    protected override async Task HoldAsync()
    {
        await foreach (var next in Source.ReadAsync(Stopped))
        {
            var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _pending.Post(() => PrepareEvent(next, done));
            ScheduleCallback();
            await done.Task.WaitAsync(Stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            // The wait also ends when the subscription is stopped. The unfinished event is then not acknowledged.
            if (!done.Task.IsCompleted) return;

            // Acknowledge a completed event even if the client unsubscribes right afterwards, so that the event is not
            // delivered again. Stopping therefore does not cancel the acknowledgement, but only limits its time.
            using var acknowledgeTimeout = new CancellationTokenSource();
            using var closing = Stopped.Register(() => acknowledgeTimeout.CancelAfter(Session.CloseTimeout));
            await Source.AcknowledgeAsync(next, acknowledgeTimeout.Token);
            Stopped.ThrowIfCancellationRequested();
        }
    }

    protected override void OnLost(Exception fault)
    {
        _pending.Fail(fault);
        ScheduleCallback();
    }

    protected override void OnClosed()
    {
        _pending.Dispose();
        EventLoop.Remove(Id);
        if (ownsSession) Session.Dispose();
    }

    /// <summary>Waits for the next event, and returns the address of its C struct.</summary>
    private nint DequeueEvent(int milliseconds) => _pending.Dispatch(milliseconds, maxCallbacks: 1) > 0
        ? _currentEvent
        : throw new TimeoutException($"no event within {milliseconds} ms");

    private void PrepareEvent(TopicEvent next, TaskCompletionSource done)
    {
        var arena = new Arena();
        _currentEvent = CEvent.Write(next, Id, context, arena);
        Outstanding[_currentEvent] = (arena, done);
    }

    /// <summary>Has the event loop pass the pending event to the subscription's callback, if it has one.</summary>
    private void ScheduleCallback()
    {
        if (callback is null) return;
        var deliver = WrapToRunOnlyWhileOpen(() =>
        {
            try
            {
                callback(DequeueEvent(0));
            }
            catch
            {
                EventLoop.Remove(Id);
                throw;
            }
        });
        EventLoop.Post(() =>
        {
            lock (_deliveryLock) deliver();
        });
    }
}
