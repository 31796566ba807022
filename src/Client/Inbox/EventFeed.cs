using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Ocf.Client;

/// <summary>
/// One subscription of an <see cref="EventInbox"/>. It delivers each event once, to its handler or through
/// <see cref="Get"/>, and delivers the next only after <see cref="Done"/>. Other feeds are not held up meanwhile.
/// </summary>
public sealed class EventFeed : IDisposable
{
    /// <summary>How long the end of a subscription waits for its cursor to move.</summary>
    private static readonly TimeSpan CursorTimeout = TimeSpan.FromSeconds(5);

    private readonly EventInbox _inbox;
    private readonly ReadyPipe _readyPipe = new();
    private readonly CancellationTokenSource _ending = new();
    private Action<EventFeed, TopicEvent>? _handler;

    // For the latest event: the signal that the client has processed it, and the task that then advances the cursor.
    private TaskCompletionSource? _processed;
    private Task _cursorAdvance = Task.CompletedTask;

    // The event that waits for delivery, and the one that the client is processing.
    private TopicEvent? _pending;
    private TopicEvent? _inProgress;

    // The error that ended the subscription. The client receives it in place of the next event.
    private Exception? _fault;

    internal EventFeed(EventInbox inbox, TopicEventStream stream, Action<EventFeed, TopicEvent>? handler)
    {
        _inbox = inbox;
        _handler = handler;
        var ending = _ending.Token;
        _ = Task.Run(() => FetchAsync(stream, ending), ending);
    }

    /// <summary>For poll and select only. It is readable exactly while an event or the final error waits.</summary>
    public SafeHandle Descriptor => _readyPipe.Descriptor;

    internal bool HasEnded { get; private set; }

    internal bool HasHandler => _handler is not null;

    internal bool IsReady => !HasEnded && (_pending is not null || _fault is not null);

    /// <summary>Replaces the handler, which must call <see cref="Done"/>, at once or later.</summary>
    /// <param name="handler">The new handler. If null, events wait for <see cref="Get"/> or a later handler.</param>
    /// <returns>The previous handler.</returns>
    public Action<EventFeed, TopicEvent>? SetHandler(Action<EventFeed, TopicEvent>? handler)
    {
        lock (_inbox.Gate)
        {
            ObjectDisposedException.ThrowIf(HasEnded, this);
            var previous = _handler;
            _handler = handler;
            OnChanged();
            return previous;
        }
    }

    /// <summary>Waits for the next event. Returns null if none arrives in time.</summary>
    /// <param name="timeout">Zero does not wait, and a negative time waits for ever.</param>
    /// <exception cref="InvalidOperationException">The feed has a handler.</exception>
    /// <exception cref="ObjectDisposedException">The subscription has ended, perhaps during the wait.</exception>
    /// <exception cref="NodeUnavailableException">
    /// The node leaves the cluster, and the subscription ends with it (<see cref="Subscription.EndsWithNode"/>).
    /// </exception>
    public TopicEvent? Get(TimeSpan timeout)
    {
        var startedAt = ClientEnvironment.Timestamp;
        lock (_inbox.Gate)
            while (true)
            {
                ObjectDisposedException.ThrowIf(HasEnded, this);
                if (HasHandler) throw new InvalidOperationException("the events go to a handler; remove that first");
                if (IsReady) return DequeueOrThrow();
                var remaining =
                    timeout < TimeSpan.Zero ? TimeSpan.MaxValue : timeout - ClientEnvironment.ElapsedSince(startedAt);
                if (remaining <= TimeSpan.Zero) return null;
                Monitor.Wait(_inbox.Gate, (int)Math.Min(Math.Ceiling(remaining.TotalMilliseconds), int.MaxValue));
            }
    }

    /// <summary>
    /// Marks the event as processed. This advances the cursor, if there is one, unless the subscription has ended.
    /// </summary>
    /// <exception cref="ArgumentException">The event is not from this feed, or is already marked.</exception>
    public void Done(TopicEvent given)
    {
        lock (_inbox.Gate)
        {
            if (_inProgress is null || !ReferenceEquals(given, _inProgress))
                throw new ArgumentException("this is not the event that the subscription waits for", nameof(given));
            _inProgress = null;
            _processed?.SetResult();
        }
    }

    /// <summary>
    /// Ends the subscription. May be called from a handler. It waits for a handler that is running on another thread,
    /// so afterwards no handler of this feed runs on another thread. It also waits up to five seconds for the cursor to
    /// advance past an event that is done.
    /// </summary>
    public void Dispose()
    {
        lock (_inbox.HandlerLock)
        {
            Task cursorAdvance;
            lock (_inbox.Gate)
                cursorAdvance = _processed is { Task.IsCompleted: true } ? _cursorAdvance : Task.CompletedTask;
            Task.WaitAny([cursorAdvance], CursorTimeout);
            lock (_inbox.Gate) End();
        }
    }

    /// <summary>Passes the next event to the handler. Returns false if there is no handler or no event.</summary>
    internal bool TryInvokeHandler()
    {
        lock (_inbox.HandlerLock)
        {
            Action<EventFeed, TopicEvent> handler;
            TopicEvent next;
            lock (_inbox.Gate)
            {
                if (_handler is null || !IsReady) return false;
                handler = _handler;
                next = DequeueOrThrow();
            }

            handler(this, next);
            return true;
        }
    }

    /// <summary>Hands out the pending event. If there is none, ends the feed and throws its final error.</summary>
    private TopicEvent DequeueOrThrow()
    {
        if (_pending is not { } next)
        {
            End();
            throw _fault ?? new UnreachableException();
        }

        _inProgress = next;
        _pending = null;
        OnChanged();
        return next;
    }

    private void End()
    {
        if (HasEnded) return;
        HasEnded = true;
        _readyPipe.Dispose();
        _inbox.OnChanged();
        // Cancel asynchronously, because the continuations must not run while the locks are held.
        _ = _ending.CancelAsync();
    }

    private void OnChanged()
    {
        if (!HasEnded) _readyPipe.Set(IsReady);
        _inbox.OnChanged();
    }

    /// <summary>Fetches one event at a time, each after the client has finished the previous one.</summary>
    private async Task FetchAsync(TopicEventStream stream, CancellationToken ending)
    {
        // The events end without an exception only when the node leaves the cluster.
        Exception fault = new NodeUnavailableException("this node leaves the cluster");
        try
        {
            await foreach (var next in stream.Events.WithCancellation(ending).ConfigureAwait(false))
            {
                var processed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                var cursorAdvance = AcknowledgeAsync(processed.Task, next);
                lock (_inbox.Gate)
                {
                    _pending = next;
                    _processed = processed;
                    _cursorAdvance = cursorAdvance;
                    OnChanged();
                }

                await cursorAdvance.ConfigureAwait(false);
            }
        }
        catch (Exception exception)
        {
            fault = exception;
        }

        lock (_inbox.Gate)
        {
            _fault = fault;
            OnChanged();
        }

        async Task AcknowledgeAsync(Task processed, TopicEvent topicEvent)
        {
            await processed.WaitAsync(ending).ConfigureAwait(false);
            await stream.Acknowledge(topicEvent, ending).ConfigureAwait(false);
        }
    }
}
