using System.Diagnostics;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>
/// Persists the node's records, using group commit. A dedicated thread writes and syncs, and everything that arrives
/// during one fsync goes into the next. So a slow disk adds latency but does not build up a queue.
/// </summary>
/// <remarks>
/// After a failed write or fsync the content of the disk is unknown, and a retry may report success for lost pages. So
/// the first failure is fatal: <see cref="Failed"/> is raised, no further write is confirmed, and the node stops.
/// </remarks>
public sealed class FileDisk : IDisk, IDisposable
{
    /// <summary>The number of bytes that may be queued before the disk is considered stuck.</summary>
    public const int MaxWaiting = 32 << 20;

    // A lock with Wait and Pulse, like Monitor, but safe for the node's realtime thread. GateHold holds it.
    private readonly SystemGate _gate = new();
    private readonly RecordFiles _files;
    private readonly Action<long> _onDurable;
    private readonly WireWriter _writer = new();
    private readonly Thread _thread;
    // Changes are collected in the first list, while the disk's thread writes the second. The thread swaps the lists
    // for each batch.
    private List<StoreChange> _queued = [];
    private List<StoreChange> _writing = [];
    private long _queuedBytes;
    private long _lastQueuedSequence;
    private bool _isSubmitted;
    private bool _stopping;
    private bool _failed;

    /// <param name="codec">Decodes the records of this node's components.</param>
    /// <param name="durable">Called on the disk's thread with the sequence number of the last durable write.</param>
    public FileDisk(string directory, Codec codec, Action<long> durable)
        : this(directory, codec, durable, migration: null)
    {
    }

    internal FileDisk(string directory, Codec codec, Action<long> durable, StoreMigration? migration)
    {
        _files = Open(directory, migration);
        _onDurable = durable;
        _thread = new Thread(RunWriter) { Name = "disk", IsBackground = true };
        Recovered = DecodeRecords(directory, codec);
        _thread.Start();
    }

    /// <summary>Called once, on whichever thread noticed, when the disk can no longer be trusted.</summary>
    public event Action<string>? Failed;

    /// <summary>The protocol level at which records are encoded.</summary>
    public int Level
    {
        set => _writer.Level = value;
    }

    /// <summary>The records that previous incarnations persisted.</summary>
    public IReadOnlyList<Record> Recovered { get; }

    /// <summary>
    /// The number of bytes discarded from a write that the last crash tore. That write had never been confirmed.
    /// </summary>
    public int TornBytes => _files.TornBytes;

    internal StoreReserve Reserve => _files.Reserve;

    internal SyncLatency Latency { get; } = new();

    /// <summary>Queues a record. Its sequence number is reported to the callback once the record is durable.</summary>
    public void Write(long sequence, Record record)
    {
        _writer.Clear();
        Codec.Encode(record, _writer);
        Enqueue(sequence, StoreChange.Write(record.Tag, record.Key, _writer.Written.ToArray()));
    }

    public void Delete(long sequence, RecordRange range) => Enqueue(sequence, StoreChange.Delete(range));

    /// <summary>
    /// Starts writing the queued changes. This is a separate call so that all records caused by one message share one
    /// fsync.
    /// </summary>
    public void Submit()
    {
        using var hold = new GateHold(_gate);
        _isSubmitted = _queued.Count > 0;
        if (_isSubmitted) _gate.Pulse();
    }

    /// <summary>Writes the queued changes, and then closes the files.</summary>
    public void Dispose()
    {
        using (new GateHold(_gate))
        {
            _stopping = true;
            _gate.Pulse();
        }

        if (Thread.CurrentThread != _thread) _thread.Join();
        _files.Dispose();
    }

    private static RecordFiles Open(string directory, StoreMigration? migration)
    {
        try
        {
            return new RecordFiles(directory, migration);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new StoreFault(
                $"{directory}: the store cannot be opened ({fault.Message}); "
                + "see that its files are files of this user and that the disk has space, then start again");
        }
    }

    private Record[] DecodeRecords(string directory, Codec codec)
    {
        var records = new List<Record>();
        foreach (var stored in _files.Records.Changes)
        {
            if (codec.DecodeRecord(stored.Bytes) is not { } record)
            {
                var isBuiltIn = stored.Key.Tag / WireForm.FamilySize < ComponentKind.FirstPluginFamily;
                var remedy = isBuiltIn
                    ? "it was written by a newer one, run that"
                    : "it belongs to a plug-in: name that under 'components' again, or install the newer version "
                        + "that wrote it";
                throw new StoreFault(
                    $"{directory}: holds a record of kind {stored.Key.Tag} that this program cannot read; " + remedy);
            }

            records.Add(record);
        }

        return [.. records];
    }

    /// <summary>Queues a change, and fails the disk if too many bytes are waiting.</summary>
    private void Enqueue(long sequence, in StoreChange change)
    {
        using (new GateHold(_gate))
        {
            if (_failed) return;
            _queued.Add(change);
            _queuedBytes += change.Length;
            _lastQueuedSequence = sequence;
            if (_queuedBytes <= MaxWaiting) return;
        }

        Fail($"{MaxWaiting >> 20} MiB wait for a disk that does not answer");
    }

    /// <summary>The disk's thread: writes and syncs one batch after another, until disposal or a failure.</summary>
    private void RunWriter()
    {
        while (true)
        {
            long sequence;
            using (new GateHold(_gate))
            {
                while (!_isSubmitted && !_stopping) _gate.Wait(Timeout.Infinite);
                if (_queued.Count == 0 || _failed) return;
                (_queued, _writing) = (_writing, _queued);
                _queuedBytes = 0;
                _isSubmitted = false;
                sequence = _lastQueuedSequence;
            }

            try
            {
                var startedAt = Stopwatch.GetTimestamp();
                _files.Append(_writing);
                Latency.Add(Stopwatch.GetElapsedTime(startedAt));
            }
            catch (Exception fault) when (fault is IOException or StoreFault or UnauthorizedAccessException)
            {
                Fail(fault.Message);
                return;
            }

            _writing.Clear();
            _onDurable(sequence);
        }
    }

    private void Fail(string reason)
    {
        using (new GateHold(_gate))
        {
            if (_failed) return;
            _failed = true;
        }

        Failed?.Invoke(reason);
    }
}
