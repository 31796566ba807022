using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Plugins;

/// <summary>
/// Decides which configuration changes require a restart of the node, because the settings are fixed for an incarnation
/// (paper 4.7). All nodes must reach the same answer, because a member that restarted alone would be fenced.
/// </summary>
public static class LifeSettings
{
    /// <summary>
    /// Returns the settings that differ and need a restart, assuming that all nodes run this release.
    /// </summary>
    public static IReadOnlyList<string> Between(ClusterConfiguration now, ClusterConfiguration next) =>
        AtLevel(now, next, FeatureLevel.ChangesInView);

    /// <summary>
    /// Returns the paths of the settings that differ and need a restart, in a cluster at the given protocol level.
    /// </summary>
    internal static IReadOnlyList<string> AtLevel(ClusterConfiguration now, ClusterConfiguration next, int level)
    {
        // An earlier release restarts for more settings, and a plug-in may rely on that.
        var paths = AtLevelTwo(now, next);
        var usesStrictRules =
            level < FeatureLevel.ChangesInView || HasPlugin(now) || Renumbers(now, next) || LosesQuorum(now, next);
        if (usesStrictRules) return paths;
        return [.. paths.Where(path => !IsLive(path, now, next) && !IsLive(path, next, now))];
    }

    /// <summary>
    /// Whether a setting can change without a restart, because it leaves the fence devices of every remaining node
    /// unchanged.
    /// </summary>
    private static bool IsLive(string path, ClusterConfiguration one, ClusterConfiguration other)
    {
        var staying = one.AllNodes & other.AllNodes;
        if (path == "properties.fencing-disarmed" || path.StartsWith("fencing-topology.", StringComparison.Ordinal))
            return staying.Select(node => one.WatchdogOf(node)?.Id == other.WatchdogOf(node)?.Id).All(same => same);
        if (path.Split('.') is ["quorum", _] or ["properties", _] or ["nodes", .., "votes" or "number"]) return true;
        var addedOrRemoved = one.AllNodes - staying;
        if (addedOrRemoved.Select(one.NameOf).Any(name => path == $"nodes.{name}.remote")) return true;
        return one.Fencing.Any(device => device.Owns(path) && IsLiveIn(device));

        // The device must keep its targets among the remaining nodes. If it has any, only its list of targets and its
        // delay may change.
        bool IsLiveIn(FencingDevice device)
        {
            var theirs = other.Fencing.FirstOrDefault(each => each.Id == device.Id)?.Targets ?? NodeSet.Empty;
            if ((device.Targets & staying) != (theirs & staying)) return false;
            if (!theirs.Overlaps(staying)) return true;
            return path[$"fencing.{device.Id}.".Length..].Split('.') is ["targets"] or ["delay", ..];
        }
    }

    /// <summary>
    /// Whether the current members would not be a majority after the change. A single node is exempt, because it keeps
    /// its old votes until an added node is present; several nodes could not agree on that.
    /// </summary>
    private static bool LosesQuorum(ClusterConfiguration now, ClusterConfiguration next) =>
        now.MemberNodes.Count > 1 && !new Votes(next.Nodes).IsMajority(now.MemberNodes);

    private static bool HasPlugin(ClusterConfiguration cluster) =>
        Composition.For(cluster).Any(kind => !Composition.Kinds.Contains(kind));

    /// <summary>Whether a node gets another number, or its number passes to another node.</summary>
    private static bool Renumbers(ClusterConfiguration one, ClusterConfiguration other) =>
        one.Names.Any(name => one.FindNode(name) is { } node && other.FindNode(name) != node
            && (other.AllNodes.Contains(node) || other.FindNode(name) is not null));

    /// <summary>
    /// Returns the differing settings that need a restart under the stricter rules of protocol level 2.
    /// </summary>
    private static IReadOnlyList<string> AtLevelTwo(ClusterConfiguration now, ClusterConfiguration next)
    {
        var paths = new SortedSet<string>(StringComparer.Ordinal);
        var keepsNodes = KeepsNodes(now, next) || KeepsNodes(next, now);
        AddKept(now, next, keepsNodes, paths);
        AddKept(next, now, keepsNodes, paths);
        if (now.Plugins?.Folder != next.Plugins?.Folder
            || !(now.Plugins?.Licenses ?? []).SequenceEqual(next.Plugins?.Licenses ?? []))
            paths.Add("plugins");
        return [.. paths];
    }

    /// <summary>
    /// Whether adding nodes to the first configuration, or removing nodes from it, requires a restart.
    /// </summary>
    private static bool KeepsNodes(ClusterConfiguration one, ClusterConfiguration other) =>
        PairRules.HalfHasQuorum(one) || !one.RemoteNodes.IsEmpty || HasPlugin(one) || Renumbers(one, other)
        || !new Votes(one.Nodes).IsMajority(other.MemberNodes);

    /// <summary>
    /// Adds the paths of the settings that need a restart, among those of the first configuration that the second lacks
    /// or has with another value. <c>KeepsForLife</c> says that a component reads a setting only once per incarnation.
    /// </summary>
    private static void AddKept(
        ClusterConfiguration one, ClusterConfiguration other, bool keepsNodes, SortedSet<string> paths)
    {
        var kinds = Composition.For(one);
        // There is no way to know which settings a plug-in has read.
        var keepsAll = kinds.Any(kind =>
            !Composition.Kinds.Contains(kind) && !kind.Hears.Contains(typeof(Reconfigured)));
        foreach (var setting in SettingList.Of(one).Except(SettingList.Of(other)))
            if (keepsAll || IsOfHost(setting.Path, keepsNodes)
                || kinds.Any(kind => kind.KeepsForLife(one, setting.Path)))
                paths.Add(setting.Path);
    }

    /// <summary>Whether a setting determines which nodes and components exist.</summary>
    private static bool IsOfHost(string path, bool keepsNodes) => path.Split('.') switch
    {
        ["name"] or ["components", ..] or ["quorum", "two-node"] or ["nodes", .., "remote"] => true,
        ["properties", "fencing-enabled"] => true,
        ["nodes", .., "number"] => keepsNodes,
        _ => false,
    };
}
