using System.CommandLine;
using System.Net.Sockets;

namespace Ocf.Monitor;

/// <summary>
/// An AgentX subagent that serves OCF-MIB through snmpd (the master agent), and turns changes into notifications.
/// </summary>
/// <remarks>
/// Two tasks share a queue. One follows the cluster's changes and queues a notification for each that is to be
/// reported. The other keeps a session with the master agent and sends the queue. A cursor records the last change that
/// was sent, so that the next run continues there.
/// </remarks>
internal sealed class Subagent
{
    private const string ServingState = "serving OCF-MIB";

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How far back a first run reports changes, so that a monitor that starts together with its node reports the
    /// node's start.
    /// </summary>
    private static readonly TimeSpan InitialLookback = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long notifications wait for the node's name. After that they are sent without it, so that a node that never
    /// starts is reported.
    /// </summary>
    private static readonly TimeSpan IdentityTimeout = TimeSpan.FromMinutes(1);

    private readonly long _startedAt;
    private readonly MasterAddress _master;
    private readonly IClusterObserver _observer;
    private readonly TimeProvider _time;
    private readonly TextWriter _log;
    private readonly FeedCursor _cursor;
    private readonly NotificationQueue _queue;
    private readonly OcfMib _mib;
    private readonly Throttle _throttle;
    private volatile string _connectionState = "";

    public Subagent(
        MasterAddress master, IClusterObserver observer, string? stateDirectory, TimeProvider time, TextWriter log)
    {
        _master = master;
        _observer = observer;
        _time = time;
        _log = log;
        var path = stateDirectory is null ? null : Path.Combine(stateDirectory, "snmp-cursor");
        _cursor = new(path, observer.LastSequence, time.GetUtcNow() - InitialLookback, log);
        _queue = new(_cursor.Sequence, _cursor.Position, time);
        _mib = new(observer, _queue, time);
        _throttle = new(time);
        _startedAt = time.GetTimestamp();
    }

    /// <summary>
    /// Whether the master agent has accepted the registration, and also the latest notification since then.
    /// </summary>
    public bool IsConnected => _connectionState == ServingState;

    /// <summary>Creates the subagent, or returns null if <c>--agentx</c> is not given.</summary>
    public static Subagent? CreateIfConfigured(ParseResult parsed, IClusterObserver observer, TextWriter log)
    {
        if (parsed.GetValue(MonitorOptions.AgentX) is not { } address) return null;
        var master = MasterAddress.Parse(address, parsed.GetValue(MonitorOptions.Insecure));
        return new(master, observer, parsed.GetValue(MonitorOptions.StateDirectory), TimeProvider.System, log);
    }

    /// <summary>
    /// Runs until it is stopped. It then has <see cref="StopTimeout"/> to send the queued notifications, of which the
    /// last reports the stop.
    /// </summary>
    public async Task RunAsync(CancellationToken stop)
    {
        _queue.Add(NotificationType.Started, "the monitor has started");
        using var abort = new CancellationTokenSource(Timeout.InfiniteTimeSpan, _time);
        var following = QueueChangesAsync(stop);
        var serving = ServeWithRetriesAsync(stop, abort.Token);
        var completed = await Task.WhenAny(following, serving);
        await completed; // Throws if that task has failed.
        _queue.Add(NotificationType.Stopped, "the monitor is stopping");
        abort.CancelAfter(StopTimeout);
        await Task.WhenAll(following, serving);
    }

    private async Task QueueChangesAsync(CancellationToken stop)
    {
        try
        {
            await foreach (var entry in _observer.FollowAsync(_cursor.Position, stop))
                if (_cursor.ShouldReport(entry, _time.GetUtcNow()))
                    _queue.Add(entry);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The next run goes on at the cursor.
        }
    }

    private async Task ServeWithRetriesAsync(CancellationToken stop, CancellationToken abort)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await ServeAsync(stop, abort);
            }
            catch (Exception error) when (error is IOException or SocketException or InvalidDataException
                                              or OperationCanceledException)
            {
                if (!stop.IsCancellationRequested)
                    SetConnectionState($"{_master.Explain(error)} (retrying every second)");
                await Task.Delay(RetryInterval, _time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    /// <summary>Runs one session with the master agent, until the "stopped" notification or a failure.</summary>
    private async Task ServeAsync(CancellationToken stop, CancellationToken abort)
    {
        using var timeout = new CancellationTokenSource(ResponseTimeout, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, abort);
        var cancellation = linked.Token;
        using var socket = new Socket(_master.EndPoint.AddressFamily, SocketType.Stream, ProtocolType.Unspecified);
        if (socket.AddressFamily != AddressFamily.Unix) socket.NoDelay = true;
        await socket.ConnectAsync(_master.EndPoint, cancellation);
        await using var session = new AgentXSession(socket, () => _mib.ReadAsync(cancellation));
        await session.OpenAsync(MibTable.Root, cancellation);
        SetConnectionState(ServingState);
        Notification? next;
        do
        {
            timeout.CancelAfter(ResponseTimeout);
            next = _queue.Peek(out var nextAddition);
            if (next is null) await IdleAsync(session, nextAddition, PingInterval, cancellation);
            else if (await MaySendAsync(stop, cancellation)) await SendAsync(session, next, cancellation);
            else await IdleAsync(session, nextAddition, RetryInterval, cancellation);
        }
        while (next?.Type != NotificationType.Stopped);

        await session.CloseAsync(cancellation);
    }

    /// <summary>Returns whether the node's name is known, or notifications should no longer wait for it.</summary>
    private async Task<bool> MaySendAsync(CancellationToken stop, CancellationToken cancellation) =>
        await _mib.IdentifyAsync(cancellation) || stop.IsCancellationRequested
        || _time.GetElapsedTime(_startedAt) >= IdentityTimeout;

    private async Task SendAsync(AgentXSession session, Notification notification, CancellationToken cancellation)
    {
        await _throttle.WaitAsync(cancellation);
        var variables = _mib.GetVariables(notification);
        var wasSent = await session.NotifyAsync(notification.Type.Oid, variables, cancellation);
        SetConnectionState(wasSent ? ServingState : "it refuses notifications; see its log");
        _queue.RemoveFirst(wasSent);
        _cursor.Save(notification.Sequence, notification.Position);
    }

    /// <summary>Waits for a new notification, and pings the master agent if none comes within the limit.</summary>
    private async Task IdleAsync(
        AgentXSession session, Task nextAddition, TimeSpan limit, CancellationToken cancellation)
    {
        using var timer = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var completed = await Task.WhenAny(session.Ended, nextAddition, Task.Delay(limit, _time, timer.Token));
        await timer.CancelAsync();
        await completed; // Throws if the session has ended or was cancelled.
        if (completed != nextAddition) await session.PingAsync(cancellation);
    }

    /// <summary>Records the state of the connection, and logs it if it has changed.</summary>
    private void SetConnectionState(string state)
    {
        if (state != _connectionState) _log.WriteLine($"snmp: master agent at {_master.Text}: {state}");
        _connectionState = state;
    }
}
