using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Declares each operator action in one place. The command line, the control socket, the coordinator, the simulator and
/// the lab are all driven by this list.
/// </summary>
/// <remarks>
/// This folder holds the messages, events and records of the resource manager. <c>OperatorActionKind</c> declares each
/// <c>OperatorAction</c>, <c>OperatorRequest</c> carries one to the coordinator, and <c>OperatorState</c> stores the
/// decisions. Each member describes itself to the coordinator in a <c>MemberReport</c>.
/// </remarks>
/// <param name="Summary">The description that the command line's help shows.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record OperatorActionKind(OperatorAction Action, OperatorSubject Subject, string Summary)
{
    /// <summary>All actions, in the order of <see cref="OperatorAction"/>.</summary>
    /// <remarks>
    /// In the <see cref="Change"/> functions, <c>state.WordOn(group)</c> returns the operators' current overrides for
    /// the group, and <c>WithOverride</c> replaces them.
    /// </remarks>
    public static IReadOnlyList<OperatorActionKind> All { get; } =
    [
        new(OperatorAction.Standby, OperatorSubject.Node, "Move everything off a node and start nothing there")
        {
            Change = (state, node, _) => state with { Standby = state.Standby + node },
        },
        new(OperatorAction.Unstandby, OperatorSubject.Node, "Let a node run resources again")
        {
            Change = (state, node, _) => state with { Standby = state.Standby - node },
            Undoes = OperatorAction.Standby,
        },
        new(OperatorAction.Leave, OperatorSubject.Node, "Move everything off a node, then stop it"),
        new(OperatorAction.Cleanup, OperatorSubject.Resource, "Clear the fail count of a resource"),
        new(OperatorAction.Disable, OperatorSubject.Group, "Stop a resource or group and keep it stopped")
        {
            Change = (state, _, group) => state.WithOverride(state.WordOn(group) with { IsWanted = false }),
        },
        new(OperatorAction.Enable, OperatorSubject.Group, "Let a resource or group run")
        {
            Change = (state, _, group) => state.WithOverride(state.WordOn(group) with { IsWanted = true }),
            Undoes = OperatorAction.Disable,
        },
        new(OperatorAction.Move, OperatorSubject.GroupAndNode, "Prefer a node for a resource or group, until 'unmove'")
        {
            // The preference outweighs all scores except minus infinity, as with crm_resource --move.
            Change = (state, node, group) =>
                state.WithOverride(state.WordOn(group).WithoutSwitchover with { Preferred = node }),
        },
        new(OperatorAction.Unmove, OperatorSubject.Group, "Remove the moves and bans of a resource")
        {
            Change = (state, _, group) => state.WithOverride(
                state.WordOn(group).WithoutSwitchover with { Preferred = null, Banned = NodeSet.Empty }),
            Undoes = OperatorAction.Move,
        },
        new(OperatorAction.Maintenance, OperatorSubject.Node, "Neither start, stop nor monitor anything on a node")
        {
            Change = (state, node, _) => state with { Maintenance = state.Maintenance + node },
        },
        new(OperatorAction.Unmaintenance, OperatorSubject.Node, "End the maintenance of a node")
        {
            Change = (state, node, _) => state with { Maintenance = state.Maintenance - node },
            Undoes = OperatorAction.Maintenance,
        },
        new(OperatorAction.Unmanage, OperatorSubject.Group, "Monitor a resource or group, but never start or stop it")
        {
            Change = (state, _, group) => state.WithOverride(state.WordOn(group) with { IsManaged = false }),
        },
        new(OperatorAction.Manage, OperatorSubject.Group, "Start and stop a resource or group again as needed")
        {
            Change = (state, _, group) => state.WithOverride(state.WordOn(group) with { IsManaged = true }),
            Undoes = OperatorAction.Unmanage,
        },
        new(OperatorAction.Ban, OperatorSubject.GroupAndNode, "Keep a resource or group off a node, until 'unmove'")
        {
            Change = (state, node, group) => state.WithOverride(
                state.WordOn(group).WithoutSwitchover with { Banned = state.WordOn(group).Banned + node }),
        },
        new(OperatorAction.Restart, OperatorSubject.Resource, "Stop a resource and start it again where it runs"),
        new(
            OperatorAction.Refresh, OperatorSubject.Resource,
            "Clear the fail count of a resource, and probe it on every node"),
        new(
            OperatorAction.Reload, OperatorSubject.Resource,
            "Apply changed parameters to a resource without stopping it"),
        new(OperatorAction.Lock, OperatorSubject.Node, "Have a node leave now and after each start, until 'unlock'")
        {
            Change = (state, node, _) => state with { Locked = state.Locked + node },
        },
        new(OperatorAction.Unlock, OperatorSubject.Node, "Let a locked node be a member from its next start on")
        {
            Change = (state, node, _) => state with { Locked = state.Locked - node },
            Undoes = OperatorAction.Lock,
        },
        new(OperatorAction.Switchover, OperatorSubject.GroupAndNode, "Make a standby the primary, without a constraint")
        {
            Change = ApplySwitchover,
        },
        new(
            OperatorAction.ForcePromote, OperatorSubject.GroupAndNode,
            "Promote a copy of a database that has no primary, although it may lack acknowledged writes")
        {
            Change = ApplySwitchover,
        },
    ];

    /// <summary>The action's name on the command line.</summary>
    public string Word { get; } =
        Action == OperatorAction.ForcePromote ? "force-promote" : Action.ToString().ToLowerInvariant();

    /// <summary>Whether the action moves the promoted role once, and then leaves no decision in force.</summary>
    internal bool IsSwitchover => Action is OperatorAction.Switchover or OperatorAction.ForcePromote;

    /// <summary>
    /// Applies the action to the operator state, given the node and the id of the group that it is about; null if the
    /// action does not change that state.
    /// </summary>
    public Func<OperatorState, NodeId, string, OperatorState>? Change { get; init; }

    /// <summary>
    /// Whether the command accepts an idempotency key, by which a repetition is recognised. A leave is for one
    /// incarnation of one node and needs no quorum, so no coordinator could store its key. It names that incarnation
    /// instead.
    /// </summary>
    public bool TakesKey => Action != OperatorAction.Leave;

    /// <summary>Whether the command can be given for a limited time (<see cref="Lifetime"/>).</summary>
    public bool HasLifetime => Action is OperatorAction.Move or OperatorAction.Ban;

    /// <summary>
    /// The action that this one undoes; by default itself. Of two such commands about the same subject, the later one
    /// counts.
    /// </summary>
    public OperatorAction Undoes { get; init; } = Action;

    /// <summary>
    /// Whether the command accepts this id although it is not of the command's usual <see cref="Subject"/>. Enable and
    /// disable also accept a member of a group. Cleanup, refresh and restart also accept a whole group.
    /// </summary>
    internal bool AcceptsAsOtherSubject(string id, ClusterConfiguration cluster) => Action switch
    {
        OperatorAction.Disable or OperatorAction.Enable => cluster.FindResource(id) >= 0 && cluster.FindGroup(id) < 0,
        OperatorAction.Cleanup or OperatorAction.Refresh or OperatorAction.Restart =>
            cluster.FindResource(id) < 0 && cluster.FindGroup(id) >= 0,
        _ => false,
    };

    /// <summary>
    /// Returns the resources on which the nodes carry the command out. For the restart of a group, that is only the
    /// first member, because restarting it also restarts the members after it.
    /// </summary>
    internal IReadOnlyList<Resource> GetTargetResources(string id, ClusterConfiguration cluster)
    {
        if (Subject != OperatorSubject.Resource) return [];
        if (cluster.FindResource(id) is >= 0 and var resource) return [cluster.Resources[resource]];
        var members = cluster.Groups[cluster.FindGroup(id)].Members;
        return Action == OperatorAction.Restart ? [members[0]] : members;
    }

    /// <summary>Returns the declaration of the given action.</summary>
    public static OperatorActionKind Of(OperatorAction action)
    {
        var kind = All[(int)action];
        Invariant.That(kind.Action == action); // The list must be in the order of the enumeration.
        return kind;
    }

    private static OperatorState ApplySwitchover(OperatorState state, NodeId node, string group) =>
        state.WithOverride(state.WordOn(group) with { Preferred = node, Moving = node, IsSwitchover = true });
}
