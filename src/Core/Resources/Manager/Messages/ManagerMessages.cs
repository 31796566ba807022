using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// A member's report about itself to the coordinator of its view. Its resources are reported separately.
/// </summary>
/// <param name="Seen">
/// The nodes that the member has seen in a view in this incarnation, or that another node reported having seen.
/// </param>
/// <param name="Leaving">The member was asked to leave, and no longer starts resources.</param>
/// <param name="Operator">
/// The operator decisions that the member knows. The coordinator's own log may lack some of them.
/// </param>
/// <param name="IsDetaching">
/// The member is probing to find out whether it must detach, or waiting for the members to store the detach.
/// </param>
/// <param name="IsDetached">The member's daemon is ready to exit and leave its resources running.</param>
/// <param name="Remembered">The nodes that the member's earlier incarnations have seen, and that may still run.</param>
/// <param name="StopsCluster">The member leaves as part of a shutdown of all members of this view.</param>
[Wire(7, 0), ReleasedAt(2, 3, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MemberReport(
    ViewId View, NodeSet Seen, bool Leaving, OperatorState Operator, [Since(FeatureLevel.Detaching)] bool IsDetaching,
    [Since(FeatureLevel.Detaching)] bool IsDetached, [Since(FeatureLevel.RememberedNodes)] NodeSet Remembered,
    [Since(FeatureLevel.OrderedShutdown)] bool StopsCluster) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Operator.IsPlausible;
}

/// <summary>
/// Requests a <see cref="MemberReport"/>. The coordinator sends it because it may have missed the report while in an
/// older view. Other members send it on behalf of their clients.
/// </summary>
[Wire(7, 1)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MemberReportWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// Forwards an operator's command from the node that received it to the coordinator. The sender repeats it until it is
/// confirmed. Within a view, the coordinator recognises a repetition by its id. The sender also repeats it after a
/// change of view, because the new coordinator may not know the command.
/// </summary>
/// <param name="View">
/// The sender's view. A leave command goes to the leaving node itself, whatever view that is in.
/// </param>
/// <param name="Subject">The id of the resource or group that it is about; "" for a command about a node.</param>
/// <param name="After">
/// The id of the preceding unconfirmed command, which the coordinator must accept first; 0 if there is none.
/// </param>
/// <param name="Once">The idempotency key: a second command with the same key is not carried out again.</param>
/// <param name="Until">When a move or ban ends by itself, in seconds since 1970; zero for never.</param>
/// <param name="MayBeVetoed">
/// For a leave: clients may veto it. Absent at protocol level 1, which cannot report a veto.
/// </param>
/// <param name="Seconds">For a leave: the timeout for the answer; zero for the default.</param>
/// <param name="IsRetry">
/// An earlier attempt with the same key got no answer. The command then runs only if the cluster is certain that the
/// earlier attempt was not carried out.
/// </param>
/// <param name="KeyBefore">
/// For a command that was first sent in an earlier view: the newest idempotency key that the sender knew then. Keys are
/// evicted oldest first, so a coordinator that still has that key has not evicted the command's own key.
/// </param>
/// <param name="Lifetime">
/// How many seconds a move or ban lasts. Unless it is zero, it is used instead of <paramref name="Until"/>.
/// </param>
/// <param name="IsMove">
/// Whether this is a checked move, which is refused or withdrawn unless the group then runs as intended. A move or a
/// ban may be checked, and a switchover always is.
/// </param>
/// <param name="StopsCluster">For a leave: all members of the view get the same command.</param>
[Wire(7, 2), ReleasedAt(2, 3, 4)]
[EditorBrowsable(EditorBrowsableState.Never)]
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
    /// <summary>The upper limit of <see cref="Seconds"/>.</summary>
    public const long MaxSeconds = 3600;

    public override Channel Channel => Channel.Repeated;

    internal override bool IsPlausible
    {
        get
        {
            // Only a move or ban may have a lifetime, and then it also carries the expiry date.
            if (Action is OperatorAction.Move or OperatorAction.Ban) return Lifetime == 0 || Until != 0;
            // Of the other actions, the two kinds of switchover always set IsMove, and the rest never do.
            var isSwitchover = Action is OperatorAction.Switchover or OperatorAction.ForcePromote;
            return Lifetime == 0 && IsMove == isSwitchover;
        }
    }
}

/// <summary>
/// Confirms the command with this id, so that its sender need not repeat it. Its change is committed in the replicated
/// state or, for a leave, the node has accepted it.
/// </summary>
/// <param name="Veto">
/// Empty if the command is confirmed. For a leave, the reason why the node stays. For any other command, it says that
/// the coordinator cannot tell whether an earlier attempt was carried out, and so does not run the command.
/// </param>
/// <param name="WasSoAlready">The coordinator accepted the command in this view, and found nothing to change.</param>
[Wire(7, 3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record OperatorRequestDone(
    ViewId View, long Id, [Since(2), Max(400)] string Veto = "", [Since(2)] bool WasSoAlready = false) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Asks to be notified when the cluster has settled, because the sender has confirmed commands that wait for that.
/// </summary>
[Wire(7, 9)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClusterSettledWanted(ViewId View) : Message
{
    public override Channel Channel => Channel.Repeated;
}

/// <summary>
/// Answers a <see cref="ClusterSettledWanted"/>. The coordinator has nothing to do and waits for nothing, so every
/// command that it has confirmed to the receiver has been carried out.
/// </summary>
[Wire(7, 10)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ClusterSettled(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Sent by the coordinator to a leaving node: it runs no resources any more, and its departure is known.
/// </summary>
[Wire(7, 5)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record DepartGranted(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}
