using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds operator decisions that are in force again, because the command that revoked them was lost with all disks that
/// had it. A decision is a lasting setting, such as a disable or a standby. For example, an operator disables a group
/// and enables it again, and then a restore brings back the disable.
/// <para>
/// The invariant L1 (everything runs that can) then accepts that the group stays down. It does so only if data was lost
/// after the last command about that setting, and a coordinator actually has the old decision.
/// </para>
/// </summary>
internal sealed class LostCommandTracker(World world)
{
    // The value of LossCount when the last command about each setting was sent. A setting is identified by the kind of
    // command, and by a number that stands for the node or group to which it applies.
    private readonly Dictionary<(OperatorAction Kind, int Subject), int> _lossCountAtLastCommand = [];

    /// <summary>
    /// Counts the events so far that can lose committed data: recoveries, restores, new disks, and giving up a node
    /// that has committed alone (scenario <c>a-command-is-lost-with-the-survivor-of-a-pair</c>).
    /// </summary>
    private int LossCount => world.Exemptions.Quorums.RecoveryCount
        + world.Nodes.Sum(node => node.Disk.ReplacementCount) + (WasSurvivorGivenUp ? 1 : 0);

    private bool WasSurvivorGivenUp => world.Exemptions.Quorums.WasSoleSurvivorConfirmedOff;

    private bool MayHaveLostCommits => world.Truth.MayHaveLostState || WasSurvivorGivenUp
        || world.Exemptions.Quorums.WasRecovered || world.Exemptions.ReplicaLag.HasUnnoticedRollback;

    public void OnCommandSent((OperatorAction Kind, int Subject) setting) =>
        _lossCountAtLastCommand[setting] = LossCount;

    /// <summary>Whether a disable or an unmanage of the group is in force again.</summary>
    public bool IsGroupDisabledOrUnmanagedAgain(int group) =>
        IsInForceAgain(OperatorAction.Disable, node: default, group, state => IsDisabled(group, state))
        || IsInForceAgain(
            OperatorAction.Unmanage, node: default, group, state => GetGroupSettings(group, state).IsManaged == false);

    /// <summary>Whether a standby, a maintenance or a lock of the node is in force again.</summary>
    public bool IsNodeOutOfServiceAgain(NodeId node) =>
        IsInForceAgain(OperatorAction.Standby, node, group: 0, state => state.Standby.Contains(node))
        || IsInForceAgain(OperatorAction.Maintenance, node, group: 0, state => state.Maintenance.Contains(node))
        || IsInForceAgain(OperatorAction.Lock, node, group: 0, state => state.Locked.Contains(node));

    public bool IsBannedAgain(int resource, NodeId node)
    {
        var group = world.Configuration.FindGroupWith(world.Configuration.Resources[resource].Id);
        return IsInForceAgain(
            OperatorAction.Ban, node, group, state => GetGroupSettings(group, state).Banned.Contains(node));
    }

    /// <summary>
    /// Whether the state disables the group. A resource that has since been put into a group may be disabled under its
    /// own id (scenario <c>a-lost-enable-leaves-a-regrouped-resource-disabled</c>).
    /// </summary>
    private bool IsDisabled(int group, OperatorState state) => GetGroupSettings(group, state).IsWanted == false
        || state.WordOn(world.Configuration.Groups[group].Id).IsWanted == false;

    /// <summary>Returns what operators have set for the group. A property is null if they have not set it.</summary>
    private GroupOverride GetGroupSettings(int group, OperatorState state)
    {
        // The group may have been renamed, so find its id in the latest cluster file.
        var currentId = ResourceAliases.FindCurrentGroupId(world.Files[^1], world.Configuration.Groups[group].Id);
        return state.WordOn(currentId);
    }

    /// <summary>
    /// Whether the last command about a setting may have been lost, and the state of a coordinator satisfies
    /// <paramref name="hasDecision"/>. The node or the group is ignored if the action does not concern one.
    /// </summary>
    private bool IsInForceAgain(OperatorAction action, NodeId node, int group, Func<OperatorState, bool> hasDecision)
    {
        var setting = OperatorIntent.GetSettingKey(action, node, group);
        if (!_lossCountAtLastCommand.TryGetValue(setting, out var lossCountAtCommand)) return false;
        var mayHaveLostCommand = lossCountAtCommand < LossCount && MayHaveLostCommits;
        return mayHaveLostCommand && world.Nodes.Any(each =>
            each.Stack?.Of<IManager>() is { IsCoordinator: true } coordinator && hasDecision(coordinator.Decisions));
    }
}
