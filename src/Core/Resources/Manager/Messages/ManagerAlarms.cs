using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>The timer after which the coordinator of the given view repeats its unanswered requests.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AskAgainDue(ViewId View) : Alarm;

/// <summary>The end of <c>dc-deadtime</c>, which is how long the cluster waits for nodes it has never seen.</summary>
/// <param name="Turn">
/// How often nodes had been added in this incarnation when the timer was set. A later addition makes the timer stale.
/// </param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DeadtimeOver(int Turn = 0) : Alarm;

/// <summary>
/// The timer for the next moment at which a date rule may change its result. As a <see cref="DatedAlarm"/>, it carries
/// the wall-clock time at which it fired.
/// </summary>
/// <param name="Changes">How often the configuration had changed in this incarnation when the timer was set.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DateDue(long Changes) : DatedAlarm;

/// <summary>
/// The timer after which an operator's move or ban may have expired. <c>Epoch</c> and <c>Change</c> identify the
/// version of the stored operator commands for which the timer was set.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LifetimeDue(ulong Epoch, ulong Change) : DatedAlarm;

/// <summary>
/// The timer after which the other nodes should know that a leaving node has stopped everything. If one does not know
/// it yet, the leaving node is fenced needlessly, which is safe.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DepartureKnown(ViewId View, NodeId Node) : Alarm;

/// <summary>
/// The timer that ends a shutdown lock after <c>shutdown-lock-limit</c>. Such a lock keeps a resource group from
/// moving away from a node that was shut down cleanly.
/// </summary>
/// <param name="Number">Identifies the timer, so that it cannot expire a later lock of the same group.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ShutdownLockExpired(string Group, long Number) : Alarm;

/// <summary>The timer after which this node powers itself off, unless it has regained quorum.</summary>
/// <param name="Loss">The sequence number of the quorum loss for which the timer was set.</param>
/// <param name="Attempt">The index of the fencing level to try, from zero.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SelfFenceDue(long Loss, int Attempt) : Alarm;

/// <summary>The timer for publishing the actions that the <see cref="ResourceHistory"/> has gathered.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HistoryDue : DatedAlarm;

/// <summary>The timer for resending the commands that no coordinator has confirmed.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ForwardAgainDue : Alarm;

/// <summary>The timeout of the command with this id.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CommandOverdue(long Id) : Alarm;

/// <summary>
/// The timer that ends the grace period before the nodes outside a view may be fenced. Each view sets two: a short one
/// for silent nodes, and a long one for nodes whose heartbeats still arrive.
/// </summary>
/// <param name="IsPatienceOver">True for the long timer, and false for the short one.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ViewLasted(ViewId View, bool IsPatienceOver) : Alarm;

/// <summary>
/// The timer after which a node counts as degraded, or as healthy again, because its signs of degradation have been
/// present or absent for long enough. <c>Change</c> is how often the signs had appeared or vanished when the timer was
/// set. A later change makes the timer stale.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ConditionLasted(NodeId Node, long Change) : Alarm;

/// <summary>
/// The timer for computing the next plan of the <see cref="SurvivalSurvey"/>, which predicts for each member whether
/// the services would survive its failure.
/// </summary>
internal sealed record SurveyDue : Alarm;

/// <summary>The timer for checking whether a <see cref="GetSurvival"/> request has timed out.</summary>
internal sealed record SurvivalOverdue : Alarm;

/// <summary>
/// The timer for sending the coordinator another <see cref="SurvivalWanted"/>. It is stale unless <c>Number</c> is that
/// of the latest request.
/// </summary>
internal sealed record SurvivalPollDue(long Number) : Alarm;
