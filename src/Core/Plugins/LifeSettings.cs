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
        AddKept(now, next, paths);
        AddKept(next, now, paths);
        if (now.Plugins?.Folder != next.Plugins?.Folder
            || !(now.Plugins?.Licenses ?? []).SequenceEqual(next.Plugins?.Licenses ?? []))
            paths.Add("plugins");
        return [.. paths];
    }

    private static void AddKept(ClusterConfiguration one, ClusterConfiguration other, SortedSet<string> paths)
    {
        var kinds = Composition.For(one);
        // Nothing says which settings a plug-in has read.
        var keepsAll = kinds.Any(kind =>
            !Composition.Kinds.Contains(kind) && !kind.Hears.Contains(typeof(Reconfigured)));
        var theirs = SettingList.Of(other);
        foreach (var setting in SettingList.Of(one).All)
            if (!theirs.Has(setting)
                && (keepsAll || IsOfHost(setting.Path) || kinds.Any(kind => kind.KeepsForLife(one, setting.Path))))
                paths.Add(setting.Path);
    }

    /// <summary>These say which nodes and components there are.</summary>
    private static bool IsOfHost(string path) =>
        path.Split('.') is ["name"] or ["components", ..] or ["quorum", "two-node"]
            or ["nodes", .., "number" or "remote"];
}
