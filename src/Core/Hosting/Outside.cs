using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Hosting;

/// <summary>What a power switch can be asked to do (FenceAgentAPI).</summary>
public enum PowerAction
{
    Off,
    On,
    Status,

    /// <summary>Asks for the state too, but only to find out whether the device works.</summary>
    Check,

    /// <summary>
    /// Of a watchdog, by its own node: the power goes unless it is asked again within the timeout. <see cref="On"/>
    /// ends that.
    /// </summary>
    KeepOn,

    /// <summary>
    /// Writes to the shared disk that the incarnations of a node up to <see cref="PowerCall.Life"/> are to end.
    /// </summary>
    Condemn,

    /// <summary>Asks the shared disk which incarnations of a node are to end.</summary>
    ReadSentence,
}

/// <summary>What a power switch answered. Only <see cref="Off"/> proves that a node is off.</summary>
public enum PowerOutcome
{
    /// <summary>The action was carried out, or the target is off.</summary>
    Off,

    /// <summary>The target has power.</summary>
    On,

    /// <summary>The device said no.</summary>
    Failed,

    /// <summary>Nothing was heard in time: the target may be on or off.</summary>
    Unknown,
}

/// <summary>Asks a fencing device about one node.</summary>
/// <param name="Device">As it was configured when the call was decided. A disk may hold a call beyond a change.</param>
public sealed record PowerCall(long Id, FencingDevice Device, NodeId Target, PowerAction Action, TimeSpan Timeout)
    : Request
{
    /// <summary>
    /// To <see cref="PowerAction.Condemn"/>: the last incarnation that is to end, zero if it is not known. To
    /// <see cref="PowerAction.ReadSentence"/>: the incarnation that registers as the reader of the disk, zero for none.
    /// </summary>
    public ulong Life { get; init; }

    /// <summary>To <see cref="PowerAction.Off"/>: another device must have the node off at the same time.</summary>
    public bool SharesLevel { get; init; }

    /// <summary>Of a watchdog: other nodes may rely on it already, so a failure to set it must not stop it.</summary>
    internal bool IsRunning { get; init; }
}

public sealed record PowerReply(long Id, PowerOutcome Outcome, string Reason) : Reply(Id)
{
    /// <summary>Milliseconds since 1970, for people; zero where the world does not say.</summary>
    public long At { get; init; }

    /// <summary>
    /// To <see cref="PowerAction.ReadSentence"/>: the last incarnation that is to end; zero if there is none.
    /// </summary>
    public ulong Life { get; init; }

    /// <summary>Of a poison pill: the last incarnation of the target that has registered on this disk.</summary>
    public ulong Reader { get; init; }

    /// <summary>
    /// The device cannot show the state of the node: its agent has no <c>status</c>, or has rebooted the node. So
    /// <see cref="PowerOutcome.Off"/> is the confirmation, and <see cref="PowerOutcome.On"/> only says that it works.
    /// </summary>
    public bool IsStateless { get; init; }

    /// <summary>
    /// The only evidence for <see cref="PowerOutcome.Off"/> is exit code 2 of <c>status</c>, which agents and shells
    /// also return for bad arguments. It confirms a cut that has just succeeded, but proves nothing by itself.
    /// </summary>
    internal bool IsBareExitCode { get; init; }

    /// <summary>A feed of the watchdog was left out, because its driver has yet to end an earlier call.</summary>
    internal bool IsBusy { get; init; }

    /// <summary>To <see cref="PowerAction.Off"/>: a following <see cref="PowerAction.On"/> makes no reboot.</summary>
    public bool ForbidsOn { get; init; }
}

/// <summary>Actions of an OCF resource agent (RA API 1.1).</summary>
public enum AgentAction
{
    Start,
    Stop,
    Monitor,
    Promote,
    Demote,

    /// <summary>The agent is told what becomes of the other instances of its clone; nothing changes by it.</summary>
    Notify,

    /// <summary>Moves the running resource to another node, without a stop.</summary>
    MigrateTo,

    /// <summary>Takes over what has come from another node.</summary>
    MigrateFrom,

    /// <summary>No agent is called: the node writes down that the resource may come from another node.</summary>
    Expect,

    /// <summary>Applies changed parameters while the resource runs.</summary>
    Reload,
}

/// <summary>How the execution of an agent ended.</summary>
public enum AgentOutcome
{
    /// <summary>It exited; <see cref="AgentReply.ExitCode"/> says with what.</summary>
    Exited,

    /// <summary>It did not end in time and was killed: what it left behind is unknown.</summary>
    TimedOut,

    /// <summary>A signal ended it.</summary>
    Broken,

    /// <summary>This node could not run it at all: nothing was done, and nothing is known of the resource.</summary>
    CouldNotRun,
}

/// <summary>Runs one action of a resource's agent on this node.</summary>
/// <param name="Definition">The resource as it was configured when the call was decided.</param>
/// <param name="Interval">Zero for a probe or a single action; else the interval of the recurring monitor.</param>
public sealed record AgentCall(long Id, Resource Definition, AgentAction Action, TimeSpan Interval, TimeSpan Timeout)
    : Request
{
    /// <summary>The place of the resource in that configuration.</summary>
    public int Resource => Definition.Index;

    /// <summary>
    /// The fencing token of the instance: greater than that of every instance that was started or promoted before.
    /// Storage that has seen a greater one can refuse what comes with this one. Zero if this incarnation of the node
    /// has not started the instance.
    /// </summary>
    public ulong Token { get; init; }

    /// <summary>
    /// Of a reload for changed parameters: the definition with which the instance runs. Unless the agent declares all
    /// that differ as reloadable, it is not run, and the answer is exit code 3.
    /// </summary>
    public Resource? Former { get; init; }

    /// <summary>Of a monitor: the role for which it is configured. The default stands for any.</summary>
    internal MonitorRole Role { get; init; }

    /// <summary>Of a monitor: how thorough it is (<c>OCF_CHECK_LEVEL</c>).</summary>
    public int Depth { get; init; }

    /// <summary>Of <see cref="AgentAction.Notify"/>, and of the action that the peers were told of.</summary>
    public PeerNews? News { get; init; }

    /// <summary>Of a live migration: the node at its other end.</summary>
    public NodeId? Peer { get; init; }
}

/// <param name="Id">The call that this answers.</param>
/// <param name="ExitCode">The agent's exit code, when it exited.</param>
/// <param name="Reason">What the agent said about a failure (<c>ocf-exit-reason</c>), for people.</param>
public sealed record AgentReply(long Id, AgentOutcome Outcome, int ExitCode, string Reason) : Reply(Id)
{
    /// <summary>The end of what the agent printed.</summary>
    public string Output { get; init; } = "";
}
