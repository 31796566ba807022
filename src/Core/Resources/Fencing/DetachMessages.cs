using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// States whether an incarnation of a node is detached. If <c>IsDetached</c> is true, it has left its resources running
/// and its watchdog stopped. If false, it has adopted the resources that an earlier incarnation left. Of two facts, the
/// later incarnation's is newer. Within one incarnation, detaching is newer than adopting.
/// </summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct DetachFact(NodeId Node, ulong Incarnation, bool IsDetached)
{
    internal bool IsOlderThan(DetachFact other) =>
        Incarnation != other.Incarnation ? Incarnation < other.Incarnation : !IsDetached && other.IsDetached;
}

/// <summary>Stores the newest <see cref="DetachFact"/> about a node.</summary>
/// <param name="Instances">The resources that the node left running. Empty if the fact came from a third node.</param>
[Wire(5, 40), Since(FeatureLevel.Detaching)]
internal sealed partial record DetachRecord(
    DetachFact Fact, [Max(InstanceState.MaxCount)] IReadOnlyList<InstanceState> Instances) : Record
{
    public override ulong Key => Fact.Node.Index;
}

/// <summary>
/// Announces that the sender is about to detach: it ends its daemon, and leaves its resources in these states.
/// </summary>
[Wire(5, 10), Since(FeatureLevel.Detaching)]
internal sealed partial record DetachAnnounced(
    ViewId View, [Max(InstanceState.MaxCount)] IReadOnlyList<InstanceState> Instances) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Tells a detaching node that the sender has stored its <see cref="DetachAnnounced"/>.</summary>
[Wire(5, 11), Since(FeatureLevel.Detaching)]
internal sealed partial record DetachStored(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Raised on a detaching node once all members of the view have stored its announcement.</summary>
/// <param name="IsByMajority">
/// Whether every later quorum includes a member that has stored it. Only then may the watchdog be stopped.
/// </param>
internal sealed record DetachRecorded(ViewId View, bool IsByMajority) : Event;

/// <summary>Raised when this node is back after detaching, and can again be fenced like any other.</summary>
internal sealed record Reattached : Event;
