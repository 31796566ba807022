using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Compares the running configuration with a new one: which settings differ, and which resources are affected.
/// </summary>
internal sealed class ConfigurationDifference(ClusterConfiguration now, ClusterConfiguration next)
{
    /// <summary>The settings that differ, a line each, without passwords.</summary>
    public IReadOnlyList<string> Lines => Compare(SettingList.Of(now).All, SettingList.Of(next).All);

    /// <summary>
    /// The resources that are deleted or redefined, so that their running instances cannot stay as they are.
    /// </summary>
    public IReadOnlyList<string> Outdated { get; } =
    [
        .. from each in now.Resources
           let index = next.FindResource(each.Id, each.Index)
           where index < 0 || !AreSame(each, next.Resources[index])
           select each.Id,
    ];

    public IReadOnlyList<string> Created { get; } =
        [.. next.Resources.Where(each => now.FindResource(each.Id, each.Index) < 0).Select(each => each.Id)];

    private static bool AreSame(Resource one, Resource other) =>
        one.Agent == other.Agent && one.Process.User == other.Process.User
        && one.Parameters.Order(ByName).SequenceEqual(other.Parameters.Order(ByName));

    private static Comparer<KeyValuePair<string, string>> ByName { get; } =
        Comparer<KeyValuePair<string, string>>.Create((left, right) => string.CompareOrdinal(left.Key, right.Key));

    /// <summary>
    /// Indexes the settings by path, and merges duplicates. A file may have a constraint several times, such as through
    /// two tags with a common resource.
    /// </summary>
    private static Dictionary<string, Setting> ByPath(IReadOnlyList<Setting> settings) =>
        settings.GroupBy(setting => setting.Path).ToDictionary(
            same => same.Key,
            same => same.First() with
            {
                Value = string.Join(", ", same.Select(setting => setting.Value).Order(StringComparer.Ordinal)),
            });

    private static string[] Compare(IReadOnlyList<Setting> now, IReadOnlyList<Setting> next)
    {
        var before = ByPath(now);
        var after = ByPath(next);
        return
        [
            .. from path in before.Keys.Union(after.Keys).Order(StringComparer.Ordinal)
               let old = before.TryGetValue(path, out var was) ? was : default(Setting?)
               let @new = after.TryGetValue(path, out var @is) ? @is : default(Setting?)
               where old?.Value != @new?.Value
               select old is null ? $"+ {path}: {@new?.Shown}"
                   : @new is null ? $"- {path}: {old?.Shown}"
                   : $"~ {path}: {old?.Shown} -> {@new?.Shown}",
        ];
    }
}
