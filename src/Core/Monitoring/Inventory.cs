using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// The facts about a node that monitors need in addition to its status (paper 4.6). A list that exceeds its limit is
/// truncated.
/// </summary>
/// <param name="StartedAt">When this incarnation began, in milliseconds since 1970.</param>
/// <param name="Views">The last views of this incarnation, oldest first.</param>
/// <param name="Groups">Process groups, by name.</param>
/// <param name="Lockspaces">The lockspaces that clients of this node use, by name.</param>
/// <param name="InDoubt">The in-doubt transactions of the whole cluster, oldest first.</param>
/// <param name="Events">For each kind of change that a node reports: how many there were in this incarnation.</param>
/// <param name="Sync">A histogram of how long this node has waited for its journal to become durable.</param>
[Wire, Since(3)]
internal sealed partial record Inventory(
    ulong Incarnation,
    long StartedAt,
    [Max(Inventory.MaxViews)] IReadOnlyList<ViewSummary> Views,
    [Max(Inventory.MaxRows)] IReadOnlyList<GroupSummary> Groups,
    [Max(Inventory.MaxRows)] IReadOnlyList<LockspaceSummary> Lockspaces,
    [Max(Inventory.MaxRows)] IReadOnlyList<TransactionSummary> InDoubt,
    [Max(Inventory.MaxRows)] IReadOnlyList<ComponentSummary> Components,
    [Max(Inventory.MaxRows)] IReadOnlyList<DeviceCheck> DeviceChecks,
    [Max(Inventory.MaxRows)] IReadOnlyList<EventCount> Events,
    LatencySummary Sync,
    bool IsFencingEnabled,
    bool IsInMaintenance,
    [Max(Inventory.MaxClones)] IReadOnlyList<CloneTarget> Clones)
{
    public const int MaxViews = 32;
    public const int MaxRows = 256;
    public const int MaxClones = 1024;

    /// <summary>The most members that are listed for all groups together.</summary>
    public const int MaxMembers = 1024;
}

/// <summary>A view that the node has installed.</summary>
/// <param name="At">When the view was installed, in milliseconds since 1970.</param>
/// <param name="Members">Oldest first, so the first one coordinates; remote nodes come last.</param>
[Wire, Since(3)]
internal sealed partial record ViewSummary(
    ulong Id, long At, bool IsQuorate, [Max(NodeSet.Capacity, MemberTold.MaxName)] IReadOnlyList<string> Members);

/// <summary>A process group.</summary>
/// <param name="Size">The number of the group's members, even if the list of them is truncated.</param>
/// <param name="IsQuorate">Absent unless the group has a quorum rule and a member on this node.</param>
[Wire, Since(3)]
internal sealed partial record GroupSummary(
    [Max(MemberTold.MaxName)] string Name, int Size, bool? IsQuorate,
    [Max(Inventory.MaxMembers)] IReadOnlyList<GroupMemberSummary> Members);

/// <summary>A member of a process group.</summary>
/// <param name="Number">Identifies the member within its node.</param>
/// <param name="ProcessId">The id of the member's process; zero if it is unknown.</param>
[Wire, Since(3)]
internal sealed partial record GroupMemberSummary([Max(MemberTold.MaxName)] string Node, ulong Number, int ProcessId);

/// <summary>The counts of the locks that this node's clients have in one lockspace.</summary>
/// <param name="Name">The lockspace's name; empty for the default lockspace.</param>
/// <param name="Clients">How many clients have the lockspace open; zero for the default lockspace.</param>
/// <param name="Waiting">How many new requests and conversions are waiting.</param>
[Wire, Since(3)]
internal sealed partial record LockspaceSummary(
    [Max(MemberTold.MaxName)] string Name, int Clients, int Granted, int Waiting);

/// <summary>An in-doubt transaction, whose outcome a store still waits for.</summary>
/// <param name="IsPrepared">
/// True if the transaction waits for a superior coordinator. False if it is committed, but not yet in all stores.
/// </param>
/// <param name="AgeSeconds">The time since the transaction began; absent if its client gave no start time.</param>
[Wire, Since(3)]
internal sealed partial record TransactionSummary(
    [Max(MemberTold.MaxName)] string Name, bool IsPrepared, long? AgeSeconds);

/// <summary>A component that the node runs, as under <c>components</c> in the cluster file.</summary>
[Wire, Since(3)]
internal sealed partial record ComponentSummary(
    [Max(MemberTold.MaxName)] string Role, [Max(MemberTold.MaxName)] string Name, bool IsPlugin);

/// <summary>How many instances of an anonymous clone are configured to run, and to be promoted.</summary>
[Wire, Since(3)]
internal sealed partial record CloneTarget([Max(WireBounds.Id)] string Group, int Instances, int Promoted);

/// <summary>The last check of a fence device by any member.</summary>
[Wire, Since(3)]
internal sealed partial record DeviceCheck([Max(WireBounds.Id)] string Device, long AgeSeconds, bool HasPassed);

/// <summary>How many changes of one kind there were.</summary>
[Wire, Since(3)]
internal sealed partial record EventCount(ChangeKind Kind, long Count);

/// <summary>A histogram of durations.</summary>
[Wire, Since(3)]
internal sealed partial record LatencySummary(
    long Count, TimeSpan Sum, TimeSpan Last, [Max(Inventory.MaxRows)] IReadOnlyList<LatencyBucket> Buckets);

/// <summary>A cumulative histogram bucket: the number of durations up to a limit.</summary>
[Wire, Since(3)]
internal sealed partial record LatencyBucket(TimeSpan UpTo, long Count);

/// <summary>An action that a coordinator has ordered, and why.</summary>
/// <param name="At">When the action was ordered, in milliseconds since 1970, accurate to a second.</param>
/// <param name="Action">The name of the agent's action, such as <c>start</c> or <c>migrate_to</c>.</param>
[Wire, Since(3)]
internal sealed partial record ActionSummary(
    long At, [Max(WireBounds.Id)] string Resource, [Max(WireBounds.Id)] string Action,
    [Max(MemberTold.MaxName)] string Node, [Max(WireBounds.Text)] string Reason)
{
    /// <summary>Whether the action brings the resource, or its promoted role, to the node.</summary>
    public bool IsPlacement => Action is "start" or "promote" or "migrate_from";
}
