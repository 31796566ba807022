using Ocf.Monitoring;

namespace Ocf.Real;

/// <summary>A histogram of the time to write and sync a batch. The node's thread reads it without a lock.</summary>
internal sealed class SyncLatency
{
    private static readonly int[] BoundsMilliseconds = [1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000];

    // The last element counts the samples above the highest bound.
    private readonly long[] _counts = new long[BoundsMilliseconds.Length + 1];
    private long _sumTicks;
    private long _lastTicks;

    public void Add(TimeSpan duration)
    {
        var bucket = 0;
        while (bucket < BoundsMilliseconds.Length && duration.TotalMilliseconds > BoundsMilliseconds[bucket]) bucket++;
        Volatile.Write(ref _lastTicks, duration.Ticks);
        Interlocked.Add(ref _sumTicks, duration.Ticks);
        Interlocked.Increment(ref _counts[bucket]);
    }

    /// <summary>Returns the histogram, in which each bucket also counts the samples of all lower buckets.</summary>
    public LatencySummary Read()
    {
        var count = 0L;
        var buckets = new LatencyBucket[BoundsMilliseconds.Length];
        for (var i = 0; i < _counts.Length; i++)
        {
            count += Volatile.Read(ref _counts[i]);
            if (i < buckets.Length) buckets[i] = new(TimeSpan.FromMilliseconds(BoundsMilliseconds[i]), count);
        }

        var sum = new TimeSpan(Volatile.Read(ref _sumTicks));
        var last = new TimeSpan(Volatile.Read(ref _lastTicks));
        return new LatencySummary(count, sum, last, buckets);
    }
}
