using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Checks in the status whether a command has had its intended effect. That the cluster has recorded the command is not
/// enough. For example, a script may reboot a node as soon as a standby succeeds, so the node must be empty by then.
/// </summary>
/// <remarks>
/// The constructor selects the resources that the command affects. Each private <c>…Reason</c> property then looks for
/// one way in which the effect is missing, and describes it, or is null. An "obstacle" is the status's own explanation
/// of why a resource is not in the requested state. <c>Lock</c> empties a node and makes it leave the cluster.
/// </remarks>
internal sealed class CommandEffectCheck
{
    private readonly StatusTold _status;
    private readonly OperatorAction _action;

    // The node that the command names, or else the node that answered.
    private readonly NodeSummary _node;

    private readonly ResourceSummary[] _affectedResources;

    public CommandEffectCheck(StatusTold status, OrderGiven command)
    {
        var nodeName = command.Node == "" ? status.Details?.Node : command.Node;
        _status = status;
        _action = command.Action;
        _node = status.Nodes.FirstOrDefault(each => NodeName.Same(each.Name, nodeName));
        // The subject is the resource or group that the command names. A command without one is about a node. If that
        // node is in standby, the command affects the resources that may still be on it.
        _affectedResources =
        [
            .. status.Resources.Where(each => command.Subject == ""
                ? _node.IsStandby && each.MayBeOn(_node.Name)
                : each.IsPartOf(command.Subject)),
        ];
    }

    /// <summary>
    /// Whether the command has had its effect. For a ban, it is enough that the resource has left the node, even if it
    /// then runs nowhere.
    /// </summary>
    public bool HasTakenEffect =>
        UnchangedStateReason is null && StillActiveReason is null && !IsStartBlocked && !IsStopBlocked;

    /// <summary>
    /// Describes what is not as the command intended, or is null. May be set even if <see cref="HasTakenEffect"/> is
    /// true. For a lock the obstacle comes first, because it explains why the node cannot be emptied.
    /// </summary>
    public string? UnmetEffectReason => _action == OperatorAction.Lock
        ? FirstObstacle ?? UnchangedStateReason ?? StillActiveReason
        : UnchangedStateReason ?? FirstObstacle ?? UnmanagedReason ?? StillActiveReason;

    /// <summary>
    /// Whether the effect of this action must be checked in the status. For other actions the coordinator's answer is
    /// proof enough.
    /// </summary>
    public static bool NeedsCheck(OperatorAction action) => action is OperatorAction.Disable or OperatorAction.Enable
        or OperatorAction.Restart or OperatorAction.Ban or OperatorAction.Manage or OperatorAction.Standby
        or OperatorAction.Unstandby or OperatorAction.Lock or OperatorAction.Unmaintenance;

    /// <summary>The first obstacle of an affected resource; null if there is none.</summary>
    private string? FirstObstacle => Array.Find(_affectedResources, each => each.Obstacle != "")?.Obstacle;

    /// <summary>Describes the first resource that ignores the command because it is unmanaged; else null.</summary>
    private string? UnmanagedReason => Array.Find(_affectedResources, IsSkippedAsUnmanaged) is { } unmanaged
        ? $"{unmanaged.Id} is left as it is while it is unmanaged, in maintenance, or fencing is disarmed"
        : null;

    /// <summary>
    /// Explains why the state that the command should end still holds for another reason; else null. For example, a
    /// node stays in standby after <c>Unstandby</c> if it is also locked.
    /// </summary>
    private string? UnchangedStateReason => _action switch
    {
        OperatorAction.Lock when _node.IsMember && _status.Details is not { HasLeft: true } =>
            "the node stays a member while quorum needs its vote, or while it cannot be emptied",
        OperatorAction.Unstandby when _node.IsStandby => $"{_node.Name} is locked; run: ocf node unlock {_node.Name}",
        OperatorAction.Unmaintenance when _node.IsInMaintenance =>
            "the whole cluster is in maintenance mode, or has fencing disarmed",
        OperatorAction.Enable when _affectedResources is [var first, ..]
            && Array.TrueForAll(_affectedResources, each => each.IsDisabled) =>
            $"{first.Id} stays disabled with its group, or with a member of that; see 'ocf why {first.Id}'",
        OperatorAction.Manage when Array.Find(_affectedResources, IsUnmanagedEverywhere) is { } unmanaged =>
            $"{unmanaged.Id} stays unmanaged while it or the cluster is in maintenance, or fencing is disarmed",
        _ => null,
    };

    /// <summary>Describes the first instance that should have stopped and may still run; else null.</summary>
    private string? StillActiveReason =>
        (from resource in _affectedResources
         from instance in resource.Instances
         where instance.IsActive != false // Null means that it may be active.
         where _action == OperatorAction.Disable
            || (_action is OperatorAction.Standby or OperatorAction.Lock or OperatorAction.Ban
                && instance.Node == _node.Name)
         select $"{resource.Id} has not stopped on {instance.Node}").FirstOrDefault();

    /// <summary>Whether a resource that the command should start runs nowhere, for a known reason.</summary>
    private bool IsStartBlocked => _action is OperatorAction.Enable or OperatorAction.Restart
        && (FirstObstacle ?? UnmanagedReason) is not null
        && Array.Exists(_affectedResources, each => !each.IsDisabled && !each.RunsOn.Any());

    /// <summary>
    /// Whether the command has disabled a whole group, which may still be running. If all members of a group are
    /// disabled, the status shows an obstacle only while one of them may still run, for example on a lost node.
    /// </summary>
    private bool IsStopBlocked => _action == OperatorAction.Disable && FirstObstacle is not null
        && _status.Resources.Where(each => each.Group == _affectedResources[0].Group).All(each => each.IsDisabled);

    /// <summary>Whether the command would start or stop the resource, if the resource were not unmanaged.</summary>
    private bool IsSkippedAsUnmanaged(ResourceSummary resource) => _action switch
    {
        OperatorAction.Standby or OperatorAction.Ban =>
            resource.RunsOn.Contains(_node.Name) && IsUnmanagedOn(resource, _node.Name),
        OperatorAction.Disable => resource.RunsOn.Any(node => IsUnmanagedOn(resource, node)),
        OperatorAction.Enable => !resource.RunsOn.Any() && IsUnmanagedEverywhere(resource),
        _ => false,
    };

    private bool IsUnmanagedEverywhere(ResourceSummary resource) =>
        _status.Nodes.All(each => IsUnmanagedOn(resource, each.Name));

    private bool IsUnmanagedOn(ResourceSummary resource, string node) =>
        !resource.IsManaged || _status.Nodes.Any(each => each.Name == node && each.IsInMaintenance);
}
