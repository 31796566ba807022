using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>A notification of OCF-MIB.</summary>
/// <param name="Number">The sub-identifier below <c>ocfNotifications</c>; it never changes.</param>
/// <param name="Kind">The change that it reports; null if it is about the subagent.</param>
/// <param name="States">The states of that change which it reports; null for all.</param>
internal sealed record NotificationType(
    uint Number, string Name, ChangeKind? Kind, string Description, string[]? States = null)
{
    public static NotificationType Started { get; } = new(
        Number: 1, "ocfMonitorStarted", Kind: null, "The monitor has started.");

    public static NotificationType Stopped { get; } = new(
        Number: 2, "ocfMonitorStopped", Kind: null, "The monitor is stopping.");

    public static NotificationType Dropped { get; } = new(Number: 3, "ocfNotificationsDropped", Kind: null,
        "The queue has overflowed, so read the tables again. Count: the notifications that were dropped.");

    public static IReadOnlyList<NotificationType> All { get; } =
    [
        Started, Stopped, Dropped,
        new(Number: 4, "ocfChangesMissed", ChangeKind.Gap,
            "The monitor has missed changes, so read the tables again. Count: how many, or zero if unknown."),
        new(Number: 5, "ocfNodeUnresponsive", ChangeKind.NodeUnresponsive,
            "The local node has ended or is frozen. A plug-in that fails ends its node."),
        new(Number: 6, "ocfNodeResponsive", ChangeKind.NodeResponsive, "The local node answers again."),
        new(Number: 7, "ocfDaemonStarted", ChangeKind.DaemonStarted, "The local node has started."),
        new(
            Number: 8,
            "ocfDaemonStopped",
            ChangeKind.DaemonStopped,
            "The local node is stopping. State: left or detached."),
        new(
            Number: 9,
            "ocfViewInstalled",
            ChangeKind.ViewInstalled,
            "A new view. Node: its coordinator. Count: its members."),
        new(Number: 10, "ocfNodeJoined", ChangeKind.NodeJoined, "A node has joined the view."),
        new(
            Number: 11,
            "ocfNodeLeft",
            ChangeKind.NodeLeft,
            "A node has left the view. State: left if announced, else lost."),
        new(Number: 12, "ocfNodeSuspected", ChangeKind.NodeSuspected,
            "A node has been silent for half a token. Count: the silence in milliseconds."),
        new(Number: 13, "ocfLinkUp", ChangeKind.LinkChanged, "The link to a node works. Subject: the network.", ["up"]),
        new(Number: 14, "ocfLinkDown", ChangeKind.LinkChanged,
            "The link to a node is impaired. Subject: the network. State: lossy or down."),
        new(Number: 15, "ocfQuorumGained", ChangeKind.QuorumGained, "Quorum is gained. Subject: the zone, if any."),
        new(Number: 16, "ocfQuorumLost", ChangeKind.QuorumLost, "Quorum is lost. Subject: the zone, if any."),
        new(Number: 17, "ocfResourceChanged", ChangeKind.ResourceChanged,
            "A resource on the local node has a new state, such as started, failed or stop-failed. "
            + "Subject: the resource. Count: its fail count."),
        new(Number: 18, "ocfOperationFailed", ChangeKind.OperationEnded,
            "An action of a resource agent has failed on the local node. Subject: the resource.", ["failed"]),
        new(Number: 19, "ocfFenceRequested", ChangeKind.FenceRequested,
            "The local node, as coordinator, has requested fencing. Node: the target. Subject: the device."),
        new(Number: 20, "ocfFenceConfirmed", ChangeKind.FenceConfirmed, "A node has been fenced. Subject: the device."),
        new(Number: 21, "ocfFenceFailed", ChangeKind.FenceFailed,
            "A node could not be fenced. Subject: the device. State: failed or unknown."),
        new(Number: 22, "ocfDeviceChanged", ChangeKind.DeviceChanged,
            "A node's check of a fence device has a new result. Subject: the device. State: ok or failed."),
        new(Number: 23, "ocfGroupChanged", ChangeKind.GroupChanged,
            "A process group has other members. Subject: the group. Count: its members."),
        new(Number: 24, "ocfTransactionAged", ChangeKind.TransactionAged,
            "A transaction is in doubt a minute after it began. Subject: its id. Count: its age in seconds."),
        new(Number: 25, "ocfConfigurationChanged", ChangeKind.ConfigurationChanged,
            "The local node has applied a configuration. Count: its revision."),
        new(Number: 26, "ocfHealthChanged", ChangeKind.HealthChanged,
            "ocfHealth has changed. State: ok, unknown, warning or critical. Count: the findings."),
        new(Number: 27, "ocfForecastChanged", ChangeKind.ForecastChanged,
            "The next failure would have another outcome. State: survives, outage or unknown. "
            + "Count: the nodes that must not fail."),
    ];

    public uint[] Oid => [.. MibTable.Root, 0, Number];

    /// <summary>
    /// Whether this type is dropped first from a full queue. One failure can cause thousands of these, which must not
    /// displace the report of the failure itself.
    /// </summary>
    public bool IsBulk => Kind is ChangeKind.ResourceChanged or ChangeKind.OperationEnded or ChangeKind.GroupChanged
        or ChangeKind.TransactionAged or ChangeKind.LinkChanged or ChangeKind.NodeSuspected;

    /// <summary>
    /// Returns the notification type for a change. Returns null for attributes, which are private, and for the actions
    /// that lead to a resource's state.
    /// </summary>
    public static NotificationType? ForChange(Change change) =>
        // The first match wins, so a type for certain states must precede the general one in the list.
        All.FirstOrDefault(
            type => type.Kind == change.Kind && (type.States is null || type.States.Contains(change.State)));
}
