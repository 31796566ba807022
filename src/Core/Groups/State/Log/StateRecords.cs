using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One persisted log entry. This node counts towards the entry's commit only once it is durable.</summary>
[Wire(10, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LogRecord(LogEntry Entry) : Record
{
    public override ulong Key => Entry.At.Position;

    /// <summary>
    /// Whether outgoing messages may leave before this record is durable. They may only if the entry is a client's
    /// change (a command with a session), because nothing acts on such a change before its commit. Other entries take
    /// effect before their commit: an operator's command counts as soon as it is in a log, and the first entry of a
    /// view marks the log as complete.
    /// </summary>
    internal override bool MayBeOvertaken => Entry.Command.Session is not null;
}

/// <summary>
/// Identifies this node's newest complete snapshot. It is written after the snapshot's pieces, and before older pieces
/// are deleted.
/// </summary>
/// <param name="Generation">
/// The number of the snapshot, which its pieces carry too. It is unrelated to the cluster's generation.
/// </param>
[Wire(10, 33), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SnapshotRecord(ulong Generation, SnapshotHead Head) : Record;

/// <summary>One piece (chunk) of the snapshot whose number is <paramref name="Generation"/>.</summary>
[Wire(10, 34), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SnapshotPieceRecord(ulong Generation, ulong Index, StatePiece Piece) : Record
{
    /// <summary>How many low bits of the key hold the index. The bits above them hold the generation.</summary>
    public const int IndexBits = 16;

    public override ulong Key => Generation << IndexBits | Index;
}

/// <summary>
/// Records that this node may lack committed entries. Until it has caught up, its log does not count as evidence of
/// what was committed.
/// </summary>
/// <param name="ForgotBefore">
/// The term (view number) in which the node joined with an empty disk, or zero. The node has forgotten its entries from
/// before that term. A log that reaches that term contains all of them again.
/// </param>
[Wire(10, 35), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BehindRecord(bool IsBehind, [Since(FeatureLevel.ForgottenTerms)] ulong ForgotBefore = 0)
    : Record;

/// <summary>The persisted node-local entries (<see cref="LocalState"/>), and the results of the last changes.</summary>
[Wire(10, 36), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocalRecord(SnapshotHead Head, StatePiece Piece) : Record;

/// <summary>Announces whether this node may lack committed changes; see <see cref="BehindRecord"/>.</summary>
internal sealed record StateBehind(bool IsBehind) : Event;
