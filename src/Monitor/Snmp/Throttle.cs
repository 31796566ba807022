namespace Ocf.Monitor;

/// <summary>
/// Limits the rate of SNMP notifications with a token bucket. The burst is small enough to fit into a receiver's
/// default UDP buffer.
/// </summary>
internal sealed class Throttle(TimeProvider time)
{
    private const int Burst = 50, PerSecond = 100;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1) / PerSecond;

    private readonly long _origin = time.GetTimestamp();

    /// <summary>
    /// When the latest notification may be sent, relative to <see cref="_origin"/>. Each notification advances this
    /// time by <see cref="Interval"/>. Each interval by which it lags behind the present is one saved token.
    /// </summary>
    private TimeSpan _sendAt = TimeSpan.MinValue;

    public Task WaitAsync(CancellationToken cancellation)
    {
        var now = time.GetElapsedTime(_origin);
        // However long the pause was, at most one burst of tokens is saved.
        var earliest = now - (Burst * Interval);
        _sendAt = (_sendAt > earliest ? _sendAt : earliest) + Interval;
        return _sendAt > now ? Task.Delay(_sendAt - now, time, cancellation) : Task.CompletedTask;
    }
}
