using System.Diagnostics;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary>Sends messages to a group, and measures how soon the sender hears them.</summary>
/// <param name="window">The most messages that have been sent and not heard.</param>
/// <param name="rate">Messages a second, sent each millisecond; zero to keep the window full.</param>
internal sealed class GroupLoad(Group place, int size, int window, int rate)
{
    /// <summary>Bytes that have been sent and not heard, whatever the window is.</summary>
    private const int MaxUnheard = 4 << 20;

    private const int MaxDelays = 4 << 20;

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1);

    /// <summary>The load goes on for the senders that have begun a little later.</summary>
    private static readonly TimeSpan CoolDown = TimeSpan.FromMilliseconds(250);

    private readonly byte[]?[] _buffers = new byte[Math.Clamp(MaxUnheard / size, 1, window)][];
    private long _sent;
    private long _heard;
    private volatile bool _isOver;

    /// <returns>Messages a second, and how soon half of them and 99 of 100 were heard.</returns>
    public async Task<(long Rate, TimeSpan Half, TimeSpan Most)> MeasureAsync(TimeSpan time, CancellationToken stop)
    {
        var (delays, count, start) = (new List<TimeSpan>(), 0L, Stopwatch.GetTimestamp());
        var pacing = rate == 0
            ? Task.CompletedTask
            : Task.Factory.StartNew(() => Pace(start), default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        if (rate == 0) SendUpTo(long.MaxValue);
        try
        {
            await foreach (var happened in place.ReadAsync(stop))
            {
                if (happened is not GroupMessage message || !ReferenceEquals(message.From, place.Own)) continue;
                var now = Stopwatch.GetTimestamp();
                var measured = Stopwatch.GetElapsedTime(start, now) - WarmUp;
                if (measured > time + CoolDown) break;
                if (measured >= TimeSpan.Zero && measured < time && count++ < MaxDelays)
                    delays.Add(Stopwatch.GetElapsedTime(BitConverter.ToInt64(message.Content.Span), now));
                Volatile.Write(ref _heard, _heard + 1);
                if (rate == 0) SendUpTo(long.MaxValue);
            }
        }
        finally
        {
            _isOver = true;
            await pacing;
        }

        if (count == 0) throw new TimeoutException("no message was heard in that time: see 'ocf status'");
        delays.Sort();
        return ((long)(count / time.TotalSeconds), delays[delays.Count / 2], delays[delays.Count * 99 / 100]);
    }

    private void Pace(long start)
    {
        for (; !_isOver; Thread.Sleep(1)) SendUpTo((long)(Stopwatch.GetElapsedTime(start).TotalSeconds * rate));
    }

    private void SendUpTo(long count)
    {
        for (; _sent < count && _sent - Volatile.Read(ref _heard) < _buffers.Length; _sent++)
        {
            var message = _buffers[_sent % _buffers.Length] ??= new byte[size];
            BitConverter.TryWriteBytes(message, Stopwatch.GetTimestamp());
            _ = place.SendAsync(message);
        }
    }
}
