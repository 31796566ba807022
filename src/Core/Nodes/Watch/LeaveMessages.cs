using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The steps in which clients are notified that a node is leaving, as in SA Forum's CLM.</summary>
public enum LeaveStep
{
    /// <summary>No command to leave is pending.</summary>
    Staying,

    /// <summary>May the node leave? Each client can veto.</summary>
    Validate,

    /// <summary>The node will leave. It waits until each client has finished its work.</summary>
    Start,

    /// <summary>The node has left.</summary>
    Completed,

    /// <summary>
    /// The leave is called off, because a client has vetoed it. Also sent if another member, which was asking whether
    /// it may leave, is lost before the answer.
    /// </summary>
    Aborted,
}

/// <summary>
/// Subscribes a client to be asked before its node leaves. Answered at once, and again with each step.
/// </summary>
/// <param name="Program">The client's name, as shown to operators.</param>
/// <param name="OfAllMembers">The client is also asked before another member leaves.</param>
[Wire(35, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record WatchLeave([Max(WatchLeave.MaxName)] string Program, bool OfAllMembers = false)
    : ClientRequest
{
    public const int MaxName = 64;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>Notifies a client of a step in a node's leave.</summary>
/// <param name="Number">
/// Increases with each step within one incarnation of the node. The steps of other members are numbered separately.
/// </param>
/// <param name="Node">The other member that is to leave; empty for the node of the client.</param>
[Wire(35, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LeaveStepTold(LeaveStep Step, ulong Number, [Max(MemberTold.MaxName)] string Node = "")
    : ClientAnswer;

/// <summary>
/// Reports that the client has finished a step. Answered with the current step of the client's node. A late report is
/// ignored.
/// </summary>
/// <param name="Watch">Identifies the subscription: the call number of the client's <see cref="WatchLeave"/>.</param>
/// <param name="Number">Identifies the finished step: the <see cref="LeaveStepTold.Number"/> that announced it.</param>
/// <param name="Veto">Why the node must stay; empty if it may leave. It counts only in the step Validate.</param>
/// <param name="Node">The other member that is to leave; empty for the node of the client.</param>
[Wire(35, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FinishLeaveStep(
    ulong Watch, ulong Number, [Max(FinishLeaveStep.MaxVeto)] string Veto, [Max(MemberTold.MaxName)] string Node = "")
    : ClientRequest
{
    public const int MaxVeto = 200;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// Sent between members: reports how the sender's clients have answered the receiver's intention to leave.
/// </summary>
/// <param name="IsWatched">True if some client of the sender wants to be asked before the receiver leaves.</param>
/// <param name="Program">The name of a client that vetoes, or else of a client that has yet to reply.</param>
/// <param name="Finished">The number of the step that all clients have finished, or that a client has vetoed.</param>
[Wire(35, 3), Since(FeatureLevel.LeaveWatches)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LeaveWatched(
    ViewId View, bool IsWatched, [Max(WatchLeave.MaxName)] string Program, ulong Finished = 0,
    [Max(FinishLeaveStep.MaxVeto)] string Veto = "") : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>Reports the current step of the sender's leave to a member whose clients want to be asked.</summary>
[Wire(35, 4), Since(FeatureLevel.LeaveWatches)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LeaveProgress(ViewId View, LeaveStep Step, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>This node has received a command to leave. Raised again for each further or repeated command.</summary>
/// <param name="Patience">The timeout within which the command must be carried out.</param>
public sealed record LeaveProposed(bool MayBeVetoed, TimeSpan Patience) : Event;

/// <summary>The clients have answered, or timed out on, all pending <see cref="LeaveProposed"/> commands.</summary>
/// <param name="Veto">A readable clause with the veto; empty if the node may leave now.</param>
public sealed record LeaveDecided(string Veto) : Event;

/// <summary>This node starts or stops waiting for a client. Sent to the log.</summary>
/// <param name="Text">A readable clause whose subject is this node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LeaveHeldUp(string Text) : Event;

/// <summary>The timer that ends the wait for the clients in the step with this number.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LeaveStepOverdue(ulong Number) : Alarm;
