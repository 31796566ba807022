namespace Ocf.Monitor;

/// <summary>A token bucket for notifications. Its burst fits the default UDP buffer of a receiver.</summary>
internal sealed class Throttle(TimeProvider time)
{
    private const int Burst = 50, PerSecond = 100;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1) / PerSecond;

    private readonly long _origin = time.GetTimestamp();

    /// <summary>
    /// When the latest notification may be sent, relative to <see cref="_origin"/>. Each one moves it on by
    /// <see cref="Interval"/>. It may lag behind the present by up to a burst, which represents the saved tokens.
    /// </summary>
    private TimeSpan _sendAt = TimeSpan.MinValue;

    public Task WaitAsync(CancellationToken cancellation)
    {
        var now = time.GetElapsedTime(_origin);
        var earliest = now - (Burst * Interval);
        _sendAt = (_sendAt > earliest ? _sendAt : earliest) + Interval;
        return _sendAt > now ? Task.Delay(_sendAt - now, time, cancellation) : Task.CompletedTask;
    }
}
