using System.Diagnostics;
using Ocf.Client;

namespace Ocf.TestbedCli;

/// <summary>Sends messages to a process group, and measures how soon the sender receives them back.</summary>
/// <param name="window">The maximum number of messages in flight.</param>
/// <param name="rate">Messages a second, sent each millisecond; zero to keep the window full.</param>
/// <param name="duration">How long it measures.</param>
internal sealed class GroupLoad(int messageBytes, int window, int rate, TimeSpan duration)
{
    /// <summary>The maximum number of bytes in flight, regardless of the window.</summary>
    private const int MaxBytesInFlight = 4 << 20;

    /// <summary>The maximum number of latencies that are stored, which bounds the memory.</summary>
    private const int MaxLatencySamples = 4 << 20;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The load continues this long after the measurement, for the sake of senders that started slightly later.
    /// </summary>
    private static readonly TimeSpan CoolDown = TimeSpan.FromMilliseconds(250);

    /// <summary>One reusable buffer for each message in flight, so the length is the effective window.</summary>
    private readonly byte[]?[] _buffers = new byte[Math.Clamp(MaxBytesInFlight / messageBytes, 1, window)][];
    private readonly List<TimeSpan> _latencies = [];
    private readonly TaskCompletionSource _finished = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>When sending began; zero before that.</summary>
    private long _startTimestamp;

    /// <summary>The number of messages that came back during the measurement.</summary>
    private long _measuredMessages;
    private long _sent;
    private long _received;

    /// <summary>Joins the group, and sends messages through the warm-up, the measurement and the cool-down.</summary>
    /// <returns>
    /// The messages per second (<c>Rate</c>), the median latency (<c>Half</c>), and the 99th percentile (<c>Most</c>).
    /// </returns>
    public async Task<(long Rate, TimeSpan Half, TimeSpan Most)> MeasureAsync(
        Cluster cluster, string group, CancellationToken stop)
    {
        await using (var membership = await cluster.JoinAsync(group, new GroupOptions { Handler = OnGroupEvent }, stop))
        {
            try
            {
                // The handler processes the events. Reading only detects that the membership has ended or failed.
                var reading = membership.ReadAsync(stop).CountAsync(stop).AsTask();
                var firstToEnd = await Task.WhenAny(_finished.Task, reading);
                await firstToEnd;
            }
            finally
            {
                _finished.TrySetResult();
            }
        }

        if (_measuredMessages == 0) throw new TimeoutException("no message was heard in that time: see 'ocf status'");
        _latencies.Sort();
        var messagesPerSecond = (long)(_measuredMessages / duration.TotalSeconds);
        return (messagesPerSecond, _latencies[_latencies.Count / 2], _latencies[_latencies.Count * 99 / 100]);
    }

    /// <summary>
    /// Handles an event of the group. For each of this client's own messages it records the latency and, without a
    /// fixed rate, refills the window.
    /// </summary>
    private void OnGroupEvent(Group membership, GroupEvent groupEvent)
    {
        // Own is this client's member of the group, and is null until the client has joined.
        if (_startTimestamp == 0 && membership.Own is not null) StartSending(membership);
        if (groupEvent is not GroupMessage message || !ReferenceEquals(message.From, membership.Own)) return;
        var now = Stopwatch.GetTimestamp();
        var sinceWarmUp = Stopwatch.GetElapsedTime(_startTimestamp, now) - WarmUp;
        if (sinceWarmUp > duration + CoolDown) _finished.TrySetResult();
        if (sinceWarmUp >= TimeSpan.Zero && sinceWarmUp < duration)
        {
            _measuredMessages++;
            if (_measuredMessages <= MaxLatencySamples)
                _latencies.Add(Stopwatch.GetElapsedTime(BitConverter.ToInt64(message.Content.Span), now));
        }
        Volatile.Write(ref _received, _received + 1);
        if (rate == 0 && !_finished.Task.IsCompleted) SendUpTo(membership, long.MaxValue);
    }

    private void StartSending(Group membership)
    {
        _startTimestamp = Stopwatch.GetTimestamp();
        if (rate == 0) SendUpTo(membership, long.MaxValue);
        else new Task(() => SendAtFixedRate(membership), TaskCreationOptions.LongRunning).Start(TaskScheduler.Default);
    }

    /// <summary>Sends at the fixed rate, on a thread of its own, until the run ends.</summary>
    private void SendAtFixedRate(Group membership)
    {
        try
        {
            while (!_finished.Task.IsCompleted)
            {
                SendUpTo(membership, (long)(Stopwatch.GetElapsedTime(_startTimestamp).TotalSeconds * rate));
                Thread.Sleep(1);
            }
        }
        catch (ArgumentException fault)
        {
            _finished.TrySetException(fault);
        }
    }

    /// <summary>
    /// Sends until <c>count</c> messages have been sent in total, or the window is full. Each message begins with the
    /// timestamp of its sending.
    /// </summary>
    private void SendUpTo(Group membership, long totalCount)
    {
        for (; _sent < totalCount && _sent - Volatile.Read(ref _received) < _buffers.Length; _sent++)
        {
            var slot = _sent % _buffers.Length;
            var message = _buffers[slot] ?? new byte[messageBytes];
            _buffers[slot] = message;
            BitConverter.TryWriteBytes(message, Stopwatch.GetTimestamp());
            _ = membership.SendAsync(message);
        }
    }
}
