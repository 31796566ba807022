using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// One event that a node has observed, such as a new view or a resource's new state (paper 4.6). Nodes record changes
/// in memory and stream them to monitors. The <see cref="ChangeKind"/> says which fields are set.
/// </summary>
/// <param name="Node">The node that the change is about; the observing node if it is about no other.</param>
/// <param name="Subject">The resource, network, zone, device, group, transaction or attribute.</param>
/// <param name="State">The new state, in one lower-case word.</param>
/// <param name="Text">A self-contained, human-readable description in one line.</param>
/// <param name="At">The time in milliseconds since 1970, on the clock of the observing node.</param>
/// <param name="Incarnation">The incarnation of the observing node.</param>
/// <param name="NodeSequence">
/// The change's number, which grows within the incarnation; zero if the monitoring client has added the change itself.
/// </param>
/// <param name="View">The observing node's view after the change; zero without one.</param>
/// <param name="NodeNumber">The number of <paramref name="Node"/>; absent if that node has been removed.</param>
/// <param name="Count">A number whose meaning depends on the kind.</param>
/// <param name="Value">For an attribute, its new value; absent if it was removed. The value may be secret.</param>
[Wire, Since(3)]
internal sealed partial record Change(
    ChangeKind Kind,
    [Max(MemberTold.MaxName)] string Node,
    [Max(MemberTold.MaxName)] string Subject,
    [Max(WireBounds.Id)] string State,
    [Max(WireBounds.Text)] string Text,
    long At = 0,
    ulong Incarnation = 0,
    long NodeSequence = 0,
    ulong View = 0,
    bool IsQuorate = false,
    int? NodeNumber = null,
    long Count = 0,
    OperationResult? Operation = null,
    FenceLine? Fencing = null,
    [Max(WireBounds.Text)] string? Value = null);

/// <summary>The result of one action of a resource agent.</summary>
/// <param name="Interval">The interval of a recurring monitor; zero for any other action.</param>
/// <param name="ExitCode">The agent's exit code, which is meaningful only if the agent has exited.</param>
/// <param name="Duration">The time from the request to the result.</param>
/// <param name="Reason">The agent's exit reason.</param>
[Wire, Since(3)]
internal sealed partial record OperationResult(
    AgentAction Action, TimeSpan Interval, AgentOutcome Outcome, int ExitCode, int ExpectedExitCode,
    TimeSpan Duration, [Max(WireBounds.Text)] string Reason);

/// <summary>
/// What a <see cref="Change"/> reports. In the comments, a label such as "Count:" or "State:" gives the meaning of that
/// field of the change. A monitor is the monitoring client that reads the changes, and adds some kinds itself.
/// </summary>
internal enum ChangeKind
{
    /// <summary>Changes are missing here. Count: how many, or zero if that is unknown.</summary>
    Gap,

    /// <summary>Added by a monitor: its node has ended or is frozen.</summary>
    NodeUnresponsive,

    /// <summary>Added by a monitor: its node answers again.</summary>
    NodeResponsive,

    /// <summary>The first change of each incarnation.</summary>
    DaemonStarted,

    /// <summary>The observing node shuts down cleanly. State: left or detached.</summary>
    DaemonStopped,

    /// <summary>A view was installed. Node: the coordinator. Count: the number of members.</summary>
    ViewInstalled,

    /// <summary>
    /// A node has joined. State: member. In the first view of an incarnation, all members are reported as joining.
    /// </summary>
    NodeJoined,

    /// <summary>A node is no longer in the view. State: left if it announced its departure, otherwise lost.</summary>
    NodeLeft,

    /// <summary>The peer has been silent for half a token. Count: the silence in milliseconds.</summary>
    NodeSuspected,

    /// <summary>Node: the peer. Subject: one of several networks, or empty. State: up, lossy or down.</summary>
    LinkChanged,

    /// <summary>Subject: the zone, or empty for the cluster.</summary>
    QuorumGained,

    /// <summary>Subject: the zone, or empty for the cluster.</summary>
    QuorumLost,

    /// <summary>
    /// A resource on the observing node has changed state. State: started, stopping, stop-failed and so on. Count: the
    /// failures.
    /// </summary>
    ResourceChanged,

    /// <summary>
    /// An agent action has ended on the observing node. A recurring monitor is reported only if its result changes.
    /// State: ok or failed.
    /// </summary>
    OperationEnded,

    /// <summary>The coordinator has ordered an action on any node. State: the action, such as start.</summary>
    ActionOrdered,

    /// <summary>Seen by the coordinator only. Node: the target. Subject: the device.</summary>
    FenceRequested,

    /// <summary>Node: the target. Subject: the device.</summary>
    FenceConfirmed,

    /// <summary>Node: the target. Subject: the device. State: failed or unknown.</summary>
    FenceFailed,

    /// <summary>Node: the member that has checked the fence device. State: ok or failed.</summary>
    DeviceChanged,

    /// <summary>The membership of a process group has changed. Count: its members.</summary>
    GroupChanged,

    /// <summary>A transaction is in doubt a minute after it began. Count: its age in seconds.</summary>
    TransactionAged,

    /// <summary>
    /// A node attribute has changed. State: set or removed. Only administrators and the monitor see this.
    /// </summary>
    AttributeChanged,

    /// <summary>Count: the revision that the observing node has applied.</summary>
    ConfigurationChanged,

    /// <summary>Added by a monitor. State: ok, unknown, warning or critical. Count: the findings.</summary>
    HealthChanged,

    /// <summary>Added by a monitor. State: survives, outage or unknown. Count: the nodes that must not fail.</summary>
    ForecastChanged,
}
