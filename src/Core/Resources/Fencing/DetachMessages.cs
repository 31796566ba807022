using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// States that an incarnation of a node detaches, leaving its resources running and its watchdog stopped, or that it
/// has adopted such resources. Of two facts, the one of the later incarnation counts. Within one incarnation, detaching
/// comes after adopting.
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

/// <summary>Acknowledges a <see cref="DetachAnnounced"/>, which the sender has stored in the given view.</summary>
[Wire(5, 11), Since(FeatureLevel.Detaching)]
internal sealed partial record DetachStored(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Raised on a detaching node once all members of the view have stored its announcement.</summary>
/// <param name="IsByMajority">Every later quorum will know of the detach, so the watchdog may be stopped.</param>
internal sealed record DetachRecorded(ViewId View, bool IsByMajority) : Event;

/// <summary>Raised when this node is back after detaching, and can again be fenced like any other.</summary>
internal sealed record Reattached : Event;
