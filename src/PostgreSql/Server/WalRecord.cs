using System.Text;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>A WAL record, with decoders for the contents that a restore needs to find its stopping point.</summary>
/// <param name="End">Where the next record may begin, on the timeline of this one.</param>
/// <param name="Transaction">The id of the transaction that wrote the record.</param>
/// <param name="ResourceManagerId">The id of the PostgreSQL subsystem ("resource manager") that wrote it.</param>
/// <param name="Info">The flags. The upper four bits give the record's type within its resource manager.</param>
/// <param name="Body">
/// What follows the header, for the resource managers that matter here. The reader reuses this memory.
/// </param>
internal readonly record struct WalRecord(
    ulong Start, WalPosition End, uint Transaction, byte ResourceManagerId, byte Info, ReadOnlyMemory<byte> Body)
{
    public const byte XLogManager = 0, TransactionManager = 1, TablespaceManager = 5;

    // The record types of the three resource managers, as PostgreSQL's XLOG_* constants define them.
    private const int BackupEnd = 0x50, RestorePoint = 0x70;
    private const int Commit = 0x00, Prepare = 0x10, Abort = 0x20, CommitPrepared = 0x30, AbortPrepared = 0x40;
    private const int CreateTablespace = 0x00;

    /// <summary>The bits of <c>Info</c> that hold the record's type.</summary>
    private const int TypeMask = 0xf0;

    /// <summary>The same for a transaction record, in which the highest bit is a flag instead.</summary>
    private const int TransactionTypeMask = 0x70;

    /// <summary>The offset of the timestamp in the data of a PREPARE record.</summary>
    private const int PreparedAtOffset = 16;

    /// <summary>The microseconds from 1970 to the year 2000, from which PostgreSQL counts its timestamps.</summary>
    private const long EpochMicroseconds = 946_684_800_000_000;

    public bool IsCommit => TransactionOperation is Commit or CommitPrepared;

    public bool IsPrepare => TransactionOperation == Prepare;

    public bool EndsPreparedTransaction => TransactionOperation is CommitPrepared or AbortPrepared;

    /// <summary>
    /// The folder of the tablespace that this record creates; null for other records. In the data it follows the OID.
    /// </summary>
    public string? CreatedTablespace => ResourceManagerId == TablespaceManager && (Info & TypeMask) == CreateTablespace
        ? Encoding.UTF8.GetString(Data[sizeof(uint)..]).Split('\0')[0]
        : null;

    /// <summary>
    /// The time of a commit, an abort or a PREPARE, in microseconds since 1970; null for other records.
    /// </summary>
    public long? TransactionTime => TransactionOperation switch
    {
        Commit or Abort or CommitPrepared or AbortPrepared => BitConverter.ToInt64(Data) + EpochMicroseconds,
        Prepare => BitConverter.ToInt64(Data[PreparedAtOffset..]) + EpochMicroseconds,
        _ => null,
    };

    /// <summary>If this record ends a base backup, the position at which that backup began; otherwise null.</summary>
    public ulong? EndedBackupStart => XLogOperation == BackupEnd ? BitConverter.ToUInt64(Data) : null;

    /// <summary>The name of the restore point, which follows its timestamp; null for other records.</summary>
    public string? RestorePointName =>
        XLogOperation == RestorePoint ? Encoding.UTF8.GetString(Data[sizeof(long)..]).Split('\0')[0] : null;

    private int? XLogOperation => ResourceManagerId == XLogManager ? Info & TypeMask : null;

    private int? TransactionOperation => ResourceManagerId == TransactionManager ? Info & TransactionTypeMask : null;

    /// <summary>
    /// The record's main data. The records decoded here refer to no data block, so only a few short headers precede it.
    /// </summary>
    private ReadOnlySpan<byte> Data
    {
        get
        {
            // Each header starts with an id byte. The last header holds the data's length, in one or four bytes.
            const byte topLevelTransactionHeaderId = 252, originHeaderId = 253, longDataHeaderId = 254;
            var body = Body.Span;
            while (body[0] is topLevelTransactionHeaderId or originHeaderId)
            {
                var valueBytes = body[0] == originHeaderId ? sizeof(ushort) : sizeof(uint);
                body = body[(1 + valueBytes)..];
            }

            var lengthBytes = body[0] == longDataHeaderId ? sizeof(uint) : sizeof(byte);
            return body[(1 + lengthBytes)..];
        }
    }

    /// <summary>The id of the transaction that this record commits or aborts; null for other records.</summary>
    /// <param name="version">The major version of PostgreSQL.</param>
    public uint? GetEndedTransactionId(int version) => TransactionOperation switch
    {
        Commit or Abort => Transaction,
        CommitPrepared or AbortPrepared => FindPreparedTransaction(version),
        _ => null,
    };

    /// <summary>
    /// Returns the id of the prepared transaction. It follows the optional parts of <c>xl_xact_commit</c>, whose
    /// presence the flags indicate.
    /// </summary>
    private uint? FindPreparedTransaction(int version)
    {
        const uint hasDatabase = 1, hasSubtransactions = 2, hasRelations = 4, hasInvalidations = 8, hasStatistics = 256;
        var data = Data;
        // The data starts with a timestamp and the flags. The ids of the database and its tablespace may follow.
        var flags = BitConverter.ToUInt32(data[sizeof(long)..]);
        long offset = sizeof(long) + sizeof(uint);
        if ((flags & hasDatabase) != 0) offset += 2 * sizeof(uint);
        // The item sizes are those of PostgreSQL's structures. Version 18 has widened the item for statistics.
        // Each list that is present is a four-byte count, followed by that many items.
        (uint Flag, int ItemBytes)[] lists =
        [
            (hasSubtransactions, 4), (hasRelations, 12), (hasStatistics, version >= 18 ? 16 : 12),
            (hasInvalidations, 16),
        ];
        foreach (var (flag, itemBytes) in lists)
            if ((flags & flag) != 0 && offset + sizeof(uint) <= data.Length)
                offset += sizeof(uint) + (long)itemBytes * BitConverter.ToUInt32(data[(int)offset..]);
        return offset + sizeof(uint) <= data.Length ? BitConverter.ToUInt32(data[(int)offset..]) : null;
    }
}
