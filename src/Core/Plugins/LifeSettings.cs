using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Plugins;

/// <summary>
/// Decides which configuration changes require a restart of the node, because the settings are fixed for an incarnation
/// (paper 4.7). All nodes must reach the same answer, because a member that restarted alone would be fenced.
/// </summary>
/// <remarks>
/// A setting is identified by its dotted path, such as <c>fencing.ipmi.targets</c>. The decision has two steps. The
/// strict rules, which are those of protocol level 2, list the differing settings that need a restart. Then the
/// settings that later levels can change in a running node are removed from that list, unless the change is one of the
/// special cases in <see cref="FindRestartSettings"/>.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LifeSettings
{
    /// <summary>
    /// Returns the settings that differ and need a restart, assuming that all nodes run this release.
    /// </summary>
    public static IReadOnlyList<string> Between(ClusterConfiguration now, ClusterConfiguration next) =>
        FindRestartSettings(now, next, FeatureLevel.ChangesInView);

    /// <summary>
    /// Returns the paths of the settings that differ and need a restart, in a cluster at the given protocol level.
    /// </summary>
    internal static IReadOnlyList<string> FindRestartSettings(
        ClusterConfiguration current, ClusterConfiguration next, int level)
    {
        var paths = FindRestartSettingsByStrictRules(current, next);

        // A running node can apply more changes from the level ChangesInView on. Even then the strict result stands if
        // a plug-in may rely on the restarts, or if the change renumbers nodes or costs the members their majority.
        var usesStrictRules = level < FeatureLevel.ChangesInView
            || HasPlugin(current)
            || RenumbersNodes(current, next)
            || WouldLoseMajority(current, next);
        if (usesStrictRules) return paths;

        // The test is made in both directions, because a node or device may exist in only one of the configurations.
        return [.. paths.Where(
            path => !CanChangeWithoutRestart(path, current, next) && !CanChangeWithoutRestart(path, next, current))];
    }

    /// <summary>
    /// Whether a setting for which the strict rules demand a restart can change in a running node after all. The
    /// "remaining" nodes are those that both configurations have. Their fence devices must stay the same.
    /// </summary>
    private static bool CanChangeWithoutRestart(
        string path, ClusterConfiguration configuration, ClusterConfiguration other)
    {
        var remainingNodes = configuration.AllNodes & other.AllNodes;

        // Disarming and topology changes are possible if every remaining node keeps its watchdog.
        if (path == "properties.fencing-disarmed" || path.StartsWith("fencing-topology.", StringComparison.Ordinal))
            return remainingNodes.Select(node => configuration.FindWatchdog(node)?.Id == other.FindWatchdog(node)?.Id)
                .All(keepsWatchdog => keepsWatchdog);

        // Quorum options, cluster properties, and the votes and number of a node can always change.
        if (path.Split('.') is ["quorum", _] or ["properties", _] or ["nodes", .., "votes" or "number"]) return true;

        // A node's setting 'remote' needs no restart if it differs only because that node is added or removed.
        var addedOrRemoved = configuration.AllNodes - remainingNodes;
        if (addedOrRemoved.Select(configuration.NameOf).Any(name => path == $"nodes.{name}.remote")) return true;
        return configuration.Fencing.Any(device => device.Owns(path) && CanDeviceChangeWithoutRestart(device));

        // The device must keep its targets among the remaining nodes. If it fences none of them, any of its settings
        // may change. Otherwise only its list of targets and its delay may.
        bool CanDeviceChangeWithoutRestart(FencingDevice device)
        {
            var otherTargets = other.Fencing.FirstOrDefault(each => each.Id == device.Id)?.Targets ?? NodeSet.Empty;
            if ((device.Targets & remainingNodes) != (otherTargets & remainingNodes)) return false;
            if (!otherTargets.Overlaps(remainingNodes)) return true;
            var pathWithinDevice = path[$"fencing.{device.Id}.".Length..];
            return pathWithinDevice.Split('.') is ["targets"] or ["delay", ..];
        }
    }

    /// <summary>
    /// Whether the current nodes would hold no majority of the votes after the change. A cluster of one node is exempt,
    /// because it goes on using the old votes until an added node is present. Several nodes could not agree on when to
    /// switch to the new votes.
    /// </summary>
    private static bool WouldLoseMajority(ClusterConfiguration current, ClusterConfiguration next) =>
        current.MemberNodes.Count > 1 && !new Votes(next.Nodes).IsMajority(current.MemberNodes);

    /// <summary>Whether the cluster has a component that is not among the built-in kinds.</summary>
    private static bool HasPlugin(ClusterConfiguration cluster) =>
        Composition.For(cluster).Any(kind => !Composition.Kinds.Contains(kind));

    /// <summary>Whether a node gets another number, or its number passes to another node.</summary>
    private static bool RenumbersNodes(ClusterConfiguration first, ClusterConfiguration second)
    {
        foreach (var name in first.Names)
        {
            if (first.FindNode(name) is not { } node || second.FindNode(name) == node) continue;
            var isNumberReused = second.AllNodes.Contains(node);
            var hasOtherNumber = second.FindNode(name) is not null;
            if (isNumberReused || hasOtherNumber) return true;
        }
        return false;
    }

    /// <summary>
    /// Returns the differing settings that need a restart under the strict rules, those of protocol level 2.
    /// </summary>
    private static IReadOnlyList<string> FindRestartSettingsByStrictRules(
        ClusterConfiguration current, ClusterConfiguration next)
    {
        var paths = new SortedSet<string>(StringComparer.Ordinal);
        var nodeChangeNeedsRestart =
            DoesNodeChangeNeedRestart(current, next) || DoesNodeChangeNeedRestart(next, current);
        AddRestartSettings(current, next, nodeChangeNeedsRestart, paths);
        AddRestartSettings(next, current, nodeChangeNeedsRestart, paths);
        var haveSamePlugins = current.Plugins?.Folder == next.Plugins?.Folder
            && (current.Plugins?.Licenses ?? []).SequenceEqual(next.Plugins?.Licenses ?? []);
        if (!haveSamePlugins) paths.Add("plugins");
        return [.. paths];
    }

    /// <summary>
    /// Whether adding nodes to the first configuration, or removing nodes from it, requires a restart under the strict
    /// rules. It does in a <c>two-node</c> cluster, with remote nodes or plug-ins, if nodes are renumbered, or if the
    /// members of the second configuration are no majority by the votes of the first.
    /// </summary>
    private static bool DoesNodeChangeNeedRestart(ClusterConfiguration first, ClusterConfiguration second) =>
        PairRules.HalfHasQuorum(first)
        || !first.RemoteNodes.IsEmpty
        || HasPlugin(first)
        || RenumbersNodes(first, second)
        || !new Votes(first.Nodes).IsMajority(second.MemberNodes);

    /// <summary>
    /// Adds to <paramref name="paths"/> each setting of <paramref name="first"/> that needs a restart, and that is
    /// missing or different in <paramref name="second"/>.
    /// </summary>
    private static void AddRestartSettings(
        ClusterConfiguration first, ClusterConfiguration second, bool nodeChangeNeedsRestart, SortedSet<string> paths)
    {
        var kinds = Composition.For(first);
        // A plug-in is a kind of component that is not built in. If a plug-in does not subscribe to the event
        // Reconfigured, it never learns of a change, and there is no way to know which settings it has read.
        var everyChangeNeedsRestart = kinds.Any(kind =>
            !Composition.Kinds.Contains(kind) && !kind.Hears.Contains(typeof(Reconfigured)));
        foreach (var setting in SettingList.Of(first).Except(SettingList.Of(second)))
        {
            // KeepsForLife means that a component reads the setting only once per incarnation.
            var needsRestart = everyChangeNeedsRestart
                || IsStructuralSetting(setting.Path, nodeChangeNeedsRestart)
                || kinds.Any(kind => kind.KeepsForLife(first, setting.Path));
            if (needsRestart) paths.Add(setting.Path);
        }
    }

    /// <summary>Whether a setting determines which nodes and components exist.</summary>
    private static bool IsStructuralSetting(string path, bool nodeChangeNeedsRestart) => path.Split('.') switch
    {
        ["name"] or ["components", ..] or ["quorum", "two-node"] or ["nodes", .., "remote"] => true,
        ["properties", "fencing-enabled"] => true,
        ["nodes", .., "number"] => nodeChangeNeedsRestart,
        _ => false,
    };
}
