using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

// The timers and events of the executor: the component that runs the resource agents on one node.

/// <summary>
/// The timer for the <c>failure-timeout</c> of a resource's last failure.
/// </summary>
/// <param name="Resource">The resource's <see cref="LocalResource.Number"/>, which survives a reconfiguration.</param>
/// <param name="Failure">
/// The version of the resource's failure state when the timer was set. A later failure makes the timer stale.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FailureExpired(int Resource, long Failure) : Alarm;

/// <summary>
/// The timer for retrying a probe that could not be run. <c>Generation</c> is the resource's count of state changes
/// when the timer was set. The timer is stale if that count has grown.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ProbeAgainDue(int Resource, long Generation) : Alarm;

/// <summary>
/// The timer that starts more probes if no probe has finished in the meantime. <c>Ended</c> is the number of finished
/// probes when the timer was set.
/// </summary>
internal sealed record ProbesDue(long Ended) : Alarm;

/// <summary>
/// The timer that fires when a newly started node has waited too long to find a partition with quorum.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AloneTooLong : Alarm;

/// <summary>
/// The timer that is set when the node announces that it will restart with another configuration. If the timer fires,
/// that restart has not happened.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NotStartedAgain : Alarm;

/// <summary>
/// The timer for retrying a failed stop, if the node is still stopping resources without a coordinator.
/// <c>Generation</c> detects a stale timer, as in <see cref="ProbeAgainDue"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StopAgainDue(int Resource, long Generation) : Alarm;

/// <summary>
/// The timer on which a fenced node probes its leftovers: resources that may still be active, and so keep the node from
/// unfencing itself.
/// </summary>
internal sealed record LeftoversDue : Alarm;

/// <summary>
/// Records the resources that may arrive by live migration at any moment (<see cref="ResourceState.Expected"/>).
/// </summary>
[Wire(6, 32), Since(FeatureLevel.LiveMigration)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ExpectedRecord(
    [Max(NodeReport.MaxResources, WireBounds.Id)] IReadOnlyList<string> Resources) : Record
{
    /// <summary>The protocol level that introduced live migration.</summary>
    public const int Level = FeatureLevel.LiveMigration;
}

/// <summary>
/// Sent by the resource manager of this node: the node is to leave. From now on nothing is started here in this
/// incarnation. With <paramref name="StopNow"/> the executor also stops all resources, as no coordinator can move them
/// away.
/// </summary>
public sealed record NodeLeaving(bool StopNow) : LeaveBegun
{
    /// <summary>
    /// The executor first probes resources that it believes stopped, and raises <see cref="ResourcesLeftRunning"/>.
    /// </summary>
    internal bool ProbesFirst { get; init; }
}

/// <summary>
/// Sent by this node's resource manager: which resources are unmanaged or under maintenance here.
/// </summary>
/// <param name="IsManaged">For each group, whether this node may stop it on its own authority.</param>
/// <param name="IsUnderMaintenance">This node is under maintenance, so not even monitors run.</param>
public sealed record CareChanged(IReadOnlyList<bool> IsManaged, bool IsUnderMaintenance) : Event
{
    /// <summary>All nodes under maintenance. An operator may move their resources to this one by hand.</summary>
    internal NodeSet Maintenance { get; init; }
}

/// <summary>
/// Sent by the executor: the failures of a resource on this node. <c>Demands</c> is the recovery that they require
/// until a cleanup, and <c>Failed</c> is the action that failed last, if any.
/// </summary>
public sealed record FailuresChanged(
    string Resource, int FailCount, ResourceBan Ban, OnFail Demands, string Reason, FailedAction? Failed) : Event
{
    /// <summary>The time of the last failure, in seconds since 1970.</summary>
    internal long At { get; init; }
}

/// <summary>
/// Sent to the executor: the failures of a resource as an earlier incarnation of this node recorded them.
/// </summary>
public sealed record FailuresRecalled(
    string Resource, int FailCount, ResourceBan Ban, OnFail Demands, string Reason, FailedAction? Failed) : Event
{
    /// <summary>The time of the last failure, in seconds since 1970.</summary>
    internal long At { get; init; }
}

/// <summary>Sent by the executor after <see cref="NodeLeaving"/>: nothing runs here any more.</summary>
public sealed record EverythingStopped : Event;

/// <summary>
/// Reports whether this node holds a lease, and so may start resources. Raised only where a watchdog takes the place of
/// a power switch.
/// </summary>
public sealed record LeaseChanged(bool IsHeld) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    internal override Announcement ToAnnouncement(ComponentContext node) =>
        Announcement.CreateForPart(node, "lease", name: "", IsHeld ? "held" : "none");
}

/// <summary>
/// Sent by the executor: a resource on this node has changed its state. It is raised only while the event topic about
/// nodes is open (see <see cref="NodeNewsWanted"/>).
/// </summary>
public sealed record StateEntered(string Resource, ResourceState State) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    internal override Announcement ToAnnouncement(ComponentContext node) => Announcement.CreateForPart(
        node, "resource", Resource, State == ResourceState.StopFailed ? "stop-failed" : $"{State}");
}

/// <summary>Reports a change of a resource on this node to the host, if an observer there has subscribed.</summary>
internal sealed record InstanceChanged(string Resource, ResourceState State, int FailCount, string Reason) : Event;

/// <summary>
/// Signals that the executor has begun to write the resource definitions to its store. The receiver needs no handler,
/// because the event only orders effects: the host delays the receiver's later effects until those writes are durable.
/// So the cluster file is not replaced before the definitions are on disk.
/// </summary>
internal sealed record DefinitionsStored : Event;

/// <summary>
/// This node begins to leave, because another node's departure will end the quorum. Without quorum, this node's
/// watchdog would reset it.
/// </summary>
internal sealed record LeavingWithQuorum : Event;

/// <summary>
/// Sent by fencing: the previous incarnation was reset by this node's watchdog at the members' request.
/// </summary>
internal sealed record ReturnedFromReset : Event;

/// <summary>Sent by fencing: whether this node is admitted, which means that it may get resources.</summary>
/// <param name="Obstacle">
/// Why the node is not admitted; empty if it is admitted. Empty with <c>IsAdmitted</c> false means that admission is
/// imminent, and the coordinator postpones planning until then.
/// </param>
internal sealed record AdmissionChanged(bool IsAdmitted, string Obstacle) : Event
{
    public static AdmissionChanged Admitted { get; } = new(IsAdmitted: true, Obstacle: "");
}
