using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The steps in which clients hear that a node is to leave, as in SA Forum's CLM.</summary>
public enum LeaveStep
{
    /// <summary>No command to leave is open.</summary>
    Staying,

    /// <summary>May the node leave? Each client can veto.</summary>
    Validate,

    /// <summary>The node will leave. It waits until each client has finished its work.</summary>
    Start,

    /// <summary>The node has left.</summary>
    Completed,

    /// <summary>A client has vetoed, and the node stays. Or another member was lost while it asked.</summary>
    Aborted,
}

/// <summary>The client wants to be asked before its node leaves. Answered at once, and again with each step.</summary>
/// <param name="Program">A name for operators.</param>
/// <param name="OfAllMembers">The client is also asked before another member leaves.</param>
[Wire(35, 0), Since(2)]
public sealed partial record WatchLeave([Max(WatchLeave.MaxName)] string Program, bool OfAllMembers = false)
    : ClientRequest
{
    public const int MaxName = 64;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <param name="Number">
/// Grows with each step in one incarnation of the node; the steps of others are counted apart.
/// </param>
/// <param name="Node">The other member that is to leave; empty for the node of the client.</param>
[Wire(35, 1), Since(2)]
public sealed partial record LeaveStepTold(LeaveStep Step, ulong Number, [Max(MemberTold.MaxName)] string Node = "")
    : ClientAnswer;

/// <summary>The client is done with a step. Answered with the step of its node; a late reply is ignored.</summary>
/// <param name="Watch">The number of the call of <see cref="WatchLeave"/> on this connection.</param>
/// <param name="Number">That of the step.</param>
/// <param name="Veto">Why the node must stay; empty if it may leave. It counts only in the step Validate.</param>
/// <param name="Node">That of the step.</param>
[Wire(35, 2), Since(2)]
public sealed partial record FinishLeaveStep(
    ulong Watch, ulong Number, [Max(FinishLeaveStep.MaxVeto)] string Veto, [Max(MemberTold.MaxName)] string Node = "")
    : ClientRequest
{
    public const int MaxVeto = 200;

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>What the clients of the sender say about a leave of the receiver.</summary>
/// <param name="IsWatched">Some client wants to be asked.</param>
/// <param name="Program">The name of a client that vetoes, or else of one that has yet to reply.</param>
/// <param name="Finished">The number of the step with which all clients are done, or which one has vetoed.</param>
[Wire(35, 3), Since(FeatureLevel.LeaveWatches)]
public sealed partial record LeaveWatched(
    ViewId View, bool IsWatched, [Max(WatchLeave.MaxName)] string Program, ulong Finished = 0,
    [Max(FinishLeaveStep.MaxVeto)] string Veto = "") : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The present step of the sender, for a member whose clients watch.</summary>
[Wire(35, 4), Since(FeatureLevel.LeaveWatches)]
public sealed partial record LeaveProgress(ViewId View, LeaveStep Step, ulong Number) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>This node has a command to leave. Raised again for each further order and each repetition.</summary>
/// <param name="Patience">The time within which the order is to be carried out.</param>
public sealed record LeaveProposed(bool MayBeVetoed, TimeSpan Patience) : Event;

/// <summary>The clients are done with all orders that were proposed.</summary>
/// <param name="Veto">A clause for people; empty if the node may leave now.</param>
public sealed record LeaveDecided(string Veto) : Event;

/// <summary>This node begins to wait for a client, or gives that up. Sent to the log.</summary>
/// <param name="Text">A clause for people, whose subject is this node.</param>
public sealed record LeaveHeldUp(string Text) : Event;

/// <summary>The clients have had their time for the step with this number.</summary>
public sealed record LeaveStepOverdue(ulong Number) : Alarm;
