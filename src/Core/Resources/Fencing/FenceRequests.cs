using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>An administrator wants a node fenced, or says that it is off.</summary>
/// <param name="Operator">Who says so, for the history.</param>
/// <param name="IsOff">The operator has made sure that the node is off, and no device is asked.</param>
/// <param name="Patience">The time within which it is answered.</param>
/// <param name="Life">
/// The incarnation of the node that is meant, so that a repetition spares a later incarnation. Absent: nothing is done,
/// and the answer names the newest incarnation.
/// </param>
[Wire(5, 16), Since(2)]
public sealed partial record FenceNode(
    [Max(255)] string Node,
    [Max(255)] string Operator,
    bool IsOff,
    TimeSpan Patience,
    ulong? Life = null) : ClientRequest
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? Audited => Life is null ? null : $"fence {(IsOff ? "confirm " : "")}{Node}";
}

/// <summary>What became of a <see cref="FenceNode"/>.</summary>
/// <param name="Outcome">Failed: nothing was done, and nothing will be.</param>
/// <param name="Life">Only for a command without an incarnation: the node's newest, zero if none was a member.</param>
[Wire(5, 17), Since(2)]
public sealed partial record NodeFenced(
    FenceOutcome Outcome, [Max(FenceEntry.MaxText)] string Why, ulong? Life = null) : ClientAnswer
{
    internal override string Audited => Worded(Outcome, Why);
}

/// <summary>
/// An agent wants its own node fenced by the others. The node cannot report its own end, so it answers at once: with
/// the outcome unknown if it demands its fencing from now on.
/// </summary>
/// <param name="By">Who says so, for the history.</param>
/// <param name="Life">The incarnation that is meant. Absent: nothing is done, and the answer names it.</param>
[Wire(5, 18), Since(4)]
internal sealed partial record TerminateNode([Max(255)] string By, ulong? Life = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? Audited => Life is null ? null : "fence this node";
}

/// <summary>An operator on another node wants a node fenced, sent to the coordinator until it is.</summary>
/// <param name="Life">The newest incarnation of the target that was known when the operator said so.</param>
[Wire(5, 4), Since(2)]
public sealed partial record FenceOrdered(ViewId View, NodeId Target, ulong Life, [Max(255)] string Operator) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.FenceCommands;

    public override Channel Channel => Channel.Repeated;
}

/// <summary>Time to tell the coordinator again.</summary>
public sealed record OrdersDue : Alarm;

/// <summary>The time is over in which that operator is to be answered.</summary>
public sealed record OrderOverdue(ulong Number) : Alarm;
