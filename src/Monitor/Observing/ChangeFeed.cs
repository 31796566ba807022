using System.Runtime.CompilerServices;
using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>
/// A ring buffer of recent changes for any number of readers. A reader that falls behind gets a gap entry, and delays
/// nobody.
/// </summary>
internal sealed class ChangeFeed
{
    public const int Capacity = 10_000;

    private readonly Lock _gate = new();
    private readonly FeedEntry[] _ring = new FeedEntry[Capacity];
    private TaskCompletionSource _entryAdded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _lastSequence;
    private int _count;

    public long LastSequence => Volatile.Read(ref _lastSequence);

    /// <param name="entry">The first entry may have any sequence number. Later ones must be consecutive.</param>
    public void Add(FeedEntry entry)
    {
        lock (_gate)
        {
            if (_count > 0) ArgumentOutOfRangeException.ThrowIfNotEqual(entry.Sequence, _lastSequence + 1);
            _ring[entry.Sequence % Capacity] = entry;
            _lastSequence = entry.Sequence;
            _count = Math.Min(Capacity, _count + 1);
            _entryAdded.SetResult();
            _entryAdded = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <inheritdoc cref="IClusterObserver.FollowAsync"/>
    public async IAsyncEnumerable<FeedEntry> FollowAsync(
        long after, [EnumeratorCancellation] CancellationToken cancellation)
    {
        // If this feed never had the position, use one beyond all sequence numbers, so that FindNext returns a gap.
        if (after < 0 || after > LastSequence) after = long.MaxValue;
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            if (FindNext(after, out var entryAdded) is { } entry)
            {
                after = entry.Sequence;
                yield return entry;
            }
            else
            {
                await entryAdded.WaitAsync(cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Returns the entry after a sequence number, or a gap entry if that is not in the buffer. Returns null if there is
    /// no newer entry yet; <paramref name="entryAdded"/> completes when one is added.
    /// </summary>
    private FeedEntry? FindNext(long after, out Task entryAdded)
    {
        lock (_gate)
        {
            entryAdded = _entryAdded.Task;
            if (_count == 0 || after == _lastSequence) return null;
            var lastDropped = _lastSequence - _count;
            if (after >= lastDropped && after < _lastSequence) return _ring[(after + 1) % Capacity];

            // The reader has fallen behind, or its position is beyond the end of this feed (then missed is zero). The
            // gap entry has the sequence number just before the oldest entry, so the reader continues with that entry.
            var oldest = _ring[(lastDropped + 1) % Capacity].Change;
            var missed = Math.Max(0, lastDropped - after);
            var text = missed > 0 ? $"{missed} changes are no longer kept" : "the sequence numbers have begun anew";
            return new(
                lastDropped,
                new Change(ChangeKind.Gap, Node: "", Subject: "", State: "", text, oldest.At, Count: missed));
        }
    }
}
