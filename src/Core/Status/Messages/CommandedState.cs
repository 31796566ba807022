using Ocf.Configuration;

namespace Ocf.Resources;

/// <summary>
/// Compares the status after a command with what the command is for. The cluster has recorded the decision either way.
/// But a script that reads success after a standby reboots the node, so success must mean that the node is empty.
/// </summary>
internal sealed class CommandedState
{
    private readonly StatusTold _status;
    private readonly OperatorAction _action;
    private readonly NodeSummary _node;
    private readonly ResourceSummary[] _meant;

    public CommandedState(StatusTold status, OrderGiven command)
    {
        var name = command.Node == "" ? status.Details?.Node : command.Node;
        (_status, _action) = (status, command.Action);
        _node = status.Nodes.FirstOrDefault(each => NodeName.Same(each.Name, name));
        _meant =
        [
            .. status.Resources.Where(each => command.Subject == ""
                ? _node.IsStandby && each.MayBeOn(_node.Name)
                : each.IsPartOf(command.Subject)),
        ];
    }

    /// <summary>A ban is reached when the resource is off the node, even if it then runs nowhere.</summary>
    public bool IsReached => StaysInForce is null && StillActive is null && !LacksStart && !LacksStop;

    /// <summary>A clause about what is not as wanted, whether or not the state is reached; else null.</summary>
    public string? Shortfall => _action == OperatorAction.Lock
        ? Obstacle ?? StaysInForce ?? StillActive
        : StaysInForce ?? Obstacle ?? LeftAlone ?? StillActive;

    /// <summary>Whether only a status can tell. For other commands the coordinator's answer is the proof.</summary>
    public static bool CanFallShort(OperatorAction action) => action is OperatorAction.Disable or OperatorAction.Enable
        or OperatorAction.Restart or OperatorAction.Ban or OperatorAction.Manage or OperatorAction.Standby
        or OperatorAction.Unstandby or OperatorAction.Lock or OperatorAction.Unmaintenance;

    private string? Obstacle => Array.Find(_meant, each => each.Obstacle != "")?.Obstacle;

    private string? LeftAlone => Array.Find(_meant, IsLeftAlone) is { } left
        ? $"{left.Id} is left as it is while it is unmanaged, in maintenance, or fencing is disarmed"
        : null;

    /// <summary>The state has a second cause, which this command does not end.</summary>
    private string? StaysInForce => _action switch
    {
        OperatorAction.Lock when _node.IsMember && _status.Details is not { HasLeft: true } =>
            "the node stays a member while quorum needs its vote, or while it cannot be emptied",
        OperatorAction.Unstandby when _node.IsStandby => $"{_node.Name} is locked; run: ocf node unlock {_node.Name}",
        OperatorAction.Unmaintenance when _node.IsInMaintenance =>
            "the whole cluster is in maintenance mode, or has fencing disarmed",
        OperatorAction.Enable when _meant is [var first, ..] && Array.TrueForAll(_meant, each => each.IsDisabled) =>
            $"{first.Id} stays disabled with its group, or with a member of that; see 'ocf why {first.Id}'",
        OperatorAction.Manage when Array.Find(_meant, IsUnmanagedEverywhere) is { } left =>
            $"{left.Id} stays unmanaged while it or the cluster is in maintenance, or fencing is disarmed",
        _ => null,
    };

    private string? StillActive =>
        (from resource in _meant
         from instance in resource.Instances
         where instance.IsActive != false
         where _action == OperatorAction.Disable
            || (_action is OperatorAction.Standby or OperatorAction.Lock or OperatorAction.Ban
                && instance.Node == _node.Name)
         select $"{resource.Id} has not stopped on {instance.Node}").FirstOrDefault();

    private bool LacksStart => _action is OperatorAction.Enable or OperatorAction.Restart
        && (Obstacle ?? LeftAlone) is not null && Array.Exists(_meant, each => !each.IsDisabled && !each.RunsOn.Any());

    /// <summary>A disabled group has an obstacle only while it may run, as on a lost node.</summary>
    private bool LacksStop => _action == OperatorAction.Disable && Obstacle is not null
        && _status.Resources.Where(each => each.Group == _meant[0].Group).All(each => each.IsDisabled);

    private bool IsLeftAlone(ResourceSummary resource) => _action switch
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
