namespace Ocf.Tests;

/// <summary>Time that stands still until it is advanced.</summary>
internal sealed class VirtualTime
{
    private readonly SortedSet<Timer> _set = new(Comparer<Timer>.Create((one, other) => one.Due.CompareTo(other.Due)));
    private long _sequence;

    public VirtualTime() => (OfPool, Inline) = (new Provider(this, true), new Provider(this, false));

    /// <summary>Each callback has a thread of its own, as in the runtime.</summary>
    public TimeProvider OfPool { get; }

    /// <summary>Callbacks run in <see cref="Advance"/>. A thread for each timer of a node would be too slow.</summary>
    public TimeProvider Inline { get; }

    public TimeSpan Now { get; private set; }

    /// <summary>When the next timer is due.</summary>
    public TimeSpan Next => _set.Min?.Due.At ?? TimeSpan.MaxValue;

    /// <summary>Fires all timers of the next instant.</summary>
    public void Advance()
    {
        Now = Next;
        while (_set.Min is { } timer && timer.Due.At == Now)
        {
            _set.Remove(timer);
            timer.Fire();
        }
    }

    private sealed class Provider(VirtualTime time, bool usesPool) : TimeProvider
    {
        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => time.Now.Ticks;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch + time.Now;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = new Timer(time, usesPool, () => callback(state));
            timer.Change(dueTime, period);
            return timer;
        }
    }

    private sealed class Timer(VirtualTime time, bool usesPool, Action callback) : ITimer
    {
        private bool _isDisposed;

        public (TimeSpan At, long Sequence) Due { get; private set; }

        public void Fire()
        {
            if (usesPool) Controlled.Queue(callback);
            else callback();
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            if (period > TimeSpan.Zero) throw new NotSupportedException("virtual timers fire once");
            time._set.Remove(this);
            if (_isDisposed || dueTime == Timeout.InfiniteTimeSpan) return !_isDisposed;
            Due = (time.Now + dueTime, ++time._sequence);
            return time._set.Add(this);
        }

        public void Dispose()
        {
            _isDisposed = true;
            time._set.Remove(this);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
