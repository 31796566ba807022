using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a node's store. Writes become durable one after the other, each after a random latency. A crash of the
/// daemon or a loss of power keeps a random prefix of the writes that were not yet durable, so every state that the
/// write order allows can occur and be reproduced. Durable data is kept as bytes and decoded at the next start, like a
/// file, by the rules of <see cref="StoreImage"/>. <see cref="DiskFaultKind"/> lists the possible faults. An error ends
/// the daemon, as on a real node.
/// </summary>
internal sealed class SimDisk : IDisk, IWorldPart
{
    /// <summary>
    /// The maximum number of bytes that may wait for the disk, as in the real store. Exceeding it ends the daemon.
    /// </summary>
    public const int MaxWaiting = 32 << 20;

    // The codes of this part's occurrences: a sync has ended, or a write has left the cache of a disk that loses syncs.
    private const int Synced = 0;
    private const int Drained = 1;

    /// <summary>
    /// How long after acknowledging a write the disk persists it, if the run's option <c>DisksLie</c> is set.
    /// </summary>
    private static readonly SpanDistribution LyingDrain =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(40), TimeSpan.FromMilliseconds(400));

    private readonly World _world;
    private readonly SimNode _node;
    private readonly RandomSource _random;
    private readonly RandomSource _faultRandom;

    // The writes that wait for a sync, and those that the disk has acknowledged although they are not durable.
    private readonly Queue<Pending> _pending = new();
    private readonly Queue<Pending> _cache = new();
    private readonly WireWriter _writer = new();
    private readonly List<(ulong Incarnation, int Disk)> _starts = [];
    private StoreImage _image = new();
    private StoreImage? _snapshot;
    private DiskFaultKind _how;
    private SpanDistribution _drain;
    private bool _misdirects;

    // Incremented to cancel the sync that is under way.
    private int _attempt;
    private long _waitingBytes;

    // As in the real store, one slow sync covers all writes that waited for it. Otherwise a backlog would grow without
    // bound.
    private (int Attempt, int Left) _batch;
    private int _cacheGeneration;
    private bool _busy;

    public SimDisk(World world, SimNode node)
    {
        _world = world;
        _node = node;
        _random = new RandomSource(world.Choices, "disk", world.Configuration.NameOf(node.Id));
        _faultRandom = new RandomSource(world.Choices, "disk-fault", world.Configuration.NameOf(node.Id));
        _drain = LyingDrain;
        _how = world.Options.DisksLie ? DiskFaultKind.LoseSync : DiskFaultKind.None;
        Latency = world.Options.DiskLatency;
        Space = new SimSpace(world, node, _faultRandom);
    }

    public NodeId? Owner => _node.Id;

    public SpanDistribution Latency { get; private set; }

    public SimSpace Space { get; }

    /// <summary>The error that writing any file other than the store gives; empty if such writes work.</summary>
    public string Error => _how switch
    {
        DiskFaultKind.Full or DiskFaultKind.NoSpace or DiskFaultKind.NoInodes => "No space left on device",
        DiskFaultKind.Eio or DiskFaultKind.ConfigError => "Input/output error",
        _ => "",
    };

    public int Level
    {
        set => _writer.Level = value;
    }

    public DiskFaultKind Fault => _how;

    public bool IsStalled => _how == DiskFaultKind.Stall;

    /// <summary>Whether writes currently become durable later than usual, or not at all.</summary>
    public bool IsLate => IsStalled || _how == DiskFaultKind.Slow;

    public long Writes { get; private set; }

    /// <summary>If set, the next crash leaves the disk in this legal state; see <see cref="CountStates"/>.</summary>
    public int? PlannedState { get; set; }

    /// <summary>
    /// How many states a crash could leave now: each prefix of the unsynced writes, the next one torn or absent.
    /// </summary>
    public int CountStates => 2 * _pending.Count + 1;

    /// <summary>How often the disk has been replaced or rolled back.</summary>
    public int Number { get; private set; }

    public bool HasSnapshot => _snapshot is not null;

    public void Write(long sequence, Record record)
    {
        _writer.Clear();
        _world.Format.Encode(record, _writer);
        Queue(sequence, StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray()));
    }

    /// <summary>Writes records while no daemon runs.</summary>
    public void Fill(IEnumerable<Record> records)
    {
        Level = ProtocolLevel.Newest;
        foreach (var record in records) Write(sequence: 0, record);
        Flush();
    }

    public void Delete(long sequence, RecordRange range) => Queue(sequence, StoreChange.Delete(range));

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Code == Drained)
        {
            if (occurrence.Incarnation == _cacheGeneration && _cache.TryDequeue(out var late))
                _image.Append(late.Change);
            return;
        }

        // After an error the disk stays busy, so no further write is confirmed in this incarnation.
        if (occurrence.Incarnation != _attempt) return;
        if (_how is DiskFaultKind.Full or DiskFaultKind.Eio || !Space.TrySpend(_pending.Peek().Change.Length))
        {
            _node.Schedule(delay: 0, NodeInput.StoreFailed, number: 0, $"ends itself: the store failed: {Error}");
            return;
        }

        _busy = false;
        var done = _pending.Dequeue();
        _waitingBytes -= done.Change.Length;
        Keep(done);
        _node.Schedule(delay: 0, NodeInput.Durable, done.Sequence);
        Work();
    }

    /// <summary>Injects a fault, or ends the current one. Data that is already damaged stays damaged.</summary>
    public void Fail(DiskFaultKind how, SpanDistribution takes)
    {
        switch (how)
        {
            case DiskFaultKind.BitRot:
                _image.Damage(DrawPlace(_image.Count));
                return;
            case DiskFaultKind.RotTail:
                _image.Erase(_image.Count - 1);
                return;
            case DiskFaultKind.Misdirect:
                _misdirects = true;
                return;
        }

        _how = how;
        _drain = takes;
        Latency = how == DiskFaultKind.Slow ? takes : _world.Options.DiskLatency;
        if (how != DiskFaultKind.LoseSync) EmptyCache(_cache.Count);
        _attempt++;
        _busy = false;
        Space.Set(how, takes);
        _node.ClusterFile.Retry();
        Work();
    }

    public void NoteStart(ulong incarnation) => _starts.Add((incarnation, Number));

    /// <summary>
    /// Returns the <see cref="Number"/> of the disk that the node had in that incarnation; -1 for incarnation zero.
    /// </summary>
    public int NumberIn(ulong incarnation)
    {
        for (var i = _starts.Count - 1; i >= 0; i--)
            if (_starts[i].Incarnation == incarnation)
                return _starts[i].Disk;
        return incarnation == 0 ? -1 : Number;
    }

    /// <summary>Copies what is durable now, as a hypervisor does while the daemon runs.</summary>
    public void CreateSnapshot() => _snapshot = _image.Copy();

    /// <summary>Replaces the disk with a working one. The daemon must not be running.</summary>
    /// <param name="isRolledBack">Whether the new disk holds the last snapshot; otherwise it is empty.</param>
    public void Replace(bool isRolledBack = false)
    {
        Invariant.That(!_node.IsRunning);
        Fail(DiskFaultKind.None, SpanDistribution.Zero);
        _misdirects = false;
        _image = isRolledBack && _snapshot is not null ? _snapshot.Copy() : new StoreImage();
        Number++;
    }

    /// <summary>Makes all pending writes durable at once, as a cache may happen to do.</summary>
    public void Flush()
    {
        _attempt++;
        _busy = false;
        EmptyCache(_cache.Count);
        while (_pending.TryDequeue(out var pending)) _image.Append(pending.Change);
        _waitingBytes = 0;
    }

    /// <summary>
    /// Handles the death of the writer: a prefix of the pending writes is kept, and the rest is lost.
    /// </summary>
    public void Crash()
    {
        _attempt++;
        _busy = false;
        // A planned state is twice the number of kept writes, plus one if the next write is torn.
        var tears = _how == DiskFaultKind.Torn || PlannedState % 2 == 1;
        var keptWrites = PlannedState / 2 ?? _random.Below(_pending.Count + 1);
        for (var i = 0; i < keptWrites; i++) Keep(_pending.Dequeue());
        if (tears && _pending.TryDequeue(out var torn)) _image.AppendTorn(torn.Change);
        _pending.Clear();
        _waitingBytes = 0;
        PlannedState = null;
    }

    /// <summary>Handles a loss of power: only a random prefix of the unsynced cache survives.</summary>
    public void LosePower()
    {
        if (_cache.Count > 0) EmptyCache(_faultRandom.Below(_cache.Count + 1));
    }

    /// <summary>Reads the records that the next incarnation finds.</summary>
    public StoreReading Open() => _image.Open();

    public bool IsDamaged => _image.IsDamaged;

    private void Queue(long sequence, in StoreChange change)
    {
        Writes++;
        _pending.Enqueue(new Pending(sequence, change));
        if (_waitingBytes <= MaxWaiting && _waitingBytes + change.Length > MaxWaiting)
            _node.Schedule(
                delay: 0,
                NodeInput.StoreFailed,
                number: 0,
                "ends itself: the store failed: too much waits for the disk");
        _waitingBytes += change.Length;
        Work();
    }

    private void Keep(in Pending done)
    {
        if (_how == DiskFaultKind.LoseSync)
        {
            _cache.Enqueue(done);
            if (_drain != SpanDistribution.Zero)
                _world.Simulation.Schedule(_faultRandom.Draw(_drain), new Occurrence(this, Drained, _cacheGeneration));
        }
        else if (_misdirects)
        {
            _misdirects = false;
            _image.AppendMisplaced(done.Change, DrawPlace(_image.Count));
        }
        else
        {
            _image.Append(done.Change);
        }
    }

    // Returns -1 for the journal's header if there is no record to hit.
    private int DrawPlace(int count) => count <= 0 ? -1 : (int)_faultRandom.Below(count);

    /// <summary>Persists the first <paramref name="kept"/> writes of the cache, and discards the rest.</summary>
    private void EmptyCache(long kept)
    {
        _cacheGeneration++;
        for (; kept > 0; kept--)
        {
            var pending = _cache.Dequeue();
            _image.Append(pending.Change);
        }

        _cache.Clear();
    }

    private void Work()
    {
        if (_busy || IsStalled || _pending.Count == 0) return;
        _busy = true;
        var isCovered = _batch.Attempt == _attempt && _batch.Left > 0;
        var newBatchSize = _how == DiskFaultKind.Slow ? _pending.Count : 1;
        var left = isCovered ? _batch.Left : newBatchSize;
        _batch = (_attempt, left - 1);
        _world.Simulation.Schedule(isCovered ? 0 : _random.Draw(Latency), new Occurrence(this, Synced, _attempt));
    }

    private readonly record struct Pending(long Sequence, StoreChange Change);
}
