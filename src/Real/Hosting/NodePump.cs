using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// The event loop of a node, on its single thread. It reads the sockets itself. Disks and child processes have their
/// own threads, but all input reaches the <see cref="NodeHost"/> through this loop, so the code that was simulated on
/// one thread also runs on one. A turn is one iteration of the loop; a step is the handling of one input in a turn.
/// </summary>
internal sealed class NodePump : IDisposable
{
    /// <summary>The most received messages that may be queued; more are dropped and counted.</summary>
    public const int MaxQueuedMessages = 8192;

    /// <summary>
    /// The most steps between two checks of the timers, so that a flood of packets cannot starve a timer.
    /// </summary>
    private const int BatchSize = 64;

    /// <summary>
    /// The time that client requests get in each turn. A count is not enough, because one request may read the whole
    /// state.
    /// </summary>
    public static readonly TimeSpan ClientTimeBudget = TimeSpan.FromMilliseconds(2);

    /// <summary>
    /// Once this many client requests are queued, each connection may add only one more until the queue has been
    /// processed.
    /// </summary>
    public const int MaxClientRequests = 1024;

    /// <summary>A turn that lasts longer than this flushes its batched output before it continues.</summary>
    private static readonly TimeSpan MaxFlushDelay = TimeSpan.FromMicroseconds(500);

    private readonly Mailbox _mailbox;
    private readonly Work[] _batch = new Work[BatchSize];
    private readonly RealClock _clock;
    private readonly Thread _thread;
    private NodeHost? _host;
    private IBatchingPort[] _ports = [];

    /// <summary>When the ports began to buffer their current output: at the turn's start or the last flush.</summary>
    private Instant _bufferingSince;

    public NodePump(RealClock clock, string name)
    {
        _clock = clock;
        _mailbox = new Mailbox(new SystemGate(Poller));
        _thread = new Thread(Loop) { Name = $"node {name}", IsBackground = true };
    }

    /// <summary>
    /// Raised once on the node's thread if the loop ends by itself: the node halted, or an exception escaped.
    /// </summary>
    public event Action? Ended;

    /// <summary>Called on the node's thread before it waits again.</summary>
    public event Action? TurnEnded;

    /// <summary>The sockets that this thread serves.</summary>
    public Poller Poller { get; } = new();

    /// <summary>The guard that raises the process's priority when this thread is late; null if there is none.</summary>
    public PriorityGuard? Guard { get; init; }

    /// <summary>The unhandled exception that ended this node; null if there was none.</summary>
    public Exception? Fault { get; private set; }

    /// <summary>Whether the thread has realtime priority. See <see cref="SporadicPriority"/>.</summary>
    public bool IsRealtime { get; private set; }

    /// <summary>Datagrams refused because the node could not keep up.</summary>
    public long DroppedMessages => _mailbox.DroppedDatagrams;

    /// <summary>Starts the node's thread.</summary>
    /// <param name="ports">The ports that buffer their output, which the loop flushes in each turn.</param>
    /// <param name="start">Runs first on the node's thread; it starts the host.</param>
    public void Start(NodeHost host, IBatchingPort[] ports, Action start)
    {
        _host = host;
        _ports = ports;
        Enqueue(new Work(WorkKind.Call, Component: 0, From: default, Event: null, start));
        _thread.Start();
    }

    /// <summary>Queues a received message. Returns false if it was dropped because the queue is full.</summary>
    public bool PostMessage(NodeId from, Message message) =>
        Enqueue(new Work(WorkKind.Message, Component: 0, from, message, Call: null));

    public void PostReply(int component, Reply reply) =>
        Enqueue(new Work(WorkKind.Reply, component, From: default, reply, Call: null));

    public void PostCommand(Event command) =>
        Enqueue(new Work(WorkKind.Command, Component: 0, From: default, command, Call: null));

    /// <summary>Runs on the node's thread, between two steps: the way to read a component's state.</summary>
    public void PostCall(Action call) =>
        Enqueue(new Work(WorkKind.Call, Component: 0, From: default, Event: null, call));

    /// <summary>Queues a client's request. All other kinds of work may overtake it.</summary>
    public void PostClientRequest(Event request) =>
        _mailbox.PostClientRequest(new Work(WorkKind.Command, Component: 0, From: default, request, Call: null));

