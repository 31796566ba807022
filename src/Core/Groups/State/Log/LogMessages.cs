using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// A member tells how far its log goes: the coordinator of the view, which names the leader by it, and then the leader.
/// </summary>
/// <param name="Applied">The last point that it knows to be agreed on.</param>
/// <param name="IsBehind">See <see cref="BehindRecord"/>.</param>
/// <param name="ForgotBefore">See <see cref="BehindRecord"/>.</param>
[Wire(10, 0), Since(2), ReleasedAt(2)]
public sealed partial record LogReport(
    ViewId View, LogPoint Last, LogPoint Applied, bool IsBehind, [Since(3)] ulong ForgotBefore = 0) : Message
{
    public override Channel Channel => Channel.Repeated;

    internal override bool IsPlausible => Applied.Position <= Last.Position && Last.Position < LogPoint.Limit;
}

/// <summary>The coordinator of the view has named the member that leads the log.</summary>
[Wire(10, 1), Since(2)]
public sealed partial record LogLed(ViewId View, NodeId Leader) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The leader gives a member the entries that it lacks.</summary>
/// <param name="Previous">The point after which they come: the member has it.</param>
/// <param name="Agreed">Up to that position nothing will change any more.</param>
/// <param name="Round">To be repeated: the leader asks whether it still leads.</param>
[Wire(10, 2), Since(2)]
public sealed partial record EntriesGiven(
    ViewId View,
    LogPoint Previous,
    [Max(EntriesGiven.MaxEntries)] IReadOnlyList<LogEntry> Entries,
    ulong Agreed,
    ulong Round) : Message
{
    public const int MaxEntries = 256;

    /// <summary>A message that has reached so many bytes is full.</summary>
    public const int Length = 12 << 10;

    /// <summary>The same for a member that answers slowly.</summary>
    public const int LeastLength = 512;

    public override Channel Channel => Channel.Reliable;

    /// <summary>
    /// The leader syncs beside its followers (Raft thesis 10.2.1). This message makes no claim about its disk: it
    /// counts for a commit only by an <see cref="EntriesKept"/> to itself, which waits.
    /// </summary>
    internal override bool Overtakes => true;

    /// <summary>The entries follow each other, and none is of a later view.</summary>
    internal override bool IsPlausible
    {
        get
        {
            var last = Previous;
            if (last.Position >= LogPoint.Limit) return false;
            foreach (var entry in Entries)
            {
                if (entry.At.Position != last.Position + 1 || entry.At.Term < last.Term) return false;
                if (entry.Caller is { Life: 0 } or { Number: 0 } || entry.Level > ProtocolLevel.Newest) return false;
                last = entry.At;
            }

            return last.Term <= View.Packed;
        }
    }
}

/// <summary>A member holds everything up to that position, on its disk.</summary>
[Wire(10, 3), Since(2)]
public sealed partial record EntriesKept(ViewId View, ulong Position, ulong Round) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The log is committed up to a point that the member has confirmed. It does not answer.</summary>
[Wire(10, 11), Since(FeatureLevel.CommitNotices)]
internal sealed partial record CommitAdvanced(ViewId View, LogPoint At) : Message
{
    public override Channel Channel => Channel.Reliable;

    /// <summary>A commit is durable whatever the leader has synced.</summary>
    internal override bool Overtakes => true;

    internal override bool IsPlausible => At.Term == View.Packed;
}

/// <summary>The leader no longer has the entries that a member lacks, but a snapshot of what they led to.</summary>
[Wire(10, 4), Since(2)]
public sealed partial record SnapshotOffered(ViewId View, SnapshotHead Head) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Head.At.Position is > 0 and < LogPoint.Limit
        && Head.At.Term <= View.Packed && Head.Bytes <= int.MaxValue / 2 && Head.Callers.All(each => each.Life > 0);
}

/// <summary>A member asks for the next piece of a snapshot.</summary>
[Wire(10, 5), Since(2)]
public sealed partial record PieceWanted(
    ViewId View, LogPoint At, [Max(SnapshotHead.MaxPieces)] int Index) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>One piece of a snapshot on its way to a member.</summary>
[Wire(10, 6), Since(2)]
public sealed partial record PieceGiven(
    ViewId View, LogPoint At, [Max(SnapshotHead.MaxPieces)] int Index, StatePiece Piece) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>A command of a client on its way to the leader.</summary>
/// <param name="Number">See <see cref="ProgramCall"/>.</param>
/// <param name="Previous">That of the command before it, without which it is not taken; zero for the first.</param>
[Wire(10, 7), Since(2)]
public sealed partial record CommandGiven(ViewId View, ulong Number, StateCommand Command, ulong Previous) : Message
{
    public override Channel Channel => Channel.Reliable;

    /// <summary>It makes no claim about this node's log. All commands overtake alike, so they stay in order.</summary>
    internal override bool Overtakes => true;

    internal override bool IsPlausible => Previous < Number;
}

/// <summary>A client wants to read the newest state: the leader is asked how far that is.</summary>
[Wire(10, 8), Since(2)]
public sealed partial record NewestWanted(ViewId View, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Number > 0;
}

/// <summary>What was agreed on before that question is in the state from that position on.</summary>
[Wire(10, 9), Since(2)]
public sealed partial record NewestIs(ViewId View, ulong Number, ulong Position) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Time to say again how far this log goes, if no leader has answered yet.</summary>
internal sealed record ReportDue(ViewId View, int Attempt) : Alarm;

/// <summary>Time for the leader to send the batch of a turn, or the commit notices that it has put off.</summary>
internal sealed record ReplicationDue(ViewId View, bool IsNotice) : Alarm;

/// <summary>A client has waited as long as it wants to.</summary>
internal sealed record PatienceOver(ulong Number) : Alarm;

/// <summary>More watches are to be told a state that has been replaced.</summary>
internal sealed record WatchesDue : Alarm;

/// <summary>The log has been long for <see cref="ReplicatedLog.SnapshotDelay"/>.</summary>
internal sealed record SnapshotDue : Alarm;

/// <summary>A node sends it to itself behind a <see cref="LocalRecord"/>, and so learns that this is durable.</summary>
[Wire(10, 10), Since(2)]
public sealed partial record LocalStateKept : Message
{
    public override Channel Channel => Channel.Reliable;
}
