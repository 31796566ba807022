using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the revisions of the cluster file, and updates what the checkers expect as soon as the first node applies a
/// new one.
/// </summary>
internal sealed class AppliedFiles(World world, OperatorIntent intents)
{
    private ClusterChange _lastChange = new();

    /// <summary>The group that the newest file lacks.</summary>
    public int? RemovedGroup => _lastChange.Removed;

    public static AppliedFiles Attach(World world, OperatorIntent intents)
    {
        var applied = new AppliedFiles(world, intents);
        world.FileRegistry.OnApplied = (next, recipe) => applied.Add(next, recipe.Edited, recipe.Change);
        return applied;
    }

    /// <param name="edited">The cluster of the scenario with the edits in that file.</param>
    public void Add(ClusterConfiguration next, ClusterConfiguration edited, ClusterChange change)
    {
        var revision = (int)next.Agreed.Number;
        if (revision < world.Files.Count && world.Files[revision].Agreed == next.Agreed) return;
        ExpectImpliedActions(edited, change);
        // A command may have been confirmed after the last change began but before the coordinator applied it.
        world.Operators.ConfirmedCommands.ForgetDeleted(world.Files[^1]);
        world.Operators.ConfirmedCommands.ForgetDeleted(next);
        // The first node may skip revisions.
        while (world.Files.Count <= revision)
        {
            world.Files.Add(next);
            world.EditedConfigurations.Add(edited);
        }

        world.Files[revision] = next;
        world.EditedConfigurations[revision] = edited;
        if (revision < world.Files.Count - 1) return;
        // The ground truth keeps the scenario's indexes, so a removed group counts as disabled.
        if (RemovedGroup is { } restoredGroup && restoredGroup != change.Removed
            && edited.Groups[restoredGroup].Started)
            intents.RecordCommand(OperatorAction.Enable, node: default, restoredGroup, racesEarlierCommand: false);
        if (change.Removed is { } removedGroup)
            intents.RecordCommand(OperatorAction.Disable, node: default, removedGroup, racesEarlierCommand: false);
        _lastChange = change;
        world.AdoptAgreedConfiguration(next);
    }

    /// <summary>Adds a file that a recovery or a restore has derived from an earlier revision.</summary>
    public void AddRecovered(ClusterConfiguration next, ulong baseRevision)
    {
        world.Exemptions.Quorums.RecoveryCount++;
        Add(next, world.EditedConfigurations[(int)baseRevision], _lastChange);
    }

    /// <summary>
    /// Records the stops, starts and restarts that the change implies as orders, so that the checkers accept them.
    /// </summary>
    private void ExpectImpliedActions(ClusterConfiguration edited, ClusterChange change)
    {
        var orders = world.Truth.CommandRecorder;
        if (change.Removed is { } removedGroup) orders.Record(OperatorAction.Disable, node: default, removedGroup);
        if (RemovedGroup is { } restoredGroup && restoredGroup != change.Removed)
            orders.Record(OperatorAction.Enable, node: default, restoredGroup);
        if (change.Alias != _lastChange.Alias)
            foreach (var (kind, group) in new[] { change.Alias, _lastChange.Alias }.OfType<(AliasKind, int)>())
            {
                var causesRestart = kind == AliasKind.Replace
                    || (kind == AliasKind.Rename
                        && edited.Groups[group].Members.Any(each => each.Parameters.Count == 0));
                if (causesRestart)
                    orders.Record(OperatorAction.Restart, node: default, edited.Groups[group].Members[0].Index);
            }

        orders.RecordPreferenceChange(_lastChange.Preferred, change.Preferred);
        orders.Record(world.EditedConfigurations[^1], edited);
    }
}
