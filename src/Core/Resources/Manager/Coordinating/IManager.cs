using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// The component that decides where resources run (the part <c>manager</c>). It exposes the cluster's status as its
/// node knows it, and predicts the effects of changes.
/// </summary>
public interface IManager : IComponent
{
    /// <summary>Whether this node is currently the coordinator.</summary>
    bool IsCoordinator { get; }

    /// <summary>Whether everything that can run does, and no action is in progress.</summary>
    bool IsStable { get; }

    /// <summary>
    /// Whether this node knows what every member runs: always on the coordinator, and elsewhere as of the last
    /// <see cref="ClusterPictureTaken"/>.
    /// </summary>
    bool KnowsAll { get; }

    /// <summary>Nodes that operators keep free of resources.</summary>
    NodeSet Standby { get; }

    /// <summary>Nodes under maintenance; all nodes if the cluster is in maintenance mode.</summary>
    NodeSet Maintenance { get; }

    /// <summary>The operators' decisions, including moves and bans, as far as this node knows them.</summary>
    OperatorState Decisions { get; }

    /// <summary>
    /// The current cluster as input for the scheduler; null without quorum, or if <see cref="KnowsAll"/> is false.
    /// </summary>
    SchedulerInput? Description { get; }

    /// <summary>
    /// The status that a member has reported for a resource; unknown if this node has not received it.
    /// </summary>
    ResourceStatus StatusOf(NodeId node, int resource);

    /// <summary>
    /// Whether the group should stay stopped, according to the configuration or an operator's command.
    /// </summary>
    bool IsDisabled(int group);

    /// <summary>Whether the group is started and stopped by the cluster.</summary>
    bool IsManaged(int group);

    /// <summary>On the coordinator: the plan has a step for the group that is under way, or has yet to begin.</summary>
    bool IsChanging(int group);

    /// <summary>
    /// Returns a phrase for an operator that explains why the group does not run, or not on the node to which it was
    /// moved. Empty if it runs as requested.
    /// </summary>
    string WhyNotAsWanted(int group);

    /// <summary>
    /// Returns the reasons for and against placing the group on each node. Empty without quorum, or if this node does
    /// not know what every member runs.
    /// </summary>
    IReadOnlyList<PlaceVerdict> WeighPlaces(int group);

    /// <summary>
    /// Predicts the steps that would follow an operator's command. Null without quorum, or if this node does not know
    /// what every member runs.
    /// </summary>
    /// <param name="subject">The group or resource that the command is about, if it is about one.</param>
    IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, int subject);

    /// <summary>
    /// Predicts the effect of changing a ticket's state: the members that are fenced for it, and the steps that follow.
    /// Null without quorum, or if this node does not know what every member runs.
    /// </summary>
    /// <param name="state">Null if the ticket is revoked.</param>
    (NodeSet CutOff, IReadOnlyList<PlannedAction> Steps)? Foresee(string id, TicketState? state);

    /// <summary>
    /// Predicts the steps that follow if another node is fenced. Null without quorum, or if this node does not know
    /// what every member runs.
    /// </summary>
    IReadOnlyList<PlannedAction>? ForeseeLoss(NodeId node);

    /// <summary>
    /// Predicts the steps for a change to another configuration. Null without quorum, or if this node does not know
    /// what every member runs.
    /// </summary>
    /// <param name="said">The current attributes: all that agents and operators have set for nodes and tickets.</param>
    /// <param name="date">In seconds since 1970.</param>
    /// <param name="toStop">Resources that restart for the change, and groups that a client disables for it.</param>
    ForeseenChange? Foresee(
        ClusterConfiguration next, AttributesChanged said, long date, IReadOnlyList<string> toStop);
}
