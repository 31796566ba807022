using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The coordinator's request that a member fence the target. It is valid only in the given view.</summary>
/// <param name="Life">The newest incarnation of the target that was known when the request was sent.</param>
/// <param name="Device">The id of the fencing level to use. A level is a list of devices that fence together.</param>
/// <param name="Why">
/// The reason for the fencing. If the coordinator is itself the target, the executing member needs the reason to write
/// the fencing history.
/// </param>
/// <param name="MayLeaveOff">
/// Whether the target may stay powered off, instead of being rebooted, if it is fenced again within the
/// <c>fence-loop-window</c>. False for an operator's command.
/// </param>
[Wire(5, 0), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceExecute(
    ViewId View,
    ulong Id,
    NodeId Target,
    ulong Life,
    [Max(FenceEntry.MaxDevice)] string Device,
    [Max(int.MaxValue)] int Attempt,
    [Since(2), Max(FenceEntry.MaxText)] string Why = "",
    [Since(FeatureLevel.RebootLimits)] bool MayLeaveOff = false) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The executing member's reply to a <c>FenceExecute</c>.</summary>
/// <param name="Life">If confirmed, the newest incarnation of the target that has certainly ended.</param>
/// <param name="At">When the last device answered, in milliseconds since 1970; zero if none did.</param>
[Wire(5, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceExecuted(
    ulong Id, FenceOutcome Outcome, ulong Life, [Max(FenceEntry.MaxText)] string Text, [Since(2)] long At = 0) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Lists the incarnations that the sender knows to have ended, and the nodes that have detached. It is sent to all
/// members of a new view, and after each change.
/// </summary>
[Wire(5, 2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OffNotice(
    ViewId View,
    [Max(NodeSet.Capacity)] IReadOnlyList<OffFact> Facts,
    [Since(FeatureLevel.Detaching), Max(NodeSet.Capacity)] IReadOnlyList<DetachFact> Detachments) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Asks the receiver to add a finished attempt to the history. A member sends this only to itself, and a remote node to
/// its coordinator. At protocol level 1, which has no replicated state, it goes to every member.
/// </summary>
[Wire(5, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceReport(FenceEntry Entry) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Stores the newest <see cref="OffFact"/> about a node. There is one record for each node.</summary>
/// <param name="Boot">The <see cref="Started.Boot"/> in which this node learned the fact.</param>
[Wire(5, 32), ReleasedAt(4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OffRecord(OffFact Fact, [Since(FeatureLevel.PairBoots), Max(255)] string Boot) : Record
{
    public override ulong Key => Fact.Node.Index;
}

/// <summary>Stores a fencing attempt that this node has yet to add to the replicated history.</summary>
[Wire(5, 33)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceHistoryRecord(ulong Sequence, FenceEntry Entry) : Record
{
    public override ulong Key => Sequence;
}
