using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

// The messages, records and events of the membership protocol. A view is formed as follows:
// 1. One node, the "founder" of the view, sends Propose with a new epoch.
// 2. Each proposed member writes a PromiseRecord and answers Accept, or answers Reject if it has promised that epoch or
//    a newer one.
// 3. When all members have accepted, the founder sends Install, and each member raises ViewInstalled.

/// <summary>Proposes the members of the next view. Sent by the node that leads the partition.</summary>
/// <param name="Lives">
/// The proposed incarnations ("lives") of the members and remote nodes, by node index. Zero for other nodes.
/// </param>
/// <param name="Level">The protocol level that is to be in force.</param>
/// <param name="Votes">A hash of the configured members and their votes, by which all count quorum.</param>
[Wire(3, 0)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Propose(
    ulong Epoch,
    NodeSet Members,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> Lives,
    [Max(int.MaxValue)] int Level = 1,
    [Since(FeatureLevel.VoteChanges)] ulong Votes = 0) : Message
{
    /// <summary>The first protocol level at which votes can change without a restart of the node.</summary>
    public const int VotesLevel = FeatureLevel.VoteChanges;

    /// <summary>Returns the proposed incarnation of a member, or zero.</summary>
    public ulong LifeOf(NodeId node) => node.Index < Lives.Count ? Lives[node.Index] : 0;

    /// <summary>Returns the members and the remote nodes in this proposal.</summary>
    internal NodeSet GetNodesWithRemotes()
    {
        var nodes = Members;
        for (var i = 0; i < Lives.Count; i++)
            if (Lives[i] > 0)
                nodes += new NodeId((byte)i);
        return nodes;
    }

    internal override bool IsPlausible =>
        Epoch < ViewId.EpochLimit && Members.Select(LifeOf).All(incarnation => incarnation > 0)
        && Lives.All(Incarnations.IsPlausible);
}

/// <summary>
/// Accepts a proposal, and promises to join no older view. Sent only after the promise is on disk. It carries what the
/// proposer needs to order the members by age, and the newest incarnation of each node with which the sender has agreed
/// to be in a view.
/// </summary>
/// <param name="LastSeen">By node index: the newest incarnation with which the sender agreed to be in a view.</param>
/// <param name="IsNew">True if the sender's store was empty or rolled back, so it may have forgotten promises.</param>
/// <param name="Born">The epoch in which the sender joined its current view; zero without a view.</param>
/// <param name="View">The sender's current view, as <see cref="ViewId.Packed"/>.</param>
/// <param name="Level">The protocol level that the sender has promised: the proposed one, or a newer one.</param>
/// <param name="Before">The packed id of the last view that the sender promised to another proposer.</param>
/// <param name="Required">
/// While the option <c>two-node</c> is being turned on or off: the nodes without which the sender's views lack quorum.
/// </param>
/// <param name="Electorates">
/// The sender's electorates. Null if it has never had a quorum rule other than the majority or <c>two-node</c>.
/// </param>
/// <param name="Memory">The evidence for detecting rolled-back disks. Absent below protocol level 4.</param>
/// <param name="OnlyJoins">True if the sender has no vote yet, and has evidence that the cluster exists.</param>
/// <param name="LastPairView">
/// Zero unless <c>two-node</c> is being turned off (see <see cref="PairTransition"/>). Under that option, either node
/// may have committed changes alone. This is the packed id of the last view of both nodes in which the sender's log had
/// all such changes.
/// </param>
/// <param name="PairEndedAfter">
/// The packed id of the sender's last view under <c>two-node</c>. It is zero unless the sender's very next view had
/// both nodes and the new votes. If a member's <paramref name="LastPairView"/> equals this id, that member has missed
/// no change, and no longer needs its <paramref name="Required"/> nodes for quorum.
/// </param>
[Wire(3, 1), ReleasedAt(2, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Accept(
    ulong Epoch,
    ulong Incarnation,
    ulong Born,
    ulong View,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> LastSeen,
    bool IsNew = false,
    [Max(int.MaxValue)] int Level = 1,
    [Since(2)] ulong Before = 0,
    [Since(FeatureLevel.PairTransitions)] NodeSet Required = default,
    [Since(FeatureLevel.Electorates)] ElectorateReport? Electorates = null,
    [Since(FeatureLevel.NewDisks)] PromiseMemory? Memory = null,
    [Since(FeatureLevel.Identity)] bool OnlyJoins = false,
    [Since(FeatureLevel.PairProofs)] ulong LastPairView = 0,
    [Since(FeatureLevel.PairProofs)] ulong PairEndedAfter = 0) : Message
{
    internal override bool IsPlausible => Born <= Epoch && LastSeen.All(Incarnations.IsPlausible);
}

/// <summary>
/// Rejects a proposal because the sender has already promised that epoch or a newer one. The proposer retries with a
/// higher epoch.
/// </summary>
[Wire(3, 2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Reject(ulong Epoch, ulong Promised) : Message
{
    internal override bool IsPlausible => Promised < ViewId.EpochLimit;
}

/// <summary>Withdraws a proposal, so that the members that accepted it stop waiting for the view.</summary>
[Wire(3, 5)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Withdraw(ulong Epoch) : Message;

/// <summary>
/// Requests a new view after the given one, because the sender briefly lost contact and so lost messages. Sent only at
/// protocol level 1; later levels report this in their heartbeats (<see cref="ViewId.Spent"/>).
/// </summary>
[Wire(3, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Renew(ulong View) : Message;

/// <summary>Announces the new view, once all its members have accepted.</summary>
[Wire(3, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Install(View View) : Message
{
    internal override bool IsPlausible => View.IsPlausible;
}

/// <summary>
/// A node's persisted promise: the newest epoch that it promised, the founder of that epoch, and for each node the
/// newest incarnation with which it agreed to be in a view.
/// </summary>
/// <param name="IsNew">True while the node may still have forgotten older promises.</param>
/// <param name="HasMetCluster">
/// True if the node has been in a view with a node that has a vote, so that it never founds a cluster.
/// </param>
[Wire(3, 32), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PromiseRecord(
    ulong Epoch,
    NodeId Founder,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> LastSeen,
    bool IsNew = false,
    [Since(FeatureLevel.NewDisks)] PromiseMemory? Memory = null,
    [Since(FeatureLevel.Identity)] bool HasMetCluster = false) : Record, IViewHistory;

/// <summary>
/// The newest protocol level that this node has promised to speak. It never decreases. Releases that speak only level 1
/// do not know this record, and therefore refuse a store of a newer level.
/// </summary>
[Wire(3, 33), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LevelRecord([Max(int.MaxValue)] int Level) : Record, ILevelRecord;

/// <summary>The members have agreed on a new view, and this node is one of them.</summary>
public sealed record ViewInstalled(View View) : Event;

/// <summary>
/// The view that is being installed now counts quorum by the members and votes of this configuration.
/// </summary>
public sealed record VotesChanged(ClusterConfiguration Configuration) : Event;

/// <summary>
/// Raised by the quorum component when a view that has members with empty stores gains quorum. The members then
/// together know everything that earlier views agreed on.
/// </summary>
public sealed record PastIsKnown(ViewId View) : Event;

/// <summary>Raised by the layer above: the remote nodes that this node must include when it proposes a view.</summary>
/// <param name="Outdated">
/// The view that must be replaced, because it has different remote nodes or has lost messages to one; otherwise
/// <see cref="ViewId.None"/>.
/// </param>
/// <param name="Yielding">
/// The members that must not coordinate the next view, because they do not reach some remote node.
/// </param>
public sealed record RemotesWanted(NodeSet Nodes, ViewId Outdated, NodeSet Yielding = default) : Event;

/// <summary>Raised by fencing: a device may fence these nodes at any moment, so no view may admit them.</summary>
public sealed record NodesBarred(NodeSet Nodes) : Event;

/// <summary>
/// Sent by the host before it writes a configuration without these nodes: no view may admit them any more. The set
/// replaces the previous one.
/// </summary>
public sealed record NodesDismissed(NodeSet Nodes) : Event;

/// <summary>Lists the nodes that would have joined the view, but are kept out by <see cref="NodesBarred"/>.</summary>
public sealed record NodesKeptOut(NodeSet Nodes) : Event;

/// <summary>
/// Reports that this node's disk has delayed the agreement on a view for longer than a heartbeat, and now works again.
/// </summary>
public sealed record AgreementHeldUp : Event;

/// <summary>The timer that ends a starting node's wait for other nodes, after which it may propose a view.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ListenDue : Alarm
{
    public static ListenDue Instance { get; } = new();
}

/// <summary>A timer that makes membership check its timeouts.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LookDue : Alarm
{
    public static LookDue Instance { get; } = new();
}

/// <summary>The timer for retransmitting the messages about an epoch, which may have been lost.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RepeatDue(ulong Epoch) : Alarm;

/// <summary>Helpers for lists of incarnations indexed by node, as stored in messages and records.</summary>
internal static class IncarnationList
{
    /// <summary>Merges one list into another, keeping the higher incarnation of each node.</summary>
    public static void Merge(ulong[] target, IReadOnlyList<ulong> source)
    {
        for (var i = 0; i < Math.Min(target.Length, source.Count); i++) target[i] = Math.Max(target[i], source[i]);
    }
}

/// <summary>
/// Lists the nodes that would join in a view that this node has accepted, and that others may already have installed.
/// </summary>
/// <param name="Installed">The view that this node still has installed.</param>
internal sealed record JoinersPromised(NodeSet Nodes, ViewId Installed) : Event;

/// <summary>A node on an empty disk has stored the protocol level of its cluster before it joins a view.</summary>
internal sealed record LevelAdopted(int Level) : Event;
