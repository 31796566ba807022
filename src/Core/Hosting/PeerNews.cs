using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The notification that an agent gets about the other instances of its clone, before and after some of them change (RA
/// API 1.1, <c>notify</c>).
/// </summary>
/// <param name="IsBefore">True for the notification before the action, and false for the one after it.</param>
/// <param name="Action">The action that is performed on the instances on the nodes <paramref name="Subjects"/>.</param>
/// <param name="Active">The nodes on which an instance runs.</param>
/// <param name="Promoted">The nodes on which an instance is promoted.</param>
/// <param name="Transition">The whole planned change; null for an unplanned one, such as the loss of a node.</param>
[Wire, Since(2), ReleasedAt(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct PeerNews(
    bool IsBefore, AgentAction Action, NodeSet Subjects, NodeSet Active, NodeSet Promoted,
    [Since(3)] CloneTransition? Transition);

/// <summary>
/// The nodes on which a clone is active and promoted before a transition, and the nodes on which each action of that
/// transition runs. From these an agent can distinguish a switchover from a failover, and a restart from a stop.
/// </summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record CloneTransition(
    NodeSet Active, NodeSet Promoted, NodeSet Demote, NodeSet Stop, NodeSet Start, NodeSet Promote)
{
    /// <summary>The actions of a transition, in the order that agents assume.</summary>
    internal static IReadOnlyList<AgentAction> Phases { get; } =
        [AgentAction.Demote, AgentAction.Stop, AgentAction.Start, AgentAction.Promote];

    internal NodeSet GetNodesFor(AgentAction action) => action switch
    {
        AgentAction.Demote => Demote,
        AgentAction.Stop => Stop,
        AgentAction.Start => Start,
        AgentAction.Promote => Promote,
        _ => NodeSet.Empty,
    };

    internal CloneTransition WithoutAction(AgentAction action, NodeSet nodes) => action switch
    {
        AgentAction.Demote => this with { Demote = Demote - nodes },
        AgentAction.Stop => this with { Stop = Stop - nodes },
        AgentAction.Start => this with { Start = Start - nodes },
        AgentAction.Promote => this with { Promote = Promote - nodes },
        _ => this,
    };

    /// <summary>
    /// Returns the rest of the transition, once the action has succeeded on the nodes. Every action but a stop leaves
    /// these nodes active, and only a promotion leaves them promoted.
    /// </summary>
    internal CloneTransition WithActionCompleted(AgentAction action, NodeSet nodes) => WithoutAction(action, nodes) with
    {
        Active = action == AgentAction.Stop ? Active - nodes : Active | nodes,
        Promoted = action == AgentAction.Promote ? Promoted | nodes : Promoted - nodes,
    };
}
