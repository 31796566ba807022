using Ocf.Configuration;
using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Raised by the coordinator's resource manager with the complete set of nodes that must be fenced. A node that is no
/// longer in the set is not fenced, unless the request to its power switch has already been sent.
/// </summary>
public sealed record FenceWanted(NodeSet Targets, string Reason) : Event
{
    /// <summary>
    /// The delay before the first try. If the targets run more important resources than the members, this delay gives
    /// the targets a head start to fence the members first.
    /// </summary>
    internal TimeSpan Delay { get; init; }

    /// <summary>The targets from which some member still receives messages.</summary>
    internal NodeSet Heard { get; init; }
}

/// <summary>
/// Raised by the coordinator's resource manager when a leaving member has stopped all its resources. The node counts as
/// off from the next view that does not contain it.
/// </summary>
public sealed record NodeDeparted(NodeId Node) : Event;

/// <summary>
/// The state of fencing. <paramref name="KnownOff"/> holds the nodes outside the view that are confirmed off or left
/// cleanly, and were not seen since. Only their resources are safe to recover. The event is raised on every change, and
/// for every view even if nothing changed: the state of an older view may be out of date, so the resource manager
/// accepts only the state for its own view.
/// </summary>
/// <param name="View">The view for which this state holds.</param>
/// <param name="KnownOff">The nodes outside the view that are known off.</param>
/// <param name="Pending">The nodes that this node, as coordinator, is trying to fence.</param>
public sealed record FencingChanged(ViewId View, NodeSet KnownOff, NodeSet Pending) : Event
{
    /// <summary>The number of fencings within an hour that makes a node <see cref="Unsteady"/>.</summary>
    public const int UnsteadyAfter = FenceLoopDetector.UnsteadyThreshold;

    /// <summary>The nodes that were recently fenced so often that resources prefer other nodes.</summary>
    public NodeSet Unsteady { get; init; }

    /// <summary>The known-off nodes that were fenced, as opposed to having left cleanly.</summary>
    internal NodeSet Fenced { get; init; }

    /// <summary>The detached nodes whose daemon is known to have ended. Their resources may still run.</summary>
    internal NodeSet Ended { get; init; }

    /// <summary>
    /// The state of the nodes outside the view. It is computed from the public properties each time, because a plug-in
    /// may replace their values.
    /// </summary>
    internal Standings Standings => new(View, KnownOff, Fenced & KnownOff, Ended);

    /// <summary>The members that are, or may be, fenced from their storage.</summary>
    internal FencedMembers Members { get; init; }

    /// <summary>The nodes outside the view that have detached, and the resources that they left running.</summary>
    internal DetachedNodes Detached { get; init; } = DetachedNodes.None;
}

/// <summary>How an attempt to fence ended. Only <see cref="Confirmed"/> releases recovery.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum FenceOutcome
{
    /// <summary>The device cut the power, and a status query confirmed it.</summary>
    Confirmed,

    /// <summary>The node is not off.</summary>
    Failed,

    /// <summary>The state of the node is not known, so it does not count as off.</summary>
    Unknown,
}

/// <summary>Why a node counts as off.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum OffReason
{
    /// <summary>A device or an operator has confirmed that the node is fenced.</summary>
    Fenced,

    /// <summary>The node has stopped its resources and left cleanly.</summary>
    Left,
}

/// <summary>
/// States that an incarnation of a node and all earlier ones have ended, and that nothing they ran is still running.
/// The fact does not cover later incarnations: it is out of date once any member has agreed to a view with one of them.
/// </summary>
/// <param name="Life">The number of that incarnation; zero if the node was never seen.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct OffFact(NodeId Node, ulong Life, OffReason Reason);

/// <summary>One fencing attempt, as stored in the history.</summary>
/// <param name="Device">
/// The id of the <see cref="FencingLevel"/>, the set of devices that was used; "" if no device can fence the target.
/// </param>
/// <param name="Took">The time from the request to the reply, on the coordinator's clock.</param>
/// <param name="Why">Why the target was to be fenced; empty if the coordinator gave no reason.</param>
/// <param name="At">When the last device answered, in milliseconds since 1970; zero if none did.</param>
/// <param name="Id">
/// Distinguishes attempts with the same number, coordinator and target; zero at protocol level 1.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceEntry(
    NodeId Target,
    NodeId Coordinator,
    NodeId Executor,
    [Max(FenceEntry.MaxDevice)] string Device,
    [Max(int.MaxValue)] int Attempt,
    FenceOutcome Outcome,
    TimeSpan Took,
    [Max(FenceEntry.MaxText)] string Text,
    [Since(2), Max(FenceEntry.MaxText)] string Why = "",
    [Since(2)] long At = 0,
    [Since(2)] ulong Id = 0)
{
    /// <summary>The maximum length of a text in bytes; a longer text is truncated.</summary>
    public const int MaxText = 1000;

    /// <summary>The maximum length of a level's id in bytes.</summary>
    public const int MaxDevice = (WireBounds.Id + 1) * FencingLevel.MaxDevices;
}

/// <summary>Raised on the coordinator when the attempt begins.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceBegun(NodeId Target, NodeId Executor, string Device, int Attempt) : Event;

/// <summary>
/// Raised on the node that enters the attempt into the history. At protocol level 1, that is every member.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FenceEnded(FenceEntry Entry) : Event;

/// <summary>
/// Raised by <see cref="DeviceWatch"/> to report which members cannot rely on a fence device.
/// </summary>
/// <param name="Device">The device's index in the configuration.</param>
/// <param name="By">The members whose last check of the device failed; empty if there are none.</param>
/// <param name="Checker">The member whose check caused the change.</param>
public sealed record DeviceDoubted(int Device, NodeSet By, NodeId Checker) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    // Only the member that ran the check publishes the event on the topic, so that it appears once.
    internal override Announcement? ToAnnouncement(ComponentContext node) => Checker != node.Self
        ? null
        : Announcement.CreateForPart(
            node, "device", node.Configuration.Fencing[Device].Id, By.Contains(Checker) ? "fails" : "answers");
}

/// <summary>
/// Raised when a pending configuration change must wait until a peer is fenced, and the change itself has new settings
/// for the existing fence devices. Fencing then uses the new settings at once, without waiting for the change.
/// </summary>
/// <param name="Cluster">The running configuration with those settings; null when the change no longer waits.</param>
internal sealed record DevicesCorrected(ClusterConfiguration? Cluster) : Event;

/// <summary>A committed revision removes these lost nodes, so they may be fenced without quorum.</summary>
internal sealed record RemovedNodesLost(NodeSet Nodes) : Event;

/// <summary>
/// A local event that lists the nodes which have announced a restart. Their absence is no reason to fence them yet.
/// </summary>
public sealed record RestartsAwaited(NodeSet Nodes) : Event;
