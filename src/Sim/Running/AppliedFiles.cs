using Ocf.Configuration;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks the revisions of the cluster file in a simulated run. As soon as the first node applies a new revision, this
/// class updates what the checkers expect, such as that a removed group stops.
/// </summary>
/// <remarks>
/// A simulated file has two layers on top of the scenario's cluster: the operator's edits, and a
/// <see cref="ClusterChange"/>, such as the removal or renaming of a group. That change is relative to the scenario's
/// cluster and not to the previous revision. So a group that one change removes is back if the next change does not.
/// </remarks>
internal sealed class AppliedFiles(World world, OperatorIntent intents)
{
    // The change of the newest applied file.
    private ClusterChange _lastChange = new();

    /// <summary>The index of the group that the newest file lacks; null for none.</summary>
    public int? CurrentlyRemovedGroup => _lastChange.Removed;

    public static AppliedFiles Attach(World world, OperatorIntent intents)
    {
        var applied = new AppliedFiles(world, intents);
        world.FileRegistry.OnApplied = (next, recipe) => applied.Add(next, recipe.Edited, recipe.Change);
        return applied;
    }

    /// <summary>
    /// Records that a node has applied the file <paramref name="next"/>, unless that is already known.
    /// <paramref name="edited"/> is the scenario's cluster with the edits of that file, but without its
    /// <paramref name="change"/>.
    /// </summary>
    public void Add(ClusterConfiguration next, ClusterConfiguration edited, ClusterChange change)
    {
        // Agreed identifies the revision that the members have agreed on.
        var revision = (int)next.Agreed.Number;
        if (revision < world.Files.Count && world.Files[revision].Agreed == next.Agreed) return;
        ExpectImpliedActions(edited, change);

        // Forget the confirmed operator commands about nodes and groups that a file lacks. Repeat that for the previous
        // file too: a command may have been confirmed after the change to the previous file began, but before the
        // coordinator applied that change.
        world.Operators.ConfirmedCommands.ForgetDeleted(world.Files[^1]);
        world.Operators.ConfirmedCommands.ForgetDeleted(next);

        // Both lists are indexed by revision. If the node has skipped revisions, this file fills their entries too.
        while (world.Files.Count <= revision)
        {
            world.Files.Add(next);
            world.EditedConfigurations.Add(edited);
        }

        world.Files[revision] = next;
        world.EditedConfigurations[revision] = edited;
        var isNewestRevision = revision >= world.Files.Count - 1;
        if (!isNewestRevision) return;

        // The test oracle (the ground truth) identifies groups by their index in the scenario, so it cannot delete one.
        // Record a removed group as disabled instead. Record a group that is back as enabled, if the file starts it.
        if (CurrentlyRemovedGroup is { } restoredGroup && restoredGroup != change.Removed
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
    /// Records the stops, starts and restarts that the change implies as if an operator had commanded them, so that the
    /// checkers accept them.
    /// </summary>
    private void ExpectImpliedActions(ClusterConfiguration edited, ClusterChange change)
    {
        var recorder = world.Truth.CommandRecorder;
        if (change.Removed is { } removedGroup) recorder.Record(OperatorAction.Disable, node: default, removedGroup);
        if (CurrentlyRemovedGroup is { } restoredGroup && restoredGroup != change.Removed)
            recorder.Record(OperatorAction.Enable, node: default, restoredGroup);
        if (change.Alias != _lastChange.Alias)
        {
            // An alias renames or replaces a group. Both the group that gets the new alias and the group that loses the
            // old alias are affected. OfType skips an alias that is null.
            foreach (var (kind, group) in new[] { change.Alias, _lastChange.Alias }.OfType<(AliasKind, int)>())
            {
                // A replacement changes the agent, and always restarts the group. A rename restarts only a resource
                // without parameters, because the agent then has only the id by which to recognize the resource.
                var causesRestart = kind == AliasKind.Replace
                    || (kind == AliasKind.Rename
                        && edited.Groups[group].Members.Any(each => each.Parameters.Count == 0));
                if (causesRestart)
                    recorder.Record(OperatorAction.Restart, node: default, edited.Groups[group].Members[0].Index);
            }
        }

        recorder.RecordPreferenceChange(_lastChange.Preferred, change.Preferred);
        recorder.Record(world.EditedConfigurations[^1], edited);
    }
}
