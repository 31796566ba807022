using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>What a member tells the coordinator of its view about itself, beside its resources.</summary>
/// <param name="Seen">The nodes with which it shared a view, or heard of one that did, in this incarnation.</param>
/// <param name="Leaving">It was asked to leave, and starts nothing any more.</param>
/// <param name="Operator">The decisions that it knows, for a coordinator whose own log may lack some.</param>
/// <param name="IsDetaching">It probes whether it has to detach, or waits for the members to store that.</param>
/// <param name="IsDetached">It is ready to end with its resources running.</param>
/// <param name="Remembered">The nodes that its earlier incarnations have seen, and that may still run.</param>
/// <param name="StopsCluster">It leaves because all members of this view were asked to.</param>
[Wire(7, 0), ReleasedAt(2, 3, 4)]
public sealed partial record MemberReport(
    ViewId View, NodeSet Seen, bool Leaving, OperatorState Operator, [Since(FeatureLevel.Detaching)] bool IsDetaching,
    [Since(FeatureLevel.Detaching)] bool IsDetached, [Since(FeatureLevel.RememberedNodes)] NodeSet Remembered,
    [Since(FeatureLevel.OrderedShutdown)] bool StopsCluster) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Operator.IsPlausible;
}

/// <summary>
/// The coordinator asks for a <see cref="MemberReport"/> that it may have missed while in an older view. Another member
/// asks for its clients.
/// </summary>
[Wire(7, 1)]
public sealed partial record MemberReportWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// An operator's command on its way from the node that received it. It may be repeated without harm within a view,
/// where the coordinator knows it by its id, and in the next one, where that may not know it yet.
/// </summary>
/// <param name="View">The sender's. A command to leave goes to the node itself, in whatever view that is.</param>
/// <param name="Subject">The id of the resource or group that it is about; "" for a command about a node.</param>
/// <param name="After">
/// The unconfirmed command before it, which the coordinator must have taken first; 0 if there is none.
/// </param>
/// <param name="Once">See <see cref="OrderGiven"/>.</param>
/// <param name="Until">When a move or ban ends by itself, in seconds since 1970; zero for never.</param>
/// <param name="MayBeVetoed">Of a command to leave. At level 1 it is absent, because no veto could be told.</param>
/// <param name="Seconds">Of a command to leave: the time within which it is answered; zero for the usual time.</param>
/// <param name="IsRetry">See <see cref="OrderGiven"/>.</param>
/// <param name="KeyBefore">
/// Of a command that was sent in an earlier view: the newest key that the sender knew then. Keys are forgotten in their
/// order, so a coordinator that has this one has not forgotten that of the command.
/// </param>
/// <param name="Lifetime">In seconds. Unless it is zero, it counts in place of the date.</param>
/// <param name="IsMove">The move or ban is refused or withdrawn unless it gets the group to run as intended.</param>
/// <param name="StopsCluster">Of a command to leave: all members of the view get one.</param>
[Wire(7, 2), ReleasedAt(2, 3, 4)]
public sealed partial record OperatorRequest(
    ViewId View,
    long Id,
    OperatorAction Action,
    NodeId Node,
    [Max(WireBounds.Id)] string Subject,
    [Since(2)] long After = 0,
    [Since(2), Max(OperatorState.MaxOnce)] string Once = "",
    [Since(2), Max(Resources.Lifetime.LastDate)] long Until = 0,
    [Since(2)] bool MayBeVetoed = false,
    [Since(2), Max(OperatorRequest.MaxSeconds)] long Seconds = 0,
    [Since(FeatureLevel.CommandRetries)] bool IsRetry = false,
    [Since(FeatureLevel.CommandRetries), Max(OperatorState.MaxOnce)] string? KeyBefore = null,
    [Since(FeatureLevel.Countdowns), Max(Resources.Lifetime.MaxSeconds)] long Lifetime = 0,
    [Since(FeatureLevel.CheckedMoves)] bool IsMove = false,
    [Since(FeatureLevel.OrderedShutdown)] bool StopsCluster = false) : Message
{
    public const long MaxSeconds = 3600;

    public override Channel Channel => Channel.Repeated;

    internal override bool IsPlausible => Action is OperatorAction.Move or OperatorAction.Ban
        ? Lifetime == 0 || Until != 0
        : Lifetime == 0 && IsMove == (Action is OperatorAction.Switchover or OperatorAction.ForcePromote);
}

/// <summary>
/// What the command of that id changed is agreed on in the replicated state, or the node that is to leave has taken
/// it up: its sender need not repeat it.
/// </summary>
/// <param name="Veto">Unless it is empty: why the node stays, or why another command is not repeated.</param>
/// <param name="WasSoAlready">The coordinator took the command in this view, and found nothing to change.</param>
[Wire(7, 3)]
public sealed partial record OperatorRequestDone(
    ViewId View, long Id, [Since(2), Max(400)] string Veto = "", [Since(2)] bool WasSoAlready = false) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The sender has commands that are confirmed, and wants to hear when the cluster has settled.</summary>
[Wire(7, 9)]
public sealed partial record ClusterSettledWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// The coordinator has nothing to do and waits for nothing: all that it had confirmed to the receiver is carried out.
/// </summary>
[Wire(7, 10)]
public sealed partial record ClusterSettled(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The coordinator to a node that leaves: everything is off it, and its departure is known.</summary>
[Wire(7, 5)]
public sealed partial record DepartGranted(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}
