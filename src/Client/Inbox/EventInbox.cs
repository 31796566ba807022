using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Delivers topic events to a client that has its own event loop, following the drafts of the OCF event interface
/// (paper 4.8.3). Handlers run only within <see cref="HandlePending"/> and <see cref="Run"/>, one at a time.
/// Thread-safe.
/// </summary>
public sealed class EventInbox(Cluster cluster) : IDisposable
{
    private readonly List<EventFeed> _feeds = [];
    private readonly ReadyPipe _readyPipe = new();
    private bool _isDisposed;

    /// <summary>The newest protocol level that this library supports. The node is not contacted.</summary>
    public static int Version => ProtocolLevel.Newest;

    /// <summary>For poll and select only: it is readable exactly while <see cref="HandlePending"/> has work.</summary>
    public SafeHandle Descriptor => _readyPipe.Descriptor;

    /// <summary>Guards this inbox and its feeds, and is pulsed with each change.</summary>
    internal object Gate { get; } = new();

    /// <summary>Held while a handler runs. It must be acquired before the <see cref="Gate"/>.</summary>
    internal Lock HandlerLock { get; } = new();

    /// <summary>Subscribes to a topic. Every event that is published after the task completes is received.</summary>
    /// <param name="topic">The name of the topic.</param>
    /// <param name="handler">See <see cref="EventFeed.SetHandler"/>.</param>
    /// <param name="wanted">Which events to read; null for all new events.</param>
    /// <param name="cancellation">Ends the wait. Without quorum the call waits until there is one.</param>
    /// <exception cref="RequestRefusedException">The name is wrong, or this user may not read the topic.</exception>
    public async Task<EventFeed> SubscribeAsync(
        string topic, Action<EventFeed, TopicEvent>? handler = null, Subscription? wanted = null,
        CancellationToken cancellation = default)
    {
        var events = await cluster.Topic(topic).SubscribeAsync(wanted ?? new(), cancellation).ConfigureAwait(false);
        lock (Gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            _feeds.Add(new EventFeed(this, events, handler));
            return _feeds[^1];
        }
    }

    /// <summary>Calls the handler of each feed that has an event, once. Does not wait for events.</summary>
    /// <returns>How many handlers were called.</returns>
    /// <exception cref="NodeUnavailableException">See <see cref="EventFeed.Get"/>.</exception>
    public int HandlePending()
    {
        EventFeed[] feeds;
        lock (Gate) feeds = [.. _feeds];
        var handled = 0;
        foreach (var feed in feeds)
            if (feed.TryInvokeHandler())
                handled++;
        return handled;
    }

    /// <summary>Runs handlers on this thread until no feed with a handler is left.</summary>
    /// <exception cref="InvalidOperationException">No feed has a handler.</exception>
    public void Run()
    {
        lock (Gate)
            if (!_feeds.Exists(feed => feed.HasHandler))
                throw new InvalidOperationException("no subscription has a handler; give one, or use EventFeed.Get");
        while (WaitForWork()) HandlePending();
    }

    /// <summary>Ends all subscriptions, as <see cref="EventFeed.Dispose"/> does.</summary>
    public void Dispose()
    {
        lock (HandlerLock)
        {
            EventFeed[] feeds;
            lock (Gate)
            {
                feeds = [.. _feeds];
                _isDisposed = true;
            }
            // Dispose outside the gate: a feed may wait for its cursor to advance, which needs the gate.
            foreach (var feed in feeds) feed.Dispose();
            lock (Gate) _readyPipe.Dispose();
        }
    }

    /// <summary>Updates the inbox after a feed has changed. The caller holds the <see cref="Gate"/>.</summary>
    internal void OnChanged()
    {
        _feeds.RemoveAll(feed => feed.HasEnded);
        if (!_isDisposed) _readyPipe.Set(_feeds.Exists(feed => feed is { HasHandler: true, IsReady: true }));
        Monitor.PulseAll(Gate);
    }

    /// <summary>Blocks until a handler can run. Returns false once no feed has a handler.</summary>
    private bool WaitForWork()
    {
        lock (Gate)
        {
            while (_feeds.Exists(feed => feed.HasHandler))
            {
                if (_feeds.Exists(feed => feed is { HasHandler: true, IsReady: true })) return true;
                Monitor.Wait(Gate);
            }

            return false;
        }
    }
}
