using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>What every component with the part <c>manager</c> can be asked for the status of its node.</summary>
public interface IManager : IComponent
{
    /// <summary>Whether this node decides for the others now.</summary>
    bool IsCoordinator { get; }

    /// <summary>
    /// Everything that can run does, and nothing is under way: the state to which a healthy cluster comes.
    /// </summary>
    bool IsStable { get; }

    /// <summary>
    /// This node knows what every member runs: always as the coordinator, else as of the last
    /// <see cref="ClusterPictureTaken"/>.
    /// </summary>
    bool KnowsAll { get; }

    /// <summary>Nodes that operators keep free of resources.</summary>
    NodeSet Standby { get; }

    /// <summary>Nodes on which operators have everything left alone; all nodes in maintenance mode.</summary>
    NodeSet Maintenance { get; }

    /// <summary>What operators have decided, as far as this node knows: moves and bans among it.</summary>
    OperatorState Decisions { get; }

    /// <summary>The cluster as it is now; null without quorum, or if <see cref="KnowsAll"/> is false.</summary>
    SchedulerInput? Description { get; }

    /// <summary>What that member has reported of a resource; unknown if this node has not heard it.</summary>
    ResourceStatus StatusOf(NodeId node, int resource);

    /// <summary>Whether the group is to stay stopped, by the configuration or by an operator's word.</summary>
    bool IsDisabled(int group);

    /// <summary>Whether the group is started and stopped by the cluster.</summary>
    bool IsManaged(int group);

    /// <summary>On the coordinator: the plan has a step for the group that is under way, or has yet to begin.</summary>
    bool IsChanging(int group);

    /// <summary>
    /// A clause for an operator: why the group does not run, or not where it was moved to. Empty if all is as wanted.
    /// </summary>
    string WhyNotAsWanted(int group);

    /// <summary>
    /// What speaks for the group on each node, or against it. Empty without quorum, or if this node does not know what
    /// every member runs.
    /// </summary>
    IReadOnlyList<PlaceVerdict> WeighPlaces(int group);

    /// <summary>
    /// What the cluster would do if an operator gave that command, step by step. Null without quorum, or if this node
    /// does not know what every member runs.
    /// </summary>
    /// <param name="subject">The group or resource that the command is about, if it is about one.</param>
    IReadOnlyList<PlannedAction>? Foresee(OperatorActionKind command, NodeId node, int subject);

    /// <summary>
    /// The same for a ticket that gets another state: the members that are fenced for it, and what follows.
    /// </summary>
    /// <param name="state">Null if the ticket is revoked.</param>
    (NodeSet CutOff, IReadOnlyList<PlannedAction> Steps)? Foresee(string id, TicketState? state);

    /// <summary>The same for another node that is fenced.</summary>
    IReadOnlyList<PlannedAction>? ForeseeLoss(NodeId node);

    /// <summary>The same for another configuration.</summary>
    /// <param name="said">Everything that agents and operators say of nodes and tickets.</param>
    /// <param name="date">In seconds since 1970.</param>
    /// <param name="toStop">Resources that restart for the change, and groups that a client disables for it.</param>
    ForeseenChange? Foresee(
        ClusterConfiguration next, AttributesChanged said, long date, IReadOnlyList<string> toStop);
}
