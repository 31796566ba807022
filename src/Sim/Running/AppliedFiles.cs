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
    private ClusterChange _last = new();

    /// <summary>The group that the newest file lacks.</summary>
    public int? Removed => _last.Removed;

    public static AppliedFiles Of(World world, OperatorIntent intents)
    {
        var applied = new AppliedFiles(world, intents);
        world.Drafts.Applied = (next, recipe) => applied.Add(next, recipe.Edited, recipe.Change);
        return applied;
    }

    /// <param name="edited">The cluster of the scenario with the edits in that file.</param>
    public void Add(ClusterConfiguration next, ClusterConfiguration edited, ClusterChange change)
    {
        var number = (int)next.Agreed.Number;
        if (number < world.Files.Count && world.Files[number].Agreed == next.Agreed) return;
        AllowMoves(edited, change);
        // A command may have been confirmed after the last change began but before the coordinator applied it.
        world.Operators.Confirmed.ForgetDeleted(world.Files[^1]);
        world.Operators.Confirmed.ForgetDeleted(next);
        // The first node may skip revisions.
        while (world.Files.Count <= number)
        {
            world.Files.Add(next);
            world.Edited.Add(edited);
        }

        world.Files[number] = next;
        world.Edited[number] = edited;
        if (number < world.Files.Count - 1) return;
        // The ground truth keeps the scenario's indexes, so a removed group counts as disabled.
        if (Removed is { } back && back != change.Removed && edited.Groups[back].Started)
            intents.Add(OperatorAction.Enable, node: default, back, overtakes: false);
        if (change.Removed is { } gone) intents.Add(OperatorAction.Disable, node: default, gone, overtakes: false);
        _last = change;
        world.JudgeBy(next);
    }

    /// <summary>Adds a file that a recovery or a restore has derived from an earlier revision.</summary>
    public void AddRevived(ClusterConfiguration next, ulong earlier)
    {
        world.Exemptions.Quorums.Revivals++;
        Add(next, world.Edited[(int)earlier], _last);
    }

    /// <summary>
    /// Records the stops, starts and restarts that the change implies as orders, so that the checkers accept them.
    /// </summary>
    private void AllowMoves(ClusterConfiguration edited, ClusterChange change)
    {
        var orders = world.Truth.Orders;
        if (change.Removed is { } gone) orders.Add(OperatorAction.Disable, node: default, gone);
        if (Removed is { } back && back != change.Removed) orders.Add(OperatorAction.Enable, node: default, back);
        if (change.Alias != _last.Alias)
            foreach (var (kind, group) in new[] { change.Alias, _last.Alias }.OfType<(AliasKind, int)>())
            {
                var causesRestart = kind == AliasKind.Replace
                    || (kind == AliasKind.Rename
                        && edited.Groups[group].Members.Any(each => each.Parameters.Count == 0));
                if (causesRestart)
                    orders.Add(OperatorAction.Restart, node: default, edited.Groups[group].Members[0].Index);
            }

        orders.Prefer(_last.Preferred, change.Preferred);
        orders.Add(world.Edited[^1], edited);
    }
}
