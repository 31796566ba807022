using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>Time for the coordinator of that view to ask again for what has not been answered.</summary>
public sealed record AskAgainDue(ViewId View) : Alarm;

/// <summary>Nodes that were never seen have had their time to show up (<c>dc-deadtime</c>).</summary>
/// <param name="Turn">How often nodes have been added in this incarnation.</param>
public sealed record DeadtimeOver(int Turn = 0) : Alarm;

/// <summary>A rule that asks for the date may say something else from now on.</summary>
/// <param name="Changes">How often the configuration had changed in this incarnation when the timer was set.</param>
public sealed record DateDue(long Changes) : DatedAlarm;

/// <summary>A lifetime in the operator state of that number may be over.</summary>
public sealed record LifetimeDue(ulong Epoch, ulong Change) : DatedAlarm;

/// <summary>
/// The departure of a node has had time to reach the others' fencing. If it has not, the node that leaves is fenced for
/// nothing, but nothing unsafe follows.
/// </summary>
public sealed record DepartureKnown(ViewId View, NodeId Node) : Alarm;

/// <summary>The <c>shutdown-lock-limit</c> of the lock with that number is over.</summary>
public sealed record ShutdownLockExpired(string Group, long Number) : Alarm;

/// <summary>This node is to switch itself off, if its loss of quorum with that number still lasts.</summary>
public sealed record SelfFenceDue(long Loss, int Attempt) : Alarm;

/// <summary>Time to publish the orders that the <see cref="ResourceHistory"/> has gathered.</summary>
public sealed record HistoryDue : DatedAlarm;

/// <summary>Time to pass on again the commands that no coordinator has confirmed.</summary>
public sealed record ForwardAgainDue : Alarm;

/// <summary>The time within which the command of that id is to be answered is over.</summary>
public sealed record CommandOverdue(long Id) : Alarm;

/// <summary>
/// That view has lasted a moment: silent nodes outside it now count as lost. It rings once more when the nodes that are
/// still heard have had their time too.
/// </summary>
public sealed record ViewLasted(ViewId View, bool IsPatienceOver) : Alarm;

/// <summary>A node has had symptoms, or none, for long enough, if that is still their last change.</summary>
public sealed record ConditionLasted(NodeId Node, long Change) : Alarm;

/// <summary>Time for the next plan of the <see cref="SurvivalSurvey"/>.</summary>
internal sealed record SurveyDue : Alarm;

/// <summary>A <see cref="GetSurvival"/> may have timed out.</summary>
internal sealed record SurvivalOverdue : Alarm;

/// <summary>Time to ask the coordinator again, if the question with that number is still the last one.</summary>
internal sealed record SurvivalPollDue(long Number) : Alarm;
