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
    public const int MaxWaitingBytes = 32 << 20;

    // The codes of the events that this class schedules: a sync has ended, or a write has left the cache. To make these
    // events cancellable, their field Incarnation holds _syncGeneration or _cacheGeneration, not a daemon's
    // incarnation. An event with an outdated generation is ignored.
    private const int SyncedCode = 0;
    private const int CacheDrainedCode = 1;

    /// <summary>
    /// How long after acknowledging a write the disk persists it, if the run's option <c>DisksAcknowledgeEarly</c> is
    /// set.
    /// </summary>
    private static readonly SpanDistribution LyingDiskDrainDelay =
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(40), TimeSpan.FromMilliseconds(400));

    private readonly World _world;
    private readonly SimNode _node;
    private readonly RandomSource _random;
    private readonly RandomSource _faultRandom;

    // _pendingWrites wait for a sync. _volatileCache has the writes that the disk has acknowledged although they are
    // not durable. It is used only under the fault LoseSync, in which the disk lies about its syncs.
    private readonly Queue<Pending> _pendingWrites = new();
    private readonly Queue<Pending> _volatileCache = new();
    private readonly WireWriter _writer = new();

    // For each start of the daemon: its incarnation, and which disk it had, identified by the ReplacementCount.
    private readonly List<(ulong Incarnation, int Disk)> _starts = [];

    // The durable content.
    private StoreImage _image = new();
    private StoreImage? _snapshot;
    private DiskFaultKind _fault;

    // Under LoseSync: how long a write stays in the cache. Zero means until the fault ends.
    private SpanDistribution _drainDelay;
    private bool _misdirectsNextWrite;

    // Incremented to cancel the sync that is under way.
    private int _syncGeneration;
    private long _waitingBytes;

    // As in the real store, one slow sync covers all writes that waited for it. Otherwise a backlog would grow without
    // bound. This holds the _syncGeneration of that sync, and how many of its writes have yet to complete.
    private (int Generation, int RemainingWrites) _slowSyncBatch;

    // Incremented to cancel the scheduled drains of the cache.
    private int _cacheGeneration;
    private bool _isSyncing;

    public SimDisk(World world, SimNode node)
    {
        _world = world;
        _node = node;
        _random = new RandomSource(world.Choices, "disk", world.Configuration.NameOf(node.Id));
        _faultRandom = new RandomSource(world.Choices, "disk-fault", world.Configuration.NameOf(node.Id));
        _drainDelay = LyingDiskDrainDelay;
        _fault = world.Options.DisksAcknowledgeEarly ? DiskFaultKind.LoseSync : DiskFaultKind.None;
        Latency = world.Options.DiskLatency;
        Space = new SimDiskSpace(world, node, _faultRandom);
    }

    public NodeId? Owner => _node.Id;

    public SpanDistribution Latency { get; private set; }

    public SimDiskSpace Space { get; }

    /// <summary>The error that writing any file other than the store gives; empty if such writes work.</summary>
    public string Error => _fault switch
    {
        DiskFaultKind.Full or DiskFaultKind.NoSpace or DiskFaultKind.NoInodes => "No space left on device",
        DiskFaultKind.Eio or DiskFaultKind.ConfigError => "Input/output error",
        _ => "",
    };

    /// <summary>The protocol level in which records are encoded.</summary>
    public int Level
    {
        set => _writer.Level = value;
    }

    public DiskFaultKind Fault => _fault;

    public bool IsStalled => _fault == DiskFaultKind.Stall;

    /// <summary>Whether writes currently become durable later than usual, or not at all.</summary>
    public bool IsDelayed => IsStalled || _fault == DiskFaultKind.Slow;

    public long WriteCount { get; private set; }

    /// <summary>
    /// Chooses the state that the next crash leaves, as a number below <see cref="CrashStateCount"/>: twice the number
    /// of pending writes that survive, plus one if the next write is torn. Null leaves that to chance.
    /// </summary>
    public int? PlannedCrashState { get; set; }

    /// <summary>
    /// How many states a crash could leave now. Any prefix of the pending writes may survive, and the write after that
    /// prefix is either torn or absent.
    /// </summary>
    public int CrashStateCount => 2 * _pendingWrites.Count + 1;

    /// <summary>How often the disk has been replaced or rolled back.</summary>
    public int ReplacementCount { get; private set; }

    public bool HasSnapshot => _snapshot is not null;

    public void Write(long sequence, Record record)
    {
        _writer.Clear();
        _world.Format.Encode(record, _writer);
        EnqueueWrite(sequence, StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray()));
    }

    /// <summary>Writes records while no daemon runs.</summary>
    public void Preload(IEnumerable<Record> records)
    {
        Level = ProtocolLevel.Newest;
        foreach (var record in records) Write(sequence: 0, record);
        Flush();
    }

    public void Delete(long sequence, RecordRange range) => EnqueueWrite(sequence, StoreChange.Delete(range));

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Code == CacheDrainedCode)
        {
            if (scheduledEvent.Incarnation == _cacheGeneration && _volatileCache.TryDequeue(out var cachedWrite))
                _image.Append(cachedWrite.Change);
            return;
        }

        if (scheduledEvent.Incarnation != _syncGeneration) return;

        // The sync has ended. It fails if the disk is broken, or has no space for the write.
        if (_fault is DiskFaultKind.Full or DiskFaultKind.Eio || !Space.TrySpend(_pendingWrites.Peek().Change.Length))
        {
            // _isSyncing stays true, so no further write is confirmed in this incarnation.
            _node.Schedule(delay: 0, NodeInput.StoreFailed, number: 0, $"ends itself: the store failed: {Error}");
            return;
        }

        _isSyncing = false;
        var write = _pendingWrites.Dequeue();
        _waitingBytes -= write.Change.Length;
        CompleteWrite(write);
        _node.Schedule(delay: 0, NodeInput.Durable, write.Sequence);
        StartNextSync();
    }

    /// <summary>
    /// Injects a fault, or ends the current one. Data that is already damaged stays damaged.
    /// <paramref name="duration"/> is the latency of a slow disk, or under <c>LoseSync</c> the time in the cache.
    /// </summary>
    public void SetFault(DiskFaultKind kind, SpanDistribution duration)
    {
        // These three faults strike once, and leave the lasting fault as it is.
        switch (kind)
        {
            case DiskFaultKind.BitRot:
                // Bits flip in a random stored record.
                _image.Damage(DrawJournalPosition(_image.Count));
                return;
            case DiskFaultKind.RotTail:
                // The last stored record reads as zeros.
                _image.Erase(_image.Count - 1);
                return;
            case DiskFaultKind.Misdirect:
                // The next write overwrites an earlier record.
                _misdirectsNextWrite = true;
                return;
        }

        _fault = kind;
        _drainDelay = duration;
        Latency = kind == DiskFaultKind.Slow ? duration : _world.Options.DiskLatency;
        if (kind != DiskFaultKind.LoseSync) PersistCachePrefix(_volatileCache.Count);

        // Cancel the sync that is under way, and start it again under the new fault.
        _syncGeneration++;
        _isSyncing = false;
        Space.SetFault(kind, duration);
        _node.ClusterFile.RetryStalledWork();
        StartNextSync();
    }

    public void RecordStart(ulong incarnation) => _starts.Add((incarnation, ReplacementCount));

    /// <summary>
    /// Returns the <see cref="ReplacementCount"/> of the disk that the node had in that incarnation; -1 for incarnation
    /// zero.
    /// </summary>
    public int ReplacementCountIn(ulong incarnation)
    {
        for (var i = _starts.Count - 1; i >= 0; i--)
            if (_starts[i].Incarnation == incarnation)
                return _starts[i].Disk;
        return incarnation == 0 ? -1 : ReplacementCount;
    }

    /// <summary>Copies what is durable now, as a hypervisor does while the daemon runs.</summary>
    public void CreateSnapshot() => _snapshot = _image.Copy();

    /// <summary>Replaces the disk with a working one. The daemon must not be running.</summary>
    /// <param name="isRolledBack">Whether the new disk holds the last snapshot; otherwise it is empty.</param>
    public void Replace(bool isRolledBack = false)
    {
        Invariant.That(!_node.IsRunning);
        SetFault(DiskFaultKind.None, SpanDistribution.Zero);
        _misdirectsNextWrite = false;
        _image = isRolledBack && _snapshot is not null ? _snapshot.Copy() : new StoreImage();
        ReplacementCount++;
    }

    /// <summary>Makes all pending writes durable at once, as a cache may happen to do.</summary>
    public void Flush()
    {
        _syncGeneration++;
        _isSyncing = false;
        PersistCachePrefix(_volatileCache.Count);
        while (_pendingWrites.TryDequeue(out var pending)) _image.Append(pending.Change);
        _waitingBytes = 0;
    }

    /// <summary>
    /// Handles the death of the writer: a prefix of the pending writes is kept, and the rest is lost.
    /// </summary>
    public void Crash()
    {
        _syncGeneration++;
        _isSyncing = false;
        // PlannedCrashState is 2 * surviving writes, plus 1 for a torn write. If it is null, so is plannedKeptWrites.
        var isTorn = _fault == DiskFaultKind.Torn || PlannedCrashState % 2 == 1;
        var plannedKeptWrites = PlannedCrashState / 2;
        var keptWrites = plannedKeptWrites ?? _random.Below(_pendingWrites.Count + 1);
        for (var i = 0; i < keptWrites; i++) CompleteWrite(_pendingWrites.Dequeue());
        if (isTorn && _pendingWrites.TryDequeue(out var torn)) _image.AppendTorn(torn.Change);
        _pendingWrites.Clear();
        _waitingBytes = 0;
        PlannedCrashState = null;
    }

    /// <summary>Handles a loss of power: only a random prefix of the unsynced cache survives.</summary>
    public void OnPowerLost()
    {
        if (_volatileCache.Count > 0) PersistCachePrefix(_faultRandom.Below(_volatileCache.Count + 1));
    }

    /// <summary>Reads the records that the next incarnation finds.</summary>
    public StoreOpenResult Open() => _image.Open();

    public bool IsDamaged => _image.IsDamaged;

    private void EnqueueWrite(long sequence, in StoreChange change)
    {
        WriteCount++;
        _pendingWrites.Enqueue(new Pending(sequence, change));
        var crossesLimit = _waitingBytes <= MaxWaitingBytes && _waitingBytes + change.Length > MaxWaitingBytes;
        if (crossesLimit)
            _node.Schedule(
                delay: 0,
                NodeInput.StoreFailed,
                number: 0,
                "ends itself: the store failed: too much waits for the disk");
        _waitingBytes += change.Length;
        StartNextSync();
    }

    private void CompleteWrite(in Pending write)
    {
        if (_fault == DiskFaultKind.LoseSync)
        {
            _volatileCache.Enqueue(write);
            if (_drainDelay != SpanDistribution.Zero)
                _world.Simulation.Schedule(
                    _faultRandom.Draw(_drainDelay), new ScheduledEvent(this, CacheDrainedCode, _cacheGeneration));
        }
        else if (_misdirectsNextWrite)
        {
            _misdirectsNextWrite = false;
            _image.AppendMisplaced(write.Change, DrawJournalPosition(_image.Count));
        }
        else
        {
            _image.Append(write.Change);
        }
    }

    // Returns -1 for the journal's header if there is no record to hit.
    private int DrawJournalPosition(int count) => count <= 0 ? -1 : (int)_faultRandom.Below(count);

    /// <summary>
    /// Persists the first <paramref name="writesToPersist"/> writes of the cache, and discards the rest.
    /// </summary>
    private void PersistCachePrefix(long writesToPersist)
    {
        _cacheGeneration++;
        for (; writesToPersist > 0; writesToPersist--)
        {
            var pending = _volatileCache.Dequeue();
            _image.Append(pending.Change);
        }

        _volatileCache.Clear();
    }

    private void StartNextSync()
    {
        if (_isSyncing || IsStalled || _pendingWrites.Count == 0) return;
        _isSyncing = true;
        // A write that the last sync covers completes without a further delay.
        var isCoveredByLastSync = _slowSyncBatch.Generation == _syncGeneration && _slowSyncBatch.RemainingWrites > 0;
        var newBatchSize = _fault == DiskFaultKind.Slow ? _pendingWrites.Count : 1;
        var remaining = isCoveredByLastSync ? _slowSyncBatch.RemainingWrites : newBatchSize;
        _slowSyncBatch = (_syncGeneration, remaining - 1);
        var delay = isCoveredByLastSync ? 0 : _random.Draw(Latency);
        _world.Simulation.Schedule(delay, new ScheduledEvent(this, SyncedCode, _syncGeneration));
    }

    private readonly record struct Pending(long Sequence, StoreChange Change);
}
