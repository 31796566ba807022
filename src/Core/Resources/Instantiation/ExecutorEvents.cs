using Ocf.Events;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// The last failure of a resource has grown old (<c>failure-timeout</c>); stale once it failed again.
/// </summary>
public sealed record FailureExpired(int Resource, long Failure) : Alarm;

/// <summary>Time to probe again what this node could not probe; stale once its state has changed.</summary>
public sealed record ProbeAgainDue(int Resource, long Generation) : Alarm;

/// <summary>Time to begin more probes, unless one has ended since so many had.</summary>
internal sealed record ProbesDue(long Ended) : Alarm;

/// <summary>A node that has just started has had its time to find a partition with quorum.</summary>
public sealed record AloneTooLong : Alarm;

/// <summary>The node has had its time to start again with another configuration, and is still here.</summary>
public sealed record NotStartedAgain : Alarm;

/// <summary>Time to try a failed stop again, if the node still stops things by itself.</summary>
public sealed record StopAgainDue(int Resource, long Generation) : Alarm;

/// <summary>Time for a fenced node to probe what keeps it from unfencing itself.</summary>
internal sealed record LeftoversDue : Alarm;

/// <summary>Which resources may come from another node at any moment (<see cref="ResourceState.Expected"/>).</summary>
[Wire(6, 32), Since(FeatureLevel.LiveMigration)]
public sealed partial record ExpectedRecord(
    [Max(NodeReport.MaxResources, WireBounds.Id)] IReadOnlyList<string> Resources) : Record
{
    /// <summary>Since then nodes know live migration.</summary>
    public const int Level = FeatureLevel.LiveMigration;
}

/// <summary>
/// Sent by the resource manager of this node: the node is to leave. From now on nothing is started here in this
/// incarnation. With <paramref name="StopNow"/> the executor also stops all resources, as no coordinator can move them
/// away.
/// </summary>
public sealed record NodeLeaving(bool StopNow) : LeaveBegun
{
    /// <summary>The executor probes what it takes for stopped, and raises <see cref="ResourcesLeftRunning"/>.</summary>
    internal bool ProbesFirst { get; init; }
}

/// <summary>Sent by the resource manager of this node: what operators want to be left alone here.</summary>
/// <param name="IsManaged">By group: whether this node may stop it on its own authority.</param>
/// <param name="IsUnderMaintenance">Nothing is even watched.</param>
public sealed record CareChanged(IReadOnlyList<bool> IsManaged, bool IsUnderMaintenance) : Event
{
    /// <summary>All nodes under maintenance. An operator may move their resources to this one by hand.</summary>
    internal NodeSet Maintenance { get; init; }
}

/// <summary>Sent by the executor: what counts against a resource on this node, and what that asks for until a cleanup.
/// </summary>
public sealed record FailuresChanged(
    string Resource, int FailCount, ResourceBan Ban, OnFail Demands, string Reason, FailedAction? Failed) : Event
{
    /// <summary>The time of the last failure, in seconds since 1970.</summary>
    internal long At { get; init; }
}

/// <summary>Sent to the executor: the same, as an earlier incarnation of this node's process has left it.</summary>
public sealed record FailuresRecalled(
    string Resource, int FailCount, ResourceBan Ban, OnFail Demands, string Reason, FailedAction? Failed) : Event
{
    /// <summary>The time of the last failure, in seconds since 1970.</summary>
    internal long At { get; init; }
}

/// <summary>Sent by the executor after <see cref="NodeLeaving"/>: nothing runs here any more.</summary>
public sealed record EverythingStopped : Event;

/// <summary>
/// Told where a watchdog takes the place of a power switch: whether this node may begin to run resources.
/// </summary>
public sealed record LeaseChanged(bool IsHeld) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    internal override Announcement Announce(ComponentContext node) =>
        Announcement.OfPart(node, "lease", "", IsHeld ? "held" : "none");
}

/// <summary>Sent by the executor after <see cref="NodeNewsWanted"/>: a resource here has another state.</summary>
public sealed record StateEntered(string Resource, ResourceState State) : TopicNews
{
    internal override string TopicName => Topics.Nodes;

    internal override Announcement Announce(ComponentContext node) => Announcement.OfPart(
        node, "resource", Resource, State == ResourceState.StopFailed ? "stop-failed" : $"{State}");
}

/// <summary>The same for an observer of the host that has asked for it.</summary>
internal sealed record InstanceChanged(string Resource, ResourceState State, int FailCount, string Reason) : Event;

/// <summary>
/// Needs no handler: its receiver inherits the cause, so no cluster file is replaced before these writes are durable.
/// </summary>
internal sealed record DefinitionsStored : Event;

/// <summary>This node begins to leave, because another's leave ends the quorum that feeds its watchdog.</summary>
internal sealed record LeavingWithQuorum : Event;

/// <summary>Sent by fencing: the members have had this node's watchdog end the incarnation before this one.</summary>
internal sealed record ReturnedFromReset : Event;

/// <summary>Sent by fencing: whether this node may get resources.</summary>
/// <param name="Obstacle">Why not. Empty while the admission is about to come, and plans wait for it.</param>
internal sealed record AdmissionChanged(bool IsAdmitted, string Obstacle) : Event
{
    public static AdmissionChanged Admitted { get; } = new(true, "");
}
