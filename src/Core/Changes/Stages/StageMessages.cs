using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>
/// A member reports the receiver's stage: learner, voter or removed. The stage comes from the receiver's
/// <c>StageEntry</c> in the replicated state. Of two reports, the one with the higher revision is newer, and then the
/// one with the higher position.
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
/// A learner's answer to a <c>StageReport</c>: the members with which it has had a round trip. The position is copied
/// from the report, so that answers to an earlier invitation can be told apart.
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
/// Reports that the sender receives messages from a removed node that may be running resources. It is repeated while
/// that lasts.
/// </summary>
[Wire(40, 45), Since(FeatureLevel.Tombstones)]
internal sealed partial record RemovedNodeActive(NodeId Node, bool IsActive) : Message;

/// <summary>The answer to a report of a removal: a later revision has added the sender again.</summary>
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
/// An administrator confirms that a removed machine is wiped. It is answered by a <see cref="ChangeDecided"/>.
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
