namespace Ocf.Sim;

/// <summary>
/// Archives the write-ahead log (WAL) of one simulated database copy. A primary archives the WAL that it kept as a
/// standby, and all that it writes. When a primary stops, its complete WAL segments wait in a queue to be archived.
/// The queue survives a rewind or a fresh copy of the data.
/// </summary>
internal sealed class SimArchiver(SimArchive archive)
{
    private readonly List<SimWalRange> _queue = [];

    /// <summary>The oldest write that this copy had when it was last promoted.</summary>
    public long FirstWrite { get; private set; }

    public IReadOnlyList<SimWalRange> Queue => _queue;

    public void OnPromoted(long firstWrite) => FirstWrite = firstWrite;

    public void OnPrimaryStopped(SimWal wal) => _queue.Add(new SimWalRange(wal, FirstWrite).CompleteSegments);

    public void OnMachineErased() => _queue.Clear();

    /// <summary>Archives the queue, and what a primary has written so far.</summary>
    /// <param name="primaryWal">The WAL of a primary; null for a standby.</param>
    public void Archive(SimWal? primaryWal)
    {
        foreach (var range in _queue) archive.Add(range);
        _queue.Clear();
        if (primaryWal is { } wal) archive.Add(new SimWalRange(wal, FirstWrite));
    }
}
