using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>"Let us be the members of the next view." Sent by the lowest node of the partition that it sees.</summary>
/// <param name="Lives">By node index: the incarnation of each member and remote node that is meant, else zero.</param>
/// <param name="Level">The protocol level that is to be in force.</param>
/// <param name="Votes">A hash of the configured members and their votes, by which all count quorum.</param>
[Wire(3, 0)]
public sealed partial record Propose(
    ulong Epoch,
    NodeSet Members,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> Lives,
    [Max(int.MaxValue)] int Level = 1,
    [Since(FeatureLevel.VoteChanges)] ulong Votes = 0) : Message
{
    /// <summary>Since that protocol level votes can change within the incarnation of a node.</summary>
    public const int VotesLevel = FeatureLevel.VoteChanges;

    /// <summary>The incarnation of that member which is meant, or zero.</summary>
    public ulong LifeOf(NodeId node) => node.Index < Lives.Count ? Lives[node.Index] : 0;

    /// <summary>The members and the remote nodes that it names.</summary>
    internal NodeSet Named()
    {
        var named = Members;
        for (var i = 0; i < Lives.Count; i++)
            if (Lives[i] > 0)
                named += new NodeId((byte)i);
        return named;
    }

    internal override bool IsPlausible => Epoch < ViewId.EpochLimit && Members.Select(LifeOf).All(each => each > 0)
        && Lives.All(Incarnations.IsPlausible);
}

/// <summary>
/// "I will join that view and no older one": sent only after the promise is on disk. Carries what the proposer needs
/// to order the members by age, and the newest incarnation of each node with which this one agreed to be in a view.
/// </summary>
/// <param name="IsNew">The node may have forgotten what it promised before.</param>
/// <param name="Level">The protocol level that it has promised: the proposed one, or a newer.</param>
/// <param name="Before">The last view that the node promised to another proposer, as one number.</param>
/// <param name="Required">The nodes that a quorum with this node needs, while <c>two-node</c> changes.</param>
/// <param name="Electorates">Absent if it has never had a rule beyond the majority or <c>two-node</c>.</param>
/// <param name="Memory">Absent below protocol level 4.</param>
/// <param name="OnlyJoins">It has no vote yet, and has evidence that the cluster exists.</param>
/// <param name="LastPairView">
/// While a pair ends: a view of both nodes in which this one had all that either had committed alone; else zero.
/// </param>
/// <param name="PairEndedAfter">
/// This node has installed a view by other votes that had both nodes of a pair, and directly followed that view.
/// </param>
[Wire(3, 1), ReleasedAt(2, 3)]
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

/// <summary>"I have promised a newer epoch": the proposer tries again above it.</summary>
[Wire(3, 2)]
public sealed partial record Reject(ulong Epoch, ulong Promised) : Message
{
    internal override bool IsPlausible => Promised < ViewId.EpochLimit;
}

/// <summary>"Nothing comes of the proposal that you accepted": its members need not wait for the view.</summary>
[Wire(3, 5)]
public sealed partial record Withdraw(ulong Epoch) : Message;

/// <summary>
/// "I need another view after that one": a node lost contact for a moment, and with it messages. Only nodes at protocol
/// level 1 say so; later ones say it in their heartbeats (<see cref="ViewId.Spent"/>).
/// </summary>
[Wire(3, 4)]
public sealed partial record Renew(ulong View) : Message;

/// <summary>"All have accepted: this is the view."</summary>
[Wire(3, 3)]
public sealed partial record Install(View View) : Message
{
    internal override bool IsPlausible => View.IsPlausible;
}

/// <summary>
/// What a node may not forget: the newest epoch that it promised, whose, and for each node the newest incarnation with
/// which it agreed to be in a view.
/// </summary>
/// <param name="IsNew">It may have forgotten older promises still.</param>
/// <param name="HasMetCluster">It was in a view with a node that has a vote, so it never founds a cluster.</param>
[Wire(3, 32), ReleasedAt(3)]
public sealed partial record PromiseRecord(
    ulong Epoch,
    NodeId Founder,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> LastSeen,
    bool IsNew = false,
    [Since(FeatureLevel.NewDisks)] PromiseMemory? Memory = null,
    [Since(FeatureLevel.Identity)] bool HasMetCluster = false) : Record, IViewHistory;

/// <summary>
/// The newest protocol level that this node promised to speak; it never sinks. Programs that speak level 1 only do not
/// know this record, and therefore refuse a store of a newer level.
/// </summary>
[Wire(3, 33), Since(2)]
public sealed partial record LevelRecord([Max(int.MaxValue)] int Level) : Record, ILevelRecord;

/// <summary>The members have agreed, and this node is one of them.</summary>
public sealed record ViewInstalled(View View) : Event;

/// <summary>The view that is installed in this instant is judged by the members and votes of that file.</summary>
public sealed record VotesChanged(ClusterConfiguration Configuration) : Event;

/// <summary>Sent by quorum: that view has quorum, so its members together know what earlier views agreed on.</summary>
public sealed record PastIsKnown(ViewId View) : Event;

/// <summary>Sent by the layer above: the remote nodes that this node is to name when it proposes a view.</summary>
/// <param name="Outdated">A view that names other ones, or has lost messages to one; else none.</param>
/// <param name="Yielding">The members that are not to coordinate the next view, for lack of a remote node.</param>
public sealed record RemotesWanted(NodeSet Nodes, ViewId Outdated, NodeSet Yielding = default) : Event;

/// <summary>Sent by fencing: a device may fence these nodes at any moment, so no view is to take them in.</summary>
public sealed record NodesBarred(NodeSet Nodes) : Event;

/// <summary>
/// Sent by the world before it writes a configuration without these nodes: no view is to take them in any more. The
/// set takes the place of the last one.
/// </summary>
public sealed record NodesDismissed(NodeSet Nodes) : Event;

/// <summary>These barred nodes are heard again, and would have joined.</summary>
public sealed record NodesKeptOut(NodeSet Nodes) : Event;

/// <summary>A disk of this node has held up an agreement for longer than a heartbeat, and works again.</summary>
public sealed record AgreementHeldUp : Event;

/// <summary>A node has listened long enough to propose.</summary>
public sealed record ListenDue : Alarm
{
    public static ListenDue Instance { get; } = new();
}

/// <summary>Some time that a node gives itself or others may be over.</summary>
public sealed record LookDue : Alarm
{
    public static LookDue Instance { get; } = new();
}

/// <summary>Time to say again what was said about that epoch, and may have been lost.</summary>
public sealed record RepeatDue(ulong Epoch) : Alarm;

/// <summary>Incarnations by node index, as they stand in messages and records.</summary>
internal static class IncarnationList
{
    /// <summary>Takes the newer of both for each node.</summary>
    public static void Merge(ulong[] into, IReadOnlyList<ulong> from)
    {
        for (var i = 0; i < Math.Min(into.Length, from.Count); i++) into[i] = Math.Max(into[i], from[i]);
    }
}

/// <summary>The nodes that would join by a view which this node has accepted, and others may have installed.</summary>
/// <param name="Installed">The view of this node.</param>
internal sealed record JoinersPromised(NodeSet Nodes, ViewId Installed) : Event;

/// <summary>A node on an empty disk has stored the protocol level of its cluster before it joins a view.</summary>
internal sealed record LevelAdopted(int Level) : Event;