    /// <summary>Runs an action on the node's thread, after the client requests that were queued before.</summary>
    public void PostClientRequest(Action call) =>
        _mailbox.PostClientRequest(new Work(WorkKind.Call, Component: 0, From: default, Event: null, call));

    public bool IsClientQueueFull() => _mailbox.ClientRequestCount >= MaxClientRequests;

    /// <summary>Reports that the disk has made the writes up to this sequence number durable.</summary>
    public void PostDurable(long sequence) => _mailbox.PostDurable(sequence);

    /// <summary>Stops the thread after the current step. Queued work is discarded, as in a crash.</summary>
    public void Dispose()
    {
        _mailbox.Stop();
        if (_thread.IsAlive && Thread.CurrentThread != _thread) _thread.Join();
        Poller.Dispose();
    }

    private bool Enqueue(in Work work) => _mailbox.Post(work);

    private void Loop()
    {
        try
        {
            // The thread runs at realtime priority if it may, and accounts for its CPU time after each turn.
            using var priority = new SporadicPriority(TimeProvider.System, ClockReading.ThreadTime);
            IsRealtime = priority.IsRealtime;
            while (_host is { IsHalted: false } host && RunTurn(host)) priority.EndTurn();
        }
        catch (Exception bug)
        {
            // After a bug the node's state cannot be trusted, so it halts; its process reports the reason.
            Fault = bug;
            _host?.Halt(bug.Message);
        }

        // The thread ends, so the guard must no longer expect it to check in.
        Guard?.SetDeadline(Timeout.Infinite);
        if (!_mailbox.IsStopping) Ended?.Invoke();
    }

    /// <summary>Runs one turn: waits for input or a timer, handles what is ready, and flushes the output.</summary>
    /// <returns>False if the loop must stop.</returns>
    private bool RunTurn(NodeHost host)
    {
        var timeout = _clock.MillisecondsUntilNext();
        foreach (var port in _ports) timeout = ShorterTimeout(timeout, port.MillisecondsUntilFlush);
        // The guard counts this thread as late if it is not back here soon after the timeout.
        Guard?.SetDeadline(timeout);
        _mailbox.Wait(timeout);
        // Read the sockets even if a timer is due: a delayed node must receive its peers' packets before it judges them
        // silent.
        Poller.Serve();
        if (!_mailbox.DequeueBatch(_batch, out var count, out var durable)) return false;
        _bufferingSince = _clock.Now;
        if (durable is { } sequence) host.OnDurable(sequence);
        for (var i = 0; i < count && !host.IsHalted; i++)
        {
            FlushIfDue();
            Deliver(host, _batch[i]);
        }

        Array.Clear(_batch, 0, count);
        ServeClients(host);
        FlushIfDue();
        _clock.FireDueTimers(host);
        Flush();
        TurnEnded?.Invoke();
        return true;
    }

    /// <summary>Compares the timeouts as unsigned numbers, so that the infinite one (-1) is the longest.</summary>
    private static int ShorterTimeout(int first, int second) => unchecked((int)Math.Min((uint)first, (uint)second));

    /// <summary>Handles queued client requests, until the batch size or the time budget is reached.</summary>
    private void ServeClients(NodeHost host)
    {
        var began = _clock.Now;
        for (var i = 0; i < BatchSize && !host.IsHalted && _mailbox.TryDequeueClientRequest(out var request); i++)
        {
            FlushIfDue();
            Deliver(host, request);
            if (_clock.Now - began >= ClientTimeBudget) return;
        }
    }

    private void FlushIfDue()
    {
        if (_clock.Now - _bufferingSince < MaxFlushDelay) return;
        Flush();
        _bufferingSince = _clock.Now;
    }

    private void Flush()
    {
        foreach (var port in _ports) port.Flush();
    }

    private static void Deliver(NodeHost host, in Work work)
    {
        switch (work)
        {
            case { Kind: WorkKind.Message, Event: Message message }:
                host.OnMessage(work.From, message);
                break;
            case { Kind: WorkKind.Reply, Event: Reply reply }:
                host.OnReply(work.Component, reply);
                break;
            case { Kind: WorkKind.Command, Event: { } command }:
                host.OnCommand(command);
                break;
            default:
                work.Call?.Invoke();
                break;
        }
    }
}
