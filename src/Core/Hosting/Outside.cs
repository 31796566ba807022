using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Hosting;

/// <summary>The actions that a fencing device can be asked to perform, after ClusterLabs' FenceAgentAPI.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PowerAction
{
    Off,
    On,
    Status,

    /// <summary>Queries the state like <c>Status</c>, but only to find out whether the device works.</summary>
    Check,

    /// <summary>
    /// Arms or feeds a node's own watchdog, which cuts the power unless it is fed again within the timeout.
    /// <see cref="On"/> disarms it.
    /// </summary>
    KeepOn,

    /// <summary>
    /// Writes a poison pill to the shared disk. The pill orders the target's incarnations to end, up to and including
    /// the one whose number is in <see cref="PowerCall.Life"/>.
    /// </summary>
    Condemn,

    /// <summary>Reads the poison pill from the shared disk, which says which incarnations of a node must end.</summary>
    ReadSentence,
}

/// <summary>
/// A fencing device's result. Despite its name, <see cref="Off"/> reports the success of any action. No other value can
/// prove that a node is off.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PowerOutcome
{
    /// <summary>The action was carried out, or the target is off.</summary>
    Off,

    /// <summary>The target has power.</summary>
    On,

    /// <summary>The device reported a failure.</summary>
    Failed,

    /// <summary>No answer came in time, so the target may be on or off.</summary>
    Unknown,
}

/// <summary>Asks a fencing device to perform an action on one node.</summary>
/// <param name="Device">
/// The device as it was configured when the call was created. The configuration may change while the call waits for
/// the disk.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PowerCall(long Id, FencingDevice Device, NodeId Target, PowerAction Action, TimeSpan Timeout)
    : Request
{
    /// <summary>
    /// An incarnation number. For <see cref="PowerAction.Condemn"/>, it is the last incarnation that must end, or zero
    /// if that is not known. For <see cref="PowerAction.ReadSentence"/>, it is the incarnation that registers on the
    /// disk as the reader of its node's pill, or zero for none.
    /// </summary>
    public ulong Life { get; init; }

    /// <summary>
    /// For <see cref="PowerAction.Off"/>: the device shares its fencing level with another device, such as that of a
    /// second power supply, and both must keep the node off at the same time.
    /// </summary>
    public bool SharesLevel { get; init; }

    /// <summary>
    /// For a watchdog: it is already running, and other nodes may rely on it. So a failure to configure the watchdog
    /// must not stop it.
    /// </summary>
    internal bool IsRunning { get; init; }
}

/// <summary>A fencing device's answer to a <see cref="PowerCall"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PowerReply(long Id, PowerOutcome Outcome, string Reason) : Reply(Id)
{
    /// <summary>The time in milliseconds since 1970, for display; zero if the environment does not supply it.</summary>
    public long At { get; init; }

    /// <summary>
    /// For <see cref="PowerAction.ReadSentence"/>, the last incarnation that must end; zero if there is none.
    /// </summary>
    public ulong Life { get; init; }

    /// <summary>
    /// An incarnation number. For a poison pill, it is the last incarnation of the target that has registered on this
    /// disk as the reader of its pill.
    /// </summary>
    public ulong Reader { get; init; }

    /// <summary>
    /// The device cannot show the state of the node, because its agent has no <c>status</c> action or has rebooted the
    /// node. Then <see cref="PowerOutcome.Off"/> alone confirms the fencing, and <see cref="PowerOutcome.On"/> says
    /// only that the device works.
    /// </summary>
    public bool IsStateless { get; init; }

    /// <summary>
    /// The only evidence for <see cref="PowerOutcome.Off"/> is exit code 2 of <c>status</c>, which agents and shells
    /// also return for bad arguments. It confirms a power-off that has just succeeded, but proves nothing by itself.
    /// </summary>
    internal bool IsBareExitCode { get; init; }

    /// <summary>Feeding the watchdog was skipped, because its driver is still busy with an earlier call.</summary>
    internal bool IsBusy { get; init; }

    /// <summary>
    /// For <see cref="PowerAction.Off"/>: the power-off must not be followed by <see cref="PowerAction.On"/> to reboot
    /// the node.
    /// </summary>
    public bool ForbidsOn { get; init; }
}

/// <summary>Actions of an OCF resource agent (RA API 1.1).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum AgentAction
{
    Start,
    Stop,
    Monitor,
    Promote,
    Demote,

    /// <summary>Notifies the agent of changes to the other instances of its clone. Changes nothing.</summary>
    Notify,

    /// <summary>Moves the running resource to another node, without a stop.</summary>
    MigrateTo,

    /// <summary>Completes a live migration on the destination node.</summary>
    MigrateFrom,

    /// <summary>Records that the resource may migrate here from another node. No agent is called.</summary>
    Expect,

    /// <summary>Applies changed parameters while the resource runs.</summary>
    Reload,
}

/// <summary>How the execution of an agent ended.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum AgentOutcome
{
    /// <summary>The agent exited, with <see cref="AgentReply.ExitCode"/>.</summary>
    Exited,

    /// <summary>The agent did not end in time and was killed, so the state of the resource is unknown.</summary>
    TimedOut,

    /// <summary>The agent was terminated by a signal.</summary>
    Broken,

    /// <summary>The agent could not be started. Nothing was done, and nothing is known of the resource.</summary>
    CouldNotRun,
}

/// <summary>Runs one action of a resource's agent on this node.</summary>
/// <param name="Definition">The resource as it was configured when the call was decided.</param>
/// <param name="Interval">Zero for a probe or a single action; else the interval of the recurring monitor.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgentCall(long Id, Resource Definition, AgentAction Action, TimeSpan Interval, TimeSpan Timeout)
    : Request
{
    /// <summary>The index of the resource in the configuration that the call was decided under.</summary>
    public int Resource => Definition.Index;

    /// <summary>
    /// The fencing token of the instance: greater than that of every instance that was started or promoted before.
    /// Storage that has seen a greater token can refuse requests that carry this one. Zero if this incarnation of the
    /// node has not started the instance.
    /// </summary>
    public ulong Token { get; init; }

    /// <summary>
    /// For a reload after changed parameters, the previous definition, with which the instance still runs. Unless the
    /// agent declares all differing parameters reloadable, the agent is not run, and the answer is exit code 3
    /// (unimplemented).
    /// </summary>
    public Resource? Former { get; init; }

    /// <summary>For a monitor, the role for which it is configured. The default means any role.</summary>
    internal MonitorRole Role { get; init; }

    /// <summary>For a monitor, how thorough it is (<c>OCF_CHECK_LEVEL</c>).</summary>
    public int Depth { get; init; }

    /// <summary>
    /// The clone notification data: which instances of the clone are changing. It is set for
    /// <see cref="AgentAction.Notify"/>, and also for the action, such as a start, that the notification announces.
    /// </summary>
    public PeerNews? News { get; init; }

    /// <summary>For a live migration, the node at the other end.</summary>
    public NodeId? Peer { get; init; }
}

/// <summary>The result of an <see cref="AgentCall"/>.</summary>
/// <param name="Id">The call that this answers.</param>
/// <param name="ExitCode">The agent's exit code, when it exited.</param>
/// <param name="Reason">The agent's human-readable explanation of a failure (<c>ocf-exit-reason</c>).</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgentReply(long Id, AgentOutcome Outcome, int ExitCode, string Reason) : Reply(Id)
{
    /// <summary>The last part of the agent's output.</summary>
    public string Output { get; init; } = "";
}
