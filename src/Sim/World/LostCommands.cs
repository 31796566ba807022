using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds operator decisions that are in force again because the command that revoked them was lost with all disks that
/// had it. L1 treats a decision as in doubt only if such a loss came after the last command on its subject, and a
/// coordinator actually holds the decision.
/// </summary>
internal sealed class LostCommands(World world)
{
    private readonly Dictionary<(OperatorAction Kind, int Subject), int> _lossesBefore = [];

    /// <summary>The recoveries, restores and new disks so far.</summary>
    private int Losses => world.Exemptions.Quorums.Revivals + world.Nodes.Sum(node => node.Disk.Number);

    private bool MayHaveLostCommits => world.Truth.MayHaveLostState
        || world.Exemptions.Quorums.IsRevived || world.Exemptions.Copies.HasUnnoticedRollback;

    public void OnGiven((OperatorAction Kind, int Subject) matter) => _lossesBefore[matter] = Losses;

    public bool KeepDown(int group) =>
        IsInForceAgain(OperatorAction.Disable, node: default, group, state => WordOn(group, state).IsWanted == false)
        || IsInForceAgain(
            OperatorAction.Unmanage, node: default, group, state => WordOn(group, state).IsManaged == false);

    public bool KeepEmpty(NodeId node) =>
        IsInForceAgain(OperatorAction.Standby, node, group: 0, state => state.Standby.Contains(node))
        || IsInForceAgain(OperatorAction.Maintenance, node, group: 0, state => state.Maintenance.Contains(node))
        || IsInForceAgain(OperatorAction.Lock, node, group: 0, state => state.Locked.Contains(node));

    public bool KeepBan(int resource, NodeId node)
    {
        var group = world.Configuration.FindGroupWith(world.Configuration.Resources[resource].Id);
        return IsInForceAgain(OperatorAction.Ban, node, group, state => WordOn(group, state).Banned.Contains(node));
    }

    private GroupOverride WordOn(int group, OperatorState state) =>
        state.WordOn(Aliases.GroupIn(world.Files[^1], world.Configuration.Groups[group].Id));

    private bool IsInForceAgain(OperatorAction action, NodeId node, int group, Func<OperatorState, bool> isIn) =>
        _lossesBefore.TryGetValue(OperatorIntent.SettingKeyOf(action, node, group), out var before)
        && before < Losses && MayHaveLostCommits
        && world.Nodes.Any(each => each.Stack?.Of<IManager>() is { IsCoordinator: true } head && isIn(head.Decisions));
}
