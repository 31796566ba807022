using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Plugins;

/// <summary>
/// Which changes of the configuration a node takes up only by starting again (paper 4.7). All nodes come to the same
/// answer, because a member that started again alone would be fenced.
/// </summary>
public static class LifeSettings
{
    /// <summary>The settings that differ and that a node keeps for its life; none if the life can go on.</summary>
    public static IReadOnlyList<string> Between(ClusterConfiguration now, ClusterConfiguration next)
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

    /// <summary>Whether nodes cannot be added to the one configuration, or removed from it, within a life.</summary>
    private static bool KeepsNodes(ClusterConfiguration one, ClusterConfiguration other) =>
        one.Quorum.TwoNode || !one.RemoteNodes.IsEmpty
        // A plug-in may have tables by node.
        || Composition.For(one).Any(kind => !Composition.Kinds.Contains(kind))
        // The nodes that stay would be in a view without quorum until the new ones have joined.
        || !new Votes(one.Nodes).AreMostlyWith(other.MemberNodes)
        || one.Names.Any(name => one.FindNode(name) is { } node && other.FindNode(name) != node
            && (other.AllNodes.Contains(node) || other.FindNode(name) is not null));

    private static void AddKept(
        ClusterConfiguration one, ClusterConfiguration other, bool keepsNodes, SortedSet<string> paths)
    {
        var kinds = Composition.For(one);
        // Nothing says which settings a plug-in has read.
        var keepsAll = kinds.Any(kind =>
            !Composition.Kinds.Contains(kind) && !kind.Hears.Contains(typeof(Reconfigured)));
        var theirs = SettingList.Of(other);
        foreach (var setting in SettingList.Of(one).All)
            if (!theirs.Has(setting)
                && (keepsAll || IsOfHost(setting.Path, keepsNodes)
                    || kinds.Any(kind => kind.KeepsForLife(one, setting.Path))))
                paths.Add(setting.Path);
    }

    /// <summary>These say which nodes and components there are.</summary>
    private static bool IsOfHost(string path, bool keepsNodes) => path.Split('.') switch
    {
        ["name"] or ["components", ..] or ["quorum", "two-node"] or ["nodes", .., "remote"] => true,
        ["nodes", .., "number"] => keepsNodes,
        _ => false,
    };
}
