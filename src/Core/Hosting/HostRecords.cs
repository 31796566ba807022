using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// Records the node's current incarnation. It is written before anything is sent, so no incarnation number is used
/// twice.
/// </summary>
/// <param name="Incarnation">The number of the current incarnation.</param>
/// <param name="Self">The node that the store belongs to.</param>
/// <param name="Members">The names of all configured nodes, by node number; empty for an unused number.</param>
/// <param name="HadOtherNodes">The set of configured nodes has changed since this store was created.</param>
/// <param name="FirstLife">
/// The first incarnation on this store. For a store that was created below protocol level 2, which lacks this field, it
/// is the incarnation in which the store reached level 2.
/// </param>
[Wire(0, 32)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record BootRecord(
    ulong Incarnation, NodeId Self, [Max(NodeSet.Capacity, 255)] IReadOnlyList<string> Members,
    [Since(2)] bool HadOtherNodes = false, [Since(2)] ulong FirstLife = 0) : Record;

/// <summary>
/// The generation in which the node's next incarnation will run. Once a component has written this record, the host
/// runs no other component, so that nothing acts for the previous generation while the write is under way.
/// </summary>
[Wire(40, 33), Since(FeatureLevel.Generations)]
internal sealed partial record GenerationRecord(ClusterGeneration Generation) : Record, ILevelRecord
{
    // The protocol level that a program must support to start on a store with this record.
    int ILevelRecord.Level => Generation.Ancestors.Count > 0 ? FeatureLevel.Ancestry : FeatureLevel.Generations;
}

/// <summary>
/// The identity of the cluster that the store belongs to. The log holds it too, but that copy is not available at
/// startup.
/// </summary>
[Wire(10, 37), Since(FeatureLevel.Identity)]
internal sealed partial record IdentityRecord(ClusterIdentity Cluster) : Record;

/// <summary>
/// Records that this node stands down, because other nodes have run the cluster with a history that is unrelated to
/// this node's. <c>To</c> is the set of those nodes.
/// </summary>
/// <param name="Generation">
/// The node's generation when it wrote this record. In any other generation the record is ignored.
/// </param>
[Wire(40, 34), Since(FeatureLevel.Identity)]
internal sealed partial record YieldRecord(ulong Generation, NodeSet To) : Record;

/// <summary>
/// The node's own membership stage, such as learner or removed, from the newest <c>StageReport</c> message that it has
/// received. If the stage is "removed", the node stands down at each start.
/// </summary>
/// <param name="Generation">
/// The node's generation when it wrote this record. In any other generation the record is ignored.
/// </param>
/// <param name="Revision">
/// The revision that the message names. Zero if the node has recorded its own removal before that was committed.
/// </param>
/// <param name="Position">The position that the message names, which orders the messages of one revision.</param>
[Wire(40, 35), Since(FeatureLevel.Stages)]
internal sealed partial record StageRecord(NodeStage Stage, ulong Generation, ulong Revision, ulong Position)
    : Record, ILevelRecord
{
    int ILevelRecord.Level => FeatureLevel.Stages;
}
