using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>An operator's command to fence a node, or to confirm that it is off.</summary>
/// <param name="Operator">Who gave the command, for the history.</param>
/// <param name="IsOff">The operator has made sure that the node is off, and no device is asked.</param>
/// <param name="Patience">The timeout within which the command is answered.</param>
/// <param name="Life">
/// The incarnation to fence, so that a repeated command spares a later one. If null, nothing is done and the answer
/// names the newest incarnation.
/// </param>
[Wire(5, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceNode(
    [Max(255)] string Node,
    [Max(255)] string Operator,
    bool IsOff,
    TimeSpan Patience,
    ulong? Life = null) : ClientRequest
{
    public static readonly TimeSpan MaxPatience = TimeSpan.FromHours(1);

    public override ClientAccess Needs => ClientAccess.Administer;

    // A request without an incarnation is only a query, so it is left out of the audit trail.
    internal override string? AuditText => Life is null ? null : $"fence {(IsOff ? "confirm " : "")}{Node}";
}

/// <summary>The answer to a <see cref="FenceNode"/> command.</summary>
/// <param name="Why">The reason for the outcome, as text for the operator.</param>
/// <param name="Outcome">The result. "Failed" means that nothing was done, and nothing will be.</param>
/// <param name="Life">
/// Set only if the command named no incarnation: the node's newest, or zero if it never was a member.
/// </param>
[Wire(5, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NodeFenced(
    FenceOutcome Outcome, [Max(FenceEntry.MaxText)] string Why, ulong? Life = null) : ClientAnswer
{
    internal override string AuditOutcome => FormatOutcome(Outcome, Why);
}

/// <summary>
/// An agent's request that the other nodes fence its own node. A node cannot report its own end, so it answers at once.
/// The outcome "unknown" means that it has accepted the request and keeps asking to be fenced.
/// </summary>
/// <param name="By">Who made the request, for the history.</param>
/// <param name="Life">The incarnation to fence. If null, nothing is done and the answer names it.</param>
[Wire(5, 18), Since(4)]
internal sealed partial record TerminateNode([Max(255)] string By, ulong? Life = null) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => Life is null ? null : "fence this node";
}

/// <summary>Forwards a fence command to the coordinator. It is resent until the target is fenced.</summary>
/// <param name="Life">The newest incarnation of the target that was known when the command was given.</param>
[Wire(5, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FenceOrdered(ViewId View, NodeId Target, ulong Life, [Max(255)] string Operator) : Message
{
    /// <summary>The protocol level since which members understand it.</summary>
    public const int Level = FeatureLevel.FenceCommands;

    public override Channel Channel => Channel.Repeated;
}

/// <summary>The timer for resending the pending fence commands to the coordinator.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OrdersDue : Alarm;

/// <summary>The timeout of the fence command with this number.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OrderOverdue(ulong Number) : Alarm;
