using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The whole replicated state as it was at one point of the log, in chunks that each fit a message.</summary>
internal sealed record StateSnapshot(SnapshotHead Head, IReadOnlyList<StatePiece> Chunks)
{
    public static StateSnapshot Empty { get; } = new(
        new SnapshotHead(At: default, Digest: 0, Pieces: 0, Bytes: 0, Callers: []), Chunks: []);

    public LogPoint At => Head.At;

    /// <summary>
    /// Whether the snapshot describes a valid state and matches its digest. Checked before it is stored.
    /// </summary>
    public bool IsValid()
    {
        // Each entry has a unique key. Created and Changed are log positions, and cannot lie after the snapshot.
        var keys = new SortedSet<string>(StringComparer.Ordinal);
        var digest = 0UL;
        foreach (var entry in Chunks.SelectMany(chunk => chunk.Entries))
        {
            if (!keys.Add(entry.Key) || entry.Created > entry.Changed || entry.Changed > At.Position) return false;

            // Only an exclusive entry that has a holder can have waiters.
            if (entry.Waiting.Count > 0 && entry is not { Holder: not null, IsExclusive: true }) return false;
            digest ^= StateDigest.Compute(entry);
        }

        // The results of commands are stored under idempotency keys (Once), which must be unique too.
        keys.Clear();
        foreach (var keyedResult in Chunks.SelectMany(chunk => chunk.Results))
        {
            var isUnique = keys.Add(keyedResult.Once);
            if (!isUnique) return false;
        }

        // The results that client sessions have stored count toward the digest, and cannot lie after the snapshot.
        SessionPiece[] sessions = [.. Chunks.Select(chunk => chunk.Sessions).OfType<SessionPiece>()];
        foreach (var result in sessions.SelectMany(chunk => chunk.Results))
        {
            if (result.Revision > At.Position) return false;
            digest ^= StateDigest.Compute(result);
        }

        // The audit records must be readable, have increasing numbers, and be no newer than the snapshot.
        // The predicate accepts every value, so this only tests that the bytes decode.
        if (!Chunks.All(chunk => chunk.Audit.DecodesAs<AuditPiece>(_ => true))) return false;
        var auditTrail = new AuditTrail();
        foreach (var record in Chunks.SelectMany(chunk => chunk.Audit.Unpack<AuditPiece>().Records))
        {
            if (record.Number <= auditTrail.LastNumber || record.Number >= LogPoint.PositionLimit
                || record.Revision > At.Position)
                return false;
            auditTrail.Add(record);
        }

        // The digest also covers the horizon. When a client session expires, the horizon becomes the revision of that
        // session's last change.
        var horizon = sessions is [.., var last] ? last.Horizon : 0;
        return (digest ^ auditTrail.Digest ^ horizon) == Head.Digest;
    }
}

/// <summary>The metadata of a snapshot.</summary>
/// <param name="Digest">See <see cref="StateMachine.Digest"/>.</param>
/// <param name="Bytes">About how many bytes its pieces take.</param>
/// <param name="Callers">For each node, the last applied request of its newest known incarnation.</param>
/// <param name="Removals">
/// The packed <see cref="RemovalMarks"/>, which watches need. They are not part of the state or its digest.
/// </param>
[Wire, ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SnapshotHead(
    LogPoint At,
    [Fixed64] ulong Digest,
    [Max(SnapshotHead.MaxPieces)] int Pieces,
    [Max(int.MaxValue)] int Bytes,
    [Max(NodeSet.Capacity)] IReadOnlyList<ProgramCall> Callers,
    [Since(FeatureLevel.Identity)] ClusterIdentity? Cluster = null,
    [Since(FeatureLevel.RemovalMarks), Max(RemovalMarks.MaxBytes)] Payload Removals = default)
{
    public const int MaxPieces = 8192;
}

/// <summary>One chunk of a snapshot, small enough for a message. Its entries are in the order of their keys.</summary>
/// <param name="Audit">Records of the audit trail, in a form that only the cluster reads.</param>
[Wire, ReleasedAt(2, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record StatePiece(
    [Max(StatePiece.MaxParts)] IReadOnlyList<StateEntry> Entries,
    [Max(StatePiece.MaxParts)] IReadOnlyList<KeptResult> Results,
    [Since(3)] SessionPiece? Sessions = null,
    [Since(FeatureLevel.AuditRecords), Max(AuditPiece.MaxBytes)] Payload Audit = default)
{
    /// <summary>The size in bytes at which a piece is full.</summary>
    public const int Length = 4 << 10;

    public const int MaxParts = 1024;
}

/// <summary>The stored result of a command, with the idempotency key by which a retry is recognised.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct KeptResult([Max(StateCommand.MaxOnce)] string Once, StateResult Result);
