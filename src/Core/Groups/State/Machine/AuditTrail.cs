using System.Globalization;
using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The key of an entry that a client has set or removed. The value is left out, because it may be a secret.
/// </summary>
[Wire, Since(FeatureLevel.AuditRecords)]
internal readonly partial record struct AuditedKey([Max(StateLimits.Key)] string Key, bool IsRemoved)
{
    /// <summary>The text that describes this change in an audit event.</summary>
    public string Line => $"change={(IsRemoved ? "removed" : "set")} key={StateTopic.Quote(Key)}";

    public string FormatLine(ulong revision) =>
        string.Create(CultureInfo.InvariantCulture, $"revision={revision} {Line}");
}

/// <summary>Records what one command of a client has changed. It is formatted only when someone reads it.</summary>
/// <param name="Number">
/// The record's number in the audit topic, the stream of events to which clients subscribe.
/// </param>
/// <param name="IsAdministrative">The command has changed one of the cluster's internal keys.</param>
[Wire, Since(FeatureLevel.AuditRecords)]
internal sealed partial record AuditRecord(
    ulong Number, ulong Revision, NodeId Node, StateAuthor Author, bool IsAdministrative,
    [Max(AuditRecord.MaxKeys)] IReadOnlyList<AuditedKey> Keys)
{
    /// <summary>
    /// The most keys in one record. Each key is a line of text, and this many always fit in one event.
    /// </summary>
    public const int MaxKeys = 24;

    public string Text => string.Join('\n', Keys.Select(each => each.FormatLine(Revision)));

    /// <summary>Converts the record to the form that clients read: an ordinary event of a topic.</summary>
    public StateEntry ToEntry() =>
        new(
            StateTopic.KeyOf(AuditTrail.Topic, Number),
            Text,
            Revision,
            Revision,
            Holder: null,
            IsExclusive: false,
            Waiting: []);

    public int CountBytes()
    {
        var bytes = StateLimits.Overhead + Author.User.Length;
        for (var i = 0; i < Keys.Count; i++) bytes += sizeof(long) + Encoding.UTF8.GetByteCount(Keys[i].Key);
        return bytes;
    }
}

/// <summary>One chunk of the audit records in a snapshot, in the order of their numbers.</summary>
[Wire, Since(FeatureLevel.AuditRecords)]
internal sealed partial record AuditPiece([Max(StatePiece.MaxParts)] IReadOnlyList<AuditRecord> Records)
{
    /// <summary>The size in bytes at which a piece is full. A whole audit trail needs at most 130 pieces.</summary>
    public const int TargetBytes = 2 * StatePiece.Length;

    /// <summary>The largest size of a piece, which allows for a record of maximum length at its end.</summary>
    public const int MaxBytes = 2 * TargetBytes;
}

/// <summary>
/// The most recent changes that clients have made to the replicated state. The records are not stored as entries of the
/// state, because that would triple the work of a write. Administrative records have their own queue, so that a flood
/// of other writes cannot evict them.
/// </summary>
/// <remarks>All members must evict the same records, so changing a limit needs a new protocol level.</remarks>
internal sealed class AuditTrail
{
    public const int MaxRecords = 1000;

    /// <summary>
    /// The topic under which the records appear as events. The same topic also stores commands as entries.
    /// </summary>
    public const string Topic = ClusterEntry.Prefix + "audit";

    /// <summary>Enough for <see cref="MaxRecords"/> changes of one key of any length.</summary>
    private const int MaxBytes = 512 << 10;

    private readonly RecordQueue _administrativeRecords = new();
    private readonly RecordQueue _otherRecords = new();

    /// <summary>The number of the last record; zero without any.</summary>
    public ulong LastNumber { get; private set; }

    public int Bytes => _administrativeRecords.Bytes + _otherRecords.Bytes;

    /// <summary>
    /// The exclusive or of the hashes of all records, which is part of <see cref="StateMachine.Digest"/>.
    /// </summary>
    public ulong Digest { get; private set; }

    public IReadOnlyList<AuditRecord> GetRecordsAfter(ulong number) =>
        [.. _administrativeRecords.GetRecordsAfter(number).Concat(_otherRecords.GetRecordsAfter(number))
            .OrderBy(each => each.Number)];

    /// <param name="evicted">Receives the records that are evicted to make room.</param>
    public void Add(AuditRecord record, List<AuditRecord>? evicted = null)
    {
        Invariant.That(record.Number > LastNumber, record.Number, LastNumber);
        LastNumber = record.Number;
        var queue = record.IsAdministrative ? _administrativeRecords : _otherRecords;
        queue.Add(record);
        Digest ^= StateDigest.Compute(record);
        while (queue.Count > MaxRecords || queue.Bytes > MaxBytes)
        {
            var oldest = queue.RemoveOldest();
            Digest ^= StateDigest.Compute(oldest);
            evicted?.Add(oldest);
        }
    }

    public IEnumerable<AuditPiece> CreateSnapshotChunks()
    {
        var chunk = new List<AuditRecord>();
        var bytes = 0;
        foreach (var record in GetRecordsAfter(0))
        {
            chunk.Add(record);
            bytes += record.CountBytes();
            if (bytes < AuditPiece.TargetBytes) continue;
            yield return new AuditPiece(chunk);
            chunk = [];
            bytes = 0;
        }

        if (chunk.Count > 0) yield return new AuditPiece(chunk);
    }

    /// <summary>A first-in, first-out queue of records that tracks their total size.</summary>
    private sealed class RecordQueue
    {
        // The first part of the list holds dropped records. They are removed in bulk, because each removal shifts the
        // others.
        private readonly List<AuditRecord> _records = [];
        private int _firstIndex;

        public int Count => _records.Count - _firstIndex;

        public int Bytes { get; private set; }

        /// <summary>
        /// Returns the records after a number. Searches from the end, because a reader that follows the topic is
        /// usually there.
        /// </summary>
        public List<AuditRecord> GetRecordsAfter(ulong number)
        {
            var start = _records.Count;
            while (start > _firstIndex && _records[start - 1].Number > number) start--;
            return _records[start..];
        }

        public void Add(AuditRecord record)
        {
            _records.Add(record);
            Bytes += record.CountBytes();
        }

        public AuditRecord RemoveOldest()
        {
            var oldest = _records[_firstIndex];
            _firstIndex++;
            Bytes -= oldest.CountBytes();

            // Compact the list only once the dropped records exceed a quarter of the live ones.
            if (_firstIndex <= Count / 4) return oldest;
            _records.RemoveRange(0, _firstIndex);
            _firstIndex = 0;
            return oldest;
        }
    }
}
