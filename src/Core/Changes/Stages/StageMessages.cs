using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// Sent by a member to tell a node which stage of its life cycle it is in: learner, voter or removed. The member reads
/// the stage from that node's <c>StageEntry</c> in the replicated state. To find the newer of two reports, compare
/// <c>Revision</c> first, and then <c>Position</c>.
/// </summary>
/// <param name="Name">The name of the node that the report is about.</param>
/// <param name="Cluster">The sender's cluster id; zero if it knows none.</param>
/// <param name="Revision">The revision that the sender runs.</param>
/// <param name="Position">The log position of the stage entry; zero for a voter.</param>
/// <param name="IsHeard">To a learner: the sender has received its <c>LearnerReport</c> for this position.</param>
/// <param name="RemovedBy">The revision that has removed the receiver; zero if that is not known.</param>
/// <param name="Generation">The sender's generation. Revisions of different generations cannot be compared.</param>
[Wire(40, 40), Since(FeatureLevel.Stages)]
internal sealed partial record StageReport(
    NodeStage Stage,
    [Max(255)] string Name,
    [Fixed64] ulong Cluster,
    ulong Revision,
    ulong Position,
    bool IsHeard,
    [Since(FeatureLevel.Tombstones)] ulong RemovedBy = 0,
    [Since(FeatureLevel.Tombstones)] ulong Generation = 0) : Message
{
    internal override int PeerLevel => FeatureLevel.Stages;
}

/// <summary>
/// A learner's answer to a <c>StageReport</c>. It lists the members with which the learner has exchanged messages in
/// both directions. <c>Position</c> is copied from the report, so that an answer from an earlier attempt to add the
/// learner can be recognised.
/// </summary>
[Wire(40, 41), Since(FeatureLevel.Stages)]
internal sealed partial record LearnerReport(ulong Position, NodeSet Members) : Message
{
    internal override int PeerLevel => FeatureLevel.Stages;
}

/// <summary>Sent by a node that has stood down after its removal, to ask whether it is still removed.</summary>
/// <param name="IsStopping">The sender may still be running resources.</param>
[Wire(40, 42), Since(FeatureLevel.Stages)]
internal sealed partial record StageWanted([Since(FeatureLevel.Tombstones)] bool IsStopping = false) : Message;

/// <summary>
/// A message that a node sends to itself after writing its <see cref="StageRecord"/>. Its arrival shows that the record
/// is durable. A node that leaves in order to be removed also sends it to the members.
/// </summary>
[Wire(40, 43), Since(FeatureLevel.Stages)]
internal sealed partial record StageStored : Message;

/// <summary>
/// Tells other members whether a removed node may still be running resources (<c>IsActive</c>). The sender knows that
/// from the removed node's messages, and repeats this report as long as such messages arrive.
/// </summary>
[Wire(40, 45), Since(FeatureLevel.Tombstones)]
internal sealed partial record RemovedNodeActive(NodeId Node, bool IsActive) : Message;

/// <summary>
/// A node's answer to a <c>StageReport</c> which says that it is removed: a later revision has added it again.
/// </summary>
[Wire(40, 46), Since(FeatureLevel.Strangers)]
internal sealed partial record AddedAgain(ulong Revision) : Message;

/// <summary>Asks which number a new node is to get.</summary>
/// <param name="AtLeast">
/// The lowest number to use. Lower ones may have belonged to removed nodes of which the replicated state has no entry.
/// </param>
[Wire(40, 47), Since(FeatureLevel.Tombstones)]
internal sealed partial record GetNodeNumber([Max(NodeSet.Capacity)] int AtLeast) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;
}

/// <summary>The answer to a <c>GetNodeNumber</c>.</summary>
/// <param name="Refusal">Why no number can be assigned; else empty.</param>
[Wire(40, 48), Since(FeatureLevel.Tombstones)]
internal sealed partial record NodeNumberTold(NodeId Number, [Max(2000)] string Refusal) : ClientAnswer;

/// <summary>
/// An administrator confirms that the machine of a removed node has been wiped, which clears the node's "tombstone":
/// the entry that records its removal. A <see cref="ChangeDecided"/> answers the request.
/// </summary>
[Wire(40, 49), Since(FeatureLevel.Tombstones)]
internal sealed partial record ClearTombstone([Max(255)] string Node, bool IsDryRun = false) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => IsDryRun
        ? null
        : $"node remove --wiped {string.Concat(Node.Select(each => char.IsControl(each) ? ' ' : each))}";
}

/// <summary>Ends this incarnation, so that the node restarts in the stage that it has stored.</summary>
internal sealed record StageChanged(string Why) : LifeOver(Why);
