using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>One entry of the log. It is durable before this node counts as one that has it.</summary>
[Wire(10, 32), Since(2)]
public sealed partial record LogRecord(LogEntry Entry) : Record
{
    public override ulong Key => Entry.At.Position;

    /// <summary>
    /// Only the change of a client, which nothing acts on before its commit. A decision is obeyed as soon as it is in
    /// a log, and the first entry of a view marks the log as whole.
    /// </summary>
    internal override bool MayBeOvertaken => Entry.Command.Session is not null;
}

/// <summary>The newest complete snapshot of this node: written after its pieces, and before older ones go.</summary>
/// <param name="Generation">Tells its pieces from those of another one.</param>
[Wire(10, 33), Since(2)]
public sealed partial record SnapshotRecord(ulong Generation, SnapshotHead Head) : Record;

/// <summary>One piece of a snapshot.</summary>
[Wire(10, 34), Since(2)]
public sealed partial record SnapshotPieceRecord(ulong Generation, ulong Index, StatePiece Piece) : Record
{
    public const int IndexBits = 16;

    public override ulong Key => Generation << IndexBits | Index;
}

/// <summary>
/// This node may lack something that was agreed on, and so has no say in what was. It has until it has caught up.
/// </summary>
/// <param name="ForgotBefore">
/// The term in which it joined on an empty disk, or zero. A log that reaches that term has all that it has forgotten.
/// </param>
[Wire(10, 35), Since(2), ReleasedAt(2)]
public sealed partial record BehindRecord(bool IsBehind, [Since(FeatureLevel.ForgottenTerms)] ulong ForgotBefore = 0)
    : Record;

/// <summary>All entries that this node keeps for itself, and the results of the last changes.</summary>
[Wire(10, 36), Since(2)]
public sealed partial record LocalRecord(SnapshotHead Head, StatePiece Piece) : Record;

/// <summary>Whether this node knows that it may lack committed changes; see <see cref="BehindRecord"/>.</summary>
internal sealed record StateBehind(bool IsBehind) : Event;
