using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

// The messages and timers of the replicated log, which follows Raft. A point in the log is a term and a position
// (Raft's index). The term is the id of a view, packed into one number.
//
// [Wire] gives a message's number in the protocol, and [Since] the first protocol level that has it. IsPlausible is
// false for a message that no correct node could send. A message normally leaves only after the writes that caused it
// are on disk, and MayOvertake lifts that rule.

/// <summary>
/// Reports the end of a member's log: first to the coordinator of the view, which chooses the leader from the reports,
/// and then to the leader.
/// </summary>
/// <param name="View">The view for which the member reports.</param>
/// <param name="Last">The point of the last entry in the member's log.</param>
/// <param name="Applied">The last point that the member knows to be committed.</param>
/// <param name="IsBehind">Whether the member may lack committed entries.</param>
/// <param name="ForgotBefore">
/// The term in which the member came back with an empty disk; zero if none is recorded.
/// </param>
[Wire(10, 0), Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LogReport(
    ViewId View, LogPoint Last, LogPoint Applied, bool IsBehind, [Since(3)] ulong ForgotBefore = 0) : Message
{
    public override Channel Channel => Channel.Repeated;

    internal override bool IsPlausible => Applied.Position <= Last.Position && Last.Position < LogPoint.PositionLimit;
}

/// <summary>Sent by the coordinator of the view to name the member that leads the log.</summary>
[Wire(10, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LogLed(ViewId View, NodeId Leader) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Carries the entries that a follower lacks from the leader, like Raft's AppendEntries.</summary>
/// <param name="Previous">The point just before the entries, which the follower already has.</param>
/// <param name="Agreed">The leader's commit index.</param>
/// <param name="Round">A number that the follower echoes, by which the leader confirms that it still leads.</param>
[Wire(10, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EntriesGiven(
    ViewId View,
    LogPoint Previous,
    [Max(EntriesGiven.MaxEntries)] IReadOnlyList<LogEntry> Entries,
    ulong Agreed,
    ulong Round) : Message
{
    public const int MaxEntries = 256;

    /// <summary>The size in bytes at which a message is full.</summary>
    public const int Length = 12 << 10;

    /// <summary>The size in bytes at which a message to a slow follower is full.</summary>
    public const int LeastLength = 512;

    public override Channel Channel => Channel.Reliable;

    /// <summary>
    /// The message need not wait for the leader's disk, because the leader syncs in parallel with its followers (Raft
    /// thesis 10.2.1). The leader counts towards a commit only through an <see cref="EntriesKept"/> to itself, which
    /// does wait.
    /// </summary>
    internal override bool MayOvertake => true;

    /// <summary>Checks that the entries are consecutive and that none belongs to a later view.</summary>
    internal override bool IsPlausible
    {
        get
        {
            var last = Previous;
            if (last.Position >= LogPoint.PositionLimit) return false;
            foreach (var entry in Entries)
            {
                if (entry.At.Position != last.Position + 1 || entry.At.Term < last.Term) return false;
                // A client's request has an incarnation (Life) and a number, and both start at 1.
                if (entry.Caller is { Life: 0 } or { Number: 0 }) return false;
                if (entry.Level > ProtocolLevel.Newest) return false;
                last = entry.At;
            }

            return last.Term <= View.Packed;
        }
    }
}

/// <summary>Acknowledges that a member has persisted all entries up to a position.</summary>
/// <param name="Round">Echoes <see cref="EntriesGiven.Round"/>; zero when a snapshot is acknowledged.</param>
[Wire(10, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record EntriesKept(ViewId View, ulong Position, ulong Round) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Notifies a follower that the log is committed up to a point that it has acknowledged. There is no reply.
/// </summary>
[Wire(10, 11), Since(FeatureLevel.CommitNotices)]
internal sealed partial record CommitAdvanced(ViewId View, LogPoint At) : Message
{
    public override Channel Channel => Channel.Reliable;

    /// <summary>The message need not wait for the leader's disk, because a commit is durable regardless.</summary>
    internal override bool MayOvertake => true;

    internal override bool IsPlausible => At.Term == View.Packed;
}

/// <summary>Offers a snapshot to a follower, because the leader no longer has the entries that it lacks.</summary>
[Wire(10, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SnapshotOffered(ViewId View, SnapshotHead Head) : Message
{
    public override Channel Channel => Channel.Reliable;

    // Head.Callers has each node's last request, whose incarnation (Life) is never zero.
    internal override bool IsPlausible => Head.At.Position is > 0 and < LogPoint.PositionLimit
        && Head.At.Term <= View.Packed && Head.Bytes <= int.MaxValue / 2 && Head.Callers.All(each => each.Life > 0);
}

/// <summary>A follower's request for the next chunk (piece) of the snapshot taken at the given point.</summary>
[Wire(10, 5), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PieceWanted(
    ViewId View, LogPoint At, [Max(SnapshotHead.MaxPieces)] int Index) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The leader's answer to <see cref="PieceWanted"/>, which carries one chunk of the snapshot.</summary>
[Wire(10, 6), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PieceGiven(
    ViewId View, LogPoint At, [Max(SnapshotHead.MaxPieces)] int Index, StatePiece Piece) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Forwards a client's command to the leader.</summary>
/// <param name="Number">The sender's number for the request; see <see cref="ProgramCall"/>.</param>
/// <param name="Previous">
/// The number of the preceding command, which the leader must have accepted first; zero for the first command.
/// </param>
[Wire(10, 7), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CommandGiven(ViewId View, ulong Number, StateCommand Command, ulong Previous) : Message
{
    public override Channel Channel => Channel.Reliable;

    /// <summary>
    /// The message need not wait for the disk, because it claims nothing about this node's log. No forwarded command
    /// waits, so none can overtake another.
    /// </summary>
    internal override bool MayOvertake => true;

    internal override bool IsPlausible => Previous < Number;
}

/// <summary>Asks the leader for the position that a linearizable read must wait for (Raft's read index).</summary>
[Wire(10, 8), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NewestWanted(ViewId View, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Number > 0;
}

/// <summary>
/// Answers <c>NewestWanted</c>: the state at this position includes everything committed before the request.
/// </summary>
[Wire(10, 9), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NewestIs(ViewId View, ulong Number, ulong Position) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timer for repeating the log report while no leader is known.</summary>
internal sealed record ReportDue(ViewId View, int Attempt) : Alarm;

/// <summary>The leader's timer for sending the current batch of entries, or its deferred commit notices.</summary>
internal sealed record ReplicationDue(ViewId View, bool IsNotice) : Alarm;

/// <summary>The timer that fires when a client's request times out.</summary>
internal sealed record PatienceOver(ulong Number) : Alarm;

/// <summary>
/// The timer for notifying the next batch of clients that watch keys, after a snapshot has replaced the state.
/// </summary>
internal sealed record WatchesDue : Alarm;

/// <summary>
/// The timer for taking a snapshot, <see cref="ReplicatedLog.SnapshotDelay"/> after the log became long.
/// </summary>
internal sealed record SnapshotDue : Alarm;

/// <summary>
/// A message that a node sends to itself after writing a <see cref="LocalRecord"/>. Its arrival shows that the record
/// is durable.
/// </summary>
[Wire(10, 10), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LocalStateKept : Message
{
    public override Channel Channel => Channel.Reliable;
}
